package dev.stator.cli.command.key;

import dev.stator.cli.command.Terminal;
import dev.stator.cli.command.UsageException;
import dev.stator.cli.local.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * What a put or patch sends: a word of the command, a file, or standard input.
 *
 * @param label the name of the word in the help
 */
record ValueArgument(
        String label, @Nullable String word, @Nullable Path file) {
    byte[] bytes(Terminal terminal) throws Failure, UsageException {
        if (word != null) {
            Keys.requireReadable(label + " (-f FILE and - take any bytes)", word);
        }
        if ((word == null) == (file == null)) {
            throw new UsageException("give one of " + label + ", -f FILE, and - for standard input");
        }
        try {
            if (isFromInput()) {
                return terminal.in().readAllBytes();
            }
            return file == null ? String.valueOf(word).getBytes(StandardCharsets.UTF_8) : Files.readAllBytes(file);
        } catch (IOException e) {
            throw Failure.of("cannot read " + (isFromInput() ? "standard input" : file), e);
        }
    }

    private boolean isFromInput() {
        return "-".equals(word) || file != null && file.toString().equals("-");
    }
}
