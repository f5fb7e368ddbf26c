package dev.stator.e2e.soak;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The release that a run begins on, and a copy of the checkout's program to which it upgrades. A build during the run
 * does not change the copy.
 */
final class Programs {
    private final Path release;
    private final Path copy;

    /** Both checkouts must be built. */
    Programs(Path release, Path checkout, Path copy, Set<Mutant> mutants) throws IOException {
        this.release = release;
        this.copy = copy;
        Path built = checkout.resolve("cli/target");
        Path program = Files.createDirectories(copy.resolve("program"));
        Files.copy(checkout.resolve("stator"), copy.resolve("stator"), StandardCopyOption.COPY_ATTRIBUTES);
        Path command = jar(built, "cli");
        Files.copy(command, program.resolve(command.getFileName()));
        try (Stream<Path> libraries = Files.walk(built.resolve("lib"))) {
            for (Path file : libraries.toList()) {
                Files.copy(file, program.resolve(built.relativize(file)));
            }
        }
        Mutant.apply(mutants, checkout, program);
    }

    /** Returns the jar of one of the project's modules in this directory. */
    static Path jar(Path directory, String module) throws IOException {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(directory, "stator-" + module + "-*.jar")) {
            return jars.iterator().next();
        }
    }

    String releasedLauncher() {
        return release.resolve("stator").toString();
    }

    String launcher() {
        return copy.resolve("stator").toString();
    }

    /** Its manifest names the node's libraries. */
    Path nodeJar() throws IOException {
        return jar(copy.resolve("program/lib"), "node");
    }
}
