package dev.stator.node.rollback;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.Placement.Phase;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** All disks of a store are put back, and its ring is not (PROTOCOL rule 20). */
class RingGapTest {
    private static final DiskId SELF = new DiskId(0, 1);
    private static final DiskId OTHER = new DiskId(0, 2);
    private static final Placement OTHERS = Placement.stable(1, List.of(OTHER));
    private static final Placement JOINING =
            new Placement(2, Phase.JOINT, List.of(OTHER), Optional.of(new Placement.Move(OTHER, SELF)));
    private static final Placement FILLED =
            new Placement(3, Phase.READ_NEW, List.of(OTHER), Optional.of(new Placement.Move(OTHER, SELF)));
    private static final Placement OWN = Placement.stable(4, List.of(SELF));

    private static RingState ring(long epoch, Placement placement, Member.State state) {
        Endpoint endpoint = new Endpoint("localhost", 1, 2);
        return new RingState(
                "cluster-1",
                new RingEpoch(epoch),
                1,
                List.of(
                        new Member(SELF, "n1", "z", 100, state, endpoint),
                        new Member(OTHER, "n2", "z", 100, Member.State.ACTIVE, endpoint)),
                List.of(placement),
                Set.of());
    }

    private static Optional<String> gap(Placement before, Placement next) {
        return RingGap.between(ring(20, before, Member.State.ACTIVE), ring(40, next, Member.State.ACTIVE), SELF);
    }

    @Test
    void nodeIsQuarantinedIfItHoldsPartitionsThatItNeverHad() {
        assertThat(gap(OTHERS, OWN).orElseThrow())
                .contains("1 partitions that its disk never had", "ring 20", "ring 40");
        assertThat(gap(OTHERS, FILLED)).isPresent();

        assertThat(gap(OTHERS, JOINING)).isEmpty();
        assertThat(gap(JOINING, FILLED)).isEmpty();
        assertThat(gap(JOINING, OWN)).isEmpty();
        assertThat(gap(OWN, OTHERS)).isEmpty();
        assertThat(gap(OWN, OWN)).isEmpty();
    }

    @Test
    void nodeIsQuarantinedIfItHasLeftWithoutKnowing() {
        RingState active = ring(20, OTHERS, Member.State.ACTIVE);
        RingState leaving = ring(30, OTHERS, Member.State.LEAVING);
        RingState left = ring(40, OTHERS, Member.State.LEFT);

        assertThat(RingGap.between(active, left, SELF).orElseThrow()).contains("has left", "ring 20", "ring 40");

        assertThat(RingGap.between(active, leaving, SELF)).isEmpty();
        assertThat(RingGap.between(leaving, left, SELF)).isEmpty();
    }
}
