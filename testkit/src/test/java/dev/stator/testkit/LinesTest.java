package dev.stator.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks what the formatter leaves alone: long comments and long texts in quotes. */
class LinesTest {
    private static final int MAX = 120;

    @Test
    void linesFitOnAScreen() throws IOException {
        List<String> tooLong = new ArrayList<>();

        for (String module : List.of("testkit", "ring", "node", "client", "spring-session", "operator", "cli", "e2e")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src"))) {
                for (Path file :
                        files.filter(path -> path.toString().endsWith(".java")).toList()) {
                    Files.readAllLines(file).stream()
                            .filter(line -> line.codePointCount(0, line.length()) > MAX)
                            .forEach(line -> tooLong.add(file + ": " + line.strip()));
                }
            }
        }

        assertThat(tooLong).as("lines of more than " + MAX + " characters").isEmpty();
    }
}
