package dev.stator.node.port;

/**
 * Saves the number of starts of this node, which is the first half of a {@link dev.stator.node.message.Generation}.
 * Called on shard 0's loop; never blocks. A failed write ends the node.
 */
public interface BootCounter {
    /** Saves {@code counter}, unless a larger one is saved; then runs {@code durable} in a later task on that loop. */
    void raise(long counter, Runnable durable);
}
