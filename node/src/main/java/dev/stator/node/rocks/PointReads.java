package dev.stator.node.rocks;

import dev.stator.node.port.Storage.Lookup;
import dev.stator.node.rocks.database.DiskDamage;
import dev.stator.node.rocks.database.RocksDatabase;
import dev.stator.node.rocks.encoding.Family;
import dev.stator.node.rocks.encoding.IndexEntry;
import dev.stator.node.rocks.encoding.IndexKey;
import dev.stator.node.rocks.encoding.RecordKey;
import dev.stator.node.rocks.index.RecordScans;
import dev.stator.ring.Key;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Holder;
import org.rocksdb.RocksDBException;

/**
 * Reads single records, or their metadata ({@link IndexEntry}), for one shard. Lookups search memory only and run on
 * the loop; reads block and run on a read thread.
 *
 * <p>The record stands in for its metadata if it is small, or not indexed yet. That takes two searches, so after
 * {@value #SMALL_IN_A_ROW} small records in a row the index is skipped until a large one is met.
 */
final class PointReads {
    private static final Lookup NOT_IN_MEMORY = new Lookup.NotInMemory();
    static final int SMALL_IN_A_ROW = 10_000;

    /** The reads of all shards. */
    record ReadCounters(LongAdder records, LongAdder metadata) {}

    private final RocksDatabase database;
    private final ReadCounters counters;
    private final Holder<byte[]> found = new Holder<>();
    private int smallInARow; // on the loop

    PointReads(RocksDatabase database, ReadCounters counters) {
        this.counters = counters;
        this.database = database;
    }

    Lookup lookup(Family family, Key key) {
        if (!database.mayExistInMemory(family, RecordKey.of(key), found)) {
            return RecordScans.ABSENT;
        }
        byte[] value = takeFound();
        return value == null ? NOT_IN_MEMORY : RecordScans.decoded(value);
    }

    Lookup lookupMetadata(Key key) {
        Lookup metadata = usesIndex() ? lookupInIndex(key) : null;
        return noted(metadata == null ? lookup(Family.RECORDS, key) : metadata);
    }

    private @Nullable Lookup lookupInIndex(Key key) {
        boolean isComplete = database.index().isCompleteUpTo(key.position()); // before the search, which it describes
        if (!database.mayExistInMemory(Family.NOTES, IndexKey.of(key), found)) {
            return isComplete ? RecordScans.ABSENT : null;
        }
        byte[] entry = takeFound();
        return entry == null ? NOT_IN_MEMORY : IndexEntry.metadata(entry);
    }

    /** Empties the holder, which would otherwise keep a large record in memory. */
    private byte @Nullable [] takeFound() {
        byte[] value = found.getValue();
        found.setValue(null);
        return value;
    }

    /** On the loop. */
    boolean usesIndex() {
        return smallInARow < SMALL_IN_A_ROW;
    }

    /** Counts the answer to a question for metadata, and returns it. On the loop. */
    Lookup noted(Lookup answer) {
        if (answer instanceof Lookup.Found one && one.record().state().valueSize() > 0) {
            smallInARow = IndexEntry.isSmall(one.record()) ? Math.min(SMALL_IN_A_ROW, smallInARow + 1) : 0;
        }
        return answer;
    }

    Lookup read(Family family, Key key) {
        counters.records().increment();
        try {
            byte[] value = database.get(family, RecordKey.of(key));
            return value == null ? RecordScans.ABSENT : RecordScans.decoded(value);
        } catch (RocksDBException e) {
            return failed(e);
        }
    }

    Lookup readMetadata(Key key) {
        counters.metadata().increment();
        try {
            boolean isComplete = database.index().isCompleteUpTo(key.position());
            byte[] entry = database.get(Family.NOTES, IndexKey.of(key));
            Lookup metadata = entry != null ? IndexEntry.metadata(entry) : isComplete ? RecordScans.ABSENT : null;
            return metadata == null ? read(Family.RECORDS, key) : metadata;
        } catch (RocksDBException e) {
            return failed(e);
        }
    }

    private static Lookup failed(RocksDBException e) {
        return new Lookup.Failed("read error: " + e.getMessage(), DiskDamage.isCauseOf(e));
    }
}
