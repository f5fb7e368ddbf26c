package dev.stator.node.rocks;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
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
 *   <li><b>Bloom filters for memtables and tables</b>: a read of an absent key loads no block.
 *   <li><b>Point-in-time recovery of the log</b>: replay ends at the first incomplete record, so RocksDB accepts every
 *       torn tail that a power loss leaves, even one with holes. The stricter modes refuse such a tail, or cannot
 *       recycle log files. {@link SyncedMark} detects a log that was cut in its middle.
 *   <li><b>Partitioned indexes and filters</b>: a cache miss loads a part of 4 KiB and not hundreds of KiB per table,
 *       which would evict all other blocks once the store is many times larger than the cache. Tables without parts
 *       stay readable.
 *   <li><b>Recycled log files</b>: an fsync takes a third of the time when the file does not grow, since the file
 *       system need not commit its journal.
 *   <li><b>A lock-free block cache</b>, since all loops use it.
 *   <li><b>Four column families</b> ({@link Family}) under one log: filters and scans of records contain no hints or
 *       leaves.
 *   <li><b>Tables that mostly say what is deleted</b> are compacted at once: each scan would read over them.
 *   <li><b>Small tables on small disks</b>: compaction writes new tables before it deletes the old ones.
 *   <li><b>All tables stay open</b>, so that a lookup in memory never opens a file.
 * </ul>
 */
final class Tuning implements AutoCloseable {
    private static final long MIB = 1024 * 1024;
    private static final double DELETED_SHARE = 0.5;
    private static final int TABLES_COMPACTED_MAX = 12;

    private final Deque<AbstractNativeReference> natives = new ArrayDeque<>(); // the newest first
    private final RocksOptions options;
    private final Cache blockCache;

    Tuning(RocksOptions options) {
        this.options = options;
        this.blockCache = own(new HyperClockCache(options.blockCacheBytes(), 0, 0, false));
    }

    /** @param buffersLog see {@link RocksLog} */
    DBOptions database(boolean buffersLog) {
        return own(new DBOptions(all())).setManualWalFlush(buffersLog);
    }

    ColumnFamilyOptions family(Family family) {
        return own(new ColumnFamilyOptions(all()));
    }

    @Override
    public void close() {
        natives.forEach(AbstractNativeReference::close);
    }

    private Options all() {
        BlockBasedTableConfig tables = new BlockBasedTableConfig()
                .setBlockCache(blockCache)
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setPinL0FilterAndIndexBlocksInCache(true)
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(true) // RocksDB ignores it without that type of index
                .setPinTopLevelIndexAndFilter(true)
                .setFilterPolicy(own(new BloomFilter(10)))
                .setWholeKeyFiltering(true)
                .setOptimizeFiltersForMemory(true)
                .setDataBlockIndexType(DataBlockIndexType.kDataBlockBinaryAndHash)
                .setChecksumType(ChecksumType.kXXH3)
                .setFormatVersion(6)
                .setBlockSize(4 * 1024);
        Memtables memtables = Memtables.of(options.writeBufferBytes(), options.writeBuffersMax());
        Options all = own(new Options());
        all.setTablePropertiesCollectorFactory(
                List.of(own(TablePropertiesCollectorFactory.NewCompactOnDeletionCollectorFactory(
                        0, 0, DELETED_SHARE)))); // without a window
        return all.setCreateMissingColumnFamilies(true)
                .setParanoidChecks(true)
                .setTableFormatConfig(tables)
                .setWriteBufferSize(memtables.bytes())
                .setMinWriteBufferNumberToMerge(memtables.perFlush())
                .setMaxWriteBufferNumber(memtables.most())
                .setMemtablePrefixBloomSizeRatio(0.05)
                .setMemtableWholeKeyFiltering(true)
                .setMaxBytesForLevelBase(4 * options.writeBufferBytes())
                .setTargetFileSizeBase(options.tableBytes())
                .setMaxCompactionBytes(TABLES_COMPACTED_MAX * options.tableBytes())
                .setLevelCompactionDynamicLevelBytes(true)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setMaxBackgroundJobs(2)
                .setMaxOpenFiles(-1)
                .setBytesPerSync(MIB)
                .setAllowConcurrentMemtableWrite(false)
                .setEnableWriteThreadAdaptiveYield(false)
                .setEnablePipelinedWrite(false)
                .setRecycleLogFileNum(memtables.perFlush() + 1) // each memtable has a log file of its own
                .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
                .setMaxTotalWalSize((options.writeBuffersMax() + 1) * options.writeBufferBytes())
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0)
                .setInfoLogLevel(InfoLogLevel.INFO_LEVEL)
                .setMaxLogFileSize(4 * MIB)
                .setKeepLogFileNum(4);
    }

    private <T extends AbstractNativeReference> T own(T nativeObject) {
        natives.push(nativeObject);
        return nativeObject;
    }
}
