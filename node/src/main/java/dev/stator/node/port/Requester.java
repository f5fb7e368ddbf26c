package dev.stator.node.port;

import java.util.OptionalLong;

/**
 * The client or node that waits for the outcome of a write. A requester that has given up may have written the key
 * again, so a write is decided only while its requester is known to wait (PROTOCOL rule 8). Called on the loop of the
 * key's shard; never blocks.
 */
public interface Requester {
    /** A caller in this process, which waits for every outcome. */
    Requester LOCAL = new Requester() {
        @Override
        public OptionalLong unseenMillis() {
            return OptionalLong.of(0);
        }

        @Override
        public void check(Runnable then) {
            then.run();
        }
    };

    /** How long ago the requester was last known to wait; empty if it has given up. Makes no system call. */
    OptionalLong unseenMillis();

    /** Brings {@link #unseenMillis} up to date. {@code then} runs afterwards, or never if the answer is lost. */
    void check(Runnable then);
}
