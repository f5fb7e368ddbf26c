package dev.stator.node.rocks.encoding;

import dev.stator.node.port.Change.LeafId;
import dev.stator.node.version.LeafSum;
import java.nio.ByteBuffer;

/** Encodes a leaf for RocksDB: partition and index, big-endian, so that the leaves of a partition are adjacent. */
public final class LeafKey {
    private LeafKey() {}

    public static byte[] of(LeafId leaf) {
        return ByteBuffer.allocate(2 * Integer.BYTES)
                .putInt(leaf.partition())
                .putInt(leaf.leaf())
                .array();
    }

    /** The key of the partition's first leaf. */
    public static byte[] first(int partition) {
        return ByteBuffer.allocate(2 * Integer.BYTES)
                .putInt(partition)
                .putInt(0)
                .array();
    }

    public static LeafId read(byte[] key) {
        ByteBuffer bytes = ByteBuffer.wrap(key);
        return new LeafId(bytes.getInt(), bytes.getInt());
    }

    public static byte[] encoded(LeafSum sum) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(sum.high())
                .putLong(sum.low())
                .array();
    }

    public static LeafSum decoded(byte[] value) {
        ByteBuffer bytes = ByteBuffer.wrap(value);
        return new LeafSum(bytes.getLong(), bytes.getLong());
    }
}
