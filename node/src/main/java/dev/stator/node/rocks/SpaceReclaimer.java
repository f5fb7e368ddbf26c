package dev.stator.node.rocks;

import dev.stator.node.kernel.DiskThresholds;
import dev.stator.node.port.Span;
import dev.stator.node.port.Table;
import dev.stator.ring.Key;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the disk space of deleted records while the node runs. RocksDB frees it by compaction, which it begins where
 * much is written, and a full disk takes few writes:
 *
 * <ol>
 *   <li>The batch that drops a partition has a note with its span. The span is compacted soon, and the note deleted.
 *   <li>Loops count the deleted bytes in each of the {@value #STRETCHES} stretches of the ring, and in the hints. A
 *       note keeps the counts over restarts.
 *   <li>While the disk fills up, the stretch with the largest deleted share is compacted, if that is a fifth. So a
 *       freed byte costs about five rewritten ones at most. A node that refuses work takes a fiftieth too.
 *   <li>One stretch is compacted after another, since compaction writes what is left before it deletes the old tables.
 *   <li>After each, compaction rests for {@value #REST} times as long as it worked, unless the node refuses work.
 * </ol>
 *
 * The counts are too high by what RocksDB has freed by itself. Files are never deleted by range: a dropped partition
 * may have come back meanwhile.
 */
final class SpaceReclaimer {
    private static final Logger log = LoggerFactory.getLogger(SpaceReclaimer.class);

    /** As many as the first byte of a {@link RecordKey} has values. */
    private static final int STRETCHES = 256;

    /** Stands for all hints. */
    private static final int HINTS = STRETCHES;

    private static final String DROPPED_NOTES = "space.dropped.";
    private static final byte[] DELETED_NOTE = NoteKey.of("space.deleted");

    /** A restart may forget this many deleted bytes. */
    private static final long UNSAVED_BYTES_MAX = 1 << 20;

    private static final double DELETED_SHARE_FILLING = 0.2;
    private static final double DELETED_SHARE_REFUSING = 0.02;
    private static final int REST = 9;
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final RocksDatabase database;
    private final AtomicLongArray deletedBytes = new AtomicLongArray(HINTS + 1);
    private final long[] savedBytes = new long[HINTS + 1];
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Worker.daemons("rocks-space"));
    private volatile double usedShare;

    SpaceReclaimer(RocksDatabase database) {
        this.database = database;
    }

    void start() {
        loadCounts();
        runAfter(LOOK_NANOS);
    }

    private synchronized void loadCounts() {
        try {
            byte[] note = database.get(Family.NOTES, DELETED_NOTE);
            if (note != null && note.length == savedBytes.length * Long.BYTES) {
                ByteBuffer.wrap(note).asLongBuffer().get(savedBytes);
                for (int stretch = 0; stretch <= HINTS; stretch++) {
                    deletedBytes.addAndGet(stretch, savedBytes[stretch]);
                }
            }
        } catch (RocksDBException e) {
            log.warn("the counts of deleted bytes cannot be read, and begin at zero: {}", e.getMessage());
        }
    }

    private void runAfter(long nanos) {
        if (!thread.isShutdown()) {
            thread.schedule(this::run, nanos, TimeUnit.NANOSECONDS);
        }
    }

    private void run() {
        long begun = System.nanoTime();
        boolean hasWorked = reclaimNext();
        long rest = usedShare < DiskThresholds.SCARCE_SHARE ? REST * (System.nanoTime() - begun) : 0;
        saveCounts();
        runAfter(hasWorked ? rest : LOOK_NANOS);
    }

    /** An applied write has deleted a record, or its values. Any thread. */
    void deleted(Table table, Key key, long bytes) {
        deletedBytes.addAndGet(table == Table.HINTS ? HINTS : key.partition(STRETCHES), bytes);
    }

    /** The note for the batch that drops a span. Its name is new, since the span may be under compaction already. */
    static QueuedWrite.Encoded noteOfDrop(Span span) {
        UUID name = new UUID(span.first(), ThreadLocalRandom.current().nextLong());
        byte[] value = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(span.first())
                .putLong(span.last())
                .array();
        return new QueuedWrite.Encoded(Family.NOTES, NoteKey.of(DROPPED_NOTES + name), value);
    }

    /** Any thread. */
    void disk(double share) {
        usedShare = share;
    }

    /** Compacts one span or stretch; false if none is due. Blocks, for minutes on a large disk. */
    synchronized boolean reclaimNext() {
        try {
            return reclaimDropped() || usedShare >= DiskThresholds.FILLING_SHARE && reclaimDeleted();
        } catch (RocksDBException e) {
            if (!thread.isShutdown()) {
                log.warn("the space of deleted records cannot be freed yet: {}", e.getMessage());
            }
            return false;
        }
    }

    private boolean reclaimDropped() throws RocksDBException {
        byte[] name = database.firstNote(NoteKey.of(DROPPED_NOTES));
        byte[] note = name == null ? null : database.get(Family.NOTES, name);
        if (name == null || note == null) {
            return false;
        }
        ByteBuffer positions = ByteBuffer.wrap(note);
        compact(new Span(positions.getLong(), positions.getLong()));
        database.writeNote(name, null);
        return true;
    }

    private boolean reclaimDeleted() throws RocksDBException {
        int best = -1;
        double bestShare = usedShare < DiskThresholds.SCARCE_SHARE ? DELETED_SHARE_FILLING : DELETED_SHARE_REFUSING;
        for (int stretch = 0; stretch <= HINTS; stretch++) {
            long deleted = deletedBytes.get(stretch);
            double share = deleted == 0 ? 0 : (double) deleted / Math.max(1, storedBytes(stretch));
            if (share >= bestShare) {
                best = stretch;
                bestShare = share;
            }
        }
        if (best < 0) {
            return false;
        }
        long deleted = deletedBytes.get(best); // what is deleted from now on is compacted another time
        if (best == HINTS) {
            database.compact(Family.HINTS, null, null);
        } else {
            compact(Span.of(best, STRETCHES));
        }
        deletedBytes.addAndGet(best, -deleted);
        return true;
    }

    private long storedBytes(int stretch) throws RocksDBException {
        return stretch == HINTS ? database.hintBytes() : database.recordBytes(Span.of(stretch, STRETCHES));
    }

    /** The metadata is the smaller part, and waits for RocksDB's own compaction while the disk has room. */
    private void compact(Span span) throws RocksDBException {
        database.compact(Family.RECORDS, RecordKey.before(span.first()), RecordKey.after(span.last()));
        if (usedShare >= DiskThresholds.FILLING_SHARE) {
            database.compact(Family.NOTES, IndexKey.before(span.first()), IndexKey.after(span.last()));
        }
    }

    private synchronized void saveCounts() {
        long[] counts = new long[savedBytes.length];
        long unsaved = 0;
        for (int stretch = 0; stretch <= HINTS; stretch++) {
            counts[stretch] = deletedBytes.get(stretch);
            unsaved += Math.abs(counts[stretch] - savedBytes[stretch]);
        }
        if (unsaved <= UNSAVED_BYTES_MAX) {
            return;
        }
        ByteBuffer note = ByteBuffer.allocate(counts.length * Long.BYTES);
        note.asLongBuffer().put(counts);
        try {
            database.writeNote(DELETED_NOTE, note.array());
            System.arraycopy(counts, 0, savedBytes, 0, counts.length);
        } catch (RocksDBException e) {
            log.warn("the counts of deleted bytes cannot be saved: {}", e.getMessage());
        }
    }

    /** Ends a running compaction, and saves the counts. */
    void close() throws InterruptedException {
        thread.shutdownNow(); // shutdown would wait for the next turn
        database.endCompaction();
        while (!thread.awaitTermination(1, TimeUnit.MINUTES)) {
            log.warn("still waiting for a compaction to end");
        }
        saveCounts();
    }
}
