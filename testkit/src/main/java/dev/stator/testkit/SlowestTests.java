package dev.stator.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Prints the slowest test classes of this build, so that a slow test is noticed in the change that adds it. Reads the
 * reports that Surefire and Failsafe leave in each module's {@code target}; older reports are left out.
 */
public final class SlowestTests {
    private static final int SHOWN = 10;
    private static final Pattern SUITE =
            Pattern.compile("<testsuite [^>]*?\\bname=\"([^\"]+)\"[^>]*?\\btime=\"([0-9.,]+)\"");

    private record TestClass(String name, double seconds) {}

    private SlowestTests() {}

    /** @param arguments the repository's root, and when the build began, as ISO 8601 */
    public static void main(String[] arguments) throws IOException {
        System.out.print(table(Path.of(arguments[0]), Instant.parse(arguments[1])));
    }

    static String table(Path root, Instant begin) throws IOException {
        List<TestClass> classes = new ArrayList<>();
        for (Path report : reports(root)) {
            Matcher suite = SUITE.matcher(Files.readString(report));
            if (!Files.getLastModifiedTime(report).toInstant().isBefore(begin) && suite.find()) {
                classes.add(new TestClass(
                        suite.group(1), Double.parseDouble(suite.group(2).replace(",", ""))));
            }
        }
        classes.sort(Comparator.comparingDouble(TestClass::seconds).reversed().thenComparing(TestClass::name));
        double all = classes.stream().mapToDouble(TestClass::seconds).sum();
        StringBuilder table = new StringBuilder(String.format(
                Locale.ROOT, "%d test classes took %.0f s together. The slowest:%n", classes.size(), all));
        classes.stream()
                .limit(SHOWN)
                .forEach(one -> table.append(String.format(Locale.ROOT, "%7.1f s  %s%n", one.seconds(), one.name())));
        return table.toString();
    }

    private static List<Path> reports(Path root) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> modules = Files.list(root)) {
            for (Path module : modules.toList()) {
                for (String runner : List.of("surefire-reports", "failsafe-reports")) {
                    Path folder = module.resolve("target").resolve(runner);
                    if (Files.isDirectory(folder)) {
                        try (Stream<Path> files = Files.list(folder)) {
                            files.filter(file -> file.getFileName().toString().startsWith("TEST-"))
                                    .forEach(found::add);
                        }
                    }
                }
            }
        }
        return found;
    }
}
