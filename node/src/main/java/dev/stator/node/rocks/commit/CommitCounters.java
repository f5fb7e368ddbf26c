package dev.stator.node.rocks.commit;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the work of group commit since the start. Its two threads count, any thread reads. */
public final class CommitCounters {
    private final AtomicLong groups = new AtomicLong();
    private final AtomicLong writes = new AtomicLong();
    private final AtomicLong syncs = new AtomicLong();
    private final AtomicLong syncNanos = new AtomicLong();

    void applied(List<ShardBatch> group) {
        groups.incrementAndGet();
        for (ShardBatch batch : group) {
            writes.addAndGet(batch.writes().size());
        }
    }

    void synced(long nanos) {
        syncs.incrementAndGet();
        syncNanos.addAndGet(nanos);
    }

    public RocksStatistics statistics(long queuedBytes) {
        return new RocksStatistics(groups.get(), writes.get(), syncs.get(), syncNanos.get(), queuedBytes);
    }
}
