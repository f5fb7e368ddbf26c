package dev.stator.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the table of the long tests, {@code .ci/parts}. A long test that it does not name would never run. */
class LongPartsTest {
    private static final Path ROOT = Path.of("..");
    private static final Pattern LONG = Pattern.compile("@[\\w.]*Tag\\(\"long\"\\)");

    private record Part(String name, String module, String tests, List<String> classes) {
        static Part parse(String line) {
            String[] columns = line.split(" +", -1);
            assertThat(columns).as(line).hasSize(4);
            return new Part(columns[0], columns[1], columns[2], List.of(columns[3].split(",", -1)));
        }

        boolean runs(Path source) {
            return source.startsWith(ROOT.resolve(module))
                    && classes.stream().anyMatch(type -> source.endsWith(type + ".java"));
        }
    }

    @Test
    void everyLongTestIsInExactlyOnePart() throws IOException {
        List<Part> parts = parts();
        List<Path> tests = longTests();

        assertThat(tests).isNotEmpty();
        for (Path test : tests) {
            assertThat(parts)
                    .as("the parts in .ci/parts that run " + test)
                    .filteredOn(part -> part.runs(test))
                    .hasSize(1);
        }
    }

    /** Maven cannot select an abstract class, so the tag belongs on the class that extends it. */
    @Test
    void everyNameInAPartSelectsOneTestClass() throws IOException {
        List<Path> all = sources();
        List<Path> longOnes = longTests();

        for (Part part : parts()) {
            assertThat(part.tests()).isIn("all", "long");
            for (String type : part.classes()) {
                assertThat(type).endsWith(part.module().equals("e2e") ? "IT" : "Test");
                assertThat(part.tests().equals("all") ? all : longOnes)
                        .as(type + " of the part " + part.name())
                        .filteredOn(source -> part.runs(source) && source.endsWith(type + ".java"))
                        .hasSize(1);
            }
        }
    }

    @Test
    void workflowAndDocsNameEveryPart() throws IOException {
        List<String> names = parts().stream().map(Part::name).toList();

        assertThat(names).doesNotHaveDuplicates();
        assertThat(ROOT.resolve(".github/workflows/ci.yaml")).content().contains("part: " + names);
        assertThat(Files.readString(ROOT.resolve("docs/internals/TESTING.md")))
                .contains(names.stream().map(name -> "| `" + name + "` |").toList());
    }

    private static List<Part> parts() throws IOException {
        return Files.readAllLines(ROOT.resolve(".ci/parts")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Part::parse)
                .toList();
    }

    private static List<Path> longTests() throws IOException {
        List<Path> tests = new ArrayList<>();
        for (Path source : sources()) {
            if (LONG.matcher(Files.readString(source)).find()) {
                tests.add(source);
            }
        }
        return tests;
    }

    private static List<Path> sources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : List.of("testkit", "ring", "node", "client", "spring-session", "operator", "cli", "e2e")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module + "/src/test/java"))) {
                files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
            }
        }
        return sources;
    }
}
