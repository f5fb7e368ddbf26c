package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.DottedSet;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Takes one or two nodes of a whole cluster away for some seconds, and checks what users notice of it:
 *
 * <ol>
 *   <li>A write with enough time is acknowledged by the remaining nodes (PROTOCOL rule 8).
 *   <li>Once the nodes are back, a plain write knows each write that an owner has acknowledged, even if the
 *       hints are not delivered yet (rule 48).
 * </ol>
 */
final class Outages implements Checker {
    private static final int ENOUGH_MILLIS = 8_000;
    private static final long QUICK_NANOS = SECONDS;
    private static final long STARTING_NANOS = 10 * SECONDS;

    private final History history;
    private final SimCluster cluster;
    private final Map<Key, List<Operation>> hinted = new HashMap<>();
    private final Set<Operation> begunWhole = new HashSet<>();

    Outages(History history, SimCluster cluster) {
        this.history = history;
        this.cluster = cluster;
    }

    /** The first node's disk stalls before the node does, so that it has the only copy of some writes. */
    static void strike(SimCluster cluster, Chance chance) {
        if (!isWhole(cluster)) {
            return;
        }
        SimNode first = chance.oneOf(cluster.nodes());
        SimNode second = chance.oneOf(cluster.nodes());
        first.disk().trouble().slowness = 500;
        long nanos = chance.between(4, 9) * SECONDS;
        cluster.duringChaos(300 * MILLIS, () -> {
            first.disk().trouble().slowness = 1;
            hang(cluster, first, nanos);
            if (chance.happens(0.5)) {
                hang(cluster, second, nanos);
            } else {
                second.restart(false, nanos);
            }
        });
    }

    /** Peers close their connections to a node that hangs, so it never gets their messages. */
    private static void hang(SimCluster cluster, SimNode node, long nanos) {
        node.pause();
        node.after(nanos, node::resume);
        for (SimNode peer : cluster.remainingExcept(List.of(node))) {
            cluster.network().cut(peer, node);
            cluster.after(nanos, () -> cluster.network().mend(peer, node));
        }
    }

    private static boolean isWhole(SimCluster cluster) {
        return areAllRunning(cluster) && cluster.nodes().stream().allMatch(node -> reachesAll(cluster, node));
    }

    private static boolean areAllRunning(SimCluster cluster) {
        return cluster.nodes().stream()
                .allMatch(node -> node.isUp() && !node.isPaused() && node.disk().trouble().slowness == 1);
    }

    private static boolean reachesAll(SimCluster cluster, SimNode node) {
        return node.kernel()
                .view()
                .filter(view -> cluster.nodes().stream().allMatch(peer -> view.isReachable(peer.id())))
                .isPresent();
    }

    /** An owner that has just returned reaches its peers before these know of it, and so before their hints. */
    @Override
    public void onBegin(Operation operation) {
        boolean isAtOwner = cluster.owners(operation.key()).contains(operation.node());
        if (isAtOwner && areAllRunning(cluster) && reachesAll(cluster, operation.node())) {
            begunWhole.add(operation);
        }
    }

    @Override
    public void onEnd(Operation operation) {
        WriteOutcome outcome = operation.outcome();
        if (outcome instanceof WriteOutcome.Written written) {
            if (written.owners() < written.required() && written.owners() > 0) {
                hinted.computeIfAbsent(operation.key(), _ -> new ArrayList<>()).add(operation);
            }
        } else if (outcome instanceof WriteOutcome.NothingToDelete) {
            checkKnown(operation, DottedSet.EMPTY);
        } else if (outcome != null && hadEnoughTime(operation) && !isAtStartingNode(operation)) {
            history.violated("a write is accepted while W nodes live", operation.toString());
        }
    }

    private static boolean hadEnoughTime(Operation operation) {
        return operation.timeoutMillis() >= ENOUGH_MILLIS
                && operation.pausedNanos() == 0
                && operation.givenUp() > operation.ended();
    }

    /** A Service sends no request to such a node. */
    private static boolean isAtStartingNode(Operation operation) {
        return operation.outcome() instanceof WriteOutcome.Rejected rejected
                && rejected.why() == WriteOutcome.Why.NOT_READY
                && !operation.node().isUpSince(STARTING_NANOS);
    }

    /** A coordinator has made a version of the write, and now knows these dots. */
    void decided(UserWrite write, DottedSet known) {
        if (write.isPlain() && write.tries().size() == 1) {
            checkKnown(write.tries().get(0), known);
        }
    }

    private void checkKnown(Operation operation, DottedSet known) {
        if (!begunWhole.contains(operation)
                || !areAllRunning(cluster)
                || cluster.now() - operation.begun() > QUICK_NANOS) {
            return;
        }
        for (Operation earlier : hinted.getOrDefault(operation.key(), List.of())) {
            UserWrite write = earlier.write();
            if (write != null && earlier.ended() < operation.begun()) {
                history.count("checked a write after the return of owners");
                if (!VersionRegistry.knows(known, write)) {
                    history.violated(
                            "a plain write knows what an owner has acknowledged",
                            operation + " does not know " + earlier);
                }
            }
        }
    }
}
