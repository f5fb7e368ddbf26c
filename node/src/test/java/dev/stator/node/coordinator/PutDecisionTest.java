package dev.stator.node.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PutDecisionTest {
    private static final DiskId ONE = new DiskId(0, 1);
    private static final DiskId TWO = new DiskId(0, 2);
    private static final DiskId X = new DiskId(0, 24);
    private static final DiskId Y = new DiskId(0, 25);

    @Test
    void acksCountOwnersOnceAndOtherNodesNever() {
        for (int factor = 1; factor <= 5; factor++) {
            List<DiskId> owners = disks(factor);
            for (int required = 1; required <= factor; required++) {
                for (int acks = 0; acks < 1 << (factor + 1); acks++) {
                    PutDecision decision = new PutDecision(required, false, Placement.stable(1, owners), Set.of());
                    int ownersAcked = 0;
                    for (int diskId = 0; diskId <= factor; diskId++) { // the last node owns nothing
                        if ((acks >> diskId & 1) == 1) {
                            decision.add(new DiskId(1, diskId));
                            decision.add(new DiskId(1, diskId));
                            ownersAcked += diskId < factor ? 1 : 0;
                        }
                    }

                    assertThat(decision.acks()).isEqualTo(ownersAcked);
                    assertThat(decision.isEnough(true)).isEqualTo(ownersAcked >= required);
                }
            }
        }
    }

    @Test
    void moveNeedsAcksOfBothSets() {
        assertThat(joint(ONE, TWO)).isTrue();
        assertThat(joint(ONE, X, Y)).isTrue();
        assertThat(joint(ONE, X)).isFalse();
        assertThat(joint(ONE, Y)).isFalse();
        assertThat(joint(X, Y)).isFalse();
    }

    @Test
    void hintCountsOnlyWithSloppyQuorums() {
        assertThat(hinted(true).isEnough(true)).isTrue();
        assertThat(hinted(false).isEnough(true)).isFalse();
        assertThat(hinted(true).isEnough(false)).isFalse();
        assertThat(hinted(true).acks()).isEqualTo(1);
        assertThat(hinted(true).hinted()).isEqualTo(1);
    }

    @Test
    void hintOfAMovingNodeCountsInTheOtherSetOnly() {
        Placement placement =
                new Placement(7, Placement.Phase.JOINT, List.of(ONE, TWO, X), Optional.of(new Placement.Move(X, Y)));
        PutDecision decision = new PutDecision(2, true, placement, Set.of());
        decision.add(ONE);
        decision.addHint(Y);
        assertThat(decision.isEnough(true))
                .as("copies of 2 old owners and of 1 new owner")
                .isFalse();

        decision.add(Y);
        assertThat(decision.isEnough(true)).isTrue();
    }

    @Test
    void removedOwnersNeedNotAcknowledge() {
        Placement placement =
                new Placement(7, Placement.Phase.JOINT, List.of(ONE, TWO, X), Optional.of(new Placement.Move(X, Y)));
        PutDecision decision = new PutDecision(2, false, placement, Set.of(TWO, X));
        decision.add(ONE);
        assertThat(decision.isEnough(true)).isFalse();

        decision.add(Y);
        assertThat(decision.isEnough(true)).isTrue();
    }

    private static PutDecision hinted(boolean isSloppy) {
        PutDecision decision = new PutDecision(2, isSloppy, Placement.stable(1, List.of(ONE, TWO, X)), Set.of());
        decision.add(ONE);
        decision.addHint(Y);
        decision.addHint(Y);
        return decision;
    }

    private static boolean joint(DiskId... acked) {
        PutDecision decision = new PutDecision(
                2,
                true,
                new Placement(7, Placement.Phase.JOINT, List.of(ONE, TWO, X), Optional.of(new Placement.Move(X, Y))),
                Set.of());
        for (DiskId diskId : acked) {
            decision.add(diskId);
        }
        return decision.isEnough(true);
    }

    private static List<DiskId> disks(int count) {
        List<DiskId> disks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            disks.add(new DiskId(1, i));
        }
        return disks;
    }
}
