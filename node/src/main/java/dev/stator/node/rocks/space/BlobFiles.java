package dev.stator.node.rocks.space;

import dev.stator.node.kernel.DiskUse;
import dev.stator.node.port.BackgroundBudget;
import dev.stator.node.port.Span;
import dev.stator.node.rocks.database.RocksDatabase;
import dev.stator.node.rocks.database.RocksOptions;
import dev.stator.node.rocks.threads.Worker;
import java.io.IOException;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the garbage of RocksDB's blob files as {@link BlobPolicy} says. A flush writes each record of {@value
 * RocksOptions#BLOB_BYTES_MIN} bytes or more to a blob file, and tables hold only its key and place.
 *
 * <ol>
 *   <li>A blob becomes garbage when compaction drops its key from a table. RocksDB deletes a file of nothing else.
 *   <li>A flush has keys of the whole ring, so the compaction of a span does not free its file.
 *   <li>When there is too much garbage, a collection chooses the oldest files. While it runs, each compaction copies
 *       the live blobs of these files to a new file.
 *   <li>The collection compacts the ring, one span in each step. The levels take their turns from the top, so a new
 *       version replaces the old one before that one's blob would be copied. A blob file is sorted by key, so the steps
 *       read it from its beginning to its end.
 *   <li>After partitions were dropped, less garbage is enough for a collection, and that one yields to clients
 *       ({@link Urgency}).
 * </ol>
 *
 * RocksDB's own trigger is not used. It copies blobs whose overwrites still lie in an upper level, and takes further
 * files whenever new ones appear.
 */
public final class BlobFiles {
    private static final Logger log = LoggerFactory.getLogger(BlobFiles.class);
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final double ROUNDING_MARGIN = 0.01;

    /** A compaction has a buffer for each file that it reads. */
    private static final long READ_AHEAD_BYTES_MAX = 256 << 10;

    private static final long READ_AHEAD_BYTES_OF_ALL_FILES = 16 << 20;

    private final RocksDatabase database;
    private final RocksOptions options;
    private final BlobCheck check;
    private final Worker thread = new Worker("rocks-blobs", this::steerUntilClosed);
    private final AtomicLong drops = new AtomicLong();
    private long dropsSeen;
    private long dropsCollected;
    private long bytesPerTable;
    private double copiedShare; // of the blob files, as RocksDB knows it; NaN after a change has failed
    private boolean hasFailed;
    private volatile Optional<BackgroundBudget> budget = Optional.empty();
    private volatile DiskUse disk = new DiskUse(0, Long.MAX_VALUE);
    private volatile boolean isClosing;

    public BlobFiles(RocksDatabase database, RocksOptions options, BlobCheck check) {
        this.check = check;
        this.database = database;
        this.options = options;
        this.bytesPerTable = options.tableBytes();
    }

    public void start() {
        thread.start();
    }

    /** Any thread. */
    public void disk(DiskUse use) {
        disk = use;
    }

    /** Any thread. */
    public void yieldTo(BackgroundBudget clients) {
        budget = Optional.of(clients);
    }

    /** A dropped partition is compacted, so its blobs are garbage. Any thread. */
    public void partitionDropped() {
        drops.incrementAndGet();
    }

    private void steerUntilClosed() {
        while (!isClosing) {
            rest(steer() ? RETRY_NANOS : LOOK_NANOS);
        }
    }

    /** Sizes the tables, and runs a collection if one is due; true if one has run. */
    public synchronized boolean steer() {
        try {
            copy(0, 0); // after a collection has failed
            BlobPolicy policy = policy();
            if (bytesPerTable != policy.bytesPerTable()) {
                database.resizeTables(policy.bytesPerTable());
                bytesPerTable = policy.bytesPerTable();
            }
            Urgency urgency = urgency(policy);
            boolean isDue = check.allowsCollection(policy.steps(), () -> isClosing)
                    && urgency != Urgency.NOT_DUE
                    && !yields(urgency, 0, 0);
            if (isDue) {
                collect(policy, urgency);
            }
            hasFailed = false;
            return isDue;
        } catch (RocksDBException | IOException e) {
            if (!hasFailed && !database.isEnding()) {
                log.warn("the garbage in blob files cannot be collected yet: {}", e.getMessage());
            }
            hasFailed = true;
            return false;
        }
    }

    private Urgency urgency(BlobPolicy policy) {
        long dropsNow = drops.get();
        boolean isThorough = dropsNow == dropsSeen && dropsNow != dropsCollected; // after the last of several
        dropsSeen = dropsNow;
        Urgency urgency = policy.urgency(isThorough, database::upperTableBytes);
        if (isThorough && urgency == Urgency.NOT_DUE) {
            dropsCollected = dropsNow;
        }
        return urgency;
    }

    private boolean yields(Urgency urgency, long workedNanos, long restedNanos) {
        return budget.filter(clients -> urgency.yieldsTo(clients, workedNanos, restedNanos))
                .isPresent();
    }

    private void collect(BlobPolicy atBegin, Urgency urgencyAtBegin) throws RocksDBException {
        Urgency urgency = urgencyAtBegin;
        long newestCollected = atBegin.newestCollected(database.blobFiles());
        copyUpTo(newestCollected);
        for (int step = 0; step < atBegin.steps() && copiedShare > 0 && !isClosing; step++) {
            long begun = System.nanoTime();
            database.compactRecords(Span.of(step, atBegin.steps()));
            long workedNanos = System.nanoTime() - begun;
            copyUpTo(newestCollected);
            urgency = yieldToClients(urgency, workedNanos);
            copyUpTo(newestCollected);
        }
        copy(0, 0);
    }

    /** Returns the urgency after the wait, since new garbage or a fuller disk can raise it. */
    private Urgency yieldToClients(Urgency before, long workedNanos) {
        Urgency urgency = before;
        long begun = System.nanoTime();
        while (!isClosing && yields(urgency, workedNanos, System.nanoTime() - begun)) {
            rest(Math.min(LOOK_NANOS, Math.max(RETRY_NANOS, workedNanos)));
            urgency = policy().urgency(false, database::upperTableBytes);
        }
        return urgency;
    }

    /**
     * Tells RocksDB which files are collected. RocksDB takes a share of the number of files and rounds it down, so the
     * share is set anew as files come and go.
     */
    private void copyUpTo(long newestCollected) throws RocksDBException {
        NavigableMap<Long, Long> all = database.blobFiles();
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
        database.copyBlobs(oldestShare, readAheadBytes);
        copiedShare = oldestShare;
    }

    private BlobPolicy policy() {
        return new BlobPolicy(
                options,
                database.number("live-sst-files-size"),
                database.number("live-blob-file-size"),
                database.number("live-blob-file-garbage-size"),
                database.number("num-blob-files"),
                disk);
    }

    private void rest(long nanos) {
        thread.sleepUnless(() -> isClosing, nanos);
    }

    /** Waits for a running step, so {@link RocksDatabase#endBackgroundWork} comes first. */
    public void close() throws InterruptedException {
        isClosing = true;
        thread.wake();
        thread.join();
    }
}
