package dev.stator.testkit;

import static dev.stator.testkit.ManualPage.REPOSITORY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the table of branches for older releases complete, as far as comments and messages show such a branch. */
class AdditionsTest {
    private static final Path TABLE = REPOSITORY.resolve("ring/src/main/java/dev/stator/ring/release/Addition.java");
    private static final Pattern CONSTANT = Pattern.compile("(?m)^ {4}([A-Z_]+),?$");
    private static final Pattern OLDER_RELEASE =
            Pattern.compile("(?i)(older|earlier|first) releases?\\b|releases? without|UNKNOWN_REQUEST"
                    + "|older (than this )?(node|operator)s?\\b|downgraded");

    @Test
    void classThatSpeaksOfAnOlderReleaseNamesWhatThatLacks() throws IOException {
        Map<Path, String> sources = mainSources();

        sources.values().removeIf(text -> !OLDER_RELEASE.matcher(text).find() || text.contains("@ForReleasesWithout("));

        assertThat(sources.keySet()).as("classes without @ForReleasesWithout").isEmpty();
    }

    @Test
    void everyAdditionHasABranch() throws IOException {
        String all = String.join("", mainSources().values());

        assertThat(CONSTANT.matcher(Files.readString(TABLE)).results().map(constant -> constant.group(1)))
                .isNotEmpty()
                .allMatch(name -> all.contains("Addition." + name));
    }

    private static Map<Path, String> mainSources() throws IOException {
        Map<Path, String> sources = new TreeMap<>();
        for (String module : List.of("ring", "node", "client", "spring-session", "operator", "cli")) {
            try (Stream<Path> files = Files.walk(REPOSITORY.resolve(module + "/src/main/java"))) {
                for (Path file :
                        files.filter(AdditionsTest::isClassOutsideTheTable).toList()) {
                    sources.put(file, Files.readString(file));
                }
            }
        }
        return sources;
    }

    private static boolean isClassOutsideTheTable(Path file) {
        return file.toString().endsWith(".java")
                && !file.endsWith("package-info.java")
                && !file.startsWith(TABLE.getParent());
    }
}
