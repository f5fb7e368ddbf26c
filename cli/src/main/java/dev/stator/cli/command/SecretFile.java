package dev.stator.cli.command;

import dev.stator.cli.local.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A file with credentials, which may change while a command runs, as a token that Kubernetes mounts does. It is read
 * again at most once a second.
 */
final class SecretFile {
    private static final long REREAD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Path file;
    private String text;
    private long readNanos = System.nanoTime();

    /** @param option names a missing file in the message, since its name may be the secret itself */
    SecretFile(String option, Path file) throws Failure {
        if (!Files.exists(file)) {
            throw new Failure(option + " takes the name of a file, and there is no such file");
        }
        this.file = file;
        this.text = TextFile.read(file).strip();
        if (text.isEmpty()) {
            throw new Failure(file + " is empty");
        }
    }

    /**
     * Returns the last text that the file had: while it is replaced, it may be missing or empty. A pipe is read once.
     */
    synchronized String text() {
        if (System.nanoTime() - readNanos > REREAD_NANOS && Files.isRegularFile(file)) {
            readNanos = System.nanoTime();
            text = reread().filter(fresh -> !fresh.isEmpty()).orElse(text);
        }
        return text;
    }

    private Optional<String> reread() {
        try {
            return Optional.of(TextFile.read(file).strip());
        } catch (Failure e) {
            return Optional.empty();
        }
    }
}
