package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.kernel.Kernel;
import dev.stator.node.message.DiskState;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.change.DiskReport;
import dev.stator.ring.change.Limits;
import dev.stator.ring.change.RingChange;
import dev.stator.ring.change.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Publishes rings in swarms whose replicas move, as the operator does: it asks the nodes for reports, and publishes
 * what {@link RingChange} decides. Some reports are lost, and some rings reach one node only. After chaos the planner
 * wants all members again.
 *
 * <p>Most seeds have the limits of a real store, so all moves to a node begin at once and wait for its transfers. A
 * swarm has too few partitions to reach that limit, so the other seeds lower it.
 */
final class Planner {
    private static final long SILENT_NANOS = RingChange.SILENT_SECONDS * SECONDS;

    private final SimCluster cluster;
    private final Chance chance;
    private final Map<DiskId, Long> heard = new HashMap<>();
    private final Map<DiskId, Integer> weights = new HashMap<>(); // of the wanted nodes
    private final boolean hasFewMoves;
    private boolean isHealed;

    Planner(SimCluster cluster, Chance chance) {
        this.cluster = cluster;
        this.chance = chance;
        this.hasFewMoves = chance.fork("few moves").happens(0.25);
    }

    void start() {
        cluster.members().forEach(node -> weights.put(node.id(), 100));
        scheduleNext();
    }

    private void scheduleNext() {
        cluster.after(chance.exponential(cluster.swarm().planNanos), () -> {
            plan();
            scheduleNext();
        });
    }

    /** Wants a random set of members, with random weights. The set is large enough for all owners of a partition. */
    void chooseTarget(Chance dice) {
        List<SimNode> members = dice.shuffled(cluster.remaining());
        int least = Math.min(cluster.swarm().settings.factor(), members.size());
        weights.clear();
        for (SimNode node : members.subList(0, dice.between(least, members.size()))) {
            weights.put(node.id(), dice.between(1, 4) * 50);
        }
    }

    private void plan() {
        if (cluster.isHealed() && !isHealed) {
            isHealed = true;
            cluster.remaining().forEach(node -> weights.put(node.id(), 100));
        }
        Map<DiskId, DiskReport> reports = new HashMap<>();
        Set<DiskId> silent = new HashSet<>();
        Set<DiskId> lost = new HashSet<>();
        List<Target.Node> nodes = new ArrayList<>();
        long now = cluster.now();
        for (SimNode node : cluster.members()) {
            DiskId diskId = node.id();
            if (node.isLost()) {
                lost.add(diskId);
                continue;
            }
            if (node.isUp() && !node.isPaused() && (isHealed || chance.happens(0.8))) {
                reports.put(diskId, report(node.kernel()));
                heard.put(diskId, now);
            } else if (now - heard.getOrDefault(diskId, now) > SILENT_NANOS) {
                silent.add(diskId);
            }
            if (weights.containsKey(diskId)) {
                Target.Disk disk = new Target.Disk(diskId, node.toString(), SimCluster.ENDPOINT);
                nodes.add(new Target.Node(node.toString(), weights.getOrDefault(diskId, 100), Optional.of(disk)));
            }
        }
        var settings = cluster.swarm().settings;
        Limits limits = hasFewMoves
                ? new Limits(settings.readQuorum(), settings.writeQuorum(), 2)
                : new Limits(settings.readQuorum(), settings.writeQuorum());
        RingChange change = RingChange.next(cluster.ring(), new Target(nodes, lost, Set.of()), reports, silent, limits);
        if (change instanceof RingChange.Publish publish) {
            cluster.history().count("ring change");
            cluster.trace().note("ring-change", 0, publish.ring().epoch().number(), publish.story());
            List<SimNode> up = cluster.upNodes();
            boolean isToldToAll = isHealed || up.isEmpty() || chance.happens(0.7);
            cluster.publish(publish.ring(), isToldToAll ? null : chance.oneOf(up));
        } else if (change instanceof RingChange.Hold hold) {
            cluster.history().count("ring change held for " + hold.reason());
        }
    }

    private static DiskReport report(Kernel kernel) {
        dev.stator.node.kernel.TransferReport report = kernel.report();
        Optional<ClusterView> view = kernel.view();
        DiskState disk = view.map(seen -> seen.disk(seen.self())).orElse(DiskState.OK);
        return new DiskReport(
                report.settled() == 0 ? RingEpoch.NONE : new RingEpoch(report.settled()),
                Set.copyOf(report.unfilled()),
                report.isSealed(),
                report.hintsTotal(),
                kernel.quarantine().isPresent(),
                DiskReport.Disk.valueOf(disk.name()));
    }
}
