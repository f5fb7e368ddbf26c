package dev.stator.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Lets a temporary directory stand in for a checkout, so that the commands of the manual run in it. */
final class Checkout {
    private Checkout() {}

    /** Makes a shell in which paths into {@code docs} and {@code cli} work as in a checkout. */
    static Shell shellIn(Path directory) throws IOException {
        for (String name : new String[] {"docs", "cli"}) {
            Files.createSymbolicLink(
                    directory.resolve(name), Path.of("..", name).toRealPath());
        }
        return Shell.in(directory);
    }

    /** Removes the symbolic links of a temporary directory. JUnit warns of those that it has to remove. */
    static void removeLinksIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path link : files.filter(Files::isSymbolicLink).toList()) {
                Files.delete(link);
            }
        }
    }
}
