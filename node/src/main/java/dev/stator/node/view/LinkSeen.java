package dev.stator.node.view;

import java.util.List;
import java.util.stream.Stream;

/**
 * How far a linked store has what this node has to send it.
 *
 * @param lagMillis the age of the oldest write that the store may lack
 * @param partitionsLeft how many partitions' worth of keys this node still has to compare and send
 * @param message why writes wait, and how the stores differ; may be empty
 * @param reliesOn the names of the members whose writes this report leaves to their own reports
 */
public record LinkSeen(
        LinkedStore store,
        State state,
        long lagMillis,
        long waitingKeys,
        double partitionsLeft,
        String message,
        List<String> reliesOn) {
    /** From the best to the worst. */
    public enum State {
        IN_STEP,
        CATCHING_UP,
        UNREACHABLE,
        REFUSED,
        PAUSED
    }

    /** The link with one more sentence in its message, which may be empty. */
    public LinkSeen remarking(String remark) {
        String separator = message.isEmpty() || remark.isEmpty() ? "" : "; ";
        return new LinkSeen(
                store, state, lagMillis, waitingKeys, partitionsLeft, message + separator + remark, reliesOn);
    }

    /** The link with a message that says how far it has caught up. */
    public LinkSeen withProgress(int ownedPartitions) {
        int percent = (int) Math.max(0, 100 - 100 * partitionsLeft / Math.max(1, ownedPartitions));
        return state == State.CATCHING_UP && partitionsLeft > 0
                ? remarking(percent + " % of the keys are compared and sent")
                : this;
    }

    /** The link when this report is that old. A stale report is never in step. */
    public LinkSeen later(long millis, boolean isStale) {
        State now = isStale && state == State.IN_STEP ? State.CATCHING_UP : state;
        return new LinkSeen(store, now, lagMillis + millis, waitingKeys, partitionsLeft, message, reliesOn);
    }

    /** The link as two shards see it together. */
    public LinkSeen and(LinkSeen other) {
        LinkSeen worse =
                other.state.compareTo(state) > 0 || other.state == state && other.message.length() > message.length()
                        ? other
                        : this;
        return new LinkSeen(
                store.knowing(other.store.sweep(), other.store.isRestored()),
                worse.state,
                Math.max(lagMillis, other.lagMillis),
                waitingKeys + other.waitingKeys,
                partitionsLeft + other.partitionsLeft,
                worse.message,
                Stream.concat(reliesOn.stream(), other.reliesOn.stream())
                        .distinct()
                        .toList());
    }
}
