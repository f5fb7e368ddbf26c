package dev.stator.node.rocks.encoding;

import dev.stator.ring.Key;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a key for RocksDB: its position on the ring, 8 bytes big-endian, then its bytes. The keys of a partition are
 * adjacent for any number of partitions, so the node can scan, copy and delete them as one range. Keys shorter
 * than 9 bytes belong to the database itself.
 */
public final class RecordKey {
    private static final int POSITION_BYTES = Long.BYTES;

    private RecordKey() {}

    public static byte[] of(Key key) {
        byte[] bytes = key.bytes();
        byte[] encoded = atPosition(key.position(), bytes.length);
        System.arraycopy(bytes, 0, encoded, POSITION_BYTES, bytes.length);
        return encoded;
    }

    /** A bound that sorts before every key at this position. */
    public static byte[] before(long position) {
        return atPosition(position, 0);
    }

    /** A bound that sorts after every key at this position. */
    public static byte[] after(long position) {
        if (position != -1) {
            return before(position + 1);
        }
        byte[] last = new byte[POSITION_BYTES + Key.MAX_BYTES + 1];
        Arrays.fill(last, (byte) 0xff);
        return last;
    }

    /** The key of a record; null for a key of the database itself. */
    public static @Nullable Key read(byte[] encoded) {
        return encoded.length <= POSITION_BYTES
                ? null
                : Key.of(Arrays.copyOfRange(encoded, POSITION_BYTES, encoded.length));
    }

    private static byte[] atPosition(long position, int more) {
        byte[] encoded = new byte[POSITION_BYTES + more];
        for (int i = 0; i < POSITION_BYTES; i++) {
            encoded[i] = (byte) (position >>> (56 - 8 * i));
        }
        return encoded;
    }
}
