package dev.stator.e2e.compare;

import dev.stator.e2e.large.JobFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A control group in which the nodes of one system share a limit. As in a pod, the limit includes their page cache. It
 * needs root.
 */
final class MemoryLimit {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");

    private final Path note;

    /** @param directory that of the system, in which a file names the group for later runs */
    MemoryLimit(Path directory) {
        this.note = directory.resolve("cgroup");
    }

    /** Returns the words that run a command in the group, if the system has one. */
    List<String> launcher() {
        String enter = "if [ -f \"$0\" ]; then echo $$ >\"$(cat \"$0\")/cgroup.procs\" || exit; fi; exec \"$@\"";
        return List.of("sh", "-c", enter, note.toString());
    }

    /** Version 2 of control groups allows no limited group below one with processes, so the group is at its root. */
    void create(long bytes) throws IOException {
        String name = "stator-compare-" + Integer.toHexString(note.hashCode());
        Optional<Path> ownOfVersion1 = Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .filter(line -> line.contains(":memory:"))
                .map(line -> Path.of(ROOT + "/memory" + line.split(":", 3)[2]))
                .findFirst();
        Path group = ownOfVersion1.orElse(ROOT).resolve(name);
        try {
            Files.createDirectories(group);
            Files.writeString(note, group.toString());
            Files.writeString(
                    group.resolve(ownOfVersion1.isPresent() ? "memory.limit_in_bytes" : "memory.max"),
                    Long.toString(bytes));
        } catch (IOException e) {
            throw new JobFailure("the setting memory needs root, and the memory controller of control groups: " + e);
        }
    }

    /** Call it after the nodes have ended. */
    void delete() throws IOException {
        if (Files.exists(note)) {
            Files.deleteIfExists(Path.of(Files.readString(note)));
            Files.delete(note);
        }
    }
}
