package dev.stator.node.rocks.space;

import dev.stator.node.kernel.DiskUse;
import dev.stator.node.rocks.database.RocksOptions;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.LongSupplier;

/**
 * Decides when the garbage of blob files is collected, and how much of it ({@link BlobFiles}).
 *
 * @param tableBytes the size of the tables of records
 * @param blobBytes the size of the blob files, with their garbage
 * @param garbageBytes the blobs that no table refers to
 * @param files the number of blob files
 */
record BlobPolicy(RocksOptions options, long tableBytes, long blobBytes, long garbageBytes, long files, DiskUse disk) {
    private static final double GARBAGE_SHARE_MIN = 0.02;
    private static final double GARBAGE_SHARE_THOROUGH = 0.05;

    /** With what arrives and what is copied during a collection, garbage takes about a third at its peak. */
    private static final double GARBAGE_SHARE_MAX = 0.27;

    private static final double FULL_SHARE = 0.9;
    private static final int FREE_BYTES_PER_COLLECTED_BYTE = 3;
    private static final long FILES_ALWAYS_ALLOWED = 1024;
    private static final int TABLE_DIVISOR = 4;

    /** The size of one table. It is smaller where blobs hold most of the data, so that a collection can take more. */
    long bytesPerTable() {
        return options.tableBytes() / (blobBytes > TABLE_DIVISOR * tableBytes ? TABLE_DIVISOR : 1);
    }

    /**
     * How soon to collect. Under even overwrites, collection writes each value 0.7 times more with a third of garbage,
     * 4 times with a tenth, and 9 times with a twentieth. So garbage may stay while the disk has room.
     *
     * <p>RocksDB counts a blob as garbage only when the key that overwrites it has reached its level. So each key in
     * the upper levels counts as an overwrite here, up to as much garbage as is known. A store that only grows has
     * none, and collects nothing.
     *
     * @param isThorough whether partitions were dropped, so that one collection frees their space for good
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
        return Math.max(GARBAGE_SHARE_MIN, Math.min(FULL_SHARE - disk.share(), shareMax)) * (tableBytes + blobBytes);
    }

    /**
     * The number of the newest file that a collection takes, with all older ones: at least one file.
     *
     * @param bytesByNumber the size of each blob file
     */
    long newestCollected(NavigableMap<Long, Long> bytesByNumber) {
        long newest = 0;
        long left = (long) (options.stagger() * collectedBytes());
        for (Map.Entry<Long, Long> file : bytesByNumber.entrySet()) {
            left -= file.getValue();
            if (left < 0 && newest > 0) {
                break;
            }
            newest = file.getKey();
        }
        return newest;
    }

    /** Into how many spans a collection divides the ring. */
    int steps() {
        return options.compactionsFor(Math.max(tableBytes, collectedBytes()));
    }

    /**
     * The size of the blob files that one collection takes:
     *
     * <ul>
     *   <li>The older half has most of the garbage. Large tables make more files worth while, since a collection
     *       rewrites all tables.
     *   <li>A compaction copies the blobs of whole tables, so each table allows as much as one compaction may read.
     *   <li>The copies need free space, since the files are deleted only after the last step.
     * </ul>
     */
    private long collectedBytes() {
        long worthwhile = blobBytes / 2 + tableBytes;
        long divisible = (long) (options.compactionBytesMax() * Math.max(1, tables()));
        long fitting = (disk.capacityBytes() - disk.usedBytes()) / FREE_BYTES_PER_COLLECTED_BYTE;
        return Math.max(1, Math.min(worthwhile, Math.min(divisible, fitting)));
    }

    /**
     * A flush writes a file even for one blob, so a few large values among many small ones make many small files. A
     * collection writes a file for each table, so it lowers their number only if it takes more than that.
     */
    private boolean hasTooManyFiles() {
        double collections = Math.max(1, (double) blobBytes / collectedBytes());
        return files > FILES_ALWAYS_ALLOWED + 2 * tables() * collections + 2.0 * blobBytes / options.writeBufferBytes();
    }

    private double tables() {
        return (double) tableBytes / bytesPerTable();
    }
}
