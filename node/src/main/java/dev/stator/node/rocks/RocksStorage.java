package dev.stator.node.rocks;

import dev.stator.node.message.Arc;
import dev.stator.node.port.Change;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.rocks.commit.ShardBatch;
import dev.stator.node.rocks.database.RocksDatabase;
import dev.stator.node.rocks.encoding.Family;
import dev.stator.node.rocks.encoding.IndexEntry;
import dev.stator.node.rocks.encoding.IndexKey;
import dev.stator.node.rocks.encoding.LeafKey;
import dev.stator.node.rocks.encoding.NoteKey;
import dev.stator.node.rocks.encoding.QueuedWrite;
import dev.stator.node.rocks.encoding.RecordKey;
import dev.stator.node.rocks.space.SpaceReclaimer;
import dev.stator.node.rocks.threads.ShardLoop;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The storage of one shard, on top of the node's {@link RocksEngine}. All calls run on the shard's loop. All writes of
 * one turn of the loop go to the {@code commit.GroupCommit} as one batch, so the shards share a queue once per turn and
 * not once per write.
 */
final class RocksStorage implements Storage {
    private static final Logger log = LoggerFactory.getLogger(RocksStorage.class);
    private static final int LARGE_BYTES = 256 * 1024;
    private static final int LOOP_WAIT_MILLIS = 2_000; // the loop may have ended
    private static final int SINK_BYTES_MAX = 64 * 1024;

    private final RocksEngine engine;
    private final ShardLoop loop;
    private final PointReads reads;
    private final LongConsumer whenSettled = this::settled;
    private final AtomicLong queuedBytes = new AtomicLong(); // written by the loop only
    private ByteSink sink = new ByteSink(4 * 1024);
    private @Nullable ShardBatch gathering;
    private boolean isClosed;

    RocksStorage(RocksEngine engine, ShardLoop loop) {
        this.engine = engine;
        this.loop = loop;
        this.reads = new PointReads(engine.database(), engine.readCounters());
    }

    @Override
    public Lookup lookup(Table table, Key key) {
        return isClosed ? new Lookup.Failed(CLOSED) : reads.lookup(Family.of(table), key);
    }

    @Override
    public void read(Table table, Key key, Consumer<Lookup> then) {
        readFromDisk(engine::read, then, Lookup.Failed::new, () -> reads.read(Family.of(table), key));
    }

    @Override
    public Lookup lookupMetadata(Key key) {
        return isClosed ? new Lookup.Failed(CLOSED) : reads.lookupMetadata(key);
    }

    @Override
    public void readMetadata(Key key, Consumer<Lookup> then) {
        DiskRead<Lookup> read =
                reads.usesIndex() ? () -> reads.readMetadata(key) : () -> reads.read(Family.RECORDS, key);
        readFromDisk(engine::read, answer -> then.accept(reads.noted(answer)), Lookup.Failed::new, read);
    }

    @Override
    public void scan(Table table, Span span, @Nullable Key after, PageLimit limit, Consumer<Scan> then) {
        readFromDisk(
                engine::scan,
                then,
                Scan.Failed::new,
                () -> engine.database().scans().scan(Family.of(table), span, after, limit));
    }

    @Override
    public void scanRecords(Span span, Wanted wanted, @Nullable Key after, PageLimit limit, Consumer<Scan> then) {
        RocksDatabase database = engine.database();
        DiskRead<Scan> read = wanted.prefix().isPresent()
                ? () -> database.prefixes().page(span, wanted, after, limit)
                : () -> database.scans().records(span, wanted, after, limit);
        readFromDisk(engine::scan, then, Scan.Failed::new, read);
    }

    @Override
    public void readParts(Arc arc, Consumer<Leaves> then) {
        readFromDisk(
                engine::scan,
                then,
                Leaves.Failed::new,
                () -> engine.database().scans().parts(arc));
    }

    @Override
    public void readLeaves(int partition, Consumer<Leaves> then) {
        readFromDisk(
                engine::read,
                then,
                Leaves.Failed::new,
                () -> new Leaves.Found(engine.database().scans().leaves(partition)));
    }

    @Override
    public void readNote(String name, Consumer<Note> then) {
        readFromDisk(
                engine::read,
                then,
                Note.Failed::new,
                () -> new Note.Found(Optional.ofNullable(engine.database().get(Family.NOTES, NoteKey.of(name)))));
    }

    /** A read from disk, on a read thread. */
    private interface DiskRead<T> {
        T now() throws RocksDBException;
    }

    private <T> void readFromDisk(
            Predicate<Runnable> pool, Consumer<T> then, Function<String, T> failed, DiskRead<T> read) {
        if (isClosed) {
            loop.run(() -> then.accept(failed.apply(CLOSED)));
            return;
        }
        boolean isQueued = pool.test(() -> {
            T answer;
            try {
                answer = read.now();
            } catch (RocksDBException e) {
                engine.readFailed(e);
                answer = failed.apply("read error: " + e.getMessage());
            }
            answer(then, answer);
        });
        if (!isQueued) {
            loop.run(() -> then.accept(failed.apply("busy")));
        }
    }

    /**
     * Passes an answer to the loop. After a large one, the read thread waits for the loop, so that reads cannot fill
     * the heap.
     */
    private <T> void answer(Consumer<T> then, T answer) {
        if (!isLarge(answer)) {
            loop.run(() -> then.accept(answer));
            return;
        }
        CountDownLatch seen = new CountDownLatch(1);
        boolean runs = loop.run(() -> {
            then.accept(answer);
            seen.countDown();
        });
        try {
            if (runs && !seen.await(LOOP_WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
                log.debug("a loop has not taken a large record in time");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isLarge(Object answer) {
        return answer instanceof Lookup.Found found && found.record().state().valueBytes() >= LARGE_BYTES;
    }

    @Override
    public void write(List<Change> batch, Progress progress) {
        gather(encoded(batch, progress));
    }

    private QueuedWrite encoded(List<Change> batch, Progress progress) {
        List<QueuedWrite.Encoded> changes = new ArrayList<>(batch.size() + 2);
        for (Change change : batch) {
            if (change instanceof Change.DropPartition drop) {
                Span span = drop.span();
                changes.add(SpaceReclaimer.noteOfDrop(span));
                changes.add(QueuedWrite.Encoded.dropping(
                        Family.RECORDS, RecordKey.before(span.first()), RecordKey.after(span.last())));
                changes.add(QueuedWrite.Encoded.dropping(
                        Family.LEAVES, LeafKey.first(drop.partition()), LeafKey.first(drop.partition() + 1)));
            } else {
                changes.add(encoded(change));
            }
            index(change, changes);
        }
        return new QueuedWrite(changes, progress);
    }

    private void index(Change change, List<QueuedWrite.Encoded> changes) {
        if (change instanceof Change.Put put && put.table() == Table.RECORDS) {
            sink = sink.emptied(SINK_BYTES_MAX);
            changes.add(IndexKey.entry(put.key(), IndexEntry.of(put.key(), put.record(), sink)));
            if (put.mayBeNew()) {
                changes.add(IndexKey.nameEntry(put.key(), engine.partitions()));
            }
        } else if (change instanceof Change.Drop drop && drop.table() == Table.RECORDS) {
            changes.addAll(IndexKey.dropping(drop.key(), engine.partitions()));
        } else if (change instanceof Change.DropPartition drop) {
            changes.addAll(IndexKey.dropping(drop));
        }
    }

    private QueuedWrite.Encoded encoded(Change change) {
        return switch (change) {
            case Change.Put put -> {
                byte[] key = RecordKey.of(put.key());
                yield new QueuedWrite.Encoded(Family.of(put.table()), key, encoded(put.record()));
            }
            case Change.PutLeaf leaf ->
                new QueuedWrite.Encoded(Family.LEAVES, LeafKey.of(leaf.leaf()), LeafKey.encoded(leaf.sum()));
            case Change.Drop drop -> {
                byte[] key = RecordKey.of(drop.key());
                yield new QueuedWrite.Encoded(Family.of(drop.table()), key, null);
            }
            case Change.PutNote note -> new QueuedWrite.Encoded(Family.NOTES, NoteKey.of(note.name()), note.value());
            default -> throw new IllegalStateException("no such change: " + change);
        };
    }

    /** Encodes a record. Small records share one sink, which saves an array for each. */
    private byte[] encoded(StoredRecord record) {
        if (record.state().valueBytes() >= SINK_BYTES_MAX) {
            return record.encoded();
        }
        sink = sink.emptied(SINK_BYTES_MAX);
        return record.encoded(sink);
    }

    @Override
    public void deleted(Table table, Key key, long bytes) {
        engine.space().deleted(table, key, bytes);
    }

    @Override
    public void sync(Progress progress) {
        gather(QueuedWrite.syncOnly(progress));
    }

    private void gather(QueuedWrite write) {
        if (isClosed) {
            loop.run(() -> write.progress().failed(CLOSED));
            return;
        }
        ShardBatch batch = gathering;
        if (batch == null) {
            batch = engine.newBatch(loop, whenSettled);
            gathering = batch;
            loop.run(this::submitBatch);
        }
        batch.add(write);
        queuedBytes.lazySet(queuedBytes.get() + write.bytes());
    }

    private void submitBatch() {
        ShardBatch batch = gathering;
        if (batch != null) {
            gathering = null;
            engine.submit(batch);
        }
    }

    private void settled(long bytes) {
        queuedBytes.lazySet(queuedBytes.get() - bytes);
    }

    @Override
    public void saveRing(RingState ring, Progress progress) {
        if (isClosed) {
            loop.run(() -> progress.failed(CLOSED));
        } else {
            engine.saveRing(ring, loop, progress);
        }
    }

    /** Any thread. */
    long queuedBytes() {
        return queuedBytes.get();
    }

    /** Submits the gathered writes, refuses all later calls, and then runs {@code then}. Any thread. */
    void closeOnLoop(Runnable then) {
        boolean runs = loop.run(() -> {
            submitBatch();
            isClosed = true;
            then.run();
        });
        if (!runs) { // the loop has ended, and makes no more calls
            then.run();
        }
    }
}
