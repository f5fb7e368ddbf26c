package dev.stator.node.rocks;

import java.util.NavigableMap;
import java.util.Optional;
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
 *   <li>A flush has keys of the whole ring, so the compaction of a range does not free its file.
 *   <li>When there is too much garbage, a collection chooses the oldest files. While it runs, each compaction copies
 *       the live blobs of these files, and of no others, to a new file. So it copies each blob once.
 *   <li>The collection compacts all tables, in the steps of a {@link CollectionPlan}. A blob file is sorted by key as
 *       the tables are, so the steps read it from its beginning to its end.
 *   <li>RocksDB's own compactions run between the steps, and the {@link BackgroundRate} limits both.
 * </ol>
 *
 * RocksDB's own trigger is not used. It copies blobs whose overwrites still lie in an upper level, and takes further
 * files whenever new ones appear.
 */
final class BlobFiles {
    private static final Logger log = LoggerFactory.getLogger(BlobFiles.class);
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** A compaction has a buffer for each file that it reads. */
    private static final long READ_AHEAD_BYTES_MAX = 256 << 10;

    private static final long READ_AHEAD_BYTES_OF_ALL_FILES = 16 << 20;

    private final RocksDatabase database;
    private final RecordFiles files;
    private final RocksOptions options;
    private final Worker thread = new Worker("rocks-blobs", this::steerUntilClosed);
    private final CountDownLatch closing = new CountDownLatch(1);
    private Sizes sizes;
    private boolean mayCopy; // whether compactions may be collecting files
    private long compactionsSeen;
    private long compactionsCollected;
    private boolean hasFailed;
    private volatile double usedShare;

    BlobFiles(RocksDatabase database, RocksOptions options) {
        this.database = database;
        this.files = database.recordFiles();
        this.options = options;
        this.sizes = Sizes.of(options);
    }

    void start() {
        thread.start();
    }

    /** Any thread. */
    void disk(double share) {
        usedShare = share;
    }

    private void steerUntilClosed() {
        long pause;
        do {
            pause = steer() ? RETRY_NANOS : LOOK_NANOS;
        } while (rest(pause));
    }

    /** Sets the options for the files as they are now, and runs a collection if one is due; true if one has run. */
    synchronized boolean steer() {
        try {
            stopCopying();
            BlobPolicy policy = policy();
            resize(policy.sizes());
            boolean isDue = isCollectionDue(policy);
            if (isDue) {
                collect(policy);
                stopCopying();
            }
            hasFailed = false;
            return isDue;
        } catch (RocksDBException e) {
            if (!hasFailed && closing.getCount() > 0) {
                log.warn("the garbage in blob files cannot be collected yet: {}", e.getMessage());
            }
            hasFailed = true;
            return false;
        }
    }

    private boolean isCollectionDue(BlobPolicy policy) {
        long compactions = database.rangeCompactions();
        boolean isThorough = compactions == compactionsSeen && compactions != compactionsCollected; // after the last
        compactionsSeen = compactions;
        boolean isDue = policy.isCollectionDue(isThorough, this::upperTableBytes);
        if (isThorough && !isDue) {
            compactionsCollected = compactions;
        }
        return isDue;
    }

    private long upperTableBytes() {
        return files.tables().stream()
                .filter(table -> table.level() < TableFile.LAST_LEVEL)
                .mapToLong(TableFile::bytes)
                .sum();
    }

    private void collect(BlobPolicy atBegin) throws RocksDBException {
        long newestCollected = atBegin.newestCollected(files.blobFiles());
        boolean goesOn = copyUpTo(newestCollected);
        CollectionPlan plan = new CollectionPlan(files.tables(), atBegin.stepBytesMax());
        while (goesOn) {
            Optional<CollectionPlan.Step> step = plan.next(files.tables(), (int) property("base-level"));
            if (step.isEmpty()) {
                return;
            }
            boolean hasRun = files.compact(step.get(), sizes.recordTableBytes());
            if (hasRun) {
                plan.ran(step.get());
            }
            goesOn = copyUpTo(newestCollected) && rest(hasRun ? 0 : RETRY_NANOS);
        }
    }

    /**
     * Tells RocksDB which files are collected; false if none is left. RocksDB takes a share of the number of files and
     * rounds it down, so the share is set anew after each step. Its fraction leaves room for the next few flushes.
     */
    private boolean copyUpTo(long newestCollected) throws RocksDBException {
        NavigableMap<Long, Long> all = files.blobFiles();
        int collected = all.headMap(newestCollected, true).size();
        if (collected > 0) {
            mayCopy = true;
            database.change(
                    Family.RECORDS,
                    MutableColumnFamilyOptions.builder()
                            .setEnableBlobGarbageCollection(true)
                            .setBlobGarbageCollectionAgeCutoff(Math.min(1, (collected + 0.01) / all.size()))
                            .setBlobCompactionReadaheadSize(
                                    Math.min(READ_AHEAD_BYTES_MAX, READ_AHEAD_BYTES_OF_ALL_FILES / collected))
                            .build());
        }
        return collected > 0;
    }

    private void stopCopying() throws RocksDBException {
        if (mayCopy) {
            database.change(
                    Family.RECORDS,
                    MutableColumnFamilyOptions.builder()
                            .setEnableBlobGarbageCollection(false)
                            .build());
            mayCopy = false;
        }
    }

    private BlobPolicy policy() {
        return new BlobPolicy(
                options,
                property("live-sst-files-size"),
                property("live-blob-file-size"),
                property("live-blob-file-garbage-size"),
                property("num-blob-files"),
                usedShare);
    }

    private long property(String name) {
        return database.property("rocksdb." + name).orElse(0);
    }

    private void resize(Sizes wanted) throws RocksDBException {
        if (wanted.equals(sizes)) {
            return;
        }
        database.change(Family.RECORDS, wanted.of(Family.RECORDS));
        if (wanted.writeBufferBytes() != sizes.writeBufferBytes()) {
            database.change(Family.NOTES, wanted.of(Family.NOTES));
            database.change(Family.LEAVES, wanted.of(Family.LEAVES));
            database.limitLog(wanted.logBytesMax());
        }
        sizes = wanted;
    }

    /** Returns false once the engine closes. */
    private boolean rest(long nanos) {
        try {
            return !closing.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Ends a running step. No compaction runs afterwards. */
    void close() throws InterruptedException {
        closing.countDown();
        files.abortCompactions();
        thread.join();
    }
}
