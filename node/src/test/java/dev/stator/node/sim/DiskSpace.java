package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.message.WriteOutcome;
import dev.stator.node.message.WriteOutcome.Why;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks writes while disks are full (PROTOCOL §5, FAILURES 92, 96). A sloppy store with no other faults accepts each
 * write while W nodes have room. Only a write whose timeout is shorter than a round trip may be refused because too few
 * have answered in time (API, "too-few-stores"). While W nodes have room, a partition makes no node refuse a write for
 * full disks (FAILURES 177). No node refuses a delete for a full disk.
 */
final class DiskSpace implements Checker {
    /** After this time all nodes know that a disk has room again: gossip takes a few periods. */
    private static final long KNOWN_NANOS = 8 * SECONDS;

    private static final long HINT_BYTES_TINY = 1_000;

    private static final Set<Why> FOR_WANT_OF_NODES = EnumSet.of(Why.DISK_FULL, Why.NO_COORDINATOR, Why.TOO_FEW_STORES);

    private final History history;
    private final SimCluster cluster;

    DiskSpace(History history, SimCluster cluster) {
        this.history = history;
        this.cluster = cluster;
    }

    @Override
    public void onEnd(Operation operation) {
        UserWrite write = operation.write();
        if (write == null) {
            return;
        }
        Why why = operation.outcome() instanceof WriteOutcome.Rejected rejected ? rejected.why() : null;
        if (why == Why.DISK_FULL) {
            history.count("refused for full disks");
        }
        if (write.request().isDelete() && why == Why.DISK_FULL) {
            history.violated("full disks accept deletes", operation.toString());
        }
        boolean hasRoomForHints =
                cluster.swarm().hintBytesMax > HINT_BYTES_TINY; // otherwise fallbacks may refuse hints
        if (!cluster.swarm().isSloppy() || !hasRoomForHints) {
            return;
        }
        if (cluster.swarm().onlyFillsDisks()) {
            checkAccepted(operation, why);
        } else if (cluster.swarm().onlyFillsDisksAndPartitions() && why == Why.DISK_FULL) {
            long withRoom = withRoomSince(0); // a partition hides for any time that a disk has room again
            if (withRoom >= cluster.swarm().settings.writeQuorum()) {
                history.violated(
                        "nodes out of reach do not count as full", operation + ", " + withRoom + " nodes have room");
            }
        }
    }

    private void checkAccepted(Operation operation, @Nullable Why why) {
        long withRoom = withRoomSince(operation.begun() - KNOWN_NANOS);
        if (withRoom >= cluster.swarm().settings.writeQuorum()) {
            history.count("checked a write while disks were full");
            boolean hasLackedTime =
                    why == Why.TOO_FEW_STORES && operation.timeoutMillis() * MILLIS < 2 * cluster.swarm().delayNanos;
            if (why != null && FOR_WANT_OF_NODES.contains(why) && !hasLackedTime) {
                history.violated(
                        "no write is refused while W nodes have room",
                        operation + ", " + withRoom + " nodes have room");
            }
        }
    }

    private long withRoomSince(long moment) {
        return cluster.nodes().stream()
                .filter(node -> node.isUp() && node.disk().hasRoomSince(moment))
                .count();
    }
}
