package dev.stator.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RingStateTest {
    private static final DiskId OLD = new DiskId(0, 1);
    private static final DiskId NEW = new DiskId(0, 2);

    @Test
    void lostDiskAndItsReplacementMayHaveOneName() {
        RingState ring = ring(Set.of(OLD));

        assertThat(ring.members()).hasSize(2);
        assertThat(RingStateCodec.decode(RingStateCodec.encode(ring))).isEqualTo(ring);
    }

    @Test
    void twoLivingMembersOfOneNameAreRefused() {
        assertThatThrownBy(() -> ring(Set.of()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("two members have the same name: cart-0");
    }

    private static RingState ring(Set<DiskId> removed) {
        return new RingState(
                "c",
                new RingEpoch(1),
                1,
                List.of(member(OLD), member(NEW)),
                List.of(Placement.stable(1, List.of(OLD))),
                removed);
    }

    private static Member member(DiskId id) {
        return new Member(id, "cart-0", "z", 100, Member.State.ACTIVE, new Endpoint("h", 8443, 7000));
    }
}
