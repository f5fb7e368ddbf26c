package dev.stator.node.compare;

import dev.stator.node.port.Clock;
import dev.stator.node.port.Ports;
import java.util.BitSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds where two Merkle trees of a partition differ (PROTOCOL §5, rule 26). Anti-entropy runs it against another
 * owner, and a link against another store; {@link ComparedReplicas} hides which.
 *
 * <ol>
 *   <li>The first check compares the leaves. Usually they are equal, and the comparison is done.
 *   <li>Leaves that differ are suspects. Each later check keeps those that still differ: a write may have been on its
 *       way, or another owner may have sent it.
 *   <li>A {@link MerkleDescent} then reconciles suspects for {@value #TURN_MILLIS} ms at most. It begins at a random
 *       one, so that several owners share the work.
 * </ol>
 */
public final class MerkleComparison {
    public enum Outcome {
        DONE,
        /** The first check has found differences. The second one follows when writes have had time to arrive. */
        SUSPECT,
        /** Suspects are left for the next check. */
        UNFINISHED,
        FAILED
    }

    private static final long TURN_MILLIS = 2_000;

    private final Ports ports;
    private final ComparedReplicas replicas;
    private @Nullable BitSet suspects;
    private int leaves = 1;

    public MerkleComparison(Ports ports, ComparedReplicas replicas) {
        this.ports = ports;
        this.replicas = replicas;
    }

    /** The share of the partition that may still differ, 0 to 1. */
    public double shareLeft() {
        return suspects == null ? 1 : (double) suspects.cardinality() / leaves;
    }

    public void check(Consumer<Outcome> then) {
        replicas.leaves(sums -> sums.ifPresentOrElse(found -> compare(found, then), () -> then.accept(Outcome.FAILED)));
    }

    private void compare(Sums sums, Consumer<Outcome> then) {
        BitSet before = suspects;
        BitSet differing = sums.differing(replicas.isOneWay());
        if (before != null) {
            differing.and(before);
        }
        suspects = differing;
        leaves = sums.parts();
        if (differing.isEmpty()) {
            then.accept(Outcome.DONE);
        } else if (before == null) {
            then.accept(Outcome.SUSPECT);
        } else {
            Clock.Ticks end = ports.clock().monotonic().plusMillis(TURN_MILLIS);
            Consumer<Boolean> ended = isSound -> {
                Outcome outcome = differing.isEmpty() ? Outcome.DONE : Outcome.UNFINISHED;
                then.accept(isSound ? outcome : Outcome.FAILED);
            };
            new MerkleDescent(ports, replicas, sums, differing, end, ended).resume();
        }
    }
}
