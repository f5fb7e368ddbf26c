package dev.stator.cli.command;

import dev.stator.cli.files.TextReader;
import dev.stator.cli.local.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Reads text files of users: UTF-8, or UTF-16 with a byte-order mark, which is dropped. Other encodings are refused.
 * Values of keys are bytes and are read elsewhere.
 */
public final class TextFile {
    private TextFile() {}

    static String read(Path file) throws Failure {
        try {
            return text(file.toString(), Files.newInputStream(file));
        } catch (IOException e) {
            throw Failure.of("cannot read " + file, e);
        }
    }

    /** @param file {@code -} for standard input */
    public static String read(Path file, InputStream standardInput) throws Failure {
        if (!file.toString().equals("-")) {
            return read(file);
        }
        try {
            return text("standard input", standardInput);
        } catch (IOException e) {
            throw Failure.of("cannot read standard input", e);
        }
    }

    private static String text(String name, InputStream bytes) throws Failure, IOException {
        try (TextReader reader = new TextReader(bytes, StandardCharsets.UTF_8)) {
            StringWriter text = new StringWriter();
            reader.transferTo(text);
            List<String> lines = text.toString().lines().toList();
            for (int i = 0; i < lines.size(); i++) {
                Optional<TextReader.Mistake> mistake = reader.mistake(lines.get(i));
                if (mistake.isPresent()) {
                    throw new Failure("cannot read " + name + ": line " + (i + 1) + " "
                            + mistake.get().reason() + "; save it as UTF-8");
                }
            }
            return text.toString();
        }
    }
}
