package dev.stator.node.rocks;

import dev.stator.node.kernel.DiskUse;
import dev.stator.node.kernel.StoreSettings.Durability;
import dev.stator.node.port.BackgroundBudget;
import dev.stator.node.port.BootCounter;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Storage.Progress;
import dev.stator.node.rocks.commit.CommitCounters;
import dev.stator.node.rocks.commit.CommitLog;
import dev.stator.node.rocks.commit.GroupCommit;
import dev.stator.node.rocks.commit.RocksStatistics;
import dev.stator.node.rocks.commit.ShardBatch;
import dev.stator.node.rocks.database.DiskDamage;
import dev.stator.node.rocks.database.RocksDatabase;
import dev.stator.node.rocks.database.RocksOptions;
import dev.stator.node.rocks.directory.DataDirectory;
import dev.stator.node.rocks.index.IndexBuilder;
import dev.stator.node.rocks.space.BlobCheck;
import dev.stator.node.rocks.space.BlobFiles;
import dev.stator.node.rocks.space.SpaceReclaimer;
import dev.stator.node.rocks.threads.ReadPool;
import dev.stator.node.rocks.threads.ShardLoop;
import dev.stator.node.rocks.threads.Worker;
import dev.stator.ring.Key;
import dev.stator.ring.RingState;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The storage engine of one node: one RocksDB, one group commit, a pool for point reads and one for scans, and a {@link
 * Storage} per shard.
 *
 * <p>The engine has threads for commits, syncs, reads and saved rings. It never blocks a loop: a loop looks in memory
 * and queues writes, and the engine reports results by tasks on that loop.
 */
@ForReleasesWithout(Addition.INDEXES)
public final class RocksEngine implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RocksEngine.class);
    private static final long LOOP_WAIT_SECONDS = 10;
    private static final int SCAN_THREADS = 4;
    private static final int QUEUED_SCANS_MAX = 4096;

    private final DataDirectory directory;
    private final RocksDatabase database;
    private final Optional<String> damage;
    private final GroupCommit groupCommit;
    private final CommitCounters counters;
    private final PointReads.ReadCounters readCounters = new PointReads.ReadCounters(new LongAdder(), new LongAdder());
    private final ReadPool readPool;
    private final ReadPool scanPool;
    private final IndexBuilder indexBuilder;
    private final SpaceReclaimer space;
    private final BlobFiles blobs;
    private final BlobCheck blobCheck;
    private final ExecutorService ringSaver;
    private final Consumer<IOException> onFatal;
    private final boolean acknowledgesAfterSync;
    private final List<RocksStorage> storages = new CopyOnWriteArrayList<>();
    private boolean isClosed;

    private RocksEngine(
            DataDirectory directory,
            DiskDamage.Opened opened,
            CommitLog commitLog,
            RocksOptions options,
            Consumer<IOException> exit) {
        this.directory = directory;
        this.database = opened.database();
        this.damage = opened.damage();
        this.onFatal = failure -> exit.accept(DiskDamage.noted(directory, failure));
        this.acknowledgesAfterSync = directory.settings().durability() == Durability.FSYNC;
        this.counters = new CommitCounters();
        this.groupCommit = new GroupCommit(
                commitLog, options.groupBytesMax(), options.bufferedSyncDelay().toNanos(), counters, onFatal);
        this.readPool = new ReadPool(options.readThreads(), options.queuedReadsMax());
        this.scanPool = new ReadPool(SCAN_THREADS, QUEUED_SCANS_MAX);
        this.indexBuilder = new IndexBuilder(database.index(), database.scans(), partitions());
        this.blobCheck = new BlobCheck(database, directory);
        this.blobs = new BlobFiles(database, options, blobCheck);
        this.space = new SpaceReclaimer(database, options, blobs);
        this.ringSaver = Executors.newSingleThreadExecutor(Worker.daemons("rocks-ring"));
    }

    /**
     * Opens the database of a directory and replays its log. If it is damaged, the engine is empty and reports {@link
     * #lost}.
     *
     * @param onFatal called on a thread of the engine when a write or an fsync has failed and all later writes will
     *     fail, or when a read has met {@link DiskDamage}. The node then exits; after a restart it has all durable
     *     writes
     */
    public static RocksEngine open(DataDirectory directory, RocksOptions options, Consumer<IOException> onFatal)
            throws IOException {
        return open(directory, options, onFatal, RocksDatabase::log);
    }

    /** Opens the database with a commit log that a test wraps around the real one. */
    static RocksEngine open(
            DataDirectory directory,
            RocksOptions options,
            Consumer<IOException> onFatal,
            Function<RocksDatabase, CommitLog> commitLog)
            throws IOException {
        boolean isFsync = directory.settings().durability() == Durability.FSYNC;
        DiskDamage.Opened opened = DiskDamage.open(directory, options, isFsync);
        RocksEngine engine = new RocksEngine(directory, opened, commitLog.apply(opened.database()), options, onFatal);
        engine.groupCommit.start();
        engine.space.start();
        engine.blobs.start();
        return engine;
    }

    /**
     * Creates the storage of one shard. {@code loop} runs tasks one after another, and only its tasks call the storage.
     */
    public synchronized Storage storage(Executor loop) {
        if (isClosed) {
            throw new IllegalStateException(Storage.CLOSED);
        }
        RocksStorage storage = new RocksStorage(this, new ShardLoop(loop));
        storages.add(storage);
        return storage;
    }

    /** The number of commit groups in the database when it was opened (PROTOCOL rule 20). */
    public long groupsAtStart() {
        return database.log().atStart();
    }

    /** The number of commit groups that are on disk. Any thread. */
    public long syncedGroups() {
        return database.log().synced();
    }

    /** Describes missing groups that had reached the disk, or the damage that keeps the database closed. */
    public Optional<String> lost() {
        return damage.or(database.log()::lost);
    }

    /** Whether the database is damaged and closed, so that its content is unknown. */
    public boolean isDamaged() {
        return damage.isPresent();
    }

    /** A scan or the read of a note has failed. Unlike the read of one record, it has no repair. Any thread. */
    void readFailed(RocksDBException failure) {
        if (DiskDamage.isCauseOf(failure) && !database.toleratesDamage()) {
            onFatal.accept(new IOException("a read failed: " + failure.getMessage(), failure));
        }
    }

    /** The size of the writes that are not durable yet. Any thread. */
    public long queuedBytes() {
        return storages.stream().mapToLong(RocksStorage::queuedBytes).sum();
    }

    /** Any thread. */
    public RocksStatistics statistics() {
        return counters.statistics(queuedBytes());
    }

    /** How many single records the read threads have read, with their values. Any thread. */
    public long recordReads() {
        return readCounters.records().sum();
    }

    /** How often the read threads have read the metadata of a single record. Any thread. */
    public long metadataReads() {
        return readCounters.metadata().sum();
    }

    PointReads.ReadCounters readCounters() {
        return readCounters;
    }

    /** How long RocksDB has delayed or stopped writes, because flushes or compaction were behind. Any thread. */
    public long stallMicros() {
        return database.stallMicros();
    }

    /**
     * A numeric property of RocksDB, of the whole database, such as {@code rocksdb.block-cache-usage}, or of the
     * records alone, such as {@code rocksdb.estimate-num-keys}; empty if it does not exist. Any thread.
     */
    public OptionalLong property(String name) {
        return database.property(name);
    }

    /**
     * The sum of a property over records, hints, leaves and notes, such as {@code rocksdb.total-sst-files-size}. Any
     * thread.
     */
    public OptionalLong propertySum(String name) {
        return database.propertySum(name);
    }

    /**
     * Fails if the directory or files of the database were taken away from the running process, which could then
     * acknowledge writes that the next start would not find. Blocks. One thread at a time.
     */
    public void requireFiles() throws IOException {
        directory.requireInPlace();
        database.requireFiles();
    }

    /**
     * Finishes and syncs all queued writes, and frees the database. Storages refuse later calls. Blocks, so loops must
     * not call it. Close the directory afterwards.
     */
    @Override
    public void close() {
        synchronized (this) {
            if (isClosed) {
                return;
            }
            isClosed = true;
        }
        try {
            boolean isQuiet = closeStorages();
            readPool.close();
            scanPool.close();
            indexBuilder.close();
            groupCommit.close();
            database.endBackgroundWork();
            space.close();
            blobs.close();
            ringSaver.shutdown();
            while (!ringSaver.awaitTermination(1, TimeUnit.MINUTES)) {
                log.warn("still waiting for a ring to be saved path={}", directory);
            }
            if (isQuiet) {
                database.close();
            } else { // a call into a freed database would crash the process, and synced writes are safe without a close
                log.warn("an event loop does not respond, so the database is left open path={}", directory);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            log.warn("interrupted while closing, the database is left open path={}", directory);
        }
    }

    /**
     * Closes each storage on its own loop, so that no later call reaches the database; false if a loop does not
     * respond.
     */
    private boolean closeStorages() throws InterruptedException {
        CountDownLatch open = new CountDownLatch(storages.size());
        for (RocksStorage storage : storages) {
            storage.closeOnLoop(open::countDown);
        }
        return open.await(LOOP_WAIT_SECONDS, TimeUnit.SECONDS);
    }

    ShardBatch newBatch(ShardLoop loop, LongConsumer whenSettled) {
        return new ShardBatch(loop, acknowledgesAfterSync, whenSettled);
    }

    void submit(ShardBatch batch) {
        groupCommit.submit(batch);
    }

    RocksDatabase database() {
        return database;
    }

    /** About how many bytes the records of a span take, on disk and in memory. Any thread. */
    public long recordBytes(Span span) {
        return database.recordBytes(span);
    }

    /** What loops report deleted records to. */
    SpaceReclaimer space() {
        return space;
    }

    /** Takes a measurement of the disk: the fuller it is, the sooner the space of deleted records is freed. */
    public void disk(DiskUse use) {
        space.disk(use.share());
        blobs.disk(use);
        indexBuilder.disk(use.share());
    }

    /**
     * Lets the work that can wait yield to clients, and begins to index the records that an older release has written.
     */
    public void pace(BackgroundBudget budget) {
        blobs.yieldTo(budget);
        indexBuilder.start(budget);
    }

    /** @param repair gets, on a thread of the engine, each damaged record that holds collections back */
    public void repairBy(Consumer<Key> repair) {
        blobCheck.repairBy(repair);
    }

    /** The share of the ring whose records are indexed, 0 to 1. Any thread. */
    public double indexedShare() {
        return database.index().builtShare();
    }

    int partitions() {
        return directory.settings().partitions();
    }

    /** Scans have threads of their own, so that no client's read waits for one. */
    boolean scan(Runnable scan) {
        return scanPool.submit(scan);
    }

    BlobFiles blobs() {
        return blobs;
    }

    boolean read(Runnable read) {
        return readPool.submit(read);
    }

    /**
     * Saves the number of starts on the thread that saves rings. A failure ends the node, since the disk would forget
     * the counter of its generation.
     */
    public BootCounter bootCounter(Executor executor) {
        ShardLoop loop = new ShardLoop(executor);
        return (counter, durable) -> ringSaver.execute(() -> {
            try {
                directory.raiseBoots(counter);
            } catch (IOException e) {
                onFatal.accept(e);
                return;
            }
            loop.run(durable);
        });
    }

    /** Saves rings one after another on a thread of their own. A failure does not affect later rings. */
    void saveRing(RingState ring, ShardLoop loop, Progress progress) {
        ringSaver.execute(() -> {
            try {
                directory.saveRing(ring);
            } catch (IOException e) {
                loop.run(() -> progress.failed("the ring cannot be saved: " + e));
                return;
            }
            loop.run(() -> {
                progress.applied();
                progress.durable();
            });
        });
    }
}
