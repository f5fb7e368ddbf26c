package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A page of the documentation whose commands a test runs as they are written. */
record Page(String text) {
    static Page of(String name) throws IOException {
        return new Page(Files.readString(Path.of("..", "docs", name)));
    }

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

    /** Returns the page with all its console blocks joined into one. */
    Page withOneConsole() {
        return new Page(text.replaceAll("(?s)(?<=\n)```\n(?:(?!```).)*```console\n", ""));
    }

    /** Returns the first code block of this language. */
    String block(String language) {
        Matcher block = Pattern.compile("(?s)```" + language + "\n(.*?)```").matcher(text);
        assertThat(block.find()).as("a block of " + language).isTrue();
        return block.group(1);
    }

    /** Returns the commands of the first console block, as a script that ends at the first failure. */
    String commands() {
        return "set -e\n" + block("console").replaceAll("(?m)^(?!\\$ ).*\n", "").replaceAll("(?m)^\\$ ", "");
    }

    /** Returns the output that the first console block shows. */
    String output() {
        return block("console").replaceAll("(?m)^\\$ .*\n", "");
    }
}
