package dev.stator.cli.backup.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.cli.backup.format.Header;
import dev.stator.cli.backup.format.Manifest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which backups are continued, and which are deleted. */
class RetentionTest {
    private static final Instant NOW = Instant.parse("2026-06-30T03:00:00Z");

    private static Header header(String name, int hoursAgo) {
        return new Header(
                1, name, "cart", "id", "id", NOW.minus(Duration.ofHours(hoursAgo)), 4, List.of(), true, List.of());
    }

    private static Summary backup(String name, int hoursAgo, Summary.State state) {
        return backup(name, hoursAgo, state, 1, List.of());
    }

    private static Summary backup(String name, int hoursAgo, Summary.State state, long keys, List<String> warnings) {
        Header header = header(name, hoursAgo);
        Optional<Manifest.Contents> contents =
                Optional.of(new Manifest.Contents(header.began(), keys, 1, 1, keys, 1, false));
        return Summary.of(
                name,
                state,
                Optional.of(header),
                contents.filter(any -> state != Summary.State.INCOMPLETE),
                header.began(),
                Optional.of("a part is missing").filter(_ -> state == Summary.State.DAMAGED),
                Optional.empty(),
                warnings,
                List.of());
    }

    private static List<String> unwanted(List<Summary> all, Header completed, int keep) throws IOException {
        return Retention.plan(all, completed, keep, NOW, new CountedLosses(), "")
                .unwanted();
    }

    private static Summary complete(String name, int hoursAgo) {
        return backup(name, hoursAgo, Summary.State.COMPLETE);
    }

    private static Summary incomplete(String name, int hoursAgo) {
        return backup(name, hoursAgo, Summary.State.INCOMPLETE);
    }

    @Test
    void onlyCompleteBackupsCountAsKept() throws IOException {
        List<Summary> all = List.of(
                complete("a", 96),
                complete("b", 72),
                backup("c", 48, Summary.State.DAMAGED),
                incomplete("d", 24),
                incomplete("running", 1),
                complete("e", 0));

        assertThat(unwanted(all, header("e", 0), 2)).containsExactlyInAnyOrder("a", "d");
        assertThat(unwanted(all, header("e", 0), 1)).containsExactlyInAnyOrder("a", "b", "c", "d");
    }

    /** A backup is made each night, and has so many keys. One with ? may lack writes, and one with ! is damaged. */
    @ParameterizedTest
    @CsvSource({
        "6001 1,                   1, 6001 1",
        "6001 1 1 1 2,             1, 6001 2",
        "6000 6001 1 1 1,          2, 6001 1 1",
        "6000 153 0 0,             1, 6000 153 0",
        "6000 4000,                1, 6000 4000",
        "6000 153 6000,            1, 6000",
        "6000 5500 5000 4500,      1, 4500",
        "5 3,                      1, 3",
        "5 0,                      1, 5 0",
        "6000 6000! 1 1,           1, 6000 6000! 1",
        "6000 5990? 5980? 1 1,     2, 6000 5980? 1 1",
        "100 101? 102? 103,        2, 100 101? 102? 103",
        "100 101? 102? 103 104,    2, 103 104"
    })
    void lastMuchFullerBackupAndEnoughSoundOnesStay(String nights, int keep, String expected) throws IOException {
        String[] counts = nights.split(" ", -1);
        List<Summary> all = new ArrayList<>();

        for (int night = 0; night < counts.length; night++) {
            Summary made = backup(
                    night + ":" + counts[night],
                    24 * (counts.length - night),
                    counts[night].endsWith("!") ? Summary.State.DAMAGED : Summary.State.COMPLETE,
                    Long.parseLong(counts[night].replaceAll("[?!]", "")),
                    counts[night].endsWith("?") ? List.of("nodes were unreachable") : List.of());
            all.add(made);
            List<String> deleted = unwanted(all, made.header().orElseThrow(), keep);
            all.removeIf(each -> deleted.contains(each.name()));
        }

        assertThat(all).map(each -> each.name().substring(2)).containsExactly(expected.split(" ", -1));
    }

    @Test
    void twoBackupsThatEndAtOnceDoNotDeleteEachOther() throws IOException {
        List<Summary> all = List.of(complete("a", 1), complete("b", 0), complete("c", 0));

        assertThat(unwanted(all, header("a", 1), 1)).isEmpty();
        assertThat(unwanted(all, header("b", 0), 1)).containsExactly("a");
        assertThat(unwanted(all, header("c", 0), 1)).containsExactly("a");
    }

    @Test
    void nothingIsDeletedIfTheNewBackupIsNoLongerComplete() throws IOException {
        List<Summary> all = List.of(complete("a", 24), backup("b", 0, Summary.State.DAMAGED));

        assertThat(unwanted(all, header("b", 0), 1)).isEmpty();
    }

    @Test
    void renamedBackupStays() throws IOException {
        Summary old = complete("a", 24);
        Summary renamed = Summary.of(
                "for-ever",
                old.state(),
                old.header(),
                old.contents(),
                old.changed(),
                old.problem(),
                old.flaw(),
                List.of(),
                List.of());

        assertThat(unwanted(List.of(renamed, complete("b", 0)), header("b", 0), 1))
                .isEmpty();
    }

    @Test
    void onlyTheNewestBackupIsContinuedAndNotOnTheNextNight() {
        Header fresh = header("new", 0);

        assertThat(Retention.resumable(List.of(complete("a", 5), incomplete("b", 1)), fresh, NOW))
                .contains("b");
        assertThat(Retention.resumable(List.of(incomplete("a", 5), complete("b", 1)), fresh, NOW))
                .isEmpty();
        assertThat(Retention.resumable(List.of(incomplete("a", 24)), fresh, NOW))
                .isEmpty();
    }

    @Test
    void nameOfAnOldBackupIsRefusedAlsoToShares() {
        Header fresh = header("a", 0);

        assertThat(Retention.reasonAgainstContinuing(incomplete("a", 1), fresh, false, false, NOW))
                .isEmpty();
        assertThat(Retention.reasonAgainstContinuing(complete("a", 0), fresh, true, false, NOW))
                .isEmpty();
        assertThat(Retention.reasonAgainstContinuing(complete("a", 1), fresh, true, false, NOW))
                .contains("exists already");
        assertThat(Retention.reasonAgainstContinuing(incomplete("a", 24), fresh, true, false, NOW))
                .contains("was abandoned at 2026-06-29T03:00:00Z");
        assertThat(Retention.reasonAgainstContinuing(incomplete("a", 24), fresh, true, true, NOW))
                .as("with --resume")
                .isEmpty();
    }

    @Test
    void nameThatIsTakenGetsANumber() {
        assertThat(Retention.unusedName(List.of(complete("a", 0), complete("a-2", 0)), "a"))
                .isEqualTo("a-3");
    }
}
