package dev.stator.node.sim;

import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Table;
import dev.stator.node.version.Dot;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks acknowledged writes in stores that keep siblings:
 *
 * <ol>
 *   <li>When a write is acknowledged, W disks have it synced, or a version that replaced it (CONSISTENCY G1).
 *   <li>Where R+W>N, a read that begins later knows the write, and "not found" means that no write was acknowledged
 *       (G2).
 *   <li>A replaced version does not come back (G4, G5).
 *   <li>At the end, the owners together know every acknowledged write.
 *   <li>The context of an acknowledgement names what the writer had seen and the write itself, and nothing more.
 * </ol>
 *
 * In a Buffered store W disks have applied the write, and a power loss may take it before its fsync.
 */
final class AckedWrites implements Checker {
    /**
     * @param inQuorum whether W owners have the write; otherwise reads see it only after its hints are delivered
     *     (CONSISTENCY G3)
     */
    private record Acked(Operation operation, UserWrite write, DottedSet acknowledged, boolean inQuorum) {}

    private final History history;
    private final SimCluster cluster;
    private final Purges purges;
    private final Map<Key, List<Acked>> acked = new HashMap<>();

    AckedWrites(History history, SimCluster cluster, Purges purges) {
        this.purges = purges;
        this.history = history;
        this.cluster = cluster;
    }

    @Override
    public void onEnd(Operation operation) {
        UserWrite write = operation.write();
        if (write != null && operation.outcome() instanceof WriteOutcome.Written written) {
            DottedSet acknowledged = written.context().dots();
            Acked one = new Acked(operation, write, acknowledged, cluster.isInQuorum(operation));
            if (!mayBeLost(one)) {
                checkDurable(one);
            }
            checkContext(one);
            acked.computeIfAbsent(operation.key(), _ -> new ArrayList<>()).add(one);
        } else if (operation.read() instanceof ReadOutcome.Answer answer
                && cluster.swarm().readsSeeWrites()) {
            for (Acked one : acked.getOrDefault(operation.key(), List.of())) {
                if (one.operation().ended() < operation.begun()
                        && !mayBeLost(one)
                        && (one.inQuorum() && !mayHaveCountedCopy(one) || operation.isCalm())
                        && !isKnown(withPurged(answer.state().known(), one), one)) {
                    history.violated(
                            "a read sees earlier acknowledged writes", operation + " does not know " + one.operation());
                }
            }
        } else if (operation.outcome() instanceof WriteOutcome.NothingToDelete) {
            for (Acked one : acked.getOrDefault(operation.key(), List.of())) {
                if (one.operation().ended() < operation.begun()
                        && one.inQuorum()
                        && !mayHaveCountedCopy(one)
                        && !mayBeLost(one)
                        && !isPurged(one)) {
                    history.violated(
                            "a delete finds acknowledged writes",
                            operation + " found nothing after " + one.operation());
                }
            }
        }
    }

    /** Returns whether a power loss may have taken the write from a Buffered store before its fsync. */
    private boolean mayBeLost(Acked one) {
        return history.mayBeLost(one.operation().key(), one.operation().begun());
    }

    /** Returns whether a copied disk may have acknowledged the write, so that reads may have asked the other copy. */
    private boolean mayHaveCountedCopy(Acked one) {
        return cluster.copies()
                .mayOverlap(one.operation().begun(), one.operation().ended());
    }

    private static boolean isKnown(DottedSet known, Acked one) {
        return VersionRegistry.knows(known, one.write());
    }

    /** Adds the purged and pruned versions of the key. {@link Purges} checks that they could be purged. */
    private DottedSet withPurged(DottedSet known, Acked one) {
        return known.union(purges.purged(one.operation().key()));
    }

    private boolean isPurged(Acked one) {
        return isKnown(withPurged(DottedSet.EMPTY, one), one);
    }

    private void checkDurable(Acked one) {
        int copies = cluster.copiesSince(one.operation(), known -> isKnown(known, one));
        if (copies < cluster.swarm().settings.writeQuorum() && !isPurged(one)) {
            history.violated("W disks have each acknowledged write", one.operation() + " is on " + copies + " disks");
        }
    }

    private void checkContext(Acked one) {
        if (!one.write().isPlain()) {
            DottedSet seen = one.write().request().context().get().dots();
            for (Dot dot : one.write().dots()) {
                seen = seen.with(dot);
            }
            if (!seen.containsAll(one.acknowledged())) {
                history.violated(
                        "an acknowledgement names only versions that its writer had seen",
                        one.operation() + " had seen " + seen);
            }
        }
        if (!VersionRegistry.knows(one.acknowledged(), one.write())) {
            history.violated(
                    "an acknowledgement names its write", one.operation().toString());
        }
    }

    @Override
    public void onFinish(SimCluster ignored) {
        acked.forEach((key, all) -> {
            KeyState last = KeyState.EMPTY;
            for (SimNode owner : cluster.owners(key)) {
                if (owner.isRestored() || owner.isCloned()) {
                    continue;
                }
                last = last.merge(owner.disk().durable(Table.RECORDS, key).state());
            }
            for (Acked one : all) {
                if (!mayBeLost(one)) {
                    checkSurvival(key, one, last);
                }
            }
        });
    }

    private void checkSurvival(Key key, Acked one, KeyState last) {
        if (!isKnown(withPurged(last.known(), one), one)) {
            history.violated("acknowledged writes survive", one.operation() + " is lost; " + key + " is " + last);
        }
        DottedSet replaced = one.write().isPlain()
                ? one.acknowledged()
                : one.write().request().context().get().dots();
        for (Version version : last.live()) {
            if (replaced.contains(version.dot())
                    && !one.write().dots().contains(version.dot())
                    && version.sibling().isValue()) {
                history.violated(
                        "replaced versions do not come back",
                        version + " is live, though " + one.operation() + " had seen it; " + key + " is " + last);
            }
        }
    }
}
