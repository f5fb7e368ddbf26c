package dev.stator.node.record;

import dev.stator.node.port.Span;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The records used last, up to a number of bytes, including absent ones. A record that falls out stays for a while
 * without its values' bytes: a put needs only the identities of versions, which are small. Holds applied records only
 * (PROTOCOL rule 4).
 *
 * <p>A full cache takes only one in {@value #ADMITTED_ONE_IN} of the whole records that are new to it. A hot key soon
 * gets in. Keys that are used once do not push it out, and the garbage collector does not copy their values.
 */
final class RecordCache {
    private static final int RECORD_BYTES = 400;
    private static final int ADMITTED_ONE_IN = 31; // odd, since a write offers its key twice

    /** A record and its cost. The cost is kept, since reading an old record again would miss the processor's caches. */
    private record Kept(StoredRecord record, long cost) {
        static Kept of(StoredRecord record) {
            long cost = RECORD_BYTES;
            for (Version version : record.state().live()) {
                cost += 100 + (version.sibling().hasBytes() ? version.sibling().size() : 0);
            }
            return new Kept(record, cost);
        }

        /** Drops the arrays that the values were read in, which are larger than the counted cost. */
        Kept apart() {
            StoredRecord apart = record.apart();
            return apart == record ? this : new Kept(apart, cost);
        }
    }

    private final long wholeBytesMax;
    private final long trimmedBytesMax;
    private final LinkedHashMap<Key, Kept> whole = new LinkedHashMap<>(64, 0.75f, true);
    private final LinkedHashMap<Key, Kept> trimmed = new LinkedHashMap<>(64, 0.75f, true);
    private long wholeBytes;
    private long trimmedBytes;
    private boolean hasSeenLarge;
    private int refused;

    /** Half of {@code bytesMax} is for whole records, half for those without bytes. */
    RecordCache(long bytesMax) {
        wholeBytesMax = bytesMax / 2;
        trimmedBytesMax = bytesMax / 2;
    }

    @Nullable
    StoredRecord whole(Key key) {
        Kept kept = whole.get(key);
        return kept == null ? null : kept.record();
    }

    /** The record. The bytes of its values may be missing. */
    @Nullable
    StoredRecord any(Key key) {
        Kept kept = whole.get(key);
        kept = kept == null ? trimmed.get(key) : kept;
        return kept == null ? null : kept.record();
    }

    /** The record, if its values are large. Their bytes may be missing. */
    @Nullable
    StoredRecord largeOne(Key key) {
        StoredRecord record = hasSeenLarge ? any(key) : null;
        return record != null && record.state().valueSize() >= Records.LARGE_BYTES ? record : null;
    }

    void put(Key key, StoredRecord record) {
        Kept added = Kept.of(record);
        if (!admits(key, added.cost())) {
            Kept outdated = trimmed.remove(key);
            if (outdated != null) {
                trimmedBytes -= outdated.cost();
                keepTrimmed(key, record);
            }
            return;
        }
        hasSeenLarge |= added.cost() >= Records.LARGE_BYTES;
        boolean isLarge = added.cost() > wholeBytesMax / 64; // one large value must not push out a thousand small ones
        Kept before = isLarge ? whole.remove(key) : whole.put(key, added.apart());
        if (before != null) {
            wholeBytes -= before.cost();
        } else {
            Kept trimmedBefore = trimmed.remove(key);
            if (trimmedBefore != null) {
                trimmedBytes -= trimmedBefore.cost();
            }
        }
        if (isLarge) {
            keepTrimmed(key, record);
            return;
        }
        wholeBytes += added.cost();
        while (wholeBytes > wholeBytesMax) {
            Iterator<Map.Entry<Key, Kept>> eldest = whole.entrySet().iterator();
            Map.Entry<Key, Kept> out = eldest.next();
            eldest.remove();
            wholeBytes -= out.getValue().cost();
            keepTrimmed(out.getKey(), out.getValue().record());
        }
    }

    /** Large records always get in: {@link #largeOne} keeps their reads off the loop. */
    private boolean admits(Key key, long cost) {
        boolean isFull = wholeBytes + cost > wholeBytesMax && trimmedBytes + cost > trimmedBytesMax;
        if (!isFull || cost >= Records.LARGE_BYTES || whole.containsKey(key)) {
            return true;
        }
        refused = (refused + 1) % ADMITTED_ONE_IN;
        return refused == 0;
    }

    void forget(Key key) {
        Kept gone = whole.remove(key);
        wholeBytes -= gone == null ? 0 : gone.cost();
        gone = trimmed.remove(key);
        trimmedBytes -= gone == null ? 0 : gone.cost();
    }

    void forget(Span span) {
        wholeBytes -= forget(span, whole);
        trimmedBytes -= forget(span, trimmed);
    }

    private static long forget(Span span, Map<Key, Kept> records) {
        long bytes = 0;
        Iterator<Map.Entry<Key, Kept>> all = records.entrySet().iterator();
        while (all.hasNext()) {
            Map.Entry<Key, Kept> entry = all.next();
            if (span.contains(entry.getKey())) {
                bytes += entry.getValue().cost();
                all.remove();
            }
        }
        return bytes;
    }

    private void keepTrimmed(Key key, StoredRecord record) {
        StoredRecord withoutBytes =
                record.withState(record.state().withoutBytes()).withMark(record.mark());
        Kept small = Kept.of(withoutBytes);
        if (small.cost() > trimmedBytesMax / 64) {
            return;
        }
        trimmed.put(key, small);
        trimmedBytes += small.cost();
        while (trimmedBytes > trimmedBytesMax) {
            Iterator<Kept> eldest = trimmed.values().iterator();
            trimmedBytes -= eldest.next().cost();
            eldest.remove();
        }
    }
}
