package dev.stator.e2e.large;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.stream.Stream;

/** Measures directories, and copies and deletes those that no process uses. */
public final class FileTrees {
    private FileTrees() {}

    /** Tables, blob files and jars never change, so the copy has hard links to them. */
    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path target = to.resolve(from.relativize(file));
                if (file.toString().matches(".*\\.(sst|blob|jar|jsa)")) {
                    Files.createLink(target, file);
                } else {
                    Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
    }

    /** A process may delete files meanwhile. */
    public static long bytes(Path path) {
        File[] inside = path.toFile().listFiles();
        return inside == null
                ? path.toFile().length()
                : Stream.of(inside).mapToLong(file -> bytes(file.toPath())).sum();
    }

    public static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
