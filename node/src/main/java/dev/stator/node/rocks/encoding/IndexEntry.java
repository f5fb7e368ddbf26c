package dev.stator.node.rocks.encoding;

import dev.stator.node.port.Storage.Lookup;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.MalformedBytesException;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes what the index by position ({@link IndexKey}) says of a record: the low 64 bits of what it adds to its leaf,
 * and then its <i>metadata</i>, which is the record without the bytes of its values. The entry of a record with small
 * values has no metadata, since the record itself is hardly larger.
 */
public final class IndexEntry {
    private static final int SMALL_BYTES_MAX = 255;

    private IndexEntry() {}

    /** The entry of a record that could not be read. It says that the key exists. */
    public static byte[] unreadable() {
        return new byte[Long.BYTES];
    }

    public static boolean isSmall(StoredRecord record) {
        KeyState state = record.state();
        return state.valueSize()
                <= (long) SMALL_BYTES_MAX * (state.hasFields() ? state.live().size() : 1);
    }

    /** @param sink empty */
    public static byte[] of(Key key, StoredRecord record, ByteSink sink) {
        sink.int64(LeafSum.of(key, record).low());
        return isSmall(record) ? sink.toByteArray() : record.withoutBytes().encoded(sink);
    }

    public static long sum(byte[] entry) {
        return entry.length < Long.BYTES ? 0 : ByteBuffer.wrap(entry).getLong();
    }

    /** Null if the entry has none. */
    public static @Nullable Lookup metadata(byte[] entry) {
        try {
            return entry.length == Long.BYTES ? null : new Lookup.Found(StoredRecord.decoded(entry, Long.BYTES));
        } catch (MalformedBytesException e) {
            return new Lookup.Failed("corrupt metadata: " + e.getMessage(), true);
        }
    }
}
