package dev.stator.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which backups are continued, and which are deleted. */
class RetentionTest {
    private static final Instant NOW = Instant.parse("2026-06-30T03:00:00Z");

    private static Header header(String name, int hoursAgo) {
        return new Header(1, name, "cart", "id", "id", NOW.minus(Duration.ofHours(hoursAgo)), 4);
    }

    private static Summary backup(String name, int hoursAgo, Summary.State state) {
        Header header = header(name, hoursAgo);
        Optional<Summary.Contents> contents = Optional.of(new Summary.Contents(header.began(), 1, 1, 1));
        return new Summary(
                name,
                Optional.of(header),
                contents.filter(any -> state != Summary.State.INCOMPLETE),
                header.began(),
                Optional.of("a part is missing").filter(any -> state == Summary.State.DAMAGED));
    }

    private static Summary complete(String name, int hoursAgo) {
        return backup(name, hoursAgo, Summary.State.COMPLETE);
    }

    private static Summary incomplete(String name, int hoursAgo) {
        return backup(name, hoursAgo, Summary.State.INCOMPLETE);
    }

    @Test
    void onlyCompleteBackupsCountAsKept() {
        List<Summary> all = List.of(
                complete("a", 96),
                complete("b", 72),
                backup("c", 48, Summary.State.DAMAGED),
                incomplete("d", 24),
                incomplete("running", 1),
                complete("e", 0));

        assertThat(Retention.unwanted(all, header("e", 0), 2, NOW)).containsExactlyInAnyOrder("a", "d");
        assertThat(Retention.unwanted(all, header("e", 0), 1, NOW)).containsExactlyInAnyOrder("a", "b", "c", "d");
    }

    @Test
    void twoBackupsThatEndAtOnceDoNotDeleteEachOther() {
        List<Summary> all = List.of(complete("a", 1), complete("b", 0), complete("c", 0));

        assertThat(Retention.unwanted(all, header("a", 1), 1, NOW)).isEmpty();
        assertThat(Retention.unwanted(all, header("b", 0), 1, NOW)).containsExactly("a");
        assertThat(Retention.unwanted(all, header("c", 0), 1, NOW)).containsExactly("a");
    }

    @Test
    void nothingIsDeletedIfTheNewBackupIsNoLongerComplete() {
        List<Summary> all = List.of(complete("a", 24), backup("b", 0, Summary.State.DAMAGED));

        assertThat(Retention.unwanted(all, header("b", 0), 1, NOW)).isEmpty();
    }

    @Test
    void renamedBackupStays() {
        Summary old = complete("a", 24);
        Summary renamed = new Summary("for-ever", old.header(), old.contents(), old.changed(), old.damage());

        assertThat(Retention.unwanted(List.of(renamed, complete("b", 0)), header("b", 0), 1, NOW))
                .isEmpty();
    }

    @Test
    void onlyTheNewestBackupIsContinuedAndNotOnTheNextNight() {
        Header fresh = header("new", 0);

        assertThat(Retention.resumable(List.of(complete("a", 5), incomplete("b", 1)), fresh))
                .contains("b");
        assertThat(Retention.resumable(List.of(incomplete("a", 5), complete("b", 1)), fresh))
                .isEmpty();
        assertThat(Retention.resumable(List.of(incomplete("a", 24)), fresh)).isEmpty();
    }

    @Test
    void nameOfAnOldBackupIsRefusedAlsoToShares() {
        Header fresh = header("a", 0);

        assertThat(Retention.reasonAgainstContinuing(incomplete("a", 1), fresh, false))
                .isEmpty();
        assertThat(Retention.reasonAgainstContinuing(complete("a", 0), fresh, true))
                .isEmpty();
        assertThat(Retention.reasonAgainstContinuing(complete("a", 1), fresh, true))
                .contains("exists already");
        assertThat(Retention.reasonAgainstContinuing(incomplete("a", 24), fresh, true))
                .contains("was abandoned at 2026-06-29T03:00:00Z");
    }

    @Test
    void nameThatIsTakenGetsANumber() {
        assertThat(Retention.unusedName(List.of(complete("a", 0), complete("a-2", 0)), "a"))
                .isEqualTo("a-3");
    }
}
