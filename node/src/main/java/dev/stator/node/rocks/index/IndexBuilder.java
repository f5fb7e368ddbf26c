package dev.stator.node.rocks.index;

import dev.stator.node.port.BackgroundBudget;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.rocks.encoding.Family;
import dev.stator.node.rocks.encoding.IndexEntry;
import dev.stator.node.rocks.encoding.IndexKey;
import dev.stator.node.rocks.encoding.QueuedWrite;
import dev.stator.node.rocks.threads.Worker;
import dev.stator.node.version.ByteSink;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Indexes the records that an older release has written, on a thread of its own and within the node's background
 * budget. It waits while the disk is almost full. Until it has passed a partition, requests read whole records there.
 */
@ForReleasesWithout(Addition.INDEXES)
public final class IndexBuilder {
    private static final Logger log = LoggerFactory.getLogger(IndexBuilder.class);
    private static final Storage.PageLimit PAGE = new Storage.PageLimit(256, 256 << 10);
    private static final int ENTRY_BYTES = 128;
    private static final double USED_SHARE_MAX = 0.8; // the index must not make a node refuse work
    private static final long FULL_PAUSE_MILLIS = 5_000;
    private static final long FAILED_PAUSE_MILLIS = 60_000;

    private final RecordIndex index;
    private final RecordScans scans;
    private final int partitions;
    private final CountDownLatch closing = new CountDownLatch(1);
    private @Nullable Key after;
    private @Nullable Thread thread;
    private volatile double usedShare;

    public IndexBuilder(RecordIndex index, RecordScans scans, int partitions) {
        this.index = index;
        this.scans = scans;
        this.partitions = partitions;
    }

    public synchronized void start(BackgroundBudget budget) {
        if (index.missingFrom().isPresent()) {
            thread = Worker.daemons("rocks-index").newThread(() -> build(budget));
            thread.start();
        }
    }

    /** Any thread. */
    public void disk(double share) {
        usedShare = share;
    }

    private void build(BackgroundBudget budget) {
        log.info("building the record indexes donePercent={}", (int) (100 * index.builtShare()));
        try {
            long pauseMillis = 0;
            while (!closing.await(pauseMillis, TimeUnit.MILLISECONDS)) {
                if (index.missingFrom().isEmpty()) {
                    log.info("the record indexes are complete");
                    return;
                }
                pauseMillis = usedShare >= USED_SHARE_MAX ? FULL_PAUSE_MILLIS : pauseAfterPage(budget);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private long pauseAfterPage(BackgroundBudget budget) {
        try {
            return budget.spend(addPage());
        } catch (RocksDBException e) {
            log.warn("the record indexes cannot be completed, so the node uses scans instead: {}", e.getMessage());
            return FAILED_PAUSE_MILLIS;
        }
    }

    /**
     * Indexes the next records, and returns their cost. An unreadable one gets no sum, so the parts of its leaf are
     * unknown.
     */
    public long addPage() throws RocksDBException {
        index.beginPage();
        try {
            Span rest = new Span(index.missingFrom().orElseThrow(), -1);
            Storage.Scan.Page page = scans.scan(Family.RECORDS, rest, after, PAGE);
            List<QueuedWrite.Encoded> entries = new ArrayList<>();
            for (Storage.Entry entry : page.entries()) {
                Key key = entry.key();
                if (!index.hasNamesUpTo(key.position())) {
                    entries.add(IndexKey.nameEntry(key, partitions));
                }
                byte[] indexed = entry.record() instanceof Storage.Lookup.Found found
                        ? IndexEntry.of(key, found.record(), new ByteSink(ENTRY_BYTES))
                        : IndexEntry.unreadable();
                entries.add(IndexKey.entry(key, indexed));
            }
            Key last = page.resumeAfter().orElse(null);
            if (index.addPage(entries, last == null ? OptionalLong.empty() : OptionalLong.of(last.position()))) {
                after = last;
            }
            return BackgroundBudget.cost(page.entries().size(), page.valueBytes());
        } finally {
            index.endPage();
        }
    }

    public synchronized void close() throws InterruptedException {
        closing.countDown();
        if (thread != null) {
            thread.join();
        }
    }
}
