package dev.stator.node.rocks.database;

import dev.stator.node.rocks.encoding.Family;
import java.time.Duration;

/**
 * The limits of one node's engine.
 *
 * @param blockCacheBytes memory for blobs, and for blocks, indexes and filters of tables; the loop itself reads a
 *     record that is in this cache or in a write buffer. A larger cache saves disk reads
 * @param writeBufferBytes the size of a flush (see {@link Memtables}). Larger buffers make fewer and larger tables and
 *     less compaction, but a longer log to replay after a crash
 * @param tableBytes the size of a table on disk. Compaction needs free space for about a dozen
 * @param writeBuffersMax the limit of write buffers in memory, which {@link Memtables} divides; when those of a family
 *     are full, writes wait for a flush
 * @param backgroundJobs the threads for flushes and compactions; a quarter of them, and at least one, flush
 * @param readThreads the number of parallel reads from disk
 * @param queuedReadsMax the limit of reads that wait for a thread; further reads fail with "busy" at once
 * @param groupBytesMax the limit of one commit group; a larger write forms a group of its own
 * @param bufferedSyncDelay the longest time that a write waits for its fsync with durability BUFFERED
 * @param stagger a factor of up to 1 for the sizes of flushes and of collections. Replicas get the same writes, so with
 *     equal sizes they would all be busy at the same moment, which no quorum can hide
 */
public record RocksOptions(
        long blockCacheBytes,
        long writeBufferBytes,
        long tableBytes,
        int writeBuffersMax,
        int backgroundJobs,
        int readThreads,
        int queuedReadsMax,
        long groupBytesMax,
        Duration bufferedSyncDelay,
        double stagger) {
    /**
     * A record of this size goes to a blob file, in a database of any size. docs/internals/STORAGE.md has the
     * reasons.
     */
    public static final long BLOB_BYTES_MIN = 2048;

    private static final long MIB = 1024 * 1024;
    private static final int TABLES_PER_DISK_MIN = 256;
    private static final int TABLES_PER_DISK = 4096;
    private static final int TABLES_COMPACTED_MAX = 12;
    private static final double STAGGER_MIN = 0.75;
    private static final int GOLDEN_RATIO_BITS = 0x9e3779b9;
    private static final long TABLE_BYTES_MAX = 256 * MIB;

    public RocksOptions {
        if (blockCacheBytes < MIB || writeBufferBytes < MIB || groupBytesMax < 1) {
            throw new IllegalArgumentException("block cache and write buffers have at least 1 MiB, a group a byte: "
                    + blockCacheBytes + ", " + writeBufferBytes + ", " + groupBytesMax);
        }
        if (writeBuffersMax < 3 || readThreads < 1 || queuedReadsMax < 1) {
            throw new IllegalArgumentException("at least 3 write buffers, 1 read thread, 1 queued read: "
                    + writeBuffersMax + ", " + readThreads + ", " + queuedReadsMax);
        }
        if (bufferedSyncDelay.isNegative() || bufferedSyncDelay.compareTo(Duration.ofSeconds(1)) > 0) {
            throw new IllegalArgumentException("buffered writes are synced within a second, not " + bufferedSyncDelay);
        }
    }

    /**
     * The limits for a node of this size. Small disks have small buffers and tables, since compaction needs free space
     * for several of them. Large disks have large tables, since all stay open. Read threads mostly wait for the disk,
     * which serves many reads at a time.
     *
     * @param node the name of the node
     */
    public static RocksOptions of(
            String node, long blockCacheBytes, long writeBufferBytes, int processors, long diskBytes) {
        long most = Math.max(MIB, diskBytes / TABLES_PER_DISK_MIN);
        long least = Math.max(writeBufferBytes, 8 * MIB);
        return new RocksOptions(
                blockCacheBytes,
                Math.min(writeBufferBytes, most),
                Math.min(Math.max(least, Math.min(diskBytes / TABLES_PER_DISK, TABLE_BYTES_MAX)), most),
                3,
                Math.min(Math.max(2, processors / 2 + 1), 8),
                Math.clamp(4L * processors, 8, 64),
                1024,
                4 * MIB,
                Duration.ofMillis(800),
                stagger(node));
    }

    /** The hashes of a pool's names are consecutive, and multiples of the golden ratio lie far apart. */
    private static double stagger(String node) {
        double place = Integer.toUnsignedLong(node.hashCode() * GOLDEN_RATIO_BITS) * 0x1p-32;
        return STAGGER_MIN + (1 - STAGGER_MIN) * place;
    }

    /** The limit of the tables that one compaction reads. RocksDB does not count the blobs that it copies. */
    public long compactionBytesMax() {
        return TABLES_COMPACTED_MAX * tableBytes;
    }

    /** Into how many spans of the ring a compaction of so many bytes is divided: a power of two. */
    public int compactionsFor(long bytes) {
        return Integer.highestOneBit((int) Math.max(1, bytes / compactionBytesMax()));
    }

    Memtables memtables(Family family) {
        return Memtables.of(family, writeBufferBytes, writeBuffersMax).staggered(stagger);
    }

    /** The limit of the write-ahead log. Beyond it RocksDB flushes the families that need its oldest file. */
    long logBytesMax() {
        return (long) ((writeBuffersMax + 1) * writeBufferBytes * stagger);
    }
}
