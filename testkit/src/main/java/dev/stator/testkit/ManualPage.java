package dev.stator.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A page of the manual, or a section of one, whose commands and examples tests use as they are written. */
public record ManualPage(String text) {
    /** The root of the checkout. A test runs in the folder of its module. */
    public static final Path REPOSITORY = Path.of("..");

    private static final Pattern BLOCK = Pattern.compile("(?s)```(\\w+)\n(.*?)```");
    private static final Pattern BLOCK_OR_HEADING = Pattern.compile("(?m)(?s:```.*?```)|^(#+) (.+)$");

    /** @param path the path below {@code docs}, such as {@code operate/BACKUP.md} */
    public static ManualPage of(String path) {
        return read(REPOSITORY.resolve("docs").resolve(path));
    }

    public static ManualPage readme() {
        return read(REPOSITORY.resolve("README.md"));
    }

    public static ManualPage read(Path file) {
        try {
            return new ManualPage(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the anchor that GitHub and others give a heading. */
    public static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{Alnum} -]", "")
                .replace(' ', '-');
    }

    public List<String> headings() {
        return headingLines().map(line -> line.group(2)).toList();
    }

    /** Returns the text from a heading to the next one of any level. The anchor of the heading names it too. */
    public ManualPage section(String heading) {
        List<MatchResult> lines = headingLines()
                .dropWhile(line -> !anchor(line.group(2)).equals(anchor(heading)))
                .toList();
        if (lines.isEmpty()) {
            throw new AssertionError("the page has no section " + heading + ", but " + headings());
        }
        int end = lines.size() > 1 ? lines.get(1).start() : text.length();
        return new ManualPage(text.substring(lines.get(0).start(), end));
    }

    private Stream<MatchResult> headingLines() {
        return BLOCK_OR_HEADING.matcher(text).results().filter(found -> found.group(1) != null);
    }

    /** Returns the code blocks whose language matches this regular expression, in order. */
    public List<String> blocks(String language) {
        return BLOCK.matcher(text)
                .results()
                .filter(block -> block.group(1).matches(language))
                .map(block -> block.group(2))
                .toList();
    }

    /** Returns the first code block of this language. */
    public String block(String language) {
        return blocks(language).stream()
                .findFirst()
                .orElseThrow(() -> new AssertionError("no block of " + language + " in " + headings()));
    }

    /** Returns the commands of all console blocks, as a script that ends at the first failure. */
    public String consoleCommands() {
        return "set -e\n" + console().replaceAll("(?m)^(?!\\$ ).*\n", "").replaceAll("(?m)^\\$ ", "");
    }

    /** Returns the output that the console blocks show. */
    public String consoleOutput() {
        return console().replaceAll("(?m)^\\$ .*\n", "");
    }

    private String console() {
        return String.join("", blocks("console"));
    }
}
