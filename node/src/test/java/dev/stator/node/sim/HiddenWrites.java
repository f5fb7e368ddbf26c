package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Table;
import dev.stator.node.version.DottedSet;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that requests know the writes that were acknowledged before them (PROTOCOL rules 36 and 44):
 *
 * <ol>
 *   <li>Under all faults, a put, patch or delete without a context knows each earlier write that W owners have
 *       acknowledged. {@link Questions#excuse} has the one exception.
 *   <li>While full disks are the only fault, it also knows the writes that hints have acknowledged. So do a read,
 *       where R+W>N, and a delete that finds nothing to delete. A write that fails on a full disk restarts its node, so
 *       the same exception applies to what a restarting owner has stored.
 * </ol>
 */
final class HiddenWrites implements Checker {
    /** After this time all nodes know that a disk is full, and hints for owners that were only slow are delivered. */
    private static final long KNOWN_NANOS = 4 * SECONDS;

    /** A forwarded write is decided within a fifth of its time, and has asked fallbacks and then owners by then. */
    private static final int ROUND_TRIPS_MIN = 20;

    private record Acknowledged(Operation operation, UserWrite write) {}

    private final History history;
    private final SimCluster cluster;
    private final Questions questions;
    private final Purges purges;
    private final Map<Key, List<Acknowledged>> byOwners = new HashMap<>();
    private final Map<Key, List<Acknowledged>> byHints = new HashMap<>();

    HiddenWrites(History history, SimCluster cluster, Questions questions, Purges purges) {
        this.history = history;
        this.cluster = cluster;
        this.questions = questions;
        this.purges = purges;
    }

    @Override
    public void onEnd(Operation operation) {
        UserWrite write = operation.write();
        if (write != null && operation.outcome() instanceof WriteOutcome.Written written) {
            if (cluster.isInQuorum(operation)) {
                of(operation.key(), byOwners).add(new Acknowledged(operation, write));
            } else if (cluster.swarm().onlyFillsDisks() && written.owners() < written.required()) {
                of(operation.key(), byHints).add(new Acknowledged(operation, write));
            }
        } else if (operation.read() instanceof ReadOutcome.Answer answer
                && cluster.swarm().readsSeeWrites()) {
            checkHinted(operation, answer.state().known(), "a read sees writes for full owners");
        } else if (operation.outcome() instanceof WriteOutcome.NothingToDelete) {
            checkHinted(operation, DottedSet.EMPTY, "a delete finds writes for full owners");
        }
    }

    private static List<Acknowledged> of(Key key, Map<Key, List<Acknowledged>> writes) {
        return writes.computeIfAbsent(key, _ -> new ArrayList<>());
    }

    /**
     * A coordinator has made a version of the write, and now knows these dots. A version on a restored disk has no
     * effect: {@link QuarantinedNodes} checks that it is neither sent nor acknowledged.
     */
    void decided(SimNode coordinator, UserWrite write, DottedSet known) {
        if (!write.isPlain() || write.tries().isEmpty() || coordinator.isRestored()) {
            return;
        }
        Operation first = write.tries().get(0);
        if (!of(first.key(), byHints).isEmpty() && write.tries().stream().allMatch(this::hasTimeForHints)) {
            DottedSet excused = questions.excuse(coordinator, write) ? ofRestartedOwners(first) : DottedSet.EMPTY;
            checkHinted(first, known.union(excused), "a plain write replaces writes for full owners");
        }
        DottedSet withPurged = known.union(purges.purged(first.key()));
        for (Acknowledged one : of(first.key(), byOwners)) {
            if (one.operation().ended() < first.begun()
                    && !VersionRegistry.knows(withPurged, one.write())
                    && !mayBeLost(one.operation())) {
                history.count("decided without an earlier write");
                if (!questions.excuse(coordinator, write)) {
                    history.violated(
                            "a plain write knows earlier writes",
                            coordinator + " decides " + first + " without " + one.operation());
                }
                return;
            }
        }
    }

    /** Returns the dots on the disks of those owners that were down at some time during the operation. */
    private DottedSet ofRestartedOwners(Operation operation) {
        return cluster.owners(operation.key()).stream()
                .filter(owner -> !owner.isUpSince(cluster.now() - operation.begun()))
                .map(owner -> owner.disk().acknowledged(Table.RECORDS, operation.key()))
                .map(record -> record.state().known())
                .reduce(DottedSet.EMPTY, DottedSet::union);
    }

    /** A Buffered store may have lost the write with power, or a copied disk may have acknowledged it. */
    private boolean mayBeLost(Operation earlier) {
        return history.mayBeLost(earlier.key(), earlier.begun())
                || cluster.copies().mayOverlap(earlier.begun(), earlier.ended());
    }

    /** A plain write does not wait for slow fallback nodes. */
    private boolean hasTimeForHints(Operation operation) {
        return operation.timeoutMillis() * MILLIS >= ROUND_TRIPS_MIN * 2 * cluster.swarm().delayNanos;
    }

    private void checkHinted(Operation operation, DottedSet known, String promise) {
        DottedSet withPurged = known.union(purges.purged(operation.key()));
        for (Acknowledged one : of(operation.key(), byHints)) {
            if (one.operation().ended() + KNOWN_NANOS < operation.begun()) {
                history.count("checked a write for full owners");
                if (!VersionRegistry.knows(withPurged, one.write())) {
                    history.violated(promise, operation + " does not know " + one.operation());
                }
            }
        }
    }
}
