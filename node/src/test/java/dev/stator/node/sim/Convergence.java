package dev.stator.node.sim;

import dev.stator.node.message.DiskState;
import dev.stator.node.message.Generation;
import dev.stator.node.port.Table;
import dev.stator.node.version.AgeLimits;
import dev.stator.node.version.Dot;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Mark;
import dev.stator.node.version.Version;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.MemberSeen;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * Compares the nodes after all faults have ended (CONSISTENCY G6). Owners have equal live versions and renewals within
 * a bound, without any read; the leaves of each disk are the sums over its records (PROTOCOL §5); and all nodes agree
 * on each member's state and generation (PROTOCOL §4).
 */
final class Convergence {
    private final SimCluster cluster;
    private final List<Key> keys;
    private final long slowestClock;

    Convergence(SimCluster cluster, List<Key> keys) {
        this.cluster = cluster;
        this.keys = keys;
        this.slowestClock = cluster.nodes().stream()
                .mapToLong(node -> node.clock().wall().millis())
                .min()
                .orElseThrow();
    }

    /** Describes each difference. The list is empty when the cluster has converged. */
    List<String> differences() {
        List<String> differences = new ArrayList<>();
        if (cluster.ring().placements().stream()
                .anyMatch(placement -> placement.move().isPresent())) {
            differences.add("replicas still move: " + cluster.ring().placements());
        }
        for (Key key : keys) {
            List<SimNode> owners = cluster.owners(key).stream()
                    .filter(owner -> !owner.isLost())
                    .toList();
            KeyState first = state(owners.get(0), key);
            for (SimNode owner : owners) {
                if (!sameLive(first, state(owner, key)) && !isHalfPurged(owners, key)) {
                    differences.add(owner + " holds " + state(owner, key) + " of " + key + ", " + owners.get(0)
                            + " holds " + first);
                }
            }
        }
        if (cluster.remaining().size() == cluster.members().size()) { // a lost member stops all purges
            if (cluster.swarm().purgesSoon()) {
                findUnpurged(new AgeLimits(Long.MAX_VALUE, Long.MAX_VALUE), differences);
            } else if (cluster.swarm().purgesOnlyEarly
                    && cluster.nodes().stream().noneMatch(SimNode::isOlder)) {
                findUnpurged(new AgeLimits(0, slowestClock, slowestClock), differences);
            }
        }
        int partitions = cluster.swarm().settings.partitions();
        for (SimNode node : cluster.nodes()) {
            if (node.isRestored() || node.isCloned()) {
                continue;
            }
            for (Key key : keys) { // damage matters only where the node owns the partition
                if (node.disk().isDamaged(key) && cluster.isWriter(node, key)) {
                    differences.add(node + " has a damaged record of " + key);
                }
            }
            IntPredicate isOwned = // a node drops any other partition before it is filled with it again
                    partition -> cluster.ring().placement(partition).writers().contains(node.id());
            for (String wrong : node.disk().applied().wrongLeaves(partitions, isOwned)) {
                differences.add(node + ": " + wrong);
            }
        }
        for (SimNode node : cluster.remaining()) {
            compareMembers(node, differences);
        }
        return differences;
    }

    /** Deleted keys are purged, even if an owner missed the put and the delete (FAILURES 97). */
    private void findUnpurged(AgeLimits limits, List<String> differences) {
        for (Key key : keys) {
            for (SimNode owner : cluster.owners(key)) {
                if (state(owner, key).isOld(limits)) {
                    differences.add(owner + " still has " + state(owner, key) + " of " + key);
                }
            }
        }
    }

    /** Some owners may have old tombstones, and others may have purged them already (PROTOCOL rule 14). */
    private static boolean isHalfPurged(List<SimNode> owners, Key key) {
        for (SimNode owner : owners) {
            boolean isOld = owner.disk().durable(Table.RECORDS, key).mark() instanceof Mark.OldTombstones;
            if (!isOld && !state(owner, key).isAbsent()) {
                return false;
            }
        }
        return true;
    }

    private void compareMembers(SimNode node, List<String> differences) {
        ClusterView view = node.kernel().view().orElseThrow();
        for (MemberSeen seen : node.kernel().members()) {
            DiskId diskId = seen.record().diskId();
            if (cluster.node(diskId).isRestored() && view.disk(diskId) != DiskState.IN_DOUBT) {
                differences.add(node + " does not know that " + cluster.node(diskId) + " is in doubt");
            }
            if (cluster.node(diskId).isLost()) {
                continue;
            }
            Generation own = cluster.node(diskId).gossipGeneration();
            if (!view.isReachable(diskId) || !seen.record().generation().equals(own)) {
                differences.add(node + " sees " + cluster.node(diskId) + " as " + view.standing(diskId) + " in life "
                        + seen.record().generation() + ", it lives in " + own);
            }
        }
    }

    private static KeyState state(SimNode owner, Key key) {
        return owner.disk().durable(Table.RECORDS, key).state();
    }

    private static boolean sameLive(KeyState one, KeyState other) {
        return expiries(one).equals(expiries(other));
    }

    private static Map<Dot, Long> expiries(KeyState state) {
        return state.live().stream()
                .collect(Collectors.toMap(
                        Version::dot,
                        one -> one.sibling().isRenewed() ? one.sibling().expires() : 0));
    }
}
