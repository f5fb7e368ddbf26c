package dev.stator.node.antientropy;

import dev.stator.node.message.Fence;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Telemetry;
import dev.stator.node.record.RecordReader;
import dev.stator.node.version.DotConflictException;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Repairs one key that two owners hold differently (PROTOCOL §5, rule 11):
 *
 * <ol>
 *   <li>It reads the own record, and asks the peer for its state.
 *   <li>If the peer's state says more, the own replica merges it.
 *   <li>If the merge says more than the peer's state, the peer gets the whole merge.
 *   <li>The repair is done when both owners hold what they lacked durably.
 *   <li>If the owners are equal and the own tombstones are old, they leave the Merkle tree: {@link OldTombstoneMark}.
 *   <li>Equal owners whose trees differ have different marks. A peer that was downgraded keeps the mark of an expired
 *       value as it is, so this node changes its own (PROTOCOL rule 46).
 * </ol>
 *
 * Damaged states are neither merged nor sent.
 */
@ForReleasesWithout(Addition.EARLY_PURGES)
final class KeyRepair {
    enum Outcome {
        /** The owners are equal now, with or without a repair. */
        EQUAL,
        FAILED,
        NO_ANSWER
    }

    private final AntiEntropyContext context;
    private final Fence fence;
    private final DiskId peer;
    private final Key key;
    private final Consumer<Outcome> then;
    private boolean isMarkWrong;

    KeyRepair(AntiEntropyContext context, Fence fence, DiskId peer, Key key, Consumer<Outcome> then) {
        this.context = context;
        this.fence = fence;
        this.peer = peer;
        this.key = key;
        this.then = then;
    }

    void start() {
        context.records().read(key, RecordReader.of(this::fetch, () -> then.accept(Outcome.FAILED)));
    }

    private void fetch(StoredRecord record) {
        KeyState own = record.state();
        isMarkWrong = hasWrongMark(record);
        context.ask(
                peer,
                id -> new Request.Read(
                        id, fence, key, AntiEntropyContext.WAIT_MILLIS, own.isAbsent() ? 0 : own.digest()),
                reply -> {
                    if (reply.isPresent() && reply.get() instanceof Reply.State state) {
                        merge(own, state.state());
                    } else if (reply.isPresent() && reply.get() instanceof Reply.Same) {
                        foundEqual();
                    } else {
                        then.accept(reply.isEmpty() ? Outcome.NO_ANSWER : Outcome.FAILED);
                    }
                });
    }

    private void merge(KeyState own, KeyState theirs) {
        LeafSum mySum = LeafSum.of(key, own);
        LeafSum theirSum = LeafSum.of(key, theirs);
        if (mySum.equals(theirSum) || isPurgedByOne(own, theirs)) {
            foundEqual();
            return;
        }
        if (!own.isIntact()) { // damaged data must not spread
            context.telemetry().count(Telemetry.Counter.CORRUPT);
            then.accept(Outcome.FAILED);
            return;
        }
        KeyState merged;
        try {
            merged = own.merge(theirs);
        } catch (DotConflictException e) { // both owners keep their own
            context.telemetry().count(Telemetry.Counter.DOT_CONFLICT);
            context.telemetry().warn("two owners disagree about one version: " + e.getMessage());
            then.accept(Outcome.FAILED);
            return;
        }
        LeafSum sum = LeafSum.of(key, merged);
        if (sum.equals(mySum)) {
            push(merged);
        } else {
            context.askOwn(id -> write(id, theirs), reply -> {
                if (!isKept(reply)) {
                    then.accept(Outcome.FAILED);
                } else if (sum.equals(theirSum)) {
                    done();
                } else {
                    push(merged);
                }
            });
        }
    }

    /** If one owner lacks the key and the other has only old tombstones, that is no difference (PROTOCOL rule 14). */
    private boolean isPurgedByOne(KeyState own, KeyState theirs) {
        return own.isAbsent() && context.ages().isOld(key, theirs)
                || theirs.isAbsent() && context.ages().isOld(key, own);
    }

    private boolean hasWrongMark(StoredRecord record) {
        return OldTombstoneMark.isMissing(context, key, record)
                || context.ages().isTooEarlyFor(peer, record.state());
    }

    private void foundEqual() {
        if (isMarkWrong) {
            OldTombstoneMark.flip(context, key, this::hasWrongMark, () -> {
                context.records().sync(Storage.Progress.UNWATCHED);
                then.accept(Outcome.EQUAL);
            });
        } else {
            then.accept(Outcome.EQUAL);
        }
    }

    private void push(KeyState merged) {
        context.ask(peer, id -> write(id, merged), reply -> {
            if (isKept(reply)) {
                done();
            } else {
                then.accept(reply.isEmpty() ? Outcome.NO_ANSWER : Outcome.FAILED);
            }
        });
    }

    private Request.Write write(RequestId id, KeyState state) {
        return new Request.Write(id, fence, key, AntiEntropyContext.WAIT_MILLIS, state);
    }

    private void done() {
        context.telemetry().count(Telemetry.Counter.TREE_DIFFERENCE);
        then.accept(Outcome.EQUAL);
    }

    private static boolean isKept(Optional<Reply> reply) {
        return reply.isPresent() && reply.get() instanceof Reply.Kept;
    }
}
