package dev.stator.testkit;

import static dev.stator.testkit.ManualPage.REPOSITORY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the links between the pages of the manual, and those of alerts to the runbook. */
class LinksTest {
    private static final Path INDEX = REPOSITORY.resolve("docs/README.md");
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)#]*)#?([^)]*)\\)");
    private static final Pattern FORMER_ANCHOR = Pattern.compile("<a id=\"([a-z-]+)\"></a>(?=\\s+(?:#|<a id=))");

    @Test
    void everyLinkLeadsToAFileAndToItsHeading() throws IOException {
        List<Path> linking = new ArrayList<>(pages());
        linking.addAll(List.of(REPOSITORY.resolve("README.md"), REPOSITORY.resolve("CONTRIBUTING.md")));

        List<String> broken = new ArrayList<>();
        for (Path page : linking) {
            for (MatchResult link : links(page)) {
                Path target = target(page, link);
                String anchor = link.group(2);
                if (!Files.exists(target)
                        || !(anchor.isEmpty() || anchors(target).contains(anchor))) {
                    broken.add(link.group() + " in " + page);
                }
            }
        }

        assertThat(broken).isEmpty();
    }

    @Test
    void indexHasEveryPage() throws IOException {
        Stream<Path> listed = links(INDEX).stream().map(link -> target(INDEX, link));

        assertThat(Stream.concat(listed, Stream.of(INDEX))).containsAll(pages());
    }

    /** Alerts that a released chart has installed link to the current manual. */
    @Test
    void anchorsOfReleasedAlertsStay() {
        Path runbook = REPOSITORY.resolve("docs/OPERATIONS.md");
        Stream<String> former =
                FORMER_ANCHOR.matcher(ManualPage.read(runbook).text()).results().map(found -> found.group(1));

        assertThat(Stream.concat(anchors(runbook).stream(), former))
                .contains(
                        "a-backup-that-is-overdue",
                        "a-full-disk",
                        "a-link-that-is-behind",
                        "a-node-in-doubt",
                        "a-node-quarantined-after-a-disk-rollback",
                        "a-quarantined-node",
                        "anti-entropy-and-tombstones",
                        "certificates",
                        "differing-copies-and-deleted-keys",
                        "hinted-handoff",
                        "long-pauses",
                        "too-few-nodes-answer",
                        "too-few-replicas-are-reachable",
                        "writes-kept-for-other-nodes");
    }

    private static List<MatchResult> links(Path page) {
        return LINK.matcher(ManualPage.read(page).text()).results().toList();
    }

    private static Path target(Path page, MatchResult link) {
        return link.group(1).isEmpty()
                ? page
                : page.resolveSibling(link.group(1)).normalize();
    }

    private static List<String> anchors(Path page) {
        return ManualPage.read(page).headings().stream().map(ManualPage::anchor).toList();
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(REPOSITORY.resolve("docs"))) {
            return files.filter(file -> file.toString().endsWith(".md")).toList();
        }
    }
}
