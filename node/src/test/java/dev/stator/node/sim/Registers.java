package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;

import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Table;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Checks acknowledged writes in LastWriteWins stores (PROTOCOL rule 17), except for purged ones, which {@link
 * RegisterPurges} checks:
 *
 * <ol>
 *   <li>When a write is acknowledged, W disks have synced the write or a later one.
 *   <li>A record never goes back to an earlier stamp.
 *   <li>Where R+W>N, a read that begins later sees the write or a later one.
 *   <li>A write has a later stamp than its context, for any clocks.
 *   <li>At the end, the owners have the latest acknowledged write, or a later one.
 *   <li>Where clocks are right, it is no write that had ended before an acknowledged one began. A retry that is
 *       acknowledged with the stamp of an earlier attempt has taken effect once, and began with its first attempt.
 * </ol>
 */
final class Registers implements Checker {
    private record Acked(Operation operation, long stamp, boolean inQuorum) {}

    private record Stamped(Key key, long stamp) {}

    private final History history;
    private final SimCluster cluster;
    private final Map<Key, List<Acked>> acked = new HashMap<>();
    private final Map<Stamped, Long> firstStored = new HashMap<>();
    private final VersionRegistry registry;
    private final RegisterPurges purges;

    Registers(History history, SimCluster cluster, VersionRegistry registry, RegisterPurges purges) {
        this.registry = registry;
        this.history = history;
        this.cluster = cluster;
        this.purges = purges;
    }

    private boolean isPurged(Acked one) {
        return one.stamp() <= purges.purgedStamp(one.operation().key());
    }

    static long stampOf(DottedSet known) {
        long stamp = 0;
        for (DottedSet.Entry entry : known.entries()) {
            stamp = Math.max(stamp, entry.highest());
        }
        return stamp;
    }

    @Override
    public void onWrite(SimNode node, Key key, StoredRecord before, StoredRecord after) {
        firstStored.putIfAbsent(new Stamped(key, stampOf(after.state().known())), cluster.now());
        if (after.state().live().size() != 1 || after.state().known().entries().size() != 1) {
            history.violated("a register has one version", node + " writes " + after.state() + " of " + key);
        }
        if (stampOf(after.state().known()) < stampOf(before.state().known())) {
            history.violated(
                    "a register never returns to an earlier stamp",
                    node + " had " + before.state() + ", writes " + after.state());
        }
    }

    @Override
    public void onEnd(Operation operation) {
        if (operation.write() != null && operation.outcome() instanceof WriteOutcome.Written written) {
            Acked one = new Acked(operation, stampOf(written.context().dots()), cluster.isInQuorum(operation));
            checkStamp(operation.write(), one);
            if (!history.mayBeLost(operation.key(), operation.begun()) && !isPurged(one)) {
                checkDurable(one);
            }
            acked.computeIfAbsent(operation.key(), _ -> new ArrayList<>()).add(one);
        } else if (operation.read() instanceof ReadOutcome.Answer answer
                && cluster.swarm().readsSeeWrites()) {
            for (Acked one : acked.getOrDefault(operation.key(), List.of())) {
                if (one.operation().ended() < operation.begun()
                        && (one.inQuorum() || operation.isCalm())
                        && !isPurged(one)
                        && !history.mayBeLost(operation.key(), one.operation().begun())
                        && stampOf(answer.state().known()) < one.stamp()) {
                    history.violated(
                            "a read sees earlier acknowledged writes", operation + " is older than " + one.operation());
                }
            }
        } else if (operation.outcome() instanceof WriteOutcome.NothingToDelete) {
            history.violated("a LastWriteWins store writes each delete", operation.toString());
        }
    }

    private void checkStamp(UserWrite write, Acked one) {
        long seen =
                stampOf(write.request().context().orElse(CausalContext.EMPTY).dots());
        if (write.tries().size() == 1 && one.stamp() <= seen) {
            history.violated("a write is later than its context", one.operation() + " has seen " + seen);
        }
    }

    private void checkDurable(Acked one) {
        int copies = cluster.copiesSince(one.operation(), known -> stampOf(known) >= one.stamp());
        if (copies < cluster.swarm().settings.writeQuorum()) {
            history.violated("W disks have each acknowledged write", one.operation() + " is on " + copies + " disks");
        }
    }

    @Override
    public void onFinish(SimCluster ignored) {
        boolean areClocksRight = cluster.swarm().skewMillis == 0
                && cluster.swarm().drift == 0
                && !cluster.swarm().has(Faults.CLOCK_JUMPS);
        acked.forEach((key, all) -> {
            KeyState last = KeyState.EMPTY;
            for (SimNode owner : cluster.owners(key)) {
                last = last.merge(owner.disk().durable(Table.RECORDS, key).state());
            }
            for (Acked one : all) {
                if (!history.mayBeLost(key, one.operation().begun())
                        && !isPurged(one)
                        && stampOf(last.known()) < one.stamp()) {
                    history.violated(
                            "acknowledged writes survive", one.operation() + " is lost; " + key + " is " + last);
                }
                if (areClocksRight && !history.mayBeLost(key, one.operation().begun()) && !isPurged(one)) {
                    checkReplaced(one, last);
                }
            }
        });
    }

    private void checkReplaced(Acked one, KeyState last) {
        long begun = begun(one);
        for (Version version : last.live()) {
            UserWrite write = registry.originOf(version.sibling()).orElse(null);
            if (write != null
                    && write != one.operation().write()
                    && write.tries().stream().allMatch(tried -> tried.hasEnded() && tried.ended() + MILLIS < begun)) {
                history.violated(
                        "a later write wins", one.operation() + " is replaced by " + write + ", which ended before");
            }
        }
    }

    private long begun(Acked one) {
        Operation attempt = one.operation();
        long stored = firstStored.getOrDefault(new Stamped(attempt.key(), one.stamp()), Long.MAX_VALUE);
        return stored < attempt.begun()
                ? Objects.requireNonNull(attempt.write()).tries().get(0).begun()
                : attempt.begun();
    }
}
