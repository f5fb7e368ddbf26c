package dev.stator.node.antientropy;

import dev.stator.node.compare.ComparedReplicas;
import dev.stator.node.compare.MerkleComparison;
import dev.stator.node.compare.Sums;
import dev.stator.node.message.Arc;
import dev.stator.node.message.Fence;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.port.BackgroundPace;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.version.LeafSum;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One round of anti-entropy, which {@link AntiEntropy} starts: the {@link MerkleComparison} of one partition with one
 * other owner, and a {@link KeyRepair} for each key that differs (PROTOCOL §5):
 *
 * <ol>
 *   <li>The other owner refuses each question if it has another placement.
 *   <li>An arc that differs is read page by page: the keys go over with their sums, the differing keys come back, and
 *       each of them is repaired. The background budget pays for pages and repairs.
 *   <li>A key that cannot be repaired fails the exchange at its end, and a silent owner at once.
 * </ol>
 *
 * Sums and lists show applied records (PROTOCOL rule 4), perhaps of different moments. So a key may seem to differ, and
 * turn out to be equal when it is repaired.
 */
@ForReleasesWithout(Addition.MERKLE_PARTS)
final class MerkleExchange implements ComparedReplicas {
    private static final int ARCS_AT_ONCE = 4;
    private static final int REPAIRS_PER_ARC = 4;
    private static final int PAGE_KEYS_MAX = 512;
    /** A repair reads and writes at both owners, and costs the budget as much as so many records. */
    private static final int RECORDS_PER_REPAIR = 2;

    private final AntiEntropyContext context;
    private final ExchangeSchedule.Pair pair;
    private final long begun;
    private final Fence fence;
    private final Arc partition;
    private final MerkleComparison comparison;
    private boolean hasFailed;

    /** @param begun the number of changes of {@link ExchangeSchedule} */
    MerkleExchange(AntiEntropyContext context, ClusterView view, ExchangeSchedule.Pair pair, long begun) {
        this.context = context;
        this.pair = pair;
        this.begun = begun;
        this.fence = AntiEntropyContext.fence(view, pair.partition());
        this.partition = Arc.of(pair.partition(), context.partitions());
        this.comparison = new MerkleComparison(context.ports(), this);
    }

    ExchangeSchedule.Pair pair() {
        return pair;
    }

    long begun() {
        return begun;
    }

    /** Runs the next check. {@code then} runs later. */
    void resume(Consumer<MerkleComparison.Outcome> then) {
        comparison.check(outcome -> then.accept(
                outcome == MerkleComparison.Outcome.DONE && hasFailed ? MerkleComparison.Outcome.FAILED : outcome));
    }

    @Override
    public boolean isOneWay() {
        return false;
    }

    @Override
    public int arcsAtOnce() {
        return context.ports().pace().isBusy() ? 1 : ARCS_AT_ONCE;
    }

    @Override
    public void leaves(Consumer<Optional<Sums>> then) {
        context.leaves().read(pair.partition(), read -> {
            if (read instanceof Storage.Leaves.Found own) {
                LeafSum root = MerkleDiff.root(own.sums());
                context.ask(
                        pair.peer(),
                        id -> new MerkleRequest.CompareLeaves(id, fence, pair.partition(), root),
                        answer -> then.accept(answer.flatMap(reply -> sums(partition, own, reply))));
            } else {
                then.accept(Optional.empty());
            }
        });
    }

    /** An arc whose parts cannot be read is compared key by key. */
    @Override
    public void parts(Arc arc, Consumer<Optional<Sums>> then) {
        context.storage().readParts(arc, read -> {
            if (read instanceof Storage.Leaves.Found own && !own.equals(Storage.Leaves.Found.UNKNOWN)) {
                context.ask(
                        pair.peer(),
                        id -> new MerkleRequest.CompareParts(id, fence, pair.partition(), arc, false),
                        answer -> then.accept(answer.flatMap(reply -> sums(arc, own, reply))));
            } else {
                then.accept(Optional.of(Sums.unknown(arc)));
            }
        });
    }

    private Optional<Sums> sums(Arc arc, Storage.Leaves.Found own, Reply reply) {
        if (reply instanceof Reply.Leaves theirs) {
            return Optional.of(new Sums(arc, Arc.PARTS, own.sums(), theirs.sums()));
        } else if (reply instanceof Reply.Same) {
            return Optional.of(new Sums(arc, Arc.PARTS, Map.of(), Map.of()));
        }
        boolean isPeerOlder =
                reply instanceof Reply.Refused refused && refused.reason() == Reply.Reason.UNKNOWN_REQUEST;
        return isPeerOlder ? Optional.of(Sums.unknown(arc)) : Optional.empty();
    }

    @Override
    public void reconcile(Arc arc, boolean isEmptyThere, Consumer<Boolean> then) {
        new ArcRepair(arc, then).readPage();
    }

    private final class ArcRepair {
        private final Arc arc;
        private final Consumer<Boolean> then;
        private final Deque<Key> toRepair = new ArrayDeque<>();
        private Optional<Key> after = Optional.empty();
        private int repairing;
        private boolean isUnanswered;

        ArcRepair(Arc arc, Consumer<Boolean> then) {
            this.arc = arc;
            this.then = then;
        }

        /** If this node cannot list its own keys, all keys of the other owner are compared one by one. */
        void readPage() {
            BackgroundPace pace = context.ports().pace();
            context.storage().scan(Table.RECORDS, Span.of(arc), after.orElse(null), pace.page(PAGE_KEYS_MAX), scan -> {
                Storage.Scan.Page own =
                        scan instanceof Storage.Scan.Page page ? page : new Storage.Scan.Page(List.of(), true);
                List<MerkleRequest.KeySum> keys = MerkleDiff.sums(own.entries());
                boolean isLast = own.isLast();
                pace.next(keys.size(), own.valueBytes(), () -> compare(keys, isLast));
            });
        }

        private void compare(List<MerkleRequest.KeySum> keys, boolean isLast) {
            int leaf = partition.partOf(arc.first());
            Optional<Arc> part = Optional.of(arc).filter(_ -> !arc.equals(partition.part(leaf, Arc.PARTS)));
            context.ask(
                    pair.peer(),
                    id -> new MerkleRequest.CompareKeys(id, fence, pair.partition(), leaf, part, after, keys, isLast),
                    answer -> {
                        if (answer.orElse(null) instanceof Reply.Differences differences) {
                            after = differences.upTo();
                            toRepair.addAll(differences.keys());
                            repair();
                        } else {
                            then.accept(false);
                        }
                    });
        }

        private void repair() {
            while (repairing < REPAIRS_PER_ARC && !toRepair.isEmpty()) {
                repairing++;
                KeyRepair next = new KeyRepair(context, fence, pair.peer(), toRepair.remove(), this::repaired);
                context.ports().pace().next(RECORDS_PER_REPAIR, 0, next::start);
            }
            if (repairing > 0) {
                return;
            }
            if (isUnanswered || after.isEmpty()) {
                then.accept(!isUnanswered);
            } else {
                readPage();
            }
        }

        private void repaired(KeyRepair.Outcome outcome) {
            repairing--;
            hasFailed |= outcome == KeyRepair.Outcome.FAILED;
            if (outcome == KeyRepair.Outcome.NO_ANSWER) {
                isUnanswered = true;
                toRepair.clear();
            }
            repair();
        }
    }
}
