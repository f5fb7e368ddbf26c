package dev.stator.node.compare;

import dev.stator.node.message.Arc;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Ports;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Narrows differing leaves down to small arcs, and reconciles these:
 *
 * <ol>
 *   <li>An arc with few keys, or with none at one side, is reconciled as a whole. A link sends neighbouring
 *       leaves as one arc if the other store has none of their keys, so that they arrive as long runs.
 *   <li>Of any other arc, the sums of its {@value Arc#PARTS} parts are compared. No record is read for that.
 *   <li>If most parts differ, the arc is reconciled as a whole. That includes a side that cannot tell its sums, such as
 *       an older release. Otherwise each differing part is treated as the arc was.
 * </ol>
 *
 * The background budget pays for each question.
 */
@ForReleasesWithout(Addition.MERKLE_PARTS)
final class MerkleDescent {
    /** A question costs the budget as much as so many records. */
    private static final int RECORDS_PER_QUESTION = 4;
    /** So many parts are always reconciled one by one. */
    private static final int FEW_PARTS = 4;

    /**
     * Several owners may fill the other side. Each checks again after so many full leaves, and skips what has arrived.
     */
    private static final int FILLED_LEAVES_MAX = 16;

    /** A link fills a partition in so many arcs, and checks again after each. */
    private static final int FILLED_ARCS = 8;

    /** @param mayDivide whether the arc is likely to have many keys at both sides */
    private record Difference(Arc arc, boolean mayDivide, boolean isEmptyThere) {}

    private final Ports ports;
    private final ComparedReplicas replicas;
    private final Sums leaves;
    private final boolean hasFullLeaves;
    private final BitSet suspects;
    private final Clock.Ticks end;
    private final Consumer<Boolean> then;
    private final Deque<Difference> waiting = new ArrayDeque<>();
    private int place;
    private int filledLeaves;
    private int underWay;
    private boolean hasFailed;

    /**
     * @param suspects the leaves to reconcile; each is cleared when it is begun
     * @param end after which no further leaf is begun
     * @param then runs later, and learns whether all leaves that were begun are reconciled
     */
    MerkleDescent(
            Ports ports,
            ComparedReplicas replicas,
            Sums leaves,
            BitSet suspects,
            Clock.Ticks end,
            Consumer<Boolean> then) {
        this.ports = ports;
        this.replicas = replicas;
        this.leaves = leaves;
        this.hasFullLeaves = leaves.filled() == leaves.parts();
        this.suspects = suspects;
        this.end = end;
        this.then = then;
        this.place = ports.randomness().below(leaves.parts());
    }

    void resume() {
        while (!hasFailed && underWay < replicas.arcsAtOnce() && (!waiting.isEmpty() || beginLeaf())) {
            Difference next = waiting.pop();
            underWay++;
            if (next.mayDivide()) {
                ports.pace()
                        .next(
                                RECORDS_PER_QUESTION,
                                0,
                                () -> replicas.parts(next.arc(), parts -> {
                                    parts.ifPresent(sums -> divide(next, sums));
                                    ended(parts.isPresent());
                                }));
            } else {
                replicas.reconcile(next.arc(), next.isEmptyThere(), this::ended);
            }
        }
        if (underWay == 0) {
            then.accept(!hasFailed);
        }
    }

    private boolean beginLeaf() {
        if (suspects.isEmpty()
                || filledLeaves >= FILLED_LEAVES_MAX
                || ports.clock().monotonic().isAfter(end)) {
            return false;
        }
        if (replicas.isOneWay() && beginEmptyLeaves()) {
            return true;
        }
        int next = suspects.nextSetBit(place);
        place = next < 0 ? suspects.nextSetBit(0) : next;
        suspects.clear(place);
        filledLeaves += hasFullLeaves && leaves.isEmptyThere(place) ? 1 : 0;
        add(leaves, place, hasFullLeaves);
        return true;
    }

    /** Each owner begins at its own share of the partition, so that two send the same leaves only at the end. */
    private boolean beginEmptyLeaves() {
        int size = Math.max(1, leaves.parts() / FILLED_ARCS);
        int groups = leaves.parts() / size;
        int own = (int) (replicas.shareBefore() * groups);
        for (int i = 0; i < groups; i++) {
            int first = (own + i) % groups * size;
            int end = first + size;
            if (!suspects.get(first, end).isEmpty()
                    && IntStream.range(first, end).allMatch(leaves::isEmptyThere)) {
                suspects.clear(first, end);
                filledLeaves += hasFullLeaves ? FILLED_LEAVES_MAX : 0;
                Arc leaf = leaves.arc(first);
                Arc all = new Arc(leaf.first(), leaf.bits() - Integer.numberOfTrailingZeros(size));
                waiting.push(new Difference(all, false, true));
                return true;
            }
        }
        return false;
    }

    private void add(Sums sums, int part, boolean hasManyKeys) {
        boolean isEmptyThere = sums.isEmptyThere(part);
        Arc arc = sums.arc(part);
        waiting.push(new Difference(
                arc, hasManyKeys && arc.hasParts() && !isEmptyThere && !sums.isEmptyHere(part), isEmptyThere));
    }

    private void divide(Difference whole, Sums sums) {
        BitSet differing = sums.differing(replicas.isOneWay());
        int filled = sums.filled();
        boolean hasManyKeys = filled == sums.parts();
        // Parts with many keys are divided again, so they are worth it even if few of them are equal.
        boolean differsMostly =
                hasManyKeys ? differing.cardinality() == filled : differing.cardinality() > filled / 2 + FEW_PARTS;
        if (differsMostly || sums.isUnknownThere()) {
            waiting.push(new Difference(whole.arc(), false, false));
        } else {
            differing.stream().forEach(part -> add(sums, part, hasManyKeys));
        }
    }

    private void ended(boolean isSound) {
        underWay--;
        hasFailed |= !isSound;
        resume();
    }
}
