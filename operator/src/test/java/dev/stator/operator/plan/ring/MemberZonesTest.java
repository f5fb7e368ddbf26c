package dev.stator.operator.plan.ring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.plan.Scene;
import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemberZonesTest {

    @Test
    void membersOfAnOlderRingGetTheirHostsWithoutAMove() {
        Scene scene = withHosts(Scene.serving());
        RingState before = scene.ring();

        RingState next = ((RingDecision.Publish) scene.decideRing()).ring();

        assertThat(next.members().values())
                .extracting(Member::zone)
                .containsExactly("zone-0/host-0", "zone-1/host-1", "zone-2/host-2");
        assertThat(next.placements()).isEqualTo(before.placements());
    }

    @Test
    void membersOfAnOlderRingWaitForEachOther() {
        Scene scene = withHosts(Scene.serving()).silent(1);

        assertThat(zones(scene).changes()).isEmpty();
    }

    @Test
    void nodesOfTheFirstVersionAreUpgradedFirst() {
        Scene scene = withHosts(Scene.serving()).ofFirstVersion(1);

        assertThat(scene.decideRing()).isEqualTo(new RingDecision.Settled());
    }

    /** Otherwise the new node would count as the only one with a host of its own, and would get a copy of all data. */
    @Test
    void nodeThatJoinsAnOlderRingHasNoHostEither() {
        Scene scene = withHosts(Scene.serving()).silent(1).zone(3, "zone-0/host-3");

        assertThat(zones(scene).wanted()).containsEntry(Scene.node(3), "zone-0");
    }

    @Test
    void newDiskJoinsWhereItIs() {
        Scene scene = Scene.serving()
                .report(0, new DiskId(8, 8), Scene.CLUSTER, Optional.empty())
                .zone(0, "host-7");

        assertThat(zones(scene).wanted()).containsEntry(Scene.node(0), "host-7");
        assertThat(zones(scene).changes()).isEmpty();
    }

    private static MemberZones zones(Scene scene) {
        return new MemberZones(scene.seen(), scene.ring());
    }

    private static Scene withHosts(Scene scene) {
        for (int i = 0; i < 3; i++) {
            scene.zone(i, "zone-" + i + "/host-" + i);
        }
        return scene;
    }
}
