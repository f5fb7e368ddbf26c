package dev.stator.ring.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Checks the invariants between an epoch and the next one against the real content of the nodes (PROTOCOL §3). */
final class StepChecks {
    private StepChecks() {}

    /** Returns the number of moves that begin. */
    static int check(RingState before, RingState after, Limits limits, Map<DiskId, SimulatedNode> simulated) {
        assertThat(after.epoch()).isEqualTo(before.epoch().next());
        assertThat(after.removed()).containsAll(before.removed());
        assertThat(after.members().keySet()).containsAll(before.members().keySet());
        Map<DiskId, Integer> filling = new HashMap<>();
        Set<DiskId> receivers = new HashSet<>(); // of moves that begin
        int begun = 0;
        for (int p = 0; p < before.partitions(); p++) {
            Placement old = before.placement(p);
            Placement now = after.placement(p);
            if (now.phase() == Placement.Phase.JOINT) {
                filling.merge(now.move().orElseThrow().to(), 1, Integer::sum);
            }
            if (now.equals(old)) {
                continue;
            }
            assertThat(now.version()).isEqualTo(old.version() + 1);
            switch (now.phase()) {
                case JOINT -> {
                    assertThat(old.phase()).isEqualTo(Placement.Phase.STABLE);
                    assertThat(now.owners()).isEqualTo(old.owners());
                    receivers.add(now.move().orElseThrow().to());
                    begun++;
                }
                case READ_NEW -> {
                    assertThat(old.phase()).isEqualTo(Placement.Phase.JOINT);
                    assertThat(now.move()).isEqualTo(old.move());
                    SimulatedNode receiver =
                            simulated.get(now.move().orElseThrow().to());
                    assertThat(receiver == null || !receiver.hasFilled(p, old.version()))
                            .as("partition %d is read at a store without its data", p)
                            .isFalse();
                }
                case STABLE -> checkEnd(old, now, after);
                case JOINT_BACK -> {
                    assertThat(old.phase()).isEqualTo(Placement.Phase.READ_NEW);
                    assertThat(now.move()).isEqualTo(old.move());
                    assertThat(after.removed())
                            .contains(now.move().orElseThrow().to());
                }
            }
        }
        receivers.forEach(diskId -> assertThat(filling.get(diskId))
                .as("partitions that move to " + diskId)
                .isLessThanOrEqualTo(limits.joiningPartitionsMax()));
        return begun;
    }

    private static void checkEnd(Placement old, Placement now, RingState after) {
        if (old.phase() == Placement.Phase.STABLE) {
            assertThat(now.owners()).hasSameElementsAs(old.owners());
        } else if (old.phase() == Placement.Phase.READ_NEW
                && !after.removed().contains(old.move().orElseThrow().to())) {
            assertThat(now.owners()).hasSameElementsAs(old.newOwners());
        } else {
            assertThat(now.owners()).hasSameElementsAs(old.owners());
        }
    }
}
