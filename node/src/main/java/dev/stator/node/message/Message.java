package dev.stator.node.message;

/**
 * One message between two nodes. It may be lost, repeated or reordered. A {@link Request} goes to the receiver's shard
 * for its key; a {@link Reply} goes to the shard that asked, which its id names.
 */
public sealed interface Message permits Request, Reply, RingMessage, PartitionRequest, Gossip {
    /** No message about data is older than this when it is processed (PROTOCOL rule 15). */
    int AGE_MILLIS_MAX = 10_000;

    /** How long a message may wait at each end until the other node has compared (PROTOCOL rule 20). */
    int HELD_MILLIS_MAX = 1_000;

    /** No message about data is older than this on arrival, since it may then have to wait. */
    int AGE_MILLIS_MAX_ON_ARRIVAL = AGE_MILLIS_MAX - 2 * HELD_MILLIS_MAX;

    default long valueBytes() {
        return switch (this) {
            case Request.Write write -> write.state().valueBytes();
            case Request.Hint hint -> hint.state().valueBytes();
            case Reply.State state -> state.state().valueBytes();
            case Request.Forward forward -> forward.write().bytes().length;
            default -> 0;
        };
    }
}
