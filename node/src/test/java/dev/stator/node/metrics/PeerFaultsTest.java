package dev.stator.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.kernel.StoreSettings;
import dev.stator.node.kernel.StoreSettings.QuorumMode;
import dev.stator.node.message.DiskState;
import dev.stator.node.metrics.PeerFaults.Cause;
import dev.stator.node.metrics.PeerFaults.Fault;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.Liveness;
import dev.stator.node.view.Standing;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PeerFaultsTest {
    @Test
    void eachPeerWithAFaultIsNamedWithItsCause() {
        ClusterView view = ClusterView.of(disk(0), ring(6, Set.of(disk(4))))
                .with(disk(1), new Standing(Liveness.DEAD, false, true, DiskState.IN_DOUBT))
                .with(disk(2), new Standing(Liveness.ALIVE, true, false, DiskState.IN_DOUBT))
                .with(disk(3), new Standing(Liveness.ALIVE, true, true, DiskState.OK));

        assertThat(new PeerFaults(view).named())
                .containsExactly(
                        new Fault("node-1", Cause.UNREACHABLE),
                        new Fault("node-2", Cause.QUARANTINED),
                        new Fault("node-3", Cause.SLOW),
                        new Fault("node-4", Cause.DISK_LOST));
    }

    @Test
    void nodesOfALargeStoreNameFewPeersEachAndTogetherAllOfALostZone() {
        RingState ring = ring(300, Set.of());
        Map<DiskId, Standing> zone = IntStream.range(0, 100)
                .boxed()
                .collect(Collectors.toMap(node -> disk(3 * node), node -> Standing.GONE));
        Set<Fault> named = new HashSet<>();

        for (DiskId self : ring.members().keySet()) {
            if (!zone.containsKey(self)) {
                List<Fault> own = new PeerFaults(new ClusterView(self, ring, zone, false)).named();
                assertThat(own).hasSize(PeerFaults.NAMED_MAX);
                named.addAll(own);
            }
        }

        assertThat(named).hasSize(100);
    }

    @Test
    void partitionLacksAQuorumWithoutROwnersOrWithoutWNodesThatCountForAWrite() {
        PeerFaults oneDown =
                new PeerFaults(ClusterView.of(disk(0), ring(4, Set.of())).with(disk(1), Standing.GONE));

        assertThat(oneDown.partitionsWithoutQuorum(settings(2, 3, QuorumMode.SLOPPY), false))
                .isZero();
        assertThat(oneDown.partitionsWithoutQuorum(settings(2, 3, QuorumMode.STRICT), false))
                .isOne();
        assertThat(oneDown.partitionsWithoutQuorum(settings(3, 1, QuorumMode.SLOPPY), false))
                .isOne();
        assertThat(oneDown.partitionsWithoutQuorum(settings(2, 2, QuorumMode.SLOPPY), true))
                .isOne();
    }

    private static StoreSettings settings(int reads, int writes, QuorumMode mode) {
        return new StoreSettings(
                "cluster",
                3,
                reads,
                writes,
                mode,
                16,
                StoreSettings.ConflictResolution.SIBLINGS,
                StoreSettings.Durability.FSYNC);
    }

    /** Returns a ring with one partition, which the first three nodes own. */
    private static RingState ring(int nodes, Set<DiskId> removed) {
        List<Member> members = IntStream.range(0, nodes)
                .mapToObj(node -> new Member(
                        disk(node),
                        "node-" + node,
                        "zone",
                        100,
                        removed.contains(disk(node)) ? Member.State.LEAVING : Member.State.ACTIVE,
                        new Endpoint("localhost", 1, 2)))
                .toList();
        return new RingState(
                "cluster",
                new RingEpoch(1),
                3,
                members,
                List.of(Placement.stable(1, List.of(disk(0), disk(1), disk(2)))),
                removed);
    }

    private static DiskId disk(int node) {
        return new DiskId(0, node + 1);
    }
}
