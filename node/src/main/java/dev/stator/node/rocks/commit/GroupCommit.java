package dev.stator.node.rocks.commit;

import dev.stator.node.port.Storage;
import dev.stator.node.rocks.threads.Worker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes the writes of all shards durable with one batch and one fsync (PROTOCOL §2). Each shard's {@code RocksStorage}
 * queues its writes here once per turn of its loop, and a pipeline of two threads takes them to the disk:
 *
 * <ol>
 *   <li>Loops add their batches to one queue, without a lock, and wake the commit thread if it sleeps.
 *   <li>The commit thread takes the queue, up to {@code groupBytesMax}, applies it as one group without sync, reports
 *       "applied" to the loops, and passes the group on.
 *   <li>The sync thread takes all applied groups, runs one fsync for them while the commit thread applies the next
 *       group, and reports "durable" to the loops. With durability BUFFERED the fsync may come later by {@code
 *       syncDelayNanos}.
 * </ol>
 *
 * <p>An fsync costs about as much CPU as ten writes, and without a pause between two of them the writers fall into two
 * halves that wait for each other: {@link SyncPace} makes that pause.
 *
 * <p><b>After the first failure of a write or an fsync, all pending and later writes fail</b>, and {@code onFatal} is
 * called once, on the thread of the failure. A failed fsync is never repeated: the operating system may have dropped
 * the pages, and would report success.
 */
public final class GroupCommit {
    /** With durability BUFFERED, so many times {@code groupBytesMax} may be unsynced before the delay is over. */
    private static final int LAZY_GROUPS_MAX = 4;

    private final CommitLog log;
    private final long groupBytesMax;
    private final long syncDelayNanos;
    private final CommitCounters counters;
    private final Consumer<IOException> onFatal;

    private final Queue<ShardBatch> queued = new ConcurrentLinkedQueue<>();
    private final Queue<List<ShardBatch>> applied = new ConcurrentLinkedQueue<>();
    private final Worker committer = new Worker("rocks-commit", this::commitUntilClosed);
    private final Worker syncer = new Worker("rocks-sync", this::syncUntilClosed);
    private final SyncPace pace = new SyncPace();
    private final AtomicReference<@Nullable String> failure = new AtomicReference<>();
    private long unannouncedBytes; // applied since the commit thread last woke the sync thread
    private volatile boolean isSyncPlanned; // the sync thread wakes by itself, and then takes all applied groups
    private volatile boolean isClosing;
    private volatile boolean isCommitEnded;

    public GroupCommit(
            CommitLog log,
            long groupBytesMax,
            long syncDelayNanos,
            CommitCounters counters,
            Consumer<IOException> onFatal) {
        this.log = log;
        this.groupBytesMax = groupBytesMax;
        this.syncDelayNanos = syncDelayNanos;
        this.counters = counters;
        this.onFatal = onFatal;
    }

    public void start() {
        committer.start();
        syncer.start();
    }

    /** Any thread; never blocks. */
    public void submit(ShardBatch batch) {
        queued.add(batch);
        committer.wake();
        if (isCommitEnded) {
            failQueued(Storage.CLOSED);
        }
    }

    /** Commits and syncs all submitted writes, and ends both threads. Blocks. */
    public void close() throws InterruptedException {
        isClosing = true;
        committer.wake();
        committer.join();
        syncer.wake();
        syncer.join();
    }

    private void commitUntilClosed() {
        try {
            boolean isLast;
            do {
                isLast = isClosing; // read before the queue: writes from before close() are still committed
                List<ShardBatch> group = nextGroup();
                while (!group.isEmpty()) {
                    commit(group);
                    group = nextGroup();
                }
                if (!isLast) {
                    committer.sleepUnless(() -> !queued.isEmpty() || isClosing);
                }
            } while (!isLast);
        } catch (RuntimeException
                | Error e) { // a bug, or a full heap: without a report all writers would wait for ever
            fail("the commit thread exited", e);
            throw e;
        } finally {
            isCommitEnded = true;
            String failed = failure.get();
            failQueued(failed == null ? Storage.CLOSED : failed);
        }
    }

    private List<ShardBatch> nextGroup() {
        List<ShardBatch> group = new ArrayList<>();
        long bytes = 0;
        ShardBatch next;
        while (bytes < groupBytesMax && (next = queued.poll()) != null) {
            bytes += next.bytes();
            join(group, next);
        }
        return group;
    }

    private static void join(List<ShardBatch> group, ShardBatch next) {
        for (ShardBatch batch : group) { // at most one per shard
            if (batch.isOfSameShard(next)) {
                batch.absorb(next);
                return;
            }
        }
        group.add(next);
    }

    private void commit(List<ShardBatch> group) {
        String failed = failure.get();
        if (failed == null) {
            try {
                log.apply(group);
                counters.applied(group);
            } catch (IOException e) {
                failed = fail("a write failed", e);
            }
        }
        if (failed != null) {
            failAll(group, failed);
            return;
        }
        group.forEach(ShardBatch::applied);
        applied.add(group);
        for (ShardBatch batch : group) {
            unannouncedBytes += batch.bytes();
        }
        if (!isSyncPlanned || unannouncedBytes >= groupBytesMax || isUrgent(group)) {
            unannouncedBytes = 0;
            syncer.wake();
        }
    }

    private void syncUntilClosed() {
        try {
            List<ShardBatch> unsynced = new ArrayList<>();
            long since = 0;
            boolean isLast;
            do {
                isLast = isCommitEnded; // read before the queue
                if (unsynced.isEmpty()) {
                    since = System.nanoTime();
                }
                takeApplied(unsynced);
                long left = isLast || isUrgent(unsynced) ? 0 : syncDelayNanos - (System.nanoTime() - since);
                if (unsynced.isEmpty()) {
                    if (!isLast) {
                        syncer.sleepUnless(this::hasApplied);
                    }
                } else if (left > 0) {
                    isSyncPlanned = true;
                    syncer.sleepUnless(this::hasApplied, left);
                    isSyncPlanned = false;
                } else {
                    if (isShared(unsynced)) {
                        pace.await();
                        takeApplied(unsynced);
                    }
                    sync(unsynced);
                    unsynced.clear();
                }
            } while (!isLast);
        } catch (RuntimeException | Error e) {
            fail("the sync thread exited", e);
            throw e;
        }
    }

    private boolean hasApplied() {
        return !applied.isEmpty() || isCommitEnded;
    }

    private void takeApplied(List<ShardBatch> unsynced) {
        List<ShardBatch> group;
        while ((group = applied.poll()) != null) {
            unsynced.addAll(group);
        }
    }

    private boolean isUrgent(List<ShardBatch> unsynced) {
        long bytes = 0;
        for (ShardBatch batch : unsynced) {
            bytes += batch.bytes();
            if (batch.isSyncUrgent()) {
                return true;
            }
        }
        return bytes >= LAZY_GROUPS_MAX * groupBytesMax;
    }

    /**
     * Whether several writes wait: a pause then brings more of them into the fsync. A single write would only lose
     * time.
     */
    private static boolean isShared(List<ShardBatch> unsynced) {
        return unsynced.size() > 1 || unsynced.get(0).hasSeveralWaiting();
    }

    private void sync(List<ShardBatch> unsynced) {
        String failed = failure.get();
        if (failed == null) {
            long begin = System.nanoTime();
            try {
                log.sync();
                long end = System.nanoTime();
                pace.synced(begin, end);
                counters.synced(end - begin);
            } catch (IOException e) {
                failed = fail("an fsync failed", e);
            }
        }
        if (failed != null) {
            failAll(unsynced, failed);
        } else {
            unsynced.forEach(ShardBatch::durable);
        }
    }

    private String fail(String what, Throwable cause) {
        String reason = what + ": " + cause.getMessage();
        String earlier = failure.compareAndExchange(null, reason);
        if (earlier != null) {
            return earlier;
        }
        onFatal.accept(new IOException(reason, cause));
        return reason;
    }

    private static void failAll(List<ShardBatch> batches, String reason) {
        for (ShardBatch batch : batches) {
            batch.failed(reason);
        }
    }

    private void failQueued(String reason) {
        ShardBatch batch;
        while ((batch = queued.poll()) != null) {
            batch.failed(reason);
        }
    }
}
