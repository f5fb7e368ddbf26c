package dev.stator.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that what comments, messages and pages cite exists: rules, failure modes, pages, headings and classes. */
class CitationsTest {
    private static final Path REPOSITORY = ManualPage.REPOSITORY;

    private static final Pattern SECTION = Pattern.compile("(?m)^## §(\\d+) ");
    private static final Pattern RULE = Pattern.compile("(?m)^(\\d+)\\. ");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\d+(?:, \\d+)*) \\|");

    private static final Pattern LINE_BREAK = Pattern.compile("\\s*\\n\\s*(?:\\*|//)?\\s*");
    private static final Pattern CITATION =
            Pattern.compile("\\b(?:PROTOCOL|FAILURES)((?:(?:,| and)? (?:§|rules? |rows? )?\\d+)+)");
    private static final Pattern PART = Pattern.compile("(§|rule|row)?s? ?(\\d+)");

    private static final Pattern OTHER_SECTION =
            Pattern.compile("\\b(?:API|ARCHITECTURE|CONSISTENCY|OPERATIONS|TESTING)(?:\\.md,?)? §\\d+");
    private static final Pattern CITED_PAGE = Pattern.compile("(?:\\\\\"(?<before>[^\"]+)\\\\\" in )?"
            + "(?<page>docs/[\\w/-]+\\.md)(?:, \\\\?\"(?<after>[A-Z][^\"\\\\]+)\\\\?\")?");
    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?\\*/|//[^\n]*");
    private static final Pattern CLASS = Pattern.compile("\\b[A-Z]\\w+");
    private static final Pattern CITED_CLASS =
            Pattern.compile("(?:\\{@code |`(?:[a-z]+\\.)*)([A-Z][a-z]+(?:[A-Z][a-z]+|IT)+)[}`]");

    private static final Pattern CITED_PLACE = Pattern.compile("`((?:[a-z0-9]+\\.)*)([A-Z][a-z]\\w*)[.#]?(\\w*)`");
    private static final List<String> PAGES_ABOUT_CODE = List.of(
            "internals/ARCHITECTURE.md",
            "internals/STORAGE.md",
            "internals/FAILURES.md",
            "internals/PROTOCOL.md",
            "internals/TESTING.md",
            "reference/BENCHMARKS.md");

    @Test
    void citedPartsOfTheDocumentationExist() throws IOException {
        Set<String> known = new TreeSet<>();
        String protocol = Files.readString(REPOSITORY.resolve("docs/internals/PROTOCOL.md"));
        SECTION.matcher(protocol).results().forEach(part -> known.add("PROTOCOL §" + part.group(1)));
        RULE.matcher(protocol).results().forEach(part -> known.add("PROTOCOL rule " + part.group(1)));
        String failures = Files.readString(REPOSITORY.resolve("docs/internals/FAILURES.md"));
        ROW.matcher(failures)
                .results()
                .forEach(row ->
                        List.of(row.group(1).split(", ", -1)).forEach(number -> known.add("FAILURES " + number)));

        Set<String> unknown = new TreeSet<>();
        for (Path source : sources()) {
            for (String citation : citations(Files.readString(source))) {
                if (!known.contains(citation)) {
                    unknown.add(citation + " in " + source);
                }
            }
        }

        assertThat(unknown).isEmpty();
    }

    @Test
    void citationMayNameSeveralPartsAndContinueOnTheNextLine() {
        assertThat(citations("/** Purges deleted keys (PROTOCOL\n * rule 14, §3; FAILURES 41 and 42). */"))
                .containsExactlyInAnyOrder("PROTOCOL rule 14", "PROTOCOL §3", "FAILURES 41", "FAILURES 42");
    }

    @Test
    void citedPagesAndTheirHeadingsExist() throws IOException {
        Set<String> unknown = new TreeSet<>();
        for (Path source : sources()) {
            String text = Files.readString(source);
            OTHER_SECTION.matcher(text).results().forEach(found -> unknown.add(found.group() + " in " + source));
            Matcher cited = CITED_PAGE.matcher(text);
            while (cited.find()) {
                Path page = REPOSITORY.resolve(cited.group("page"));
                String heading = Objects.requireNonNullElse(cited.group("before"), "")
                        + Objects.requireNonNullElse(cited.group("after"), "");
                if (!Files.exists(page)
                        || !(heading.isEmpty()
                                || ManualPage.read(page).headings().contains(heading))) {
                    unknown.add(cited.group() + " in " + source);
                }
            }
        }

        assertThat(unknown).isEmpty();
    }

    @Test
    void citedClassesExist() throws IOException {
        Set<String> known = new HashSet<>();
        for (Path source : sources()) {
            String code = COMMENT.matcher(Files.readString(source)).replaceAll("");
            CLASS.matcher(code).results().forEach(name -> known.add(name.group()));
        }

        Set<String> unknown = new TreeSet<>();
        List<Path> all = new ArrayList<>(sources());
        for (String page : PAGES_ABOUT_CODE) {
            all.add(REPOSITORY.resolve("docs").resolve(page));
        }
        for (Path source : all) {
            CITED_CLASS
                    .matcher(Files.readString(source))
                    .results()
                    .filter(found -> !known.contains(found.group(1)))
                    .forEach(found -> unknown.add(found.group(1) + " in " + source));
        }

        assertThat(unknown).isEmpty();
    }

    /** Finds names of one word too, as in {@code kernel.Shard}, and members, as in {@code Pass.reconcile}. */
    @Test
    void classesThatPagesCiteAreInTheirPackagesAndHaveTheirMembers() throws IOException {
        List<Path> sources = sources();
        Set<String> unknown = new TreeSet<>();
        for (String page : PAGES_ABOUT_CODE) {
            Matcher cited = CITED_PLACE.matcher(
                    Files.readString(REPOSITORY.resolve("docs").resolve(page)));
            while (cited.find()) {
                String file = cited.group(1).replace('.', '/') + cited.group(2) + ".java";
                String member = cited.group(3);
                boolean exists = cited.group(1).isEmpty() && member.isEmpty(); // a name alone need not be a class
                for (Path source : sources) {
                    exists |= source.endsWith(file) && Files.readString(source).contains(member);
                }
                if (!exists) {
                    unknown.add(cited.group() + " in " + page);
                }
            }
        }

        assertThat(unknown).isEmpty();
    }

    private static List<Path> sources() throws IOException {
        try (Stream<Path> modules = Files.list(REPOSITORY)) {
            List<Path> roots = modules.map(module -> module.resolve("src"))
                    .filter(Files::isDirectory)
                    .toList();
            Set<Path> sources = new TreeSet<>();
            for (Path root : roots) {
                try (Stream<Path> files = Files.walk(root)) {
                    files.filter(file -> file.toString().endsWith(".java"))
                            .filter(file -> !file.endsWith("CitationsTest.java"))
                            .forEach(sources::add);
                }
            }
            return List.copyOf(sources);
        }
    }

    private static Set<String> citations(String source) {
        Set<String> citations = new TreeSet<>();
        Matcher citation = CITATION.matcher(LINE_BREAK.matcher(source).replaceAll(" "));
        while (citation.find()) {
            String kind = citation.group().startsWith("FAILURES") ? "FAILURES " : "PROTOCOL rule ";
            Matcher part = PART.matcher(citation.group(1));
            while (part.find()) {
                if (part.group(1) != null) {
                    kind = switch (part.group(1)) {
                        case "§" -> "PROTOCOL §";
                        case "rule" -> "PROTOCOL rule ";
                        default -> "FAILURES ";
                    };
                }
                citations.add(kind + part.group(2));
            }
        }
        return citations;
    }
}
