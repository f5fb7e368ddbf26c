package dev.stator.node.rocks.database;

import dev.stator.node.rocks.encoding.Family;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Properties;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ChecksumType;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.DataBlockIndexType;
import org.rocksdb.HyperClockCache;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.SstPartitionerFixedPrefixFactory;
import org.rocksdb.TablePropertiesCollectorFactory;
import org.rocksdb.WALRecoveryMode;

/**
 * Makes the options of RocksDB, and owns their native objects. Close it after the database.
 *
 * <p>The options, and the reasons for them:
 *
 * <ul>
 *   <li><b>One writer thread</b> (group commit's): concurrent memtable writes and pipelined writes would cost
 *       synchronisation and gain nothing.
 *   <li><b>Bloom filters for the memtables and tables</b>: a read of an absent key loads no block.
 *       Leaves are read by range, which filters do not help.
 *   <li><b>Point-in-time recovery of the log</b>: replay ends at the first incomplete record, so RocksDB accepts every
 *       torn tail that a power loss leaves, even one with holes. The stricter modes refuse such a tail, or cannot
 *       recycle log files. {@code directory.SyncedMark} detects a log that was cut in its middle.
 *   <li><b>Partitioned indexes and filters</b>: a cache miss loads a part of 4 KiB and not hundreds of KiB per table,
 *       which would evict all other blocks once the database is many times larger than the cache. Tables without parts
 *       stay readable.
 *   <li><b>Recycled log files where writes wait for the fsync</b>: it takes a third of the time when the file does not
 *       grow, since the file system need not commit its journal. Such a file needs {@code commit.LogReadAhead}.
 *   <li><b>Only background threads free memtables and delete files</b>. By default the last reader does, which may be
 *       a loop.
 *   <li><b>No rate limit for flushes and compactions</b>: with one they run most of the time and take more CPU, and the
 *       slowest requests are no faster.
 *   <li><b>A lock-free block cache</b>, since all loops use it.
 *   <li><b>Four column families</b> ({@link Family}) under one log: filters and scans of records contain no hints or
 *       leaves.
 *   <li><b>Tables of their own for each index</b> among the notes. A table with a few entries of both would overlap
 *       most of the next level, and each compaction during a move would rewrite that level.
 *   <li><b>Large records in blob files</b>: compaction rewrites their keys alone.
 *   <li><b>The kernel's read-ahead</b>, which RocksDB turns off by default. A scan reads each blob file in order, and
 *       would need a disk read for each blob.
 *   <li><b>Compression of the last level and of blobs</b>, which hold nine tenths of the data. Tables of other levels
 *       are soon rewritten. Leaves and notes are mostly hashes, which do not shrink.
 *   <li><b>Tables that mostly say what is deleted</b> are compacted at once: each scan would read over them.
 *   <li><b>Leveled compaction, and small tables on small disks</b>: compaction writes new tables before it deletes the
 *       old ones. Universal compaction writes less, but needs as much free space as there is data.
 *   <li><b>All tables stay open</b>, so that a lookup in memory never opens a file.
 * </ul>
 */
final class Tuning implements AutoCloseable {
    private static final long MIB = 1024 * 1024;
    private static final double DELETED_SHARE = 0.5;

    /** A cached blob is one record, while a cached block holds its neighbours too. So blobs need the smaller part. */
    private static final int BLOB_CACHE_DIVISOR = 4;

    private final Deque<AbstractNativeReference> natives = new ArrayDeque<>(); // the newest first
    private final RocksOptions options;
    private final long blobCacheBytes;
    private final Cache blockCache;

    Tuning(RocksOptions options) {
        this.options = options;
        this.blobCacheBytes = options.blockCacheBytes() / BLOB_CACHE_DIVISOR;
        this.blockCache = own(new HyperClockCache(options.blockCacheBytes() - blobCacheBytes, 0, 0, false));
    }

    /** @param buffersLog see {@code commit.RocksLog} */
    DBOptions database(boolean buffersLog) {
        return own(new DBOptions())
                .setCreateMissingColumnFamilies(true)
                .setMaxBackgroundJobs(options.backgroundJobs())
                .setMaxOpenFiles(-1)
                .setAdviseRandomOnOpen(false)
                .setBytesPerSync(MIB)
                .setAllowConcurrentMemtableWrite(false)
                .setEnableWriteThreadAdaptiveYield(false)
                .setEnablePipelinedWrite(false)
                .setManualWalFlush(buffersLog)
                .setRecycleLogFileNum(
                        buffersLog ? options.memtables(Family.RECORDS).perFlush() + 1 : 0) // one for each memtable
                .setAvoidUnnecessaryBlockingIO(true)
                .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
                .setMaxTotalWalSize(options.logBytesMax())
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0)
                .setInfoLogLevel(InfoLogLevel.INFO_LEVEL)
                .setMaxLogFileSize(4 * MIB)
                .setKeepLogFileNum(4);
    }

    ColumnFamilyOptions family(Family family) {
        return switch (family) {
            case RECORDS ->
                readByKey(leveled(family, withBlobCache()))
                        .setEnableBlobFiles(true)
                        .setMinBlobSize(RocksOptions.BLOB_BYTES_MIN)
                        .setBlobFileSize(options.tableBytes())
                        .setBlobCompressionType(CompressionType.LZ4_COMPRESSION);
            case HINTS -> readByKey(leveled(family, own(new ColumnFamilyOptions())));
            case NOTES ->
                readByKey(leveled(family, own(new ColumnFamilyOptions())))
                        .setSstPartitionerFactory(own(new SstPartitionerFixedPrefixFactory(1)))
                        .setBottommostCompressionType(CompressionType.NO_COMPRESSION);
            case LEAVES -> leveled(family, own(new ColumnFamilyOptions())).setTableFormatConfig(tables());
        };
    }

    @Override
    public void close() {
        natives.forEach(AbstractNativeReference::close);
    }

    /** The Java binding has no setter for this option. */
    private ColumnFamilyOptions withBlobCache() {
        Properties named = new Properties();
        named.setProperty("blob_cache", Long.toString(blobCacheBytes));
        return own(ColumnFamilyOptions.getColumnFamilyOptionsFromProps(named));
    }

    private ColumnFamilyOptions leveled(Family family, ColumnFamilyOptions initial) {
        Options all = own(new Options(own(new DBOptions()), initial)); // only this class takes collectors
        all.setTablePropertiesCollectorFactory(
                List.of(own(TablePropertiesCollectorFactory.NewCompactOnDeletionCollectorFactory(
                        0, 0, DELETED_SHARE)))); // without a window
        Memtables memtables = options.memtables(family);
        return own(new ColumnFamilyOptions(all))
                .setWriteBufferSize(memtables.bytes())
                .setArenaBlockSize(memtables.arenaBlockBytes())
                .setMinWriteBufferNumberToMerge(memtables.perFlush())
                .setMaxWriteBufferNumber(memtables.most())
                .setMaxBytesForLevelBase(memtables.baseLevelBytes())
                .setTargetFileSizeBase(options.tableBytes())
                .setMaxCompactionBytes(options.compactionBytesMax())
                .setLevelCompactionDynamicLevelBytes(true)
                .setCompressionType(CompressionType.NO_COMPRESSION);
    }

    private ColumnFamilyOptions readByKey(ColumnFamilyOptions family) {
        return family.setTableFormatConfig(tables().setFilterPolicy(own(new BloomFilter(10)))
                        .setPartitionFilters(true) // RocksDB ignores it without a partitioned index
                        .setWholeKeyFiltering(true)
                        .setOptimizeFiltersForMemory(true)
                        .setDataBlockIndexType(DataBlockIndexType.kDataBlockBinaryAndHash))
                .setMemtablePrefixBloomSizeRatio(0.05)
                .setMemtableWholeKeyFiltering(true)
                .setBottommostCompressionType(CompressionType.LZ4_COMPRESSION);
    }

    private BlockBasedTableConfig tables() {
        return new BlockBasedTableConfig()
                .setBlockCache(blockCache)
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setPinL0FilterAndIndexBlocksInCache(true)
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPinTopLevelIndexAndFilter(true)
                .setChecksumType(ChecksumType.kXXH3)
                .setFormatVersion(6)
                .setBlockSize(4 * 1024);
    }

    private <T extends AbstractNativeReference> T own(T nativeObject) {
        natives.push(nativeObject);
        return nativeObject;
    }
}
