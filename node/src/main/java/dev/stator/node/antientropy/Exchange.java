package dev.stator.node.antientropy;

import dev.stator.node.message.Fence;
import dev.stator.node.message.Reply;
import dev.stator.node.message.TreeRequest;
import dev.stator.node.port.Change.LeafId;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.version.LeafSum;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.Key;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares one partition with one other owner (PROTOCOL §5):
 *
 * <ol>
 *   <li>The sums of all leaves are compared. The other owner refuses if it has another placement. Usually the sums are
 *       equal, and the exchange ends.
 *   <li>Leaves that differ are compared once more a little later, since a write may be on its way.
 *   <li>Leaves that still differ are read part by part: the keys go over with their sums, the differing keys come back,
 *       and each of them is repaired.
 *   <li>After {@value #REPAIRS_MAX} repairs, other partitions have their turn. The next exchange finds the rest.
 * </ol>
 *
 * Sums and lists show applied records (PROTOCOL rule 4), perhaps of different moments. So a key may seem to differ, and
 * turn out to be equal when it is repaired.
 */
final class Exchange {
    enum Outcome {
        EQUAL,
        /** The exchange must be resumed a little later. */
        SUSPECT,
        /** More keys differ than one exchange repairs. */
        UNFINISHED,
        FAILED
    }

    private static final int REPAIRS_MAX = 2_000;

    private final TreeContext context;
    private final Rounds.Pair pair;
    private final long begun;
    private final Fence fence;
    private @Nullable SortedSet<Integer> suspects;

    private Consumer<Outcome> then = outcome -> {};

    private Optional<Key> after = Optional.empty();
    private boolean isLeafDone;
    private final Deque<Key> toRepair = new ArrayDeque<>();
    private int repairing;
    private int repaired;
    private boolean hasFailed;
    private boolean isAlone;

    /** @param begun the number of changes of {@link Rounds} */
    Exchange(TreeContext context, ClusterView view, Rounds.Pair pair, long begun) {
        this.context = context;
        this.pair = pair;
        this.begun = begun;
        this.fence = TreeContext.fence(view, pair.partition());
    }

    Rounds.Pair pair() {
        return pair;
    }

    long begun() {
        return begun;
    }

    /** Begins, or resumes after {@link Outcome#SUSPECT}. {@code whenOver} runs later. */
    void resume(Consumer<Outcome> whenOver) {

        then = whenOver;
        context.leaves().read(pair.partition(), read -> {
            if (read instanceof Storage.Leaves.Found found) {
                compare(found.sums());
            } else {
                then.accept(Outcome.FAILED);
            }
        });
    }

    private void compare(Map<Integer, LeafSum> mine) {
        LeafSum root = TreeComparison.root(mine);
        context.ask(pair.peer(), id -> new TreeRequest.CompareLeaves(id, fence, pair.partition(), root), answer -> {
            if (answer.isPresent() && answer.get() instanceof Reply.Leaves leaves) {
                suspect(TreeComparison.differingLeaves(mine, leaves.sums()));
            } else {
                boolean isSame = answer.isPresent() && answer.get() instanceof Reply.Same;
                then.accept(isSame ? Outcome.EQUAL : Outcome.FAILED);
            }
        });
    }

    private void suspect(SortedSet<Integer> differing) {
        SortedSet<Integer> before = suspects;
        suspects = differing;
        if (before != null) {
            differing.retainAll(before);
        }
        if (differing.isEmpty()) {
            then.accept(Outcome.EQUAL);
        } else if (before == null) {
            then.accept(Outcome.SUSPECT);
        } else {
            nextStretch(differing);
        }
    }

    private void nextStretch(SortedSet<Integer> leaves) {
        if (isLeafDone) {
            leaves.remove(leaves.first());
            isLeafDone = false;
            after = Optional.empty();
        }
        if (isAlone || leaves.isEmpty()) {
            then.accept(isAlone || hasFailed ? Outcome.FAILED : Outcome.EQUAL);
        } else if (repaired >= REPAIRS_MAX) {
            then.accept(Outcome.UNFINISHED);
        } else {
            LeafId leaf = new LeafId(pair.partition(), leaves.first());
            context.storage()
                    .scan(
                            Table.RECORDS,
                            leaf.span(context.partitions()),
                            after.orElse(null),
                            TreeContext.STRETCH,
                            scan -> compareKeys(leaves, scan));
        }
    }

    /** If this node cannot list its own keys, all keys of the other owner are compared one by one. */
    private void compareKeys(SortedSet<Integer> leaves, Storage.Scan scan) {
        Storage.Scan.Page mine = scan instanceof Storage.Scan.Page page ? page : new Storage.Scan.Page(List.of(), true);
        context.ask(
                pair.peer(),
                id -> new TreeRequest.CompareKeys(
                        id,
                        fence,
                        pair.partition(),
                        leaves.first(),
                        after,
                        TreeComparison.sums(mine.entries()),
                        mine.isLast()),
                answer -> {
                    if (answer.isPresent() && answer.get() instanceof Reply.Differences differences) {
                        after = differences.upTo();
                        isLeafDone = after.isEmpty();
                        toRepair.addAll(differences.keys());
                        repair(leaves);
                    } else {
                        then.accept(Outcome.FAILED);
                    }
                });
    }

    private void repair(SortedSet<Integer> leaves) {
        while (repairing < (context.ports().pace().isBusy() ? 1 : 8) && !toRepair.isEmpty()) {
            repairing++;
            repaired++;
            new KeyRepair(context, fence, pair.peer(), toRepair.remove(), outcome -> {
                        repairing--;
                        hasFailed |= outcome != KeyRepair.Outcome.EQUAL;
                        if (outcome == KeyRepair.Outcome.NO_ANSWER) {
                            isAlone = true;
                            toRepair.clear();
                        }
                        repair(leaves);
                    })
                    .start();
        }
        if (repairing == 0 && toRepair.isEmpty()) {
            nextStretch(leaves);
        }
    }
}
