package dev.stator.ring.change;

import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import dev.stator.ring.plan.PlacementPlanner;
import dev.stator.ring.plan.Plan;
import dev.stator.ring.plan.PlanRequest;
import dev.stator.ring.plan.WeightedDisk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Makes one decision of {@link RingChange#next}. One epoch contains all changes that are possible now:
 *
 * <ol>
 *   <li>{@link NextMembers}: the members.
 *   <li>{@link MovePhases}: every move that may take its next phase takes it.
 *   <li>{@link PlacementPlanner}: the table for these members and for wanted nodes that have not joined yet. A begun
 *       move counts as made.
 *   <li>A move that has just begun, and whose receiver the table does not want, goes back if its owner stays.
 *   <li>{@link NewMoves}: new moves towards the table. Replicas that must leave their nodes do not wait for a receiver
 *       that is out of reach: another table, without it, names another one.
 *   <li>Once no replica has to move, the owners are put into the table's order, which moves no data.
 * </ol>
 *
 * <p>The change ends: each begun move brings the ring one replica nearer to the table, and a move that goes back takes
 * it no further away, since the planner finds the fewest moves from any ring.
 */
final class NextRing {
    private final RingState ring;
    private final Target target;
    private final Map<DiskId, DiskReport> reports;
    private final Set<DiskId> silent;
    private final Limits limits;
    private final Obstacles obstacles = new Obstacles();

    NextRing(RingState ring, Target target, Map<DiskId, DiskReport> reports, Set<DiskId> silent, Limits limits) {
        this.ring = ring;
        this.target = target;
        this.reports = reports;
        this.silent = silent;
        this.limits = limits;
    }

    RingChange decide() {
        if (isConfused()) {
            int moving = moving(ring.placements());
            return new RingChange.Hold(obstacles.list(), progress(moving, moving));
        }
        NextMembers nextMembers = NextMembers.next(ring, target, reports, obstacles);
        MoveReadiness disks = new MoveReadiness(ring, nextMembers, reports, silent, limits);
        MovePhases phases = new MovePhases(disks, limits, obstacles);
        List<Placement> placements = new ArrayList<>(ring.partitions());
        for (int partition = 0; partition < ring.partitions(); partition++) {
            placements.add(phases.next(partition, ring.placement(partition)));
        }
        int left = moving(placements);
        if (nextMembers.active() < ring.factor()) {
            obstacles.add(
                    Obstacle.Reason.TOO_FEW_STORES,
                    "each partition has " + ring.factor() + " owners, and there are " + nextMembers.active()
                            + " nodes to own them: add nodes");
        } else {
            Plan plan = plan(nextMembers, placements, Set.of());
            left += plan.moves();
            if (left == 0) {
                dealFirstPlaces(placements, plan.table());
            } else {
                if (nextMembers.isComplete()) {
                    takeBackUnwanted(placements, plan.table(), disks);
                }
                begin(nextMembers, placements, plan, disks);
            }
        }
        return answer(nextMembers, placements, progress(moving(placements), left));
    }

    /** Returns whether the reports contradict the ring or each other. Such reports may not be used. */
    private boolean isConfused() {
        reports.values().stream()
                .map(DiskReport::settled)
                .filter(settled -> settled.isAfter(ring.epoch()))
                .findFirst()
                .ifPresent(newer -> obstacles.add(
                        Obstacle.Reason.RING_IS_OLD,
                        "a node has ring epoch " + newer + ", but the recorded epoch is " + ring.epoch()
                                + ": the recorded ring must first be replaced by the nodes' newer ring"));
        Map<DiskId, String> nodes = new HashMap<>();
        for (Target.Node node : target.nodes()) {
            node.disk()
                    .map(disk -> nodes.put(disk.diskId(), node.name()))
                    .ifPresent(other -> obstacles.add(
                            Obstacle.Reason.STORE_TWICE,
                            other + " and " + node.name() + " have the same disk ID: one disk is a copy of the other"));
        }
        return !obstacles.isEmpty();
    }

    private RingState ringOf(NextMembers nextMembers, List<Placement> placements) {
        return new RingState(
                ring.clusterId(),
                ring.epoch().next(),
                ring.factor(),
                List.copyOf(nextMembers.members().values()),
                placements,
                nextMembers.removed());
    }

    /** @param without nodes that get no share */
    private Plan plan(NextMembers nextMembers, List<Placement> placements, Set<DiskId> without) {
        PlanRequest present = PlanRequest.from(ringOf(nextMembers, placements));
        List<WeightedDisk> disks = new ArrayList<>(present.disks());
        disks.addAll(nextMembers.expected());
        disks.removeIf(diskId -> without.contains(diskId.diskId()));
        return PlacementPlanner.plan(new PlanRequest(disks, present.factor(), present.partitions(), present.present()));
    }

    private void begin(NextMembers nextMembers, List<Placement> placements, Plan plan, MoveReadiness disks) {
        NewMoves starts = new NewMoves(ring.placements(), placements, disks, limits, obstacles);
        starts.begin(plan.table());
        Set<DiskId> absent = starts.absentReceivers();
        if (!absent.isEmpty()
                && nextMembers.active() + nextMembers.expected().size() - absent.size() >= ring.factor()) {
            starts.beginUrgent(plan(nextMembers, placements, absent).table());
        }
        starts.explain();
    }

    private void takeBackUnwanted(List<Placement> placements, List<List<DiskId>> table, MoveReadiness disks) {
        for (int partition = 0; partition < placements.size(); partition++) {
            Placement now = placements.get(partition);
            if (now.phase() == Placement.Phase.JOINT
                    && !table.get(partition).contains(now.move().orElseThrow().to())
                    && disks.isActive(now.move().orElseThrow().from())) {
                placements.set(partition, MovePhases.stable(now, now.owners()));
            }
        }
    }

    private void dealFirstPlaces(List<Placement> placements, List<List<DiskId>> table) {
        for (int partition = 0; partition < placements.size(); partition++) {
            if (!placements.get(partition).owners().equals(table.get(partition))) {
                placements.set(partition, MovePhases.stable(ring.placement(partition), table.get(partition)));
            }
        }
    }

    private Progress progress(int moving, int left) {
        return new Progress(ring.factor() * ring.partitions(), moving, left);
    }

    private static int moving(List<Placement> placements) {
        return (int) placements.stream()
                .filter(placement -> placement.move().isPresent())
                .count();
    }

    private RingChange answer(NextMembers nextMembers, List<Placement> placements, Progress progress) {
        String story = new ChangeSummary(ring.placements(), placements).with(nextMembers.changes());
        if (!story.isEmpty()
                || !nextMembers.members().equals(ring.members())
                || !nextMembers.removed().equals(ring.removed())) {
            return new RingChange.Publish(
                    ringOf(nextMembers, placements),
                    story.isEmpty() ? "weights, zones or addresses of nodes change" : story,
                    obstacles.list(),
                    progress);
        }
        if (obstacles.isEmpty() && progress.left() == 0) {
            return new RingChange.Done();
        }
        return new RingChange.Hold(obstacles.list(), progress);
    }
}
