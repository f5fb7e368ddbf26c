package dev.stator.node.rocks.index;

import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.rocks.encoding.Cursor;
import dev.stator.node.rocks.encoding.Family;
import dev.stator.node.rocks.encoding.IndexKey;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Range;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;

/**
 * Reads one page of the records with a prefix, in the order of the ring ({@link Storage#scanRecords}):
 *
 * <ol>
 *   <li>The index gives all keys of a partition that have the prefix. The first ones by position are read.
 *   <li>A partition is scanned instead if many of its keys match, or if it is not indexed yet.
 *   <li>After {@value #PARTITIONS_MAX} partitions the page ends with their last record, so that the list moves on.
 * </ol>
 *
 * Any thread; blocks.
 */
public final class PrefixScan {
    private static final int PARTITIONS_MAX = 32;
    /** Each page reads all matches of its partition in the index. Below this size that is always cheap. */
    private static final long FEW_MATCHES_BYTES = 64 << 10;

    private static final long MATCHES_BYTES_MAX = 2 << 20;
    /** Where more than one key in so many matches, a scan is cheaper. */
    private static final int KEYS_PER_MATCH = 8;

    private final RocksDB database;
    private final ColumnFamilyHandle notes;
    private final RecordIndex index;
    private final RecordScans scans;
    private final int partitions;

    public PrefixScan(
            RocksDB database,
            Map<Family, ColumnFamilyHandle> families,
            RecordIndex index,
            RecordScans scans,
            int partitions) {
        this.database = database;
        this.notes = Objects.requireNonNull(families.get(Family.NOTES));
        this.index = index;
        this.scans = scans;
        this.partitions = partitions;
    }

    /** @param span whole partitions */
    public Storage.Scan.Page page(Span span, Storage.Wanted wanted, @Nullable Key after, Storage.PageLimit limit)
            throws RocksDBException {
        try {
            return byIndex(span, wanted, after, limit);
        } catch (RocksDBException e) { // the damage may be in the index alone
            return scans.scan(Family.RECORDS, span, after, limit);
        }
    }

    private Storage.Scan.Page byIndex(Span span, Storage.Wanted wanted, @Nullable Key after, Storage.PageLimit limit)
            throws RocksDBException {
        Key prefix = wanted.prefix().orElseThrow();
        int first = Math.max(partitionAt(span.first()), after == null ? 0 : after.partition(partitions));
        List<Storage.Entry> entries = new ArrayList<>();
        long bytes = 0;
        for (int partition = first; partition <= partitionAt(span.last()); partition++) {
            Span one = Span.of(partition, partitions);
            if (!index.hasNamesUpTo(one.last()) || hasManyMatches(partition, prefix)) {
                return entries.isEmpty()
                        ? scans.records(new Span(one.first(), span.last()), wanted, after, limit)
                        : new Storage.Scan.Page(entries, false);
            }
            for (Key key : firstMatches(partition, prefix, after, limit.entriesMax() + 1)) {
                if (entries.size() == limit.entriesMax() || bytes >= limit.bytesMax()) {
                    return new Storage.Scan.Page(entries, false);
                }
                bytes += read(key, wanted.values(), entries);
            }
            if (partition - first >= PARTITIONS_MAX - 1 && one.last() != span.last() && endAt(one, wanted, entries)) {
                return new Storage.Scan.Page(entries, false);
            }
        }
        return new Storage.Scan.Page(entries, true);
    }

    private int partitionAt(long position) {
        return partitions == 1 ? 0 : (int) (position >>> (Long.SIZE - Integer.numberOfTrailingZeros(partitions)));
    }

    private boolean hasManyMatches(int partition, Key prefix) {
        long matches =
                bytesOf(IndexKey.name(partition, prefix.bytes()), IndexKey.afterNames(partition, prefix.bytes()));
        return matches > MATCHES_BYTES_MAX
                || matches > FEW_MATCHES_BYTES
                        && matches * KEYS_PER_MATCH
                                > bytesOf(IndexKey.firstName(partition), IndexKey.firstName(partition + 1));
    }

    private long bytesOf(byte[] from, byte[] to) {
        try (Slice first = new Slice(from);
                Slice end = new Slice(to)) {
            return database.getApproximateSizes(
                            notes,
                            List.of(new Range(first, end)),
                            SizeApproximationFlag.INCLUDE_FILES,
                            SizeApproximationFlag.INCLUDE_MEMTABLES)[0];
        }
    }

    private NavigableSet<Key> firstMatches(int partition, Key prefix, @Nullable Key after, int count)
            throws RocksDBException {
        NavigableSet<Key> first = new TreeSet<>(Storage.SCAN_ORDER);
        byte[] from = IndexKey.name(partition, prefix.bytes());
        try (Cursor names =
                new Cursor(database, notes, from, IndexKey.afterNames(partition, prefix.bytes()), true, null)) {
            for (names.atFirst(); names.isValid(); names.next()) {
                Key key = IndexKey.keyOf(names.key());
                if ((after == null || Storage.SCAN_ORDER.compare(key, after) > 0)
                        && first.add(key)
                        && first.size() > count) {
                    first.pollLast();
                }
            }
        }
        return first;
    }

    /** Adds the key's record and returns the size of its values. A key that was purged a moment ago is absent. */
    private long read(Key key, boolean values, List<Storage.Entry> entries) throws RocksDBException {
        Storage.Lookup record = scans.record(key, values);
        entries.add(new Storage.Entry(key, record));
        return RecordScans.valueBytes(record);
    }

    /** Ends the page with the last record of the partition. Returns false if the page is still empty. */
    private boolean endAt(Span partition, Storage.Wanted wanted, List<Storage.Entry> entries) throws RocksDBException {
        Key last = scans.lastKey(partition);
        if (last != null
                && (entries.isEmpty()
                        || Storage.SCAN_ORDER.compare(last, entries.getLast().key()) > 0)) {
            read(last, wanted.values(), entries);
        }
        return !entries.isEmpty();
    }
}
