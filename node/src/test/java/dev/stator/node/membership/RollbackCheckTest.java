package dev.stator.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.Generation;
import dev.stator.node.message.SyncedGroups;
import dev.stator.node.port.Clock;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When a starting node may go on, when it is quarantined, and what it says meanwhile (PROTOCOL rule 20). */
class RollbackCheckTest {
    private static final Generation GENERATION = new Generation(3, 3);
    private static final Generation BEFORE = new Generation(2, 2);
    private static final long BORN = 100;
    private static final DiskId SELF = new DiskId(0, 1);
    private static final List<DiskId> OTHERS = List.of(new DiskId(0, 2), new DiskId(0, 3), new DiskId(0, 4));

    private long nowMillis = 5_000;
    private long synced = BORN;
    private int cleared;
    private final List<String> quarantines = new ArrayList<>();

    private final Clock clock = new Clock() {
        @Override
        public Ticks monotonic() {
            return new Ticks(nowMillis * 1_000_000);
        }

        @Override
        public WallTime wall() {
            return new WallTime(nowMillis);
        }
    };

    private RollbackCheck past(RollbackCheck.Phase phase) {
        return new RollbackCheck(
                clock,
                phase,
                BORN,
                () -> synced,
                () -> cleared++,
                (heard, born) -> quarantines.add(heard + ">" + born));
    }

    /**
     * @param answered how many of three others have answered at once
     * @param cut to how many of the others no connection works
     * @param livesAfterMillis the first of the tested moments at which the node goes on
     */
    private record Waiting(int answered, int cut, long livesAfterMillis) {}

    @Test
    void startingNodeWaitsLongerForPeersInReach() {
        List<Waiting> rows = List.of(
                new Waiting(3, 0, 0),
                new Waiting(2, 0, 300),
                new Waiting(1, 0, 300),
                new Waiting(1, 2, 300), // a node without a connection may be back in a moment
                new Waiting(0, 3, 1_000),
                new Waiting(0, 2, 3_000),
                new Waiting(0, 0, 3_000));

        for (Waiting row : rows) {
            RollbackCheck past = past(RollbackCheck.Phase.ASKING);
            cleared = 0;
            for (int i = 0; i < row.answered(); i++) {
                past.asked(i, OTHERS.get(i));
                past.answered(i, OTHERS.get(i));
            }
            Set<DiskId> cut = Set.copyOf(OTHERS.subList(3 - row.cut(), 3));
            long begun = nowMillis;
            long lived = -1;
            for (long at : new long[] {0, 299, 300, 999, 1_000, 2_999, 3_000}) {
                nowMillis = begun + at;
                past.review(roster(), SELF, cut::contains);
                if (lived < 0 && past.phase() == RollbackCheck.Phase.SERVING) {
                    lived = at;
                }
            }

            assertThat(lived).as(row.toString()).isEqualTo(row.livesAfterMillis());
            assertThat(cleared).as(row.toString()).isEqualTo(1);
        }
    }

    @Test
    void nodeWithoutARingDoesNotWait() {
        RollbackCheck past = past(RollbackCheck.Phase.ASKING);

        past.review(Roster.EMPTY, SELF, diskId -> false);

        assertThat(past.phase()).isEqualTo(RollbackCheck.Phase.SERVING);
    }

    /** @param heard what others remember of the node, which had 100 groups */
    private record Hearing(SyncedGroups heard, boolean isQuarantine) {}

    @Test
    void moreRememberedGroupsMeanQuarantineInAnyGeneration() {
        List<Hearing> rows = List.of(
                new Hearing(SyncedGroups.NONE, false),
                new Hearing(new SyncedGroups(BEFORE, 50, 100, 0), false),
                new Hearing(new SyncedGroups(BEFORE, 50, 101, 0), true),
                new Hearing(new SyncedGroups(BEFORE, 50, 60, 101), true),
                new Hearing(new SyncedGroups(new Generation(9, 9), 200, 200, 0), true));

        for (Hearing row : rows) {
            for (RollbackCheck.Phase phase : List.of(RollbackCheck.Phase.ASKING, RollbackCheck.Phase.SERVING)) {
                RollbackCheck past = past(phase);
                quarantines.clear();

                past.heard(GENERATION, SyncedGroups.NONE, row.heard());
                past.heard(GENERATION, SyncedGroups.NONE, row.heard());

                assertThat(quarantines).as(phase + " " + row).hasSize(row.isQuarantine() ? 1 : 0);
                past.review(roster(), SELF, diskId -> true);
                nowMillis += 60_000;
                past.review(roster(), SELF, diskId -> true);
                assertThat(past.phase() == RollbackCheck.Phase.QUARANTINED)
                        .as(phase + " " + row)
                        .isEqualTo(row.isQuarantine());
            }
        }
        assertThat(quarantines).containsExactly("200>100");
    }

    @Test
    void groupsOfThisGenerationAreNoReasonForQuarantine() {
        RollbackCheck past = past(RollbackCheck.Phase.SERVING);
        synced = 500;
        SyncedGroups told = past.told(GENERATION, SyncedGroups.NONE);

        past.heard(GENERATION, told, told);

        assertThat(told).isEqualTo(new SyncedGroups(GENERATION, 100, 500, 0));
        assertThat(quarantines).isEmpty();
    }

    @Test
    void generationTakenWhileServingBeginsWithAllReportedGroups() {
        RollbackCheck past = past(RollbackCheck.Phase.SERVING);
        synced = 500;
        SyncedGroups told = past.told(BEFORE, SyncedGroups.NONE);

        SyncedGroups next = past.told(GENERATION, told);
        past.heard(GENERATION, next, told);

        assertThat(next.atStart()).isEqualTo(500);
        assertThat(quarantines).isEmpty();
    }

    @Test
    void askingNodeReportsNoGroups() {
        assertThat(past(RollbackCheck.Phase.ASKING).told(GENERATION, SyncedGroups.NONE))
                .isEqualTo(SyncedGroups.NONE);
        RollbackCheck quarantine = past(RollbackCheck.Phase.QUARANTINED);
        assertThat(quarantine.isSilent()).isTrue();
        assertThat(quarantine.told(GENERATION, SyncedGroups.NONE)).isEqualTo(SyncedGroups.NONE);

        quarantine.claim();
        synced = 130; // for the note of its quarantine, for example

        assertThat(quarantine.isSilent()).isFalse();
        assertThat(quarantine.told(GENERATION, SyncedGroups.NONE)).isEqualTo(SyncedGroups.begun(GENERATION, BORN));
    }

    @Test
    void onlyTheAskedPeersAnswerCompares() {
        RollbackCheck past = past(RollbackCheck.Phase.ASKING);
        past.asked(1, OTHERS.get(0));

        past.answered(1, OTHERS.get(1));
        past.answered(2, OTHERS.get(2));

        assertThat(OTHERS).noneMatch(past::hasCompared);
    }

    private static Roster roster() {
        List<Member> members = new ArrayList<>();
        for (int i = 1; i <= 4; i++) {
            DiskId diskId = new DiskId(0, i);
            members.add(new Member(diskId, "n" + i, "z", 100, Member.State.ACTIVE, new Endpoint("localhost", 1, 2)));
        }
        return Roster.of(members, Set.of());
    }
}
