package dev.stator.node.message;

import dev.stator.node.version.KeyState;
import dev.stator.ring.Key;
import java.util.List;
import java.util.Optional;

/**
 * "Send me the next records of this partition: I am its joining owner" (PROTOCOL §3). Answered by {@link Reply.Page}.
 *
 * @param after the last key of the previous page; empty to begin
 * @param held the {@link #digest} of each of the next records that the joining owner has from another source. The page
 *     may leave these out
 */
public record PageRequest(RequestId id, Fence fence, int partition, Optional<Key> after, List<Long> held)
        implements PartitionRequest {
    public static final int HELD_MAX = 1024;

    public PageRequest {
        held = List.copyOf(held);
        if (held.size() > HELD_MAX) {
            throw new IllegalArgumentException(held.size() + " digests");
        }
    }

    /** A request for all next records. */
    public PageRequest(RequestId id, Fence fence, int partition, Optional<Key> after) {
        this(id, fence, partition, after, List.of());
    }

    /** A hash of a key and its whole state. A Merkle sum would omit known dots, recent writes and old tombstones. */
    public static long digest(Key key, KeyState state) {
        return key.position() ^ state.digest();
    }
}
