package dev.stator.node.kernel;

import dev.stator.node.message.RequestId;
import dev.stator.ring.DiskId;

/**
 * The configuration of one shard.
 *
 * @param index 0..count-1; the shard owns the partitions p with p mod count = index
 * @param maxValueBytes the limit on values; siblings of one key may take max(4 of them, 16 MiB) together (PROTOCOL rule
 *     13)
 * @param maxSiblings how many versions a key may show before puts that replace none are refused
 * @param cacheBytes memory for the record cache
 * @param operationsMax how many clients' operations may be under way before more are refused
 * @param transfersMax how many partitions are copied to the node at a time, over all shards
 * @param hintBytesMax how many bytes of hints this shard may keep
 */
public record ShardConfig(
        DiskId self,
        int index,
        int count,
        StoreSettings settings,
        int maxValueBytes,
        int maxSiblings,
        long cacheBytes,
        int operationsMax,
        long hintBytesMax,
        int transfersMax,
        Lifetimes lifetimes) {

    private static final long SIBLING_BYTES_MIN = 16L << 20;

    /** Each patch reads and writes the whole object at every owner. */
    private static final int OBJECT_BYTES_MAX = 1 << 20;

    public ShardConfig {
        if (count < 1 || count > RequestId.SHARDS_MAX || index < 0 || index >= count) {
            throw new IllegalArgumentException("shard " + index + " of " + count);
        }
    }

    int objectBytesMax() {
        return Math.min(maxValueBytes, OBJECT_BYTES_MAX);
    }

    long siblingBytesMax() {
        return Math.max(4L * maxValueBytes, SIBLING_BYTES_MIN);
    }
}
