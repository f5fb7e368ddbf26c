package dev.stator.operator.plan.ring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.plan.Scene;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RingDecisionTest {
    @Test
    void firstRingIsPublishedOnceEveryNodeHasReported() {
        RingDecision.Publish publish = (RingDecision.Publish) Scene.threeNodes().decideRing();

        assertThat(publish.ring().epoch()).isEqualTo(new RingEpoch(1));
        assertThat(publish.ring().clusterId()).isEqualTo(Scene.CLUSTER);
        assertThat(publish.ring().members().keySet())
                .containsExactly(Scene.diskOf(0), Scene.diskOf(1), Scene.diskOf(2));
    }

    @Test
    void firstRingWaitsForASilentNode() { // FAILURES 72
        assertThat(waitsBecause(Scene.threeNodes().silent(1))).isEqualTo("StoresNotReported");
    }

    @Test
    void settledStoreNeedsNoStep() {
        assertThat(Scene.serving().decideRing()).isInstanceOf(RingDecision.Settled.class);
    }

    @Test
    void nodesWithAnOlderRingGetTheRecordedOne() {
        Scene scene = Scene.serving().report(1, Optional.empty());

        assertThat(((RingDecision.Send) scene.decideRing()).nodes()).containsExactly(Scene.node(1));
    }

    @Test
    void lostOrOlderRecordIsReplacedByTheNodesRingInTheNextEpoch() { // FAILURES 66
        RingState newer = Scene.next(Scene.serving().ring());
        for (Scene scene : new Scene[] {Scene.serving(), Scene.serving().notRecorded()}) {
            for (int i = 0; i < 3; i++) {
                scene.report(i, Optional.of(newer));
            }

            RingDecision.Publish publish =
                    (RingDecision.Publish) scene.held(newer).decideRing();

            assertThat(publish.ring().epoch()).isEqualTo(newer.epoch().next());
            assertThat(publish.ring().placements()).isEqualTo(newer.placements());
        }
    }

    @Test
    void nodesRingReplacesAnotherRecordOfTheSameEpoch() {
        Scene scene = Scene.serving();
        RingState held = scene.ring();

        RingDecision.Publish publish = (RingDecision.Publish)
                scene.recorded(Scene.twin(held)).held(held).decideRing();

        assertThat(publish.ring().epoch()).isEqualTo(held.epoch().next());
        assertThat(publish.ring().removed()).isEmpty();
    }

    /** The disks, the ring and the Secrets were copied from another namespace, as a backup tool does it. */
    @Test
    void copiedStoreGetsARingWithAddressesOfItsOwn() {
        RingDecision.EndpointOf original = node -> new Endpoint(node + ".cart-nodes.shop.svc", 8443, 7000);
        RingDecision.EndpointOf copy = node -> new Endpoint(node + ".cart-nodes.staging.svc", 8443, 7000);
        Scene scene = Scene.threeNodes();
        RingState copied = ((RingDecision.Publish) RingDecision.decide(Scene.cart(), scene.seen(), original)).ring();
        for (int i = 0; i < 3; i++) {
            scene.report(i, Optional.of(copied));
        }

        RingDecision next =
                RingDecision.decide(Scene.cart(), scene.recorded(copied).seen(), copy);

        RingState ring = ((RingDecision.Publish) next).ring();
        assertThat(ring.epoch()).isEqualTo(copied.epoch().next());
        assertThat(ring.placements()).isEqualTo(copied.placements());
        assertThat(ring.members().values())
                .allSatisfy(member -> assertThat(member.endpoint()).isEqualTo(copy.of(member.name())));
        assertThat(RingDecision.decide(Scene.cart(), scene.seen(), original)).isInstanceOf(RingDecision.Settled.class);
    }

    @Test
    void takeOverWaitsForTheNewerRingAndForEveryMember() {
        RingState newer = Scene.next(Scene.serving().ring());

        assertThat(waitsBecause(Scene.serving().report(0, Optional.of(newer)))).isEqualTo("RingNotRead");
        assertThat(waitsBecause(Scene.serving()
                        .report(0, Optional.of(newer))
                        .held(newer)
                        .silent(2)))
                .isEqualTo("StoresNotReported");
    }

    @Test
    void differentRingsOfOneEpochStopAllChanges() {
        Scene scene = Scene.serving();

        assertThat(waitsBecause(scene.report(2, Optional.of(Scene.twin(scene.ring())))))
                .isEqualTo("RingConflict");
    }

    @Test
    void foreignNodesAndCopiedDisksNeedAPerson() {
        Optional<RingState> ring = Optional.of(Scene.serving().ring());

        assertThat(waitsBecause(Scene.serving().report(0, Scene.diskOf(0), "other", ring)))
                .isEqualTo("ForeignNode");
        assertThat(waitsBecause(Scene.serving().report(0, Scene.diskOf(1), Scene.CLUSTER, ring)))
                .isEqualTo("StoreTwice");
    }

    @Test
    void nodeWithAnEmptyDiskReplacesItsLostDisk() {
        DiskId fresh = new DiskId(8, 8);

        RingDecision.Publish publish = (RingDecision.Publish) Scene.serving()
                .report(0, fresh, Scene.CLUSTER, Optional.empty())
                .zone(0, "zone-0")
                .decideRing();

        assertThat(publish.ring().removed()).containsExactly(Scene.diskOf(0));
        assertThat(publish.ring().member(fresh).orElseThrow().name()).isEqualTo(Scene.node(0));
    }

    @Test
    void noDataMovesWhileANodeOfTheFirstVersionRuns() {
        Scene scene = Scene.serving().ofFirstVersion(1);

        assertThat(scene.decideRing()).as("nothing to change").isInstanceOf(RingDecision.Settled.class);
        RingDecision.Changing changing = (RingDecision.Changing) scene.decideRing(
                Scene.cart("{name: std, replicas: 3, nodeOverrides: [{ordinal: 0, capacityWeight: 50}]}"));
        assertThat(changing.progress().hold().orElseThrow().reason().name()).isEqualTo("UpgradeFirst");
        assertThat(changing.progress().hold().orElseThrow().message()).contains(Scene.node(1));
    }

    private static String waitsBecause(Scene scene) {
        return ((RingDecision.Wait) scene.decideRing()).hold().reason().name();
    }
}
