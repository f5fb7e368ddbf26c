package dev.stator.node.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.version.Actor;
import dev.stator.node.version.AgeLimits;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Mark;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Spelled;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests when a key may be purged (PROTOCOL rule 14). Tombstones are old before 1000, and expired values before 5000.
 * Placements have version 3.
 */
class PurgeDecisionTest {
    private static final Actor ACTOR = new Actor(1, 1);
    private static final DiskId DISK_ID = new DiskId(0, 1);
    private static final AgeLimits LIMITS = new AgeLimits(1_000, 5_000);

    /**
     * The columns are: live tombstones T and values V with their times, and values E with the times at which they
     * expire; the placement version and the sweep of the agreement; the phase; and the drained number.
     */
    @ParameterizedTest
    @CsvSource({
        "V10,       -, 0, STABLE, 9, KEEP",
        "T1000,     -, 0, STABLE, 9, KEEP",
        "T999,      -, 0, STABLE, 9, LEAVE_TREE",
        "T10 V10,   -, 0, STABLE, 9, KEEP",
        "T10 T1000, -, 0, STABLE, 9, KEEP",
        "T10 T11,   -, 0, STABLE, 9, LEAVE_TREE",
        "T10,       -, 0, JOINT,  9, LEAVE_TREE",
        "T10,       0, 0, STABLE, 9, AGREE",
        "T10,       2, 5, STABLE, 9, AGREE", // the agreement is of another placement
        "T10,       0, 0, JOINT,  9, WAIT",
        "T10,       3, 5, STABLE, 5, WAIT",
        "T10,       3, 5, STABLE, 6, WAIT", // one further number is not enough
        "T10,       3, 5, STABLE, 7, PURGE",
        "T10,       3, 0, STABLE, 1, WAIT",
        "T10,       3, 0, STABLE, 2, PURGE",
        "T10,       3, 5, JOINT,  9, WAIT",
        "T1000,     3, 5, STABLE, 9, KEEP", // the clock was set back
        "E4999,     -, 0, STABLE, 9, LEAVE_TREE",
        "E5000,     -, 0, STABLE, 9, KEEP",
        "T10 E10,   3, 5, STABLE, 7, PURGE",
        "T1000 E10, 3, 5, STABLE, 7, KEEP",
    })
    void keyIsPurgedByProof(
            String live, String agreed, long sweep, Placement.Phase phase, long drained, PurgeDecision expected) {
        Mark mark = agreed.equals("-") ? Mark.None.MARK : new Mark.OldTombstones(Integer.parseInt(agreed), sweep);
        Placement placement = new Placement(
                3,
                phase,
                List.of(DISK_ID),
                phase == Placement.Phase.STABLE
                        ? Optional.empty()
                        : Optional.of(new Placement.Move(DISK_ID, new DiskId(0, 2))));

        assertThat(PurgeDecision.of(new StoredRecord(state(live), null, mark), placement, LIMITS, drained))
                .isEqualTo(expected);
    }

    private static KeyState state(String live) {
        KeyState state = KeyState.EMPTY;
        int id = 0;
        for (String version : live.split(" ", -1)) {
            WriteIdentity write = new WriteIdentity(++id);
            long time = Long.parseLong(version.substring(1));
            boolean expires = version.startsWith("E");
            String type = expires ? Spelled.withTtl("text/plain", 1) : "text/plain";
            Sibling sibling = version.startsWith("T")
                    ? Sibling.tombstone(write, time)
                    : Spelled.value(
                            write, expires ? time - 1 : time, type, WriteIdentity.hash(new byte[0]), new byte[0]);
            state = state.put(CausalContext.EMPTY, sibling, ACTOR).state();
        }
        return state;
    }
}
