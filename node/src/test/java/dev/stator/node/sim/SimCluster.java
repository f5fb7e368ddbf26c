package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Table;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Key;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The nodes, the network between them, and the rings that they get. */
final class SimCluster {
    /** The address of all nodes. The simulated network finds nodes by their disk IDs instead. */
    static final Endpoint ENDPOINT = new Endpoint("localhost", 1, 2);

    private final Swarm swarm;
    private final Scheduler scheduler;
    private final Trace trace;
    private final History history;
    private final Chance chance;
    private final List<SimNode> nodes = new ArrayList<>();
    private final SimNetwork network;
    private final CopiedDisks copies;
    private final Planner planner;
    private final List<RingState> rings = new ArrayList<>();
    private boolean isHealed;

    SimCluster(Swarm swarm, Scheduler scheduler, Trace trace, History history, Chance chance) {
        this.swarm = swarm;
        this.scheduler = scheduler;
        this.trace = trace;
        this.history = history;
        this.chance = chance;
        for (int i = 0; i < swarm.nodes; i++) {
            nodes.add(new SimNode(this, i, chance.fork("node" + i)));
        }
        this.network = new SimNetwork(this, 2 * swarm.nodes, chance.fork("network"));
        this.copies = new CopiedDisks(this, chance.fork("twins"));
        this.planner = new Planner(this, chance.fork("planner"));
    }

    /** Returns a cluster with a virtual time of its own and no trace. */
    static SimCluster of(Swarm swarm, Chance chance) {
        Scheduler scheduler = new Scheduler();
        Trace trace = new Trace(scheduler, false, line -> {});
        return new SimCluster(swarm, scheduler, trace, new History(trace), chance);
    }

    Swarm swarm() {
        return swarm;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    Trace trace() {
        return trace;
    }

    History history() {
        return history;
    }

    CopiedDisks copies() {
        return copies;
    }

    Planner planner() {
        return planner;
    }

    SimNetwork network() {
        return network;
    }

    /** Returns all nodes: the members of the ring, then the replacements of lost members, and copies. */
    List<SimNode> nodes() {
        return nodes;
    }

    /** Returns the members of the ring, including lost ones. */
    List<SimNode> members() {
        return nodes.subList(0, swarm.nodes);
    }

    /** Returns the members whose disks are not lost. */
    List<SimNode> remaining() {
        return members().stream().filter(node -> !node.isLost()).toList();
    }

    /**
     * Returns how many nodes have had such a record since the request began. The record is on a disk now, or was
     * perhaps on a disk that has been lost or damaged.
     */
    int copiesSince(Operation operation, Predicate<DottedSet> hasWrite) {
        Set<DiskId> stores = new HashSet<>(); // a node with a copied disk counts once
        for (SimNode node : nodes) {
            for (Table table : Table.values()) {
                StoredRecord record = node.disk().acknowledged(table, operation.key());
                if (hasWrite.test(record.state().known()) || node.disk().hasFlippedDuring(operation)) {
                    stores.add(node.id());
                }
            }
        }
        return stores.size()
                + (int) members().stream()
                        .filter(node -> node.isLostSince(operation.begun()))
                        .count();
    }

    /**
     * Returns whether W owners have acknowledged this write, so that reads see it at once (CONSISTENCY G2). A copy that
     * was damaged during the write counts as a lost disk: the other copies must then suffice for every read quorum.
     */
    boolean isInQuorum(Operation operation) {
        if (!(operation.outcome() instanceof WriteOutcome.Written written) || written.owners() < written.required()) {
            return false;
        }
        long damaged = nodes.stream()
                .filter(node -> node.disk().hasFlippedDuring(operation))
                .count();
        return damaged == 0 || written.owners() - damaged + swarm.settings.readQuorum() > swarm.settings.factor();
    }

    /**
     * Starts a new node on the machine of a lost one. No ring names the new node, and the node may know the ring or
     * not.
     */
    void replace(SimNode lost, boolean isToldOfTheRing) {
        if (isHealed) {
            return;
        }
        SimNode other = new SimNode(this, nodes.size(), chance.fork("node" + nodes.size()));
        trace.note("replaces", other.index(), lost.index(), "");
        nodes.add(other);
        other.start();
        if (isToldOfTheRing) {
            other.kernel().adopt(ring(), adoption -> {});
        }
    }

    /** Returns the node of a disk ID, or the first of its two nodes if the disk was copied. */
    SimNode node(DiskId id) {
        return nodes.get((int) id.low() - 1);
    }

    List<SimNode> upNodes() {
        return nodes.stream().filter(node -> node.isUp() && !node.isStopping()).toList();
    }

    long now() {
        return scheduler.now();
    }

    void after(long nanos, Runnable task) {
        scheduler.after(nanos, task);
    }

    /** Runs the task after this many nanoseconds, unless chaos has ended by then. */
    void duringChaos(long nanos, Runnable task) {
        scheduler.after(nanos, () -> {
            if (!isHealed) {
                task.run();
            }
        });
    }

    /** Lets this much time pass. */
    void run(long nanos) {
        scheduler.runUntil(now() + nanos);
    }

    /** Starts all nodes, with a first ring of random owners. */
    void start() {
        nodes.forEach(SimNode::start);
        List<Placement> placements = new ArrayList<>();
        for (int p = 0; p < swarm.settings.partitions(); p++) {
            List<DiskId> order = chance.shuffled(nodes.stream().map(SimNode::id).toList());
            placements.add(Placement.stable(1, order.subList(0, swarm.settings.factor())));
        }
        publish(placements, null);
    }

    /** Returns all published rings, the oldest first. */
    List<RingState> rings() {
        return rings;
    }

    RingState ring() {
        return rings.getLast();
    }

    /** Returns the owners of the key by the newest ring. */
    List<SimNode> owners(Key key) {
        return ownersOf(ring().partitionOf(key));
    }

    /** Returns the remaining nodes except these owners. */
    List<SimNode> remainingExcept(List<SimNode> owners) {
        return remaining().stream().filter(node -> !owners.contains(node)).toList();
    }

    /** Returns whether the node owns the key by the newest ring, or will own it after a move. */
    boolean isWriter(SimNode node, Key key) {
        return ring().placement(ring().partitionOf(key)).writers().contains(node.id());
    }

    List<SimNode> ownersOf(int partition) {
        return ring().placement(partition).owners().stream().map(this::node).toList();
    }

    /** Publishes a new epoch with the same members to one node, or to all. */
    void publish(List<Placement> placements, @Nullable SimNode first) {
        List<Member> members = new ArrayList<>();
        if (rings.isEmpty()) {
            for (SimNode node : members()) {
                String name = node.toString();
                members.add(new Member(node.id(), name, name, 100, Member.State.ACTIVE, ENDPOINT));
            }
        } else {
            members.addAll(ring().members().values());
        }
        publish(
                new RingState(
                        swarm.settings.clusterId(),
                        new RingEpoch(rings.size() + 1),
                        swarm.settings.factor(),
                        members,
                        placements,
                        rings.isEmpty() ? Set.of() : ring().removed()),
                first);
    }

    void publish(RingState next, @Nullable SimNode first) {
        rings.add(next);
        for (SimNode node : first == null ? upNodes() : List.of(first)) {
            node.kernel().adopt(next, adoption -> {});
        }
    }

    /** The node reports that its disk has gone back in time. */
    void quarantine(SimNode node, String reason) {
        history.count("in doubt");
        trace.note("in-doubt", node.index(), node.generation(), reason);
        if (!node.isLost()) {
            history.violated("only a store whose disk went back is in doubt", node + ": " + reason);
        }
    }

    /** The node noticed while it served that its disk had gone back, so its process exits and restarts. */
    void restartQuarantined(SimNode node) {
        history.count("in doubt while serving");
        node.after(1, () -> node.restart(false, chance.between(0, 2 * SECONDS)));
    }

    /** The disk of the node has failed, so its process exits and restarts. */
    void diskFailed(SimNode node) {
        history.count("disk failed");
        node.after(chance.between(0, 3 * SECONDS), () -> node.restart(false, chance.between(0, 2 * SECONDS)));
    }

    /**
     * Ends all faults. One node gets the newest ring, as from the operator, and the others must learn it from that
     * node: an earlier announcement may have been lost with a process that was paused until it was killed.
     */
    void heal() {
        trace.note("heal", 0, 0, "");
        isHealed = true;
        network.heal();
        for (SimNode node : nodes) {
            node.resume();
            node.disk().heal();
            node.start();
            if (node.disk().use().share() > 0) {
                node.fillDisk(0);
            }
        }
        chance.oneOf(remaining()).kernel().adopt(ring(), adoption -> {});
        if (copies.exist()) {
            copies.heal();
        }
    }

    boolean isHealed() {
        return isHealed;
    }
}
