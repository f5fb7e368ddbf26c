package dev.stator.node.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The counts of groups that a node reports, and what it lacks of them (PROTOCOL rule 20). */
class SyncedGroupsTest {
    private static final Generation FIRST = new Generation(1, 1);
    private static final Generation SECOND = new Generation(2, 2);

    /** @param heard what others say of the node, which began its generation SECOND with 50 groups */
    private record Row(SyncedGroups heard, boolean lacks) {}

    @Test
    void generationLacksGroupsThatWereReportedBeforeIt() {
        List<Row> rows = List.of(
                new Row(SyncedGroups.NONE, false),
                new Row(new SyncedGroups(FIRST, 10, 50, 0), false),
                new Row(new SyncedGroups(FIRST, 10, 51, 0), true),
                new Row(new SyncedGroups(FIRST, 10, 20, 51), true),
                new Row(new SyncedGroups(SECOND, 50, 90, 50), false), // a count of this generation proves nothing
                new Row(new SyncedGroups(SECOND, 50, 50, 51), true),
                new Row(new SyncedGroups(new Generation(3, 3), 51, 51, 0), true));

        for (Row row : rows) {
            assertThat(SyncedGroups.begun(SECOND, 50).lacks(row.heard()))
                    .as(row.toString())
                    .isEqualTo(row.lacks());
        }
    }

    @Test
    void laterGenerationKeepsTheCountOfEarlierOnes() {
        SyncedGroups earlier = new SyncedGroups(FIRST, 10, 70, 5);
        SyncedGroups later = SyncedGroups.begun(SECOND, 50);

        assertThat(earlier.merge(later)).isEqualTo(new SyncedGroups(SECOND, 50, 50, 70));
        assertThat(later.merge(earlier)).isEqualTo(new SyncedGroups(SECOND, 50, 50, 70));
        assertThat(later.synced(60).merge(earlier).synced()).isEqualTo(60);
    }

    @Test
    void syncedGroupsAreNeverFewerThanAtTheBeginning() {
        assertThatThrownBy(() -> new SyncedGroups(FIRST, 5, 4, 0)).isInstanceOf(IllegalArgumentException.class);
        assertThat(SyncedGroups.begun(FIRST, 5).synced(4).synced()).isEqualTo(5);
    }
}
