package dev.stator.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A store of 20 keys in memory, and a directory for its backups. */
final class BackupScene implements AutoCloseable {
    final MemoryKeys keys = new MemoryKeys();
    final FakeStore store;
    final Path place;

    BackupScene(Path directory) throws Exception {
        store = new FakeStore(directory).servedBy(keys);
        place = directory.resolve("backups");
        IntStream.range(0, 20).forEach(i -> keys.with("key/" + i, "value " + i));
    }

    Called backup(String... more) {
        return Called.with(store.called(words("backup", "--to", more)));
    }

    Called restore(String... more) {
        return Called.with(store.called(words("restore", "--from", more)));
    }

    /** Serves an empty store from now on. */
    MemoryKeys emptyStore() {
        MemoryKeys empty = new MemoryKeys().as("other", "second");
        store.servedBy(empty);
        return empty;
    }

    /** Returns the name and state of each backup, the oldest first. */
    List<String> listed() throws IOException {
        List<String> listed = new ArrayList<>();
        for (String line : Called.with(words("backup", "--to", "--list", "--json"))
                .out()
                .lines()
                .toList()) {
            JsonNode backup = new ObjectMapper().readTree(line);
            listed.add(backup.path("name").asText() + " " + backup.path("state").asText());
        }
        return listed;
    }

    List<Path> parts(String backup) throws IOException {
        try (Stream<Path> files = Files.list(place.resolve(backup))) {
            return files.filter(file -> file.toString().endsWith(".zst"))
                    .sorted()
                    .toList();
        }
    }

    private String[] words(String command, String option, String... more) {
        return Stream.concat(Stream.of(command, option, place.toString()), Stream.of(more))
                .toArray(String[]::new);
    }

    @Override
    public void close() {
        store.close();
    }
}
