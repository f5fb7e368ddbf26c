package dev.stator.operator.plan.ring;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.NodeSlot;
import dev.stator.operator.api.Replication;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import dev.stator.ring.change.DiskReport;
import dev.stator.ring.change.Limits;
import dev.stator.ring.change.Obstacle;
import dev.stator.ring.change.Obstacles;
import dev.stator.ring.change.Progress;
import dev.stator.ring.change.RingChange;
import dev.stator.ring.change.Target;
import dev.stator.ring.plan.PlacementPlanner;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides which ring comes next, and which nodes need the recorded one (PROTOCOL §3). {@code StorePlan} calls it in
 * each pass, and {@code DisruptiveStep} publishes the result.
 *
 * <ol>
 *   <li>Nodes hold a newer ring than the recorded one, another one of its epoch, or any ring while none is recorded.
 *       That happens with kept volumes, and when the ConfigMap was lost or set back. Their ring is taken over with the
 *       epoch after the highest, once every member reports its disk ID.
 *   <li>There is no ring: the planner makes the first placement, epoch 1, once every node of every pool has reported
 *       its disk ID. Over volumes of an earlier resource it does so only when a node has reported for each of them that
 *       it holds no ring.
 *   <li>Nodes hold two rings of one epoch: the operator waits for a person, since it cannot know which is right.
 *   <li>Otherwise {@link RingChange} decides the next step towards the nodes and weights in the resource, lost disks
 *       included. With {@code spec.rebalance.mode: Manual} a person approves the change first ({@link PlanApproval}).
 *   <li>Nodes that report an older ring than the recorded one get the recorded one.
 * </ol>
 */
@ForReleasesWithout(Addition.LISTS_AND_MOVES)
public sealed interface RingDecision {
    /**
     * The next ring. The operator records it first, and sends it to nodes when that has succeeded.
     *
     * @param progress of the change that it is a step of; empty for the first ring, and for one that is taken over
     */
    record Publish(RingState ring, String story, Optional<RingProgress> progress) implements RingDecision {}

    /** These nodes need the recorded ring. */
    record Send(RingState ring, List<String> nodes) implements RingDecision {}

    /**
     * A change is under way, and cannot take its next step now.
     *
     * @param behind nodes that need the recorded ring
     */
    record Changing(RingState ring, RingProgress progress, List<String> behind) implements RingDecision {}

    /** The ring is what the resource asks for, and all nodes that answer have it. */
    record Settled() implements RingDecision {}

    record Wait(Hold hold) implements RingDecision {}

    /** Returns the progress of the change of the ring, if there is one. */
    default Optional<RingProgress> changing() {
        if (this instanceof Publish publish) {
            return publish.progress();
        }
        return this instanceof Changing changing ? Optional.of(changing.progress()) : Optional.empty();
    }

    /** Returns what a person has to do before the ring can become what the resource asks for. */
    default Optional<Hold> stuck() {
        Optional<Hold> hold = this instanceof Wait wait
                ? Optional.of(wait.hold())
                : changing().flatMap(RingProgress::hold);
        return hold.filter(Hold::isWarning);
    }

    /** @param endpoints the address of each node */
    static RingDecision decide(KeyValueStore store, Observed seen, EndpointOf endpoints) {
        Optional<Hold> confusion = confusion(seen);
        if (confusion.isPresent()) {
            return new Wait(confusion.get());
        }
        RingEpoch highest = seen.highestEpoch();
        RingEpoch recorded = seen.ring().map(RingState::epoch).orElse(RingEpoch.NONE);
        if (highest.isAfter(recorded) || isAnother(seen, highest)) {
            Optional<RingState> held =
                    seen.heldRing().filter(ring -> ring.epoch().equals(highest));
            return held.isPresent()
                    ? takeOver(store, seen, held.get(), endpoints)
                    : new Wait(Hold.waiting(
                            Reason.RingNotRead,
                            "nodes hold a ring of epoch " + highest + " that the operator has not read yet"));
        }
        if (seen.ring().filter(ring -> isOfAnotherNamespace(ring, endpoints)).isPresent()) {
            return takeOver(store, seen, seen.ring().get(), endpoints);
        }
        return seen.ring().isPresent()
                ? change(store, seen, seen.ring().get(), endpoints)
                : first(store, seen, endpoints);
    }

    /** The address of a node by its name. */
    interface EndpointOf {
        Endpoint of(String node);
    }

    /**
     * Returns whether nodes hold a ring of the recorded epoch that differs from the recorded one. Then the record was
     * set back or edited.
     */
    static boolean isAnother(Observed seen, RingEpoch highest) {
        return seen.ring()
                .filter(ring -> ring.epoch().equals(highest))
                .filter(ring -> seen.reports().values().stream()
                        .anyMatch(report -> report.epoch().equals(highest)
                                && !report.ringHash().equals(ring.hash().toString())))
                .isPresent();
    }

    private static Optional<Hold> confusion(Observed seen) {
        Map<DiskId, String> nodes = new HashMap<>();
        Map<RingEpoch, NodeReport> epochs = new HashMap<>();
        for (Map.Entry<String, NodeReport> entry : seen.reports().entrySet()) {
            NodeReport report = entry.getValue();
            if (!report.clusterId().equals(seen.clusterId())) {
                return Optional.of(Hold.stuck(
                        Reason.ForeignNode,
                        "node " + entry.getKey() + " has cluster ID " + report.clusterId() + ", but this store has "
                                + seen.clusterId()));
            }
            String other = nodes.put(report.diskId(), entry.getKey());
            if (other != null) {
                return Optional.of(Hold.stuck(
                        Reason.StoreTwice,
                        other + " and " + entry.getKey() + " have the same disk ID " + report.diskId()
                                + ": one disk is a copy of the other"));
            }
            NodeReport twin = epochs.putIfAbsent(report.epoch(), report);
            if (twin != null && !twin.ringHash().equals(report.ringHash())) {
                return Optional.of(Hold.stuck(
                        Reason.RingConflict,
                        "two nodes hold different rings of epoch " + report.epoch() + ": " + nodes.get(twin.diskId())
                                + " and " + entry.getKey()));
            }
        }
        return Optional.empty();
    }

    /** Returns whether the store is a copy of one in another namespace, with its disks and its recorded ring. */
    private static boolean isOfAnotherNamespace(RingState ring, EndpointOf endpoints) {
        return Members.present(ring).stream()
                .anyMatch(member -> !member.endpoint().equals(endpoints.of(member.name())));
    }

    /** Publishes the ring that the nodes hold, with the addresses that they have here. */
    private static RingDecision takeOver(KeyValueStore store, Observed seen, RingState ring, EndpointOf endpoints) {
        if (!ring.clusterId().equals(seen.clusterId())
                || ring.factor() != store.getSpec().replication().factor()
                || ring.partitions() != store.getSpec().partitions()) {
            return new Wait(Hold.stuck(
                    Reason.RetainedVolumesMismatch,
                    "nodes hold a ring with factor " + ring.factor() + " and " + ring.partitions() + " partitions"));
        }
        List<Member> members = new ArrayList<>();
        for (Member member : ring.members().values()) {
            if (member.state() == Member.State.LEFT || ring.removed().contains(member.id())) {
                members.add(member);
                continue;
            }
            NodeReport report = seen.reports().get(member.name());
            if (report == null) {
                return new Wait(Hold.waiting(
                        Reason.StoresNotReported, "waiting for " + member.name() + " to report its disk ID"));
            }
            members.add(new Member(
                    member.id(),
                    member.name(),
                    member.zone(),
                    member.weight(),
                    member.state(),
                    endpoints.of(member.name())));
        }
        RingState next = new RingState(
                ring.clusterId(), ring.epoch().next(), ring.factor(), members, ring.placements(), ring.removed());
        return new Publish(next, "taken over from the nodes, which held epoch " + ring.epoch(), Optional.empty());
    }

    private static RingDecision first(KeyValueStore store, Observed seen, EndpointOf endpoints) {
        List<Member> members = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        for (NodeSlot slot : store.nodes()) {
            NodeReport report = seen.reports().get(slot.name());
            String zone = seen.zones().get(slot.name());
            if (report == null || zone == null) {
                silent.add(slot.name());
            } else {
                members.add(Member.joining(
                        report.diskId(), slot.name(), zone, slot.capacityWeight(), endpoints.of(slot.name())));
            }
        }
        if (!silent.isEmpty()) {
            return new Wait(Hold.waiting(
                    Reason.StoresNotReported, "waiting for " + Obstacles.listed(silent) + " to report its disk ID"));
        }
        Optional<Hold> unheard = unheard(store, seen);
        if (unheard.isPresent()) {
            return new Wait(unheard.get());
        }
        int factor = store.getSpec().replication().factor();
        RingState ring = PlacementPlanner.firstRing(
                seen.clusterId(), members, factor, store.getSpec().partitions());
        return new Publish(ring, "all " + members.size() + " nodes have reported", Optional.empty());
    }

    /**
     * Waits for nodes on adopted volumes that do not run: such a volume may hold the ring and the data of the whole
     * store.
     */
    private static Optional<Hold> unheard(KeyValueStore store, Observed seen) {
        boolean isAdopted = !seen.clusterId().equals(store.getMetadata().getUid());
        return seen.volumes().stream()
                .filter(volume -> isAdopted && volume.isBound())
                .filter(volume -> !seen.reports().containsKey(volume.node()))
                .findFirst()
                .map(volume -> Hold.stuck(
                        Reason.RetainedVolumesMismatch,
                        "PersistentVolumeClaim " + volume.name()
                                + " was retained from an earlier store of this name, and no node runs on it: "
                                + "scale pool " + PoolSizes.poolOf(volume.node()) + " to at least "
                                + (PoolSizes.ordinalOf(volume.node()) + 1)
                                + " nodes, or delete the claim if its data is not needed"));
    }

    private static RingDecision change(KeyValueStore store, Observed seen, RingState ring, EndpointOf endpoints) {
        MemberZones zones = new MemberZones(seen, ring);
        RingChange next = next(PlanApproval.weights(store), zones.wanted(), store, seen, ring, endpoints);
        List<String> behind = behind(seen, ring);
        if (next instanceof RingChange.Done) {
            return behind.isEmpty() ? new Settled() : new Send(ring, behind);
        }
        Optional<Hold> older = older(store, seen, ring);
        PlanApproval approval = PlanApproval.of(store, seen);
        if (next instanceof RingChange.Publish publish) {
            if (older.isEmpty() && approval.isNeeded() && publish.progress().left() > 0) {
                Hold hold = publish.obstacles().stream()
                        .filter(obstacle -> obstacle.reason() == Obstacle.Reason.STORES_NOT_REPORTED)
                        .findFirst()
                        .map(RingProgress::hold)
                        .orElseGet(() -> approval.hold(
                                store.getMetadata().getName(),
                                publish.progress().left(),
                                publish.progress().replicas()));
                RingChange meanwhile =
                        next(PlanApproval.weights(ring, store), zones.recorded(), store, seen, ring, endpoints);
                return unapproved(publish.progress(), hold, meanwhile, ring, behind);
            }
            return older.isPresent()
                    ? new Changing(ring, new RingProgress(publish.progress(), older), behind)
                    : new Publish(
                            publish.ring(),
                            publish.story(),
                            Optional.of(RingProgress.going(publish.progress(), publish.obstacles())));
        }
        RingChange.Hold hold = (RingChange.Hold) next;
        return new Changing(
                ring,
                older.isPresent()
                        ? new RingProgress(hold.progress(), older)
                        : RingProgress.of(hold.progress(), hold.obstacles()),
                behind);
    }

    /** While a plan waits for its approval, begun moves end, and lost disks are replaced. */
    private static RingDecision unapproved(
            Progress planned, Hold hold, RingChange meanwhile, RingState ring, List<String> behind) {
        int moving = (int) ring.placements().stream()
                .filter(placement -> placement.move().isPresent())
                .count();
        RingProgress progress =
                new RingProgress(new Progress(planned.replicas(), moving, planned.left()), Optional.of(hold));
        return meanwhile instanceof RingChange.Publish publish
                ? new Publish(publish.ring(), publish.story(), Optional.of(progress))
                : new Changing(ring, progress, behind);
    }

    private static RingChange next(
            SortedMap<String, Integer> weights,
            Map<String, String> zones,
            KeyValueStore store,
            Observed seen,
            RingState ring,
            EndpointOf endpoints) {
        Map<DiskId, DiskReport> reports = new HashMap<>();
        seen.reports().values().forEach(node -> node.diskReport().ifPresent(said -> reports.put(node.diskId(), said)));
        return RingChange.next(
                ring, target(weights, zones, store, seen, ring, endpoints), reports, seen.silent(), limits(store));
    }

    /** Nodes of the first version neither move replicas nor report their progress. */
    private static Optional<Hold> older(KeyValueStore store, Observed seen, RingState ring) {
        Set<String> concerned = new TreeSet<>(Members.names(ring));
        store.nodes().forEach(slot -> concerned.add(slot.name()));
        List<String> older = concerned.stream()
                .filter(name -> Optional.ofNullable(seen.reports().get(name))
                        .filter(NodeReport::isOfFirstVersion)
                        .isPresent())
                .toList();
        return older.isEmpty()
                ? Optional.empty()
                : Optional.of(Hold.waiting(
                        Reason.UpgradeFirst,
                        "the change begins when all nodes run a version that can move replicas; an older one runs on "
                                + Obstacles.listed(older)));
    }

    private static List<String> behind(Observed seen, RingState ring) {
        List<String> behind = new ArrayList<>();
        for (Member member : Members.present(ring)) {
            NodeReport report = seen.reports().get(member.name());
            if (report != null
                    && report.diskId().equals(member.id())
                    && ring.epoch().isAfter(report.epoch())) {
                behind.add(member.name());
            }
        }
        return behind;
    }

    private static Limits limits(KeyValueStore store) {
        Replication replication = store.getSpec().replication();
        return new Limits(replication.readQuorum(), replication.writeQuorum());
    }

    /**
     * @param weights of the nodes that the store shall have, by name
     * @param zones their failure domains, as far as they are known
     */
    private static Target target(
            SortedMap<String, Integer> weights,
            Map<String, String> zones,
            KeyValueStore store,
            Observed seen,
            RingState ring,
            EndpointOf endpoints) {
        List<Target.Node> nodes = new ArrayList<>();
        weights.forEach((name, weight) -> {
            Optional<Target.Disk> disk = Optional.ofNullable(seen.reports().get(name))
                    .flatMap(report -> Optional.ofNullable(zones.get(name))
                            .map(zone -> new Target.Disk(report.diskId(), zone, endpoints.of(name))));
            nodes.add(new Target.Node(name, weight, disk));
        });
        return new Target(
                nodes,
                lostWhileLeaving(weights.keySet(), seen, ring),
                ForcedRemoval.of(store, Optional.of(ring)).pending());
    }

    /**
     * Returns the disk IDs of leaving nodes that run on another disk. For nodes that stay, the planner finds them
     * itself.
     */
    private static Set<DiskId> lostWhileLeaving(Set<String> wanted, Observed seen, RingState ring) {
        Set<DiskId> reported =
                seen.reports().values().stream().map(NodeReport::diskId).collect(Collectors.toSet());
        Set<DiskId> lost = new HashSet<>();
        for (Member member : Members.present(ring)) {
            if (!wanted.contains(member.name())
                    && seen.reports().containsKey(member.name())
                    && !reported.contains(member.id())) {
                lost.add(member.id());
            }
        }
        return lost;
    }
}
