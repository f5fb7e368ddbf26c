package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;

import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Table;
import dev.stator.ring.RingState;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks promises of all stores: each request ends by its deadline, and succeeds once all faults have ended; a rejected
 * write was not applied; a node never returns to an older ring, takes a ring of another cluster, or uses a ring before
 * its disk has it; and at the end all hints are delivered.
 */
final class BasicPromises implements Checker {
    /** Loops and timers may be this late. */
    private static final long SLACK_NANOS = 60 * MILLIS;

    private final History history;
    private final SimCluster cluster;
    private final Map<SimNode, Long> epochs = new HashMap<>();

    BasicPromises(History history, SimCluster cluster) {
        this.history = history;
        this.cluster = cluster;
    }

    @Override
    public void onEnd(Operation operation) {
        long allowed = (long) (operation.timeoutMillis() * 1.01 * MILLIS) + SLACK_NANOS + operation.pausedNanos();
        if (operation.ended() - operation.begun() > allowed) {
            history.violated("a request ends by its deadline", operation + " ended at " + operation.ended() / 1e9);
        }
        if (operation.isCalm() && !isWell(operation)) {
            history.violated("requests succeed without faults", operation.toString());
        }
    }

    static boolean isWell(Operation operation) {
        return operation.read() instanceof ReadOutcome.Answer
                || operation.outcome() instanceof WriteOutcome.Written
                || operation.outcome() instanceof WriteOutcome.NothingToDelete;
    }

    @Override
    public void onRing(SimNode node, RingState ring) {
        long before = epochs.getOrDefault(node, 0L);
        if (ring.epoch().number() < before && !node.isRestored()) {
            history.violated(
                    "no node returns to an older ring", node + " went from epoch " + before + " to " + ring.epoch());
        }
        if (!cluster.rings().contains(ring)) {
            history.violated("nodes take rings of their own cluster only", node + " took " + ring);
        }
        if (node.disk().ringEpoch() < ring.epoch().number()) {
            history.violated("a ring is on disk before a node uses it", node + " has " + ring.epoch());
        }
        epochs.put(node, ring.epoch().number());
    }

    @Override
    public void onFinish(SimCluster ignored) {
        for (Operation operation : history.operations()) {
            if (!operation.hasEnded()) {
                history.violated("every request ends", operation.toString());
            }
        }
        for (UserWrite write : history.writes()) {
            if (!write.dots().isEmpty() && write.isRejected()) {
                history.violated("a rejected write is not applied", write.tries() + " made " + write.dots());
            }
        }
        boolean areAllThere = cluster.remaining().size() == cluster.members().size();
        for (SimNode node : cluster.remaining()) {
            if (areAllThere
                    && !node.disk().applied().all(Table.HINTS).isEmpty()) { // otherwise hints wait for a ring change
                history.violated(
                        "all hints are delivered at the end",
                        node + " keeps " + node.disk().applied().all(Table.HINTS));
            }
            if (node.kernel().ring().filter(cluster.ring()::equals).isEmpty()) {
                history.violated(
                        "all nodes have the newest ring at the end",
                        node + " has " + node.kernel().ring());
            }
        }
    }
}
