package dev.stator.node.rocks.space;

import dev.stator.node.kernel.DiskThresholds;
import dev.stator.node.port.Span;
import dev.stator.node.port.Table;
import dev.stator.node.rocks.database.RocksDatabase;
import dev.stator.node.rocks.database.RocksOptions;
import dev.stator.node.rocks.encoding.Family;
import dev.stator.node.rocks.encoding.IndexKey;
import dev.stator.node.rocks.encoding.NoteKey;
import dev.stator.node.rocks.encoding.QueuedWrite;
import dev.stator.node.rocks.threads.Worker;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the disk space of deleted records. RocksDB frees it by compaction, which it begins where many bytes are
 * written, and a tombstone has few:
 *
 * <ol>
 *   <li>The batch that drops a partition has a note with its span. The span is compacted soon, and the note deleted.
 *   <li>Loops count the deleted bytes in each of the {@value #STRETCHES} stretches of the ring, and in the hints. A
 *       note keeps the counts over restarts.
 *   <li>The span with the largest deleted share is compacted, if that is a third. So a freed byte costs two rewritten
 *       ones at most. A filling disk takes a fifth too, and a node that refuses work a fiftieth.
 *   <li>A span has many tables, since its compaction rewrites those at its ends too. On a filling disk it is one
 *       stretch, since compaction writes what is left before it deletes the old tables.
 *   <li>Tables in which an older release has kept large values are compacted too, which moves these to blob files. An
 *       overwrite of such a value adds only a key to the tables, and so would cause no compaction either.
 *   <li>After each, compaction rests for {@value #REST} times as long as it worked, unless the node refuses work.
 * </ol>
 *
 * The counts are too high by what RocksDB has freed by itself. Files are never deleted by range: a dropped partition
 * may have come back meanwhile.
 */
@ForReleasesWithout(Addition.BLOBS_AT_ANY_SIZE)
public final class SpaceReclaimer {
    private static final Logger log = LoggerFactory.getLogger(SpaceReclaimer.class);

    /** As many as the first byte of a {@code encoding.RecordKey} has values. */
    private static final int STRETCHES = 256;

    /** Stands for all hints. */
    private static final int HINTS = STRETCHES;

    private static final String DROPPED_NOTES = "space.dropped.";
    private static final byte[] DELETED_NOTE = NoteKey.of("space.deleted");

    /** A restart may forget this many deleted bytes. */
    private static final long UNSAVED_BYTES_MAX = 1 << 20;

    private static final double DELETED_SHARE = 1.0 / 3;
    private static final double DELETED_SHARE_FILLING = 0.2;
    private static final double DELETED_SHARE_REFUSING = 0.02;
    private static final int REST = 9;
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final RocksDatabase database;
    private final RocksOptions options;
    private final BlobFiles blobs;
    private final AtomicLongArray deletedBytes = new AtomicLongArray(HINTS + 1);
    private final long[] savedBytes = new long[HINTS + 1];
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Worker.daemons("rocks-space"));
    private int convertedStretches;
    private volatile double usedShare;

    public SpaceReclaimer(RocksDatabase database, RocksOptions options, BlobFiles blobs) {
        this.database = database;
        this.options = options;
        this.blobs = blobs;
    }

    public void start() {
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
        runAfter(hasWorked ? rest : rest + LOOK_NANOS);
    }

    /** An applied write has deleted a record, or its values. Any thread. */
    public void deleted(Table table, Key key, long bytes) {
        deletedBytes.addAndGet(table == Table.HINTS ? HINTS : key.partition(STRETCHES), bytes);
    }

    /** The note for the batch that drops a span. Its name is new, since the span may be under compaction already. */
    public static QueuedWrite.Encoded noteOfDrop(Span span) {
        UUID name = new UUID(span.first(), ThreadLocalRandom.current().nextLong());
        byte[] value = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(span.first())
                .putLong(span.last())
                .array();
        return new QueuedWrite.Encoded(Family.NOTES, NoteKey.of(DROPPED_NOTES + name), value);
    }

    /** Any thread. */
    public void disk(double share) {
        usedShare = share;
    }

    /** Compacts one span, or the hints; false if nothing is due. Blocks, for minutes on a large disk. */
    public synchronized boolean reclaimNext() {
        try {
            return reclaimDropped() || reclaimDeleted() || convertTables();
        } catch (RocksDBException e) {
            if (!database.isEnding()) {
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
        Span span = new Span(positions.getLong(), positions.getLong());
        database.compactRecords(span);
        if (isFilling()) { // one partition's metadata is a small part of a table
            compactMetadata(span);
        }
        blobs.partitionDropped();
        database.writeNote(name, null);
        return true;
    }

    private boolean reclaimDeleted() throws RocksDBException {
        int spans = isFilling() ? STRETCHES : options.compactionsFor(database.number("live-sst-files-size"));
        int width = STRETCHES / Math.min(spans, STRETCHES);
        int best = -1;
        double bestShare = deletedShareMin();
        for (int first = 0; first <= HINTS; first += width) {
            double share = deletedShare(first, width);
            if (share >= bestShare) {
                best = first;
                bestShare = share;
            }
        }
        if (best < 0) {
            return false;
        }
        long[] deleted = counts(best, width); // what is deleted from now on is compacted another time
        if (best == HINTS) {
            database.compact(Family.HINTS, null, null);
        } else {
            database.flush(); // of all families, which frees the log too
            database.compactRecords(span(best, width));
            compactMetadata(span(best, width));
        }
        for (int i = 0; i < deleted.length; i++) {
            deletedBytes.addAndGet(best + i, -deleted[i]);
        }
        return true;
    }

    private double deletedShareMin() {
        if (usedShare >= DiskThresholds.SCARCE_SHARE) {
            return DELETED_SHARE_REFUSING;
        }
        return isFilling() ? DELETED_SHARE_FILLING : DELETED_SHARE;
    }

    /** While the disk has room, less than a write buffer counts as one: RocksDB would not even have flushed it. */
    private double deletedShare(int first, int width) throws RocksDBException {
        long deleted = LongStream.of(counts(first, width)).sum();
        if (deleted == 0) {
            return 0;
        }
        long stored = first == HINTS ? database.hintBytes() : database.recordBytes(span(first, width));
        return (double) deleted / Math.max(isFilling() ? 1 : options.writeBufferBytes(), stored);
    }

    private long[] counts(int first, int width) {
        return IntStream.range(first, Math.min(first + width, HINTS + 1))
                .mapToLong(deletedBytes::get)
                .toArray();
    }

    private static Span span(int first, int width) {
        return Span.of(first / width, STRETCHES / width);
    }

    private void compactMetadata(Span span) throws RocksDBException {
        database.compact(Family.NOTES, IndexKey.before(span.first()), IndexKey.after(span.last()));
    }

    /** A blob takes a little more space than a value in a table, so a filling disk waits. */
    private boolean convertTables() throws RocksDBException {
        if (convertedStretches == STRETCHES || isFilling()) {
            return false;
        }
        int next = database.tablesWithLargeValues()
                .mapToInt(firstKey -> Math.max(convertedStretches, Byte.toUnsignedInt(firstKey[0])))
                .min()
                .orElse(STRETCHES);
        convertedStretches = Math.min(next + 1, STRETCHES);
        if (next < STRETCHES) {
            database.compactRecords(Span.of(next, STRETCHES));
        }
        return next < STRETCHES;
    }

    private boolean isFilling() {
        return usedShare >= DiskThresholds.FILLING_SHARE;
    }

    private synchronized void saveCounts() {
        long[] counts = counts(0, HINTS + 1);
        long unsaved = 0;
        for (int stretch = 0; stretch <= HINTS; stretch++) {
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

    /** Saves the counts. It waits for a running compaction, so {@link RocksDatabase#endBackgroundWork} comes first. */
    public void close() throws InterruptedException {
        thread.shutdownNow(); // shutdown would wait for the next turn
        while (!thread.awaitTermination(1, TimeUnit.MINUTES)) {
            log.warn("still waiting for a compaction to end");
        }
        saveCounts();
    }
}
