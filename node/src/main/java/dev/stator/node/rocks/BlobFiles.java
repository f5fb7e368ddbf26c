package dev.stator.node.rocks;

import dev.stator.node.port.BackgroundBudget;
import java.util.NavigableMap;
import java.util.Optional;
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
 *   <li>RocksDB begins no compaction of its own during a step. So the next step waits for them, at most as long as the
 *       last one took. The {@link BackgroundRate} limits both kinds.
 *   <li>After partitions were dropped, less garbage is enough for a collection, and that one yields to users
 *       ({@link Urgency}).
 * </ol>
 *
 * RocksDB's own trigger is not used. It copies blobs whose overwrites still lie in an upper level, and takes further
 * files whenever new ones appear.
 */
final class BlobFiles {
    private static final Logger log = LoggerFactory.getLogger(BlobFiles.class);
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final double ROUNDING_MARGIN = 0.01;

    /** A compaction has a buffer for each file that it reads. */
    private static final long READ_AHEAD_BYTES_MAX = 256 << 10;

    private static final long READ_AHEAD_BYTES_OF_ALL_FILES = 16 << 20;

    private final RocksDatabase database;
    private final RecordFiles files;
    private final RocksOptions options;
    private final Worker thread = new Worker("rocks-blobs", this::steerUntilClosed);
    private Sizes sizes;
    private double copiedShare; // of the blob files, as RocksDB knows it; NaN after a change has failed
    private long compactionsSeen;
    private long compactionsCollected;
    private boolean hasFailed;
    private volatile Optional<BackgroundBudget> budget = Optional.empty();
    private volatile double usedShare;
    private volatile boolean isClosing;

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

    /** Any thread. */
    void yieldTo(BackgroundBudget users) {
        budget = Optional.of(users);
    }

    private void steerUntilClosed() {
        while (!isClosing) {
            rest(steer() ? RETRY_NANOS : LOOK_NANOS);
        }
    }

    /** Sets the options for the files as they are now, and runs a collection if one is due; true if one has run. */
    synchronized boolean steer() {
        try {
            copy(0, 0); // after a collection has failed
            BlobPolicy policy = policy();
            resize(policy.sizes());
            Urgency urgency = urgency(policy);
            boolean isDue = urgency != Urgency.NOT_DUE && !yields(urgency, 0, 0);
            if (isDue) {
                collect(policy, urgency);
            }
            hasFailed = false;
            return isDue;
        } catch (RocksDBException e) {
            if (!hasFailed && !isClosing) {
                log.warn("the garbage in blob files cannot be collected yet: {}", e.getMessage());
            }
            hasFailed = true;
            return false;
        }
    }

    private Urgency urgency(BlobPolicy policy) {
        long compactions = database.rangeCompactions();
        boolean isThorough = compactions == compactionsSeen && compactions != compactionsCollected; // after the last
        compactionsSeen = compactions;
        Urgency urgency = policy.urgency(isThorough, this::upperTableBytes);
        if (isThorough && urgency == Urgency.NOT_DUE) {
            compactionsCollected = compactions;
        }
        return urgency;
    }

    private boolean yields(Urgency urgency, long workedNanos, long restedNanos) {
        return budget.filter(users -> urgency.yieldsTo(users, workedNanos, restedNanos))
                .isPresent();
    }

    private long upperTableBytes() {
        return TableFile.bytesOf(files.tables().stream().filter(table -> table.level() < TableFile.LAST_LEVEL));
    }

    private void collect(BlobPolicy atBegin, Urgency urgencyAtBegin) throws RocksDBException {
        Urgency urgency = urgencyAtBegin;
        long newestCollected = atBegin.newestCollected(files.blobFiles());
        copyUpTo(newestCollected);
        CollectionPlan plan = new CollectionPlan(files.tables(), atBegin.stepBytesMax());
        while (copiedShare > 0 && !isClosing) {
            Optional<CollectionPlan.Step> step = plan.next(files.tables(), (int) property("base-level"));
            if (step.isEmpty()) {
                break;
            }
            long begun = System.nanoTime();
            boolean hasRun = files.compact(step.get(), sizes.recordTableBytes());
            copyUpTo(newestCollected);
            if (hasRun) {
                long workedNanos = System.nanoTime() - begun;
                plan.ran(step.get());
                urgency = yieldToUsers(urgency, workedNanos);
                awaitCompactions(workedNanos);
            } else {
                rest(RETRY_NANOS);
            }
        }
        copy(0, 0);
    }

    /** Returns the urgency after the wait, since new garbage or a fuller disk can raise it. */
    private Urgency yieldToUsers(Urgency before, long workedNanos) throws RocksDBException {
        Urgency urgency = before;
        long begun = System.nanoTime();
        while (!isClosing && yields(urgency, workedNanos, System.nanoTime() - begun)) {
            rest(Math.min(LOOK_NANOS, Math.max(RETRY_NANOS, workedNanos)));
            BlobPolicy policy = policy();
            resize(policy.sizes());
            urgency = policy.urgency(false, this::upperTableBytes);
        }
        return urgency;
    }

    private void awaitCompactions(long nanosMax) {
        long begun = System.nanoTime();
        while (property("num-running-compactions") > 0 && System.nanoTime() - begun < nanosMax && !isClosing) {
            rest(RETRY_NANOS);
        }
    }

    /**
     * Tells RocksDB which files are collected. RocksDB takes a share of the number of files and rounds it down, so the
     * share is set anew after each step.
     */
    private void copyUpTo(long newestCollected) throws RocksDBException {
        NavigableMap<Long, Long> all = files.blobFiles();
        int collected = all.headMap(newestCollected, true).size();
        if (collected == 0) {
            copy(0, 0);
        } else {
            copy(
                    Math.min(1, (collected + ROUNDING_MARGIN) / all.size()),
                    Math.min(READ_AHEAD_BYTES_MAX, READ_AHEAD_BYTES_OF_ALL_FILES / collected));
        }
    }

    private void copy(double oldestShare, long readAheadBytes) throws RocksDBException {
        if (oldestShare == copiedShare) {
            return;
        }
        copiedShare = Double.NaN;
        database.change(
                Family.RECORDS,
                MutableColumnFamilyOptions.builder()
                        .setEnableBlobGarbageCollection(oldestShare > 0)
                        .setBlobGarbageCollectionAgeCutoff(oldestShare)
                        .setBlobCompactionReadaheadSize(readAheadBytes)
                        .build());
        copiedShare = oldestShare;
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

    private void rest(long nanos) {
        thread.sleepUnless(() -> isClosing, nanos);
    }

    /** Ends a running step. No compaction runs afterwards. */
    void close() throws InterruptedException {
        isClosing = true;
        thread.wake();
        files.abortCompactions();
        thread.join();
    }
}
