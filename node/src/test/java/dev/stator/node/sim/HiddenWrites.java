package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.Dot;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that full disks hide no write (PROTOCOL rule 36), in swarms without other faults. After a write that was
 * acknowledged with hints:
 *
 * <ol>
 *   <li>A read knows it, where R+W>N.
 *   <li>A delete does not find that there is nothing to delete.
 *   <li>A put or delete without a context replaces it, if its timeout leaves time for the answers.
 * </ol>
 */
final class HiddenWrites implements Checker {
    /** After this time all nodes know that a disk is full, and hints for owners that were only slow are delivered. */
    private static final long KNOWN_NANOS = 4 * SECONDS;

    /** A forwarded write is decided within a fifth of its time, and has asked fallbacks and then owners by then. */
    private static final int ROUND_TRIPS_MIN = 20;

    private record Hinted(Operation operation, UserWrite write) {}

    private final History history;
    private final Swarm swarm;
    private final VersionRegistry registry;
    private final Purges purges;
    private final Map<Key, List<Hinted>> hinted = new HashMap<>();
    private final Map<Key, Set<Dot>> made = new HashMap<>();

    HiddenWrites(History history, Swarm swarm, VersionRegistry registry, Purges purges) {
        this.history = history;
        this.swarm = swarm;
        this.registry = registry;
        this.purges = purges;
    }

    @Override
    public void onEnd(Operation operation) {
        UserWrite write = operation.write();
        if (write != null && operation.outcome() instanceof WriteOutcome.Written written) {
            if (swarm.onlyFillsDisks() && written.owners() < written.required()) {
                hinted.computeIfAbsent(operation.key(), any -> new ArrayList<>())
                        .add(new Hinted(operation, write));
            }
        } else if (operation.read() instanceof ReadOutcome.Answer answer && swarm.readsSeeWrites()) {
            check(operation, answer.state().known(), "a read sees writes for full owners");
        } else if (operation.outcome() instanceof WriteOutcome.NothingToDelete) {
            check(operation, DottedSet.EMPTY, "a delete finds writes for full owners");
        }
    }

    /** The first record with a version is that of its coordinator. */
    @Override
    public void onWrite(SimNode node, Key key, StoredRecord before, StoredRecord after) {
        for (Version version : after.state().live()) {
            if (made.computeIfAbsent(key, any -> new HashSet<>()).add(version.dot())) {
                registry.authorOf(version.sibling())
                        .filter(write ->
                                write.isPlain() && write.tries().stream().allMatch(this::hasTime))
                        .ifPresent(write -> check(
                                write.tries().get(0),
                                after.state().known(),
                                "a plain write replaces writes for full owners"));
            }
        }
    }

    /** A plain write does not wait for slow nodes (PROTOCOL §1). */
    private boolean hasTime(Operation operation) {
        return operation.timeoutMillis() * MILLIS >= ROUND_TRIPS_MIN * 2 * swarm.delayNanos;
    }

    private void check(Operation operation, DottedSet known, String promise) {
        DottedSet withPurged = known.union(purges.purged(operation.key()));
        for (Hinted one : hinted.getOrDefault(operation.key(), List.of())) {
            if (one.operation().ended() + KNOWN_NANOS < operation.begun()) {
                history.count("checked a write for full owners");
                if (!VersionRegistry.knows(withPurged, one.write())) {
                    history.violated(promise, operation + " does not know " + one.operation());
                }
            }
        }
    }
}
