package dev.stator.node.rocks;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Steers RocksDB's blob files as {@link BlobPolicy} says. A flush writes the larger records to a blob file, and tables
 * hold only their keys and places.
 *
 * <ol>
 *   <li>A blob becomes garbage when compaction drops its key from a table. RocksDB deletes a file of nothing else.
 *   <li>Each file has keys of the whole ring, so the compaction of a range frees no file.
 *   <li>While there is too much garbage, RocksDB collects: it compacts the tables that refer to the oldest files, and
 *       copies their live blobs to new files.
 * </ol>
 *
 * Collection is off at other times, since each compaction would copy the oldest blobs, even where none is garbage.
 */
final class BlobFiles {
    private static final Logger log = LoggerFactory.getLogger(BlobFiles.class);
    private static final long LOOK_MILLIS = 2_000;
    private static final long COLLECTING_LOOK_MILLIS = 50;

    /** The options of RocksDB that change. A share of 0 collects nothing. */
    private record Setting(long blobBytesMin, double oldestShare, long shrinkage) {}

    private final RocksDatabase database;
    private final RocksOptions options;
    private final long baseLevelBytes;
    private final Worker thread = new Worker("rocks-blobs", this::steerUntilClosed);
    private final CountDownLatch closing = new CountDownLatch(1);
    private Setting setting = new Setting(BlobPolicy.LARGE_BYTES, 0, 1);
    private long compactionsSeen;
    private long compactionsCollected;
    private boolean hasFailed;
    private volatile double usedShare;

    BlobFiles(RocksDatabase database, RocksOptions options) {
        this.database = database;
        this.options = options;
        this.baseLevelBytes = Memtables.of(Family.RECORDS, options.writeBufferBytes(), options.writeBuffersMax())
                .baseLevelBytes();
    }

    void start() {
        thread.start();
    }

    /** Any thread. */
    void disk(double share) {
        usedShare = share;
    }

    private void steerUntilClosed() {
        try {
            long pause;
            do {
                pause = steer() ? COLLECTING_LOOK_MILLIS : LOOK_MILLIS;
            } while (!closing.await(pause, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sets the options for the files as they are now; true while RocksDB collects. */
    synchronized boolean steer() {
        BlobPolicy policy = new BlobPolicy(
                options,
                property("live-sst-files-size"),
                property("live-blob-file-size"),
                property("live-blob-file-garbage-size"),
                property("num-blob-files"),
                usedShare);
        long compactions = database.rangeCompactions();
        boolean isThorough = compactions == compactionsSeen && compactions != compactionsCollected; // after the last
        compactionsSeen = compactions;
        boolean isDue = policy.isCollectionDue(isThorough);
        if (isThorough && !isDue) {
            compactionsCollected = compactions;
        }
        double share = isDue ? policy.oldestShare() : 0;
        boolean isNear = share >= setting.oldestShare() * 0.8 && share <= setting.oldestShare() * 1.25;
        return set(new Setting(policy.blobBytesMin(), isNear ? setting.oldestShare() : share, policy.shrinkage()))
                && isDue;
    }

    private long property(String name) {
        return database.property("rocksdb." + name).orElse(0);
    }

    /** RocksDB writes its options to a file at each change, which a full disk may refuse. */
    private boolean set(Setting wanted) {
        try {
            if (hasFailed || !wanted.equals(setting)) {
                database.change(MutableColumnFamilyOptions.builder()
                        .setMinBlobSize(wanted.blobBytesMin())
                        .setMaxBytesForLevelBase(baseLevelBytes / wanted.shrinkage())
                        .setTargetFileSizeBase(options.tableBytes() / wanted.shrinkage())
                        .setEnableBlobGarbageCollection(wanted.oldestShare() > 0)
                        .setBlobGarbageCollectionAgeCutoff(wanted.oldestShare())
                        .setBlobGarbageCollectionForceThreshold(0) // the garbage may lie behind files without any
                        .build());
            }
            setting = wanted;
            hasFailed = false;
        } catch (RocksDBException e) {
            if (!hasFailed) {
                log.warn("the options for blob files cannot be changed yet: {}", e.getMessage());
            }
            hasFailed = true;
        }
        return !hasFailed;
    }

    void close() throws InterruptedException {
        closing.countDown();
        thread.join();
    }
}
