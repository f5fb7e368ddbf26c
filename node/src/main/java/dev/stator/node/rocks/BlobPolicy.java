package dev.stator.node.rocks;

import java.util.Map;
import java.util.NavigableMap;
import java.util.function.LongSupplier;

/**
 * Decides which records go to blob files, and when their garbage is collected ({@link BlobFiles}).
 *
 * @param tableBytes the size of the tables of records
 * @param blobBytes the size of the blob files, with their garbage
 * @param garbageBytes the blobs that no table refers to
 * @param files the number of blob files
 * @param usedShare how full the disk is, 0 to 1
 */
record BlobPolicy(
        RocksOptions options, long tableBytes, long blobBytes, long garbageBytes, long files, double usedShare) {
    /** A record of this size is worth a disk read of its own, in a database of any size. */
    static final long LARGE_BYTES = 32 * 1024;

    /** A blob costs about 70 bytes more than a record in a table. */
    private static final long SMALL_BYTES = 512;

    /** A scan needs a disk read for each blob. A disk of 3,000 reads a second makes so many in 23 minutes. */
    private static final long SMALL_BLOBS_MAX = 4 << 20;

    private static final double GARBAGE_SHARE_MIN = 0.02;
    private static final double GARBAGE_SHARE_THOROUGH = 0.05;

    /** With what arrives and what is copied during a collection, garbage takes about a third at its peak. */
    private static final double GARBAGE_SHARE_MAX = 0.27;

    private static final double FULL_SHARE = 0.9;
    private static final double OLDEST_SHARE_MAX = 0.5;
    private static final int COLLECTED_BYTES_PER_TABLE_BYTE = 32;
    private static final int SHRUNK_TABLES = 32;
    private static final double FITTING_SHARE_MIN = 0.25;
    private static final long FILES_ALWAYS_ALLOWED = 1024;
    private static final long SHRINKAGE_MAX = 16;
    private static final long SHRUNK_TABLE_BYTES_MIN = 1 << 20;
    private static final long SHRUNK_BUFFER_BYTES_MIN = 32 << 20;
    private static final int BUFFERS_PER_DATABASE = 32;

    Sizes sizes() {
        return new Sizes(options, blobBytesMin(), writeBufferBytes(), shrinkage(), bytesPerTable());
    }

    /**
     * The size from which a record goes to a blob file. A database that fits into the block cache keeps small records
     * there. In a larger one the size grows with the data, so that scans stay fast where they take long.
     */
    long blobBytesMin() {
        long live = liveBytes();
        if (live <= options.blockCacheBytes()) {
            return LARGE_BYTES;
        }
        return Math.max(SMALL_BYTES, Math.min(Long.highestOneBit(live / SMALL_BLOBS_MAX), LARGE_BYTES));
    }

    /**
     * The size of a flush. Where blobs hold the data, a large flush saves little compaction. It only takes space for
     * its log and for garbage that is not known yet, so it is a small part of the data then.
     */
    private long writeBufferBytes() {
        long part = Math.max(SHRUNK_BUFFER_BYTES_MIN, Long.highestOneBit(liveBytes() / BUFFERS_PER_DATABASE));
        return shrinkage() == 1 ? options.writeBufferBytes() : Math.min(options.writeBufferBytes(), part);
    }

    private long liveBytes() {
        return tableBytes + blobBytes - garbageBytes;
    }

    /**
     * By how much tables and levels are smaller than without blobs: a power of two. A flush whose values go to a blob
     * file writes a small table. With a base level of the usual size, each compaction of a few such tables would
     * rewrite many times as many keys.
     */
    long shrinkage() {
        long most = Math.min(SHRINKAGE_MAX, options.tableBytes() / SHRUNK_TABLE_BYTES_MIN);
        return Long.highestOneBit(Math.max(1, Math.min(most, 1 + blobBytes / Math.max(1, tableBytes))));
    }

    /** The size of one table. A step of a collection copies the blobs of whole tables, so there are not too few. */
    private long bytesPerTable() {
        long shrunk = options.tableBytes() / shrinkage();
        long part = Math.max(SHRUNK_TABLE_BYTES_MIN, Long.highestOneBit(tableBytes / SHRUNK_TABLES));
        return shrinkage() == 1 ? shrunk : Math.min(shrunk, part);
    }

    /** The limit of the tables that one step of a collection reads. */
    long stepBytesMax() {
        return options.compactionBytesMax() / shrinkage();
    }

    /**
     * How soon to collect. Under even overwrites, collection writes each value 0.7 times more with a third of garbage,
     * 4 times with a tenth, and 9 times with a twentieth. So garbage may stay while the disk has room.
     *
     * <p>RocksDB counts a blob as garbage only when the key that overwrites it has reached its level. So each key in
     * the upper levels counts as an overwrite here, up to as much garbage as is known. A store that only grows has
     * none, and collects nothing.
     *
     * @param isThorough whether much was deleted at once, so that one collection frees it for good
     * @param upperTableBytes the size of the tables above the last level; it takes a list of all tables
     */
    Urgency urgency(boolean isThorough, LongSupplier upperTableBytes) {
        double allowed = allowedGarbageBytes(isThorough ? GARBAGE_SHARE_THOROUGH : GARBAGE_SHARE_MAX);
        double garbage = garbageBytes;
        if (2 * garbage > allowed) {
            double upperShare = (double) upperTableBytes.getAsLong() / Math.max(1, tableBytes);
            garbage += Math.min(garbage, upperShare * (blobBytes - garbageBytes));
        }
        if (garbage > allowedGarbageBytes(GARBAGE_SHARE_MAX) || hasTooManyFiles()) {
            return Urgency.URGENT;
        }
        return garbage > allowed ? Urgency.CAN_WAIT : Urgency.NOT_DUE;
    }

    private double allowedGarbageBytes(double shareMax) {
        return Math.max(GARBAGE_SHARE_MIN, Math.min(FULL_SHARE - usedShare, shareMax)) * (tableBytes + blobBytes);
    }

    /**
     * The number of the newest file that a collection takes, with all older ones: at least one file.
     *
     * @param bytesByNumber the size of each blob file
     */
    long newestCollected(NavigableMap<Long, Long> bytesByNumber) {
        long newest = 0;
        long left = (long) (options.stagger() * oldestShare() * blobBytes);
        for (Map.Entry<Long, Long> file : bytesByNumber.entrySet()) {
            left -= file.getValue();
            if (left < 0 && newest > 0) {
                break;
            }
            newest = file.getKey();
        }
        return newest;
    }

    /**
     * The share of the blobs that one collection takes. It rewrites all tables, so it takes several times as many bytes
     * of blobs as they have, and keeps up with the garbage at any size. It takes no more than that, or than one
     * compaction may read, since a few tables cannot be divided into many steps.
     */
    private double oldestShare() {
        long bytes = Math.max(options.compactionBytesMax(), COLLECTED_BYTES_PER_TABLE_BYTE * tableBytes);
        return Math.min(OLDEST_SHARE_MAX, Math.min((double) bytes / Math.max(1, blobBytes), fittingShare()));
    }

    /** Collected files need free space for their live blobs, of which they take about a third. */
    private double fittingShare() {
        return (1 - usedShare) / 3 * (tableBytes + blobBytes) / Math.max(1, blobBytes);
    }

    /**
     * A flush writes a file even for one blob, so a few large values among many small ones make many small files. A
     * collection writes a file for each table, so it lowers their number only if it takes more than that.
     */
    private boolean hasTooManyFiles() {
        double tables = (double) tableBytes / bytesPerTable();
        double needed = 2 * tables / oldestShare() + 2.0 * blobBytes / writeBufferBytes();
        return files > FILES_ALWAYS_ALLOWED + needed && fittingShare() >= FITTING_SHARE_MIN;
    }
}
