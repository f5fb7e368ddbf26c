package dev.stator.node.rocks.index;

import dev.stator.node.message.Arc;
import dev.stator.node.port.Change.LeafId;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.rocks.encoding.Cursor;
import dev.stator.node.rocks.encoding.Family;
import dev.stator.node.rocks.encoding.IndexEntry;
import dev.stator.node.rocks.encoding.IndexKey;
import dev.stator.node.rocks.encoding.LeafKey;
import dev.stator.node.rocks.encoding.RecordKey;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.MalformedBytesException;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;
import org.rocksdb.Status;

/** Reads ranges of records, leaves and sums. Any thread; blocks. */
public final class RecordScans {
    public static final Storage.Lookup ABSENT = new Storage.Lookup.Found(StoredRecord.ABSENT);

    private static final int SINGLE_READS_MIN = 4;

    /** The message about a table has its path, which may have the word too. */
    private static final Pattern DAMAGED_BLOB = Pattern.compile("(?i)^[^/]*\\bblob\\b");

    private final RocksDB database;
    private final Map<Family, ColumnFamilyHandle> families;
    private final RecordIndex index;
    private final int leafBits;

    public RecordScans(RocksDB database, Map<Family, ColumnFamilyHandle> families, RecordIndex index, int partitions) {
        this.database = database;
        this.families = families;
        this.index = index;
        this.leafBits = Integer.numberOfTrailingZeros(partitions * LeafId.PER_PARTITION);
    }

    /** One page of a table's records. Only spans within a leaf use the cache: a repair reads their keys again. */
    public Storage.Scan.Page scan(Family family, Span span, @Nullable Key after, Storage.PageLimit limit)
            throws RocksDBException {
        byte[] from = RecordKey.before(span.first());
        byte[] to = RecordKey.after(span.last());
        if (after != null && Long.compareUnsigned(after.position(), span.first()) >= 0) {
            from = Cursor.next(RecordKey.of(after));
        }
        List<Storage.Entry> entries = new ArrayList<>();
        if (Arrays.compareUnsigned(from, to) >= 0) {
            return new Storage.Scan.Page(entries, true);
        }
        boolean isWithinLeaf = Long.compareUnsigned(span.last() - span.first(), -1L >>> leafBits) < 0;
        long bytes = 0;
        try (Cursor records = cursor(family, from, to, isWithinLeaf, null)) {
            for (records.atFirst(); records.isValid(); records.next()) {
                if (entries.size() == limit.entriesMax() || bytes >= limit.bytesMax()) {
                    return new Storage.Scan.Page(entries, false);
                }
                byte[] encoded = records.key();
                Key key = RecordKey.read(encoded);
                if (key != null) {
                    byte[] value = records.value();
                    bytes += (long) encoded.length + value.length;
                    entries.add(new Storage.Entry(key, decoded(value)));
                }
            }
        } catch (RocksDBException e) {
            if (!isDamagedBlob(e) || !index.isCompleteUpTo(span.last())) {
                throw e;
            }
            return oneByOne(span, after, limit);
        }
        return new Storage.Scan.Page(entries, true);
    }

    /** A damaged blob ends an iterator over the records, but the index names the keys around it. */
    private Storage.Scan.Page oneByOne(Span span, @Nullable Key after, Storage.PageLimit limit)
            throws RocksDBException {
        List<Storage.Entry> entries = new ArrayList<>();
        long bytes = 0;
        try (Cursor keys = cursor(Family.NOTES, firstInIndex(span, after), IndexKey.after(span.last()), false, null)) {
            for (keys.atFirst(); keys.isValid(); keys.next()) {
                if (entries.size() == limit.entriesMax() || bytes >= limit.bytesMax()) {
                    return new Storage.Scan.Page(entries, false);
                }
                Key key = Objects.requireNonNull(RecordKey.read(IndexKey.recordKeyOf(keys.key())));
                Storage.Lookup record = record(key);
                bytes += valueBytes(record);
                entries.add(new Storage.Entry(key, record));
            }
        }
        return new Storage.Scan.Page(entries, true);
    }

    private static byte[] firstInIndex(Span span, @Nullable Key after) {
        return after != null && Long.compareUnsigned(after.position(), span.first()) >= 0
                ? Cursor.next(IndexKey.of(after))
                : IndexKey.before(span.first());
    }

    static long valueBytes(Storage.Lookup record) {
        return record instanceof Storage.Lookup.Found found
                ? found.record().state().valueBytes()
                : 0;
    }

    /** RocksDB has one code for all damage, and only its messages about blobs have that word. */
    public static boolean isDamagedBlob(@Nullable Throwable failure) {
        return failure instanceof RocksDBException e
                ? e.getStatus() != null
                        && e.getStatus().getCode() == Status.Code.Corruption
                        && DAMAGED_BLOB.matcher(String.valueOf(e.getMessage())).find()
                : failure != null && isDamagedBlob(failure.getCause());
    }

    /** One page of the records. It comes from the index, if that spares reading values that are not wanted. */
    public Storage.Scan.Page records(Span span, Storage.Wanted wanted, @Nullable Key after, Storage.PageLimit limit)
            throws RocksDBException {
        boolean wantsAll = wanted.values() && wanted.valuesSince() == 0;
        Storage.Scan.Page metadata =
                wantsAll || !index.isCompleteUpTo(span.last()) ? null : metadata(span, wanted, after, limit);
        return metadata == null ? scan(Family.RECORDS, span, after, limit) : metadata;
    }

    /** Null if the index is damaged, or if most records must be read: a scan reads them faster than one by one. */
    private Storage.Scan.@Nullable Page metadata(
            Span span, Storage.Wanted wanted, @Nullable Key after, Storage.PageLimit limit) {
        byte[] from = firstInIndex(span, after);
        byte[] to = IndexKey.after(span.last());
        List<Storage.Entry> entries = new ArrayList<>();
        if (Arrays.compareUnsigned(from, to) >= 0) {
            return new Storage.Scan.Page(entries, true);
        }
        long bytes = 0;
        int read = 0;
        try (Cursor indexed = cursor(Family.NOTES, from, to, false, null)) {
            for (indexed.atFirst(); indexed.isValid(); indexed.next()) {
                if (entries.size() == limit.entriesMax() || bytes >= limit.bytesMax()) {
                    return new Storage.Scan.Page(entries, false);
                }
                byte[] encoded = IndexKey.recordKeyOf(indexed.key());
                byte[] entry = indexed.value();
                Key key = Objects.requireNonNull(RecordKey.read(encoded));
                Storage.Lookup record = IndexEntry.metadata(entry);
                if (!(record instanceof Storage.Lookup.Found found)
                        || wanted.values() && found.record().state().seemsChangedSince(wanted.valuesSince())) {
                    if (++read > SINGLE_READS_MIN + entries.size() / 2) {
                        return null;
                    }
                    record = record(key);
                    bytes += valueBytes(record);
                }
                bytes += (long) encoded.length + entry.length;
                entries.add(new Storage.Entry(key, record));
            }
        } catch (RocksDBException e) {
            return null;
        }
        return new Storage.Scan.Page(entries, true);
    }

    /** The record of a key. Without {@code values} it is the metadata, if the index has that. */
    Storage.Lookup record(Key key, boolean values) throws RocksDBException {
        byte @Nullable [] entry = values ? null : database.get(handle(Family.NOTES), IndexKey.of(key));
        return entry != null && IndexEntry.metadata(entry) instanceof Storage.Lookup.Found found ? found : record(key);
    }

    public Storage.Lookup record(Key key) throws RocksDBException {
        try {
            byte @Nullable [] value = database.get(handle(Family.RECORDS), RecordKey.of(key));
            return value == null ? ABSENT : decoded(value);
        } catch (RocksDBException e) {
            if (!isDamagedBlob(e)) {
                throw e;
            }
            return new Storage.Lookup.Failed("read error: " + e.getMessage(), true);
        }
    }

    /** The last key of a span; null if it has none. */
    @Nullable
    Key lastKey(Span span) throws RocksDBException {
        boolean isIndexed = index.isCompleteUpTo(span.last());
        try (Cursor keys = isIndexed
                ? cursor(Family.NOTES, IndexKey.before(span.first()), IndexKey.after(span.last()), false, null)
                : cursor(Family.RECORDS, RecordKey.before(span.first()), RecordKey.after(span.last()), false, null)) {
            return keys.atLast().isValid()
                    ? RecordKey.read(isIndexed ? IndexKey.recordKeyOf(keys.key()) : keys.key())
                    : null;
        }
    }

    public Map<Integer, LeafSum> leaves(int partition) throws RocksDBException {
        Map<Integer, LeafSum> sums = new TreeMap<>();
        try (Cursor leaves =
                cursor(Family.LEAVES, LeafKey.first(partition), LeafKey.first(partition + 1), false, null)) {
            for (leaves.atFirst(); leaves.isValid(); leaves.next()) {
                sums.put(LeafKey.read(leaves.key()).leaf(), LeafKey.decoded(leaves.value()));
            }
        }
        return sums;
    }

    /**
     * See {@link Storage#readParts}. The parts of whole leaves count only if they add up to these leaves. They do not
     * if a record was unreadable.
     */
    public Storage.Leaves.Found parts(Arc arc) throws RocksDBException {
        if (!index.isCompleteUpTo(arc.last())) {
            return Storage.Leaves.Found.UNKNOWN;
        }
        long[] sums = new long[Arc.PARTS];
        Snapshot snapshot = database.getSnapshot();
        try (Cursor entries =
                cursor(Family.NOTES, IndexKey.before(arc.first()), IndexKey.after(arc.last()), true, snapshot)) {
            for (entries.atFirst(); entries.isValid(); entries.next()) {
                sums[arc.partOf(IndexKey.positionOf(entries.key()))] += IndexEntry.sum(entries.value());
            }
            if (arc.bits() <= leafBits && !addUpToLeaves(sums, arc, snapshot)) {
                return Storage.Leaves.Found.UNKNOWN;
            }
        } finally {
            database.releaseSnapshot(snapshot);
        }
        Map<Integer, LeafSum> parts = new TreeMap<>();
        for (int part = 0; part < sums.length; part++) {
            if (sums[part] != 0) {
                parts.put(part, new LeafSum(0, sums[part]));
            }
        }
        return new Storage.Leaves.Found(parts);
    }

    private boolean addUpToLeaves(long[] sums, Arc arc, Snapshot snapshot) throws RocksDBException {
        long rest = Arrays.stream(sums).sum();
        int first = (int) (arc.first() >>> (Long.SIZE - leafBits));
        try (ReadOptions options = new ReadOptions()) {
            options.setSnapshot(snapshot);
            for (int leaf = first; leaf < first + (1 << (leafBits - arc.bits())); leaf++) {
                LeafId id = new LeafId(leaf / LeafId.PER_PARTITION, leaf % LeafId.PER_PARTITION);
                byte @Nullable [] sum = database.get(handle(Family.LEAVES), options, LeafKey.of(id));
                rest -= sum == null ? 0 : LeafKey.decoded(sum).low();
            }
        }
        return rest == 0;
    }

    public static Storage.Lookup decoded(byte[] value) {
        try {
            return new Storage.Lookup.Found(StoredRecord.decoded(value));
        } catch (MalformedBytesException e) {
            return new Storage.Lookup.Failed("corrupt record: " + e.getMessage(), true);
        }
    }

    private Cursor cursor(Family family, byte[] from, byte[] to, boolean fillsCache, @Nullable Snapshot snapshot) {
        return new Cursor(database, handle(family), from, to, fillsCache, snapshot);
    }

    private ColumnFamilyHandle handle(Family family) {
        return Objects.requireNonNull(families.get(family));
    }
}
