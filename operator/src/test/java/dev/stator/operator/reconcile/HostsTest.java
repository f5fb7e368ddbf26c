package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.desired.RingDocument;
import dev.stator.operator.fake.FakeCluster;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import dev.stator.ring.plan.PlacementPlanner;
import dev.stator.ring.plan.PlanRequest;
import dev.stator.ring.plan.WeightedDisk;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Copies of a key are on different hosts, whatever labels the hosts have, and wherever pods start again. */
class HostsTest {
    private static final String SIX_ON_THREE_HOSTS =
            CART.replace("- {name: std, replicas: 3}", "- {name: std, replicas: 3}\n  - {name: big, replicas: 3}");

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    @Test
    void copiesAreOnDifferentHostsOfOneZone() {
        label("eu-1a", 0, 1, 2);

        cluster.applyAndRest(SIX_ON_THREE_HOSTS);

        assertThat(cluster.condition("Degraded")).isEqualTo("False NothingWrong");
        assertThat(cluster.status().members())
                .extracting(KeyValueStoreStatus.Member::zone)
                .containsOnly("eu-1a");
    }

    @Test
    void copiesAreOnDifferentHostsOfTwoZones() {
        label("eu-1a", 0, 1);
        label("eu-1b", 2);

        cluster.applyAndRest(SIX_ON_THREE_HOSTS);

        assertThat(cluster.condition("Degraded")).isEqualTo("False NothingWrong");
    }

    /** Older operators recorded the zone of a host, and nothing of the host. */
    @Test
    void copiesOfAnOlderStoreAreParted() {
        label("eu-1a", 0, 1, 2);
        cluster.applyAndRest(SIX_ON_THREE_HOSTS);

        replaceRing(withoutHosts(cluster.nodes().rings().values().iterator().next()));
        cluster.operator().reconcile(cluster.store());
        assertThat(cluster.condition("Degraded")).isEqualTo("False OwnersShareHost");
        cluster.rest();

        assertThat(cluster.condition("Degraded")).isEqualTo("False NothingWrong");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    @Test
    void podOnAnotherHostMovesNoData() {
        cluster.applyAndRest(CART.replace("replicas: 3", "replicas: 4"));
        long epoch = cluster.epoch();

        start("cart-std-3", "host-5");
        cluster.rest();

        assertThat(cluster.epoch()).isEqualTo(epoch);
    }

    @Test
    void copiesThatMeetOnAHostArePartedAgain() {
        cluster.applyAndRest(CART.replace("replicas: 3", "replicas: 4"));

        start("cart-std-3", "host-0");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        cluster.rest();

        assertThat(cluster.condition("Degraded")).isEqualTo("False NothingWrong");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    private static RingState withoutHosts(RingState ring) {
        List<Member> members = ring.members().values().stream()
                .map(member -> new Member(
                        member.id(), member.name(), "eu-1a", member.weight(), member.state(), member.endpoint()))
                .toList();
        PlanRequest request =
                PlanRequest.initial(members.stream().map(WeightedDisk::of).toList(), ring.factor(), ring.partitions());
        return PlacementPlanner.plan(request)
                .toRing(ring.clusterId(), ring.epoch().next(), members);
    }

    private void replaceRing(RingState ring) {
        cluster.api().resource(RingDocument.of(cluster.store(), ring).head()).update();
        cluster.settle();
    }

    private void label(String zone, int... hosts) {
        for (int host : hosts) {
            cluster.api().nodes().withName("host-" + host).edit(node -> {
                node.getMetadata().getLabels().put("topology.kubernetes.io/zone", zone);
                return node;
            });
        }
    }

    /** Starts a pod on a host, as Kubernetes does after a drain. */
    private void start(String pod, String host) {
        cluster.api().pods().withName(pod).edit(live -> {
            live.getSpec().setNodeName(host);
            return live;
        });
    }
}
