package dev.stator.node.record;

import dev.stator.node.port.Span;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The records used last, up to a number of bytes, including absent ones. A record that does not get in, or falls out,
 * leaves its metadata in a {@link MetadataCache}, which is all that a write needs. A key is in at most one of the two.
 * Holds applied records only (PROTOCOL rule 4).
 *
 * <p>A full cache takes only one in {@value #ADMITTED_ONE_IN} of the whole records that are new to it. A hot key soon
 * gets in. Keys that are used once do not push it out, and the garbage collector does not copy their values.
 *
 * <p>A record with fields always gets in, since a patch needs all of it. Unless it is large it is kept encoded, which
 * takes a quarter of the memory of its many versions.
 */
final class RecordCache {
    private static final int RECORD_BYTES = 400;
    private static final long ENCODED_BYTES = 200;
    private static final int ADMITTED_ONE_IN = 31; // odd, since a write offers its key twice
    private static final int RECORDS_MIN = 64;

    /** A record and its cost. The cost is kept, since reading an old record again would miss the processor's caches. */
    private sealed interface Kept {
        StoredRecord record();

        long cost();
    }

    private record Decoded(StoredRecord record, long cost) implements Kept {}

    private record Encoded(byte[] bytes) implements Kept {
        @Override
        public StoredRecord record() {
            return StoredRecord.decoded(bytes);
        }

        @Override
        public long cost() {
            return ENCODED_BYTES + bytes.length;
        }
    }

    private final long bytesMax;
    private final LinkedHashMap<Key, Kept> records = new LinkedHashMap<>(64, 0.75f, true);
    private final MetadataCache metadata;
    private ByteSink sink = new ByteSink(0);
    private long bytes;
    private boolean hasSeenLarge;
    private int refused;

    /** Three eighths of {@code allBytesMax} are for records, and the rest for metadata. */
    RecordCache(long allBytesMax) {
        bytesMax = allBytesMax * 3 / 8;
        metadata = new MetadataCache(allBytesMax - bytesMax);
    }

    @Nullable
    StoredRecord whole(Key key) {
        Kept kept = records.get(key);
        StoredRecord record = kept == null ? null : kept.record();
        return record != null && record.state().isWhole() ? record : null;
    }

    /** The record. The bytes of its values may be missing. */
    @Nullable
    StoredRecord any(Key key) {
        Kept kept = records.get(key);
        return kept == null ? metadata.get(key) : kept.record();
    }

    /** The record, if its values are large. Their bytes may be missing. */
    @Nullable
    StoredRecord largeOne(Key key) {
        StoredRecord record = hasSeenLarge ? any(key) : null;
        return record != null && isLarge(record) ? record : null;
    }

    private static boolean isLarge(StoredRecord record) {
        return record.state().valueSize() >= Records.LARGE_BYTES;
    }

    void put(Key key, StoredRecord record) {
        hasSeenLarge |= isLarge(record);
        Kept added = admitted(key, record);
        if (added == null) {
            metadata.put(key, record);
            return;
        }
        Kept before = records.put(key, added);
        if (before == null) {
            metadata.forget(key);
        }
        bytes += added.cost() - (before == null ? 0 : before.cost());
        while (bytes > bytesMax) {
            Iterator<Map.Entry<Key, Kept>> eldest = records.entrySet().iterator();
            Map.Entry<Key, Kept> out = eldest.next();
            if (out.getValue() instanceof Decoded decoded) {
                metadata.put(out.getKey(), decoded.record());
            }
            bytes -= out.getValue().cost();
            eldest.remove();
        }
    }

    private @Nullable Kept admitted(Key key, StoredRecord record) {
        if (record.state().hasFields() && !isLarge(record)) {
            sink = sink.emptied((int) Records.LARGE_BYTES);
            return new Encoded(record.encoded(sink));
        }
        long cost = cost(record);
        if (!admits(key, cost)) {
            return null;
        }
        StoredRecord kept = cost > bytesMax / RECORDS_MIN ? record.withoutBytes() : record.apart();
        return new Decoded(kept, cost(kept));
    }

    private static long cost(StoredRecord record) {
        long cost = RECORD_BYTES;
        for (Version version : record.state().live()) {
            cost += 100 + (version.sibling().hasBytes() ? version.sibling().size() : 0);
            cost += version.sibling().fieldOverheadBytes();
        }
        return cost;
    }

    private boolean admits(Key key, long cost) {
        boolean isFull = bytes > bytesMax - bytesMax / RECORDS_MIN;
        if (!isFull || cost >= Records.LARGE_BYTES || records.containsKey(key)) {
            return true;
        }
        refused = (refused + 1) % ADMITTED_ONE_IN;
        return refused == 0;
    }

    void forget(Key key) {
        Kept gone = records.remove(key);
        bytes -= gone == null ? 0 : gone.cost();
        metadata.forget(key);
    }

    /** Forgets all metadata too, since a search for the span's would stop the loop. */
    void forget(Span span) {
        metadata.clear();
        Iterator<Map.Entry<Key, Kept>> all = records.entrySet().iterator();
        while (all.hasNext()) {
            Map.Entry<Key, Kept> entry = all.next();
            if (span.contains(entry.getKey())) {
                bytes -= entry.getValue().cost();
                all.remove();
            }
        }
    }
}
