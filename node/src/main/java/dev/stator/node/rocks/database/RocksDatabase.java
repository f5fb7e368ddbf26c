package dev.stator.node.rocks.database;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.stator.node.port.Span;
import dev.stator.node.rocks.commit.GroupCount;
import dev.stator.node.rocks.commit.LogReadAhead;
import dev.stator.node.rocks.commit.RocksLog;
import dev.stator.node.rocks.directory.DataDirectory;
import dev.stator.node.rocks.directory.DataDirectoryException;
import dev.stator.node.rocks.directory.DatabaseFiles;
import dev.stator.node.rocks.directory.ManifestMark;
import dev.stator.node.rocks.directory.SyncedMark;
import dev.stator.node.rocks.encoding.Cursor;
import dev.stator.node.rocks.encoding.Family;
import dev.stator.node.rocks.encoding.RecordKey;
import dev.stator.node.rocks.index.PrefixScan;
import dev.stator.node.rocks.index.RecordIndex;
import dev.stator.node.rocks.index.RecordScans;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.Holder;
import org.rocksdb.LevelMetaData;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.TableProperties;

/**
 * The RocksDB of one node. Owns all native objects and frees them in the right order. {@link Tuning} has the options.
 */
public final class RocksDatabase implements AutoCloseable {
    private final List<AutoCloseable> natives = new ArrayList<>(); // in order of creation
    private final RocksDB database;
    private final Map<Family, ColumnFamilyHandle> families = new EnumMap<>(Family.class);
    private final ReadOptions readOptions;
    private final CompactRangeOptions compactOptions;
    private final RocksLog log;
    private final RecordIndex index;
    private final RecordScans scans;
    private final PrefixScan prefixes;
    private final DatabaseFiles files;
    private final Path path;
    private final boolean toleratesDamage;
    private volatile boolean isEnding;
    private boolean isClosed;

    /**
     * @param buffersLog see {@link RocksLog}
     * @param toleratesDamage whether the database takes writes after a compaction has met damage
     */
    static RocksDatabase open(
            DataDirectory directory, RocksOptions options, boolean buffersLog, boolean toleratesDamage)
            throws IOException {
        if (!directory.mayCreateDatabase()) {
            requireDatabase(directory.database());
        }
        try {
            return new RocksDatabase(directory, options, buffersLog, toleratesDamage);
        } catch (RocksDBException e) {
            throw new IOException(
                    "the database in " + directory.database() + " cannot be opened: " + e.getMessage(), e);
        }
    }

    /**
     * Names a missing file. RocksDB checks too, but it first writes into the directory, and its message is less clear.
     */
    private static void requireDatabase(Path database) throws IOException {
        Path current = database.resolve("CURRENT");
        require(database, database, "");
        require(database, current, "");
        String manifest = Files.readString(current, ISO_8859_1).strip();
        if (manifest.matches("MANIFEST-\\d+")) { // RocksDB reports any other content of CURRENT
            require(database, database.resolve(manifest), ", which CURRENT names,");
        }
    }

    private static void require(Path database, Path file, String what) throws DataDirectoryException {
        if (!Files.exists(file)) {
            throw new DataDirectoryException(
                    "the database in " + database + " cannot be opened: " + file + what + " is missing");
        }
    }

    private RocksDatabase(DataDirectory directory, RocksOptions options, boolean buffersLog, boolean toleratesDamage)
            throws RocksDBException, IOException {
        this.toleratesDamage = toleratesDamage;
        this.path = directory.database();
        try {
            SyncedMark mark = own(new SyncedMark(directory.syncedMark()));
            ManifestMark manifest = own(new ManifestMark(directory.database(), directory.manifestMark()));
            manifest.requireWhole();
            Tuning tuning = own(new Tuning(options));
            DBOptions whole = tuning.database(buffersLog)
                    .setParanoidChecks(!toleratesDamage)
                    .setCreateIfMissing(directory.mayCreateDatabase());
            List<ColumnFamilyDescriptor> descriptors = Stream.of(Family.values())
                    .map(family -> new ColumnFamilyDescriptor(family.title(), tuning.family(family)))
                    .toList();
            List<ColumnFamilyHandle> handles = new ArrayList<>();
            database = own(RocksDB.open(whole, directory.database().toString(), descriptors, handles));
            Iterator<ColumnFamilyHandle> opened = handles.iterator(); // in the order of the descriptors
            for (Family family : Family.values()) {
                families.put(family, own(opened.next()));
            }
            readOptions = own(new ReadOptions());
            compactOptions = own(new CompactRangeOptions()
                    .setExclusiveManualCompaction(false) // writes go on, and need compaction too
                    .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized));
            files = new DatabaseFiles(directory.database());
            files.requireWholeFiles(database);
            directory.databaseCreated();
            manifest.update(database);

            int partitions = directory.settings().partitions();
            RecordIndex.Kept kept = directory.acceptsLoss() ? RecordIndex.Kept.NONE : GroupCount.indexesKept(database);
            index = new RecordIndex(database, handle(Family.NOTES), kept);
            scans = new RecordScans(database, families, index, partitions);
            prefixes = new PrefixScan(database, families, index, scans, partitions);
            LogReadAhead readAhead = own(new LogReadAhead(directory.database()));
            log = own(new RocksLog(
                    database, families, index, mark, manifest, readAhead, buffersLog, directory.acceptsLoss()));
            if (buffersLog) {
                readAhead.start();
            }
            directory.endAcceptance();
        } catch (RocksDBException | IOException | RuntimeException e) {
            closeNatives();
            throw e;
        }
    }

    private <T extends AutoCloseable> T own(T nativeObject) {
        natives.add(nativeObject);
        return nativeObject;
    }

    public boolean toleratesDamage() {
        return toleratesDamage;
    }

    public RocksLog log() {
        return log;
    }

    /** Looks in memory only: false if the key does not exist; otherwise {@code value} is set if memory holds it. */
    public boolean mayExistInMemory(Family family, byte[] key, Holder<byte[]> value) {
        boolean mayExist = database.keyMayExist(handle(family), readOptions, key, value);
        byte[] found = value.getValue();
        if (found != null && found.length == 0) { // RocksDB gives this for some misses of its cache; no record is empty
            value.setValue(null);
        }
        return mayExist;
    }

    public byte @Nullable [] get(Family family, byte[] key) throws RocksDBException {
        return database.get(handle(family), readOptions, key);
    }

    private ColumnFamilyHandle handle(Family family) {
        return Objects.requireNonNull(families.get(family));
    }

    public RecordIndex index() {
        return index;
    }

    public RecordScans scans() {
        return scans;
    }

    public PrefixScan prefixes() {
        return prefixes;
    }

    /**
     * A numeric property of RocksDB, of the whole database or of the records alone; empty if it does not exist. Any
     * thread.
     */
    public synchronized OptionalLong property(String name) {
        try {
            return isClosed ? OptionalLong.empty() : OptionalLong.of(database.getLongProperty(name));
        } catch (RocksDBException e) { // no such property
            return OptionalLong.empty();
        }
    }

    /** A numeric property of the records, without the prefix {@code rocksdb.}; 0 once the database is closed. */
    public long number(String name) {
        return property("rocksdb." + name).orElse(0);
    }

    public void flush() throws RocksDBException {
        try (FlushOptions waiting = new FlushOptions()) {
            database.flush(waiting, List.copyOf(families.values()));
        }
    }

    /** Flushes, and rewrites each table that has keys between these. Null means no bound. */
    public void compact(Family family, byte @Nullable [] first, byte @Nullable [] end) throws RocksDBException {
        database.compactRange(handle(family), first, end, compactOptions);
    }

    public void compactRecords(Span span) throws RocksDBException {
        compact(Family.RECORDS, RecordKey.before(span.first()), RecordKey.after(span.last()));
    }

    /** Lets compactions copy the live blobs of the oldest files. RocksDB saves its options, so a full disk fails. */
    public void copyBlobs(double oldestShare, long readAheadBytes) throws RocksDBException {
        database.setOptions(MutableColumnFamilyOptions.builder()
                .setEnableBlobGarbageCollection(oldestShare > 0)
                .setBlobGarbageCollectionAgeCutoff(oldestShare)
                .setBlobCompactionReadaheadSize(readAheadBytes)
                .build());
    }

    /** Sets the size of the tables of records that compactions write from now on. */
    public void resizeTables(long bytes) throws RocksDBException {
        database.setOptions(MutableColumnFamilyOptions.builder()
                .setTargetFileSizeBase(bytes)
                .build());
    }

    /** The size of the tables of records above the last level. */
    public long upperTableBytes() {
        List<LevelMetaData> levels = database.getColumnFamilyMetaData().levels();
        return levels.stream()
                .limit(levels.size() - 1L)
                .mapToLong(LevelMetaData::size)
                .sum();
    }

    /** The size of each blob file by its number. RocksDB names a file as {@code /000123.blob}. */
    public NavigableMap<Long, Long> blobFiles() throws RocksDBException {
        NavigableMap<Long, Long> bytes = new TreeMap<>();
        for (String name : database.getLiveFiles(false).files) {
            if (name.endsWith(".blob")) {
                long number = Long.parseLong(name.substring(1, name.indexOf('.')));
                bytes.put(number, path.resolve(name.substring(1)).toFile().length());
            }
        }
        return bytes;
    }

    /** The first key of each table whose average record is large enough for a blob file. */
    public Stream<byte[]> tablesWithLargeValues() throws RocksDBException {
        Map<String, TableProperties> properties = database.getPropertiesOfAllTables();
        return database.getLiveFilesMetaData().stream()
                .filter(file -> {
                    TableProperties table = properties.get(file.path() + file.fileName());
                    return table != null
                            && table.getRawValueSize() > RocksOptions.BLOB_BYTES_MIN * table.getNumEntries();
                })
                .map(LiveFileMetaData::smallestKey);
    }

    /** The name of the first note that begins with {@code prefix}. */
    public byte @Nullable [] firstNote(byte[] prefix) throws RocksDBException {
        try (Cursor notes = new Cursor(database, handle(Family.NOTES), prefix, Cursor.after(prefix), true, null)) {
            return notes.atFirst().isValid() ? notes.key() : null;
        }
    }

    /** Writes a note that may be lost, or deletes it. The write is in no group that PROTOCOL rule 20 counts. */
    public void writeNote(byte[] name, byte @Nullable [] value) throws RocksDBException {
        if (value == null) {
            database.delete(handle(Family.NOTES), name);
        } else {
            database.put(handle(Family.NOTES), name, value);
        }
        database.flushWal(false);
    }

    /** How many bytes the hints take in tables. */
    public long hintBytes() throws RocksDBException {
        return database.getLongProperty(handle(Family.HINTS), "rocksdb.live-sst-files-size");
    }

    /** Makes each running and each later flush or compaction fail soon. The log keeps all writes. Any thread. */
    public void endBackgroundWork() {
        isEnding = true;
        database.cancelAllBackgroundWork(false);
    }

    public boolean isEnding() {
        return isEnding;
    }

    /** Fails if files of the database were deleted. One thread at a time. */
    public synchronized void requireFiles() throws IOException {
        try {
            if (!isClosed) {
                files.requireAll(database);
            }
        } catch (RocksDBException e) {
            throw new IOException("the database does not name its files: " + e.getMessage(), e);
        }
    }

    /** Any thread, also after the database is closed. */
    public synchronized long stallMicros() {
        try {
            Map<String, String> counts = isClosed ? Map.of() : database.getMapProperty("rocksdb.dbstats");
            return Long.parseLong(counts.getOrDefault("db.user_write_stall_micros", "0"));
        } catch (RocksDBException e) { // no such property
            return 0;
        }
    }

    /** The sum of a numeric property that each column family has. Any thread. */
    public synchronized OptionalLong propertySum(String name) {
        try {
            return isClosed ? OptionalLong.empty() : OptionalLong.of(database.getAggregatedLongProperty(name));
        } catch (RocksDBException e) { // no such property
            return OptionalLong.empty();
        }
    }

    /** About how many bytes the records of a span take, on disk and in memory. Any thread. */
    public synchronized long recordBytes(Span span) {
        if (isClosed) {
            return 0;
        }
        try (Slice first = new Slice(RecordKey.before(span.first()));
                Slice last = new Slice(RecordKey.after(span.last()))) {
            List<Range> range = List.of(new Range(first, last));
            ColumnFamilyHandle records = handle(Family.RECORDS);
            long inTables = database.getApproximateSizes(records, range, SizeApproximationFlag.INCLUDE_FILES)[0];
            long inMemory = database.getApproximateMemTableStats(records, range.get(0)).size;
            return inMemory + inTables + (long) (inTables * blobBytesPerTableByte());
        }
    }

    /** Keys are hashed, so each span has as large a share of the blobs as of the tables. */
    private double blobBytesPerTableByte() {
        long blobs = number("live-blob-file-size") - number("live-blob-file-garbage-size");
        return (double) blobs / Math.max(1, number("live-sst-files-size"));
    }

    /**
     * Frees the database. Later calls would crash the process, except for {@link #property}, {@link #propertySum},
     * {@link #requireFiles} and {@link #recordBytes}.
     */
    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            closeNatives();
        }
    }

    private void closeNatives() {
        for (int i = natives.size() - 1; i >= 0; i--) {
            try {
                natives.get(i).close();
            } catch (Exception e) {
                throw new IllegalStateException("a native object could not be freed", e);
            }
        }
    }
}
