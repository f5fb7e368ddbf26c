package dev.stator.e2e.k8s;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The manifests and commands in the README's section on Kubernetes, and the recipes of the manual. */
final class Readme {
    private static final Path FILE = Path.of("..", "README.md");
    private static final Path CLIENT = Path.of("..", "docs", "examples", "client.yaml");
    private static final Path MANUAL = Path.of("..", "docs", "OPERATIONS.md");
    private static final Path BACKUPS = Path.of("..", "docs", "BACKUP-KUBERNETES.md");
    private static final Path DRAINS = Path.of("..", "docs", "DRAINS.md");
    private static final String HEADING = "## Kubernetes";

    private Readme() {}

    /** Returns the section's manifest, {@code cart.yaml}. */
    static String manifest() {
        return block(FILE, HEADING, "yaml");
    }

    /** Returns the section's commands, in order. */
    static List<String> commands() {
        return block(FILE, HEADING, "bash")
                .lines()
                .map(line -> line.replaceFirst("\\s+#.*", ""))
                .filter(line -> !line.isBlank())
                .toList();
    }

    /** Returns the manifest of the example's client pod, with another image that has curl. */
    static String clientManifest(String image) {
        return read(CLIENT).replaceFirst("image: \\S+", "image: " + image);
    }

    static String manual() {
        return read(MANUAL);
    }

    /** Returns the first script under a heading of the manual. */
    static String recipe(String heading) {
        return block(MANUAL, "## " + heading, "bash");
    }

    /** Returns the first script under a heading of the page on drains. */
    static String ofDrains(String heading) {
        return block(DRAINS, "## " + heading, "bash");
    }

    /** Returns the scripts and examples under a heading of the page on backups, in order. */
    static List<String> ofBackups(String heading) {
        return blocks(BACKUPS, heading);
    }

    /** Does the same for the page on Helm, policies and webhooks. */
    static List<String> ofPlatform(String heading) {
        return blocks(Path.of("..", "docs", "PLATFORM.md"), heading);
    }

    private static List<String> blocks(Path page, String heading) {
        String text = read(page);
        String section = text.substring(text.indexOf("## " + heading + "\n")).split("\n## ", -1)[0];
        return Pattern.compile("(?s)```\\w+\n(.*?)```")
                .matcher(section)
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String block(Path file, String heading, String language) {
        String text = read(file);
        int section = text.indexOf(heading);
        int start = text.indexOf("```" + language + "\n", section);
        int end = text.indexOf("\n```", start);
        if (section < 0 || start < 0 || end < 0) {
            throw new AssertionError(file + " has no block of " + language + " under " + heading);
        }
        return text.substring(start + language.length() + 4, end + 1);
    }
}
