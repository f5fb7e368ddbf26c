package dev.stator.node.record;

import dev.stator.node.port.Change;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.port.Telemetry;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The read-modify-write of one shard's keys, over the node's {@link Storage} (PROTOCOL rule 4). The coordinator and the
 * replica call it on the shard's loop. A write is <i>pending</i> at first, <i>applied</i> once the database shows it,
 * and <i>durable</i> after the fsync of its {@code GroupCommit}:
 *
 * <ol>
 *   <li>{@link #read} gives the newest applied record, never one whose batch is not applied yet.
 *   <li>{@link #take} gives the newest record of all, including pending ones, to a taker that changes it before it
 *       returns. While a record is read for a taker, later takers of that key wait. So no two takers start from the
 *       same state.
 *   <li>{@link #write} makes a pending record. Takers see it at once, and readers once it is applied.
 *   <li>{@link #takeRun} reads the records of neighbouring keys for their takers by one scan.
 *   <li>{@link #dropPartition} makes all records of a partition absent at once, for takers and readers, including
 *       records whose batches are not applied yet.
 * </ol>
 *
 * If a batch fails, the disk fails all later ones too, so every state built on it fails with it. Takers then get errors
 * until the process has restarted with a new incarnation.
 */
public final class Records {
    public static final long LARGE_BYTES = 16 * 1024;

    private static final class Pending {
        private StoredRecord newest;
        private int unapplied;
        private boolean delaysReads;

        Pending(StoredRecord newest) {
            this.newest = newest;
        }
    }

    /** @param needsBytes false if the metadata is enough */
    private record Taker(RecordReader reader, boolean needsBytes) {}

    private final Storage storage;
    private final Table table;
    private final Telemetry telemetry;
    private final RecordCache cache;
    private final DiskReads disk;
    private final RecordCompanion companion;
    private final Map<Key, Pending> pending = new HashMap<>();
    private final Map<Key, List<Taker>> waiting = new HashMap<>();
    private final List<Span> dropping = new ArrayList<>(0); // the disk still has their records, which are gone already
    private final List<ScannedArc> scans = new ArrayList<>(0); // under way, or in use by takers
    private @Nullable ScannedArc run; // while its takers run
    private long writes;
    private long durableWrites;
    private long drops; // a record read for a taker before the last drop may be gone
    private @Nullable Key takenKey; // of the taker that ran last
    private @Nullable StoredRecord taken = StoredRecord.ABSENT; // null: it is damaged
    private @Nullable Key watchedKey; // null once it is written
    private Consumer<Key> damageReport = key -> {};
    private @Nullable String broken;

    /** @param cacheBytes about how much heap the cache may take */
    public Records(Storage storage, Table table, Telemetry telemetry, long cacheBytes, RecordCompanion companion) {
        this.storage = storage;
        this.table = table;
        this.telemetry = telemetry;
        this.cache = new RecordCache(cacheBytes);
        this.companion = companion;
        this.disk = new DiskReads(storage, table, telemetry, key -> damageReport.accept(key), this::rewriteMetadata);
    }

    /** {@code to} learns the keys of damaged records. */
    public void reportDamage(Consumer<Key> to) {
        damageReport = to;
    }

    void eachPending(BiConsumer<Key, StoredRecord> to) {
        pending.forEach((key, one) -> to.accept(key, one.newest));
    }

    /** The newest applied record, whole, if it is found in memory. A read can answer with it at once. */
    public @Nullable StoredRecord readNow(Key key) {
        return inMemory(key, true);
    }

    private @Nullable StoredRecord inMemory(Key key, boolean needsBytes) {
        StoredRecord cached = needsBytes ? cache.whole(key) : cache.any(key);
        if (cached != null) {
            return cached;
        }
        if (isDropping(key)) {
            return StoredRecord.ABSENT;
        }
        if (disk.lookup(key, needsBytes) instanceof Storage.Lookup.Found found) {
            if (!pending.containsKey(key)) { // else a batch that is under way may be applied by now, or not
                cache.put(key, found.record());
            }
            return found.record();
        }
        return null;
    }

    /** The newest applied record, whole. */
    public void read(Key key, RecordReader reader) {
        read(key, true, reader);
    }

    private void read(Key key, boolean needsBytes, RecordReader reader) {
        StoredRecord now = inMemory(key, needsBytes);
        if (now != null) {
            reader.found(now);
        } else {
            disk.read(key, needsBytes, reader);
        }
    }

    /** Lets {@link #readAfterDelay} wait for the write of the key that has just begun. */
    public void delayReads(Key key) {
        Pending written = pending.get(key);
        if (written != null) {
            written.delaysReads = true;
        }
    }

    /** Like {@link #read}, with each write for which {@link #delayReads} was called (PROTOCOL rule 41). */
    public void readAfterDelay(Key key, RecordReader reader) {
        Pending written = pending.get(key);
        if (written != null && written.delaysReads) {
            whenDurable(() -> read(key, reader));
        } else {
            read(key, reader);
        }
    }

    /** The cached record, if its values are large. Their bytes may be missing. */
    public @Nullable StoredRecord cachedIfLarge(Key key) {
        return cache.largeOne(key);
    }

    /** The newest applied record. The bytes of its values may be missing. */
    public void readMetadata(Key key, RecordReader reader) {
        read(key, false, reader);
    }

    /**
     * The newest applied record, whole: for large values, which take long to copy, and after {@link #readNow} missed.
     * The result is not cached: the record may have changed, and left the cache again, before the answer is here.
     */
    public void readOffLoop(Key key, RecordReader reader) {
        disk.read(key, true, reader);
    }

    /** Repairs damaged metadata, which each write of the record replaces. This needs no other node. */
    private void rewriteMetadata(Key key) {
        takeWhole(key, RecordReader.ifFound(record -> {
            if (!record.state().isAbsent() && !pending.containsKey(key)) {
                write(
                        key,
                        record,
                        Storage.Progress.whenDurable(() -> telemetry.count(Telemetry.Counter.RECORD_HEALED)));
            }
        }));
    }

    /**
     * The newest record, pending or applied. The bytes of its values may be missing. {@code taker} decides whether to
     * call {@link #write}, before it returns.
     */
    public void take(Key key, RecordReader taker) {
        take(key, new Taker(taker, false));
    }

    /** Like {@link #take}, with all bytes. */
    public void takeWhole(Key key, RecordReader taker) {
        take(key, new Taker(taker, true));
    }

    /**
     * Scans the arc from {@code first} to {@code last} of one partition, and then runs {@code takers}. Each key that it
     * takes before it returns needs no read of its own, unless the scan cannot tell its record.
     */
    public void takeRun(Key first, Key last, Storage.PageLimit limit, Runnable takers) {
        Runnable scan = () -> scan(new Span(first.position(), last.position()), limit, scanned -> {
            run = scanned;
            takers.run();
            run = null;
        });
        if (companion.isReady(first)) {
            scan.run();
        } else {
            companion.prepare(first, scan, reason -> takers.run());
        }
    }

    /** Tells later whether the span certainly has no record at that moment, applied or pending. */
    public void isEmpty(Span span, Consumer<Boolean> then) {
        scan(span, new Storage.PageLimit(1, 1), scanned -> then.accept(scanned.isEmpty()));
    }

    private void scan(Span span, Storage.PageLimit limit, Consumer<ScannedArc> then) {
        ScannedArc scanned = new ScannedArc(span);
        pending.keySet().forEach(scanned::changed);
        dropping.forEach(scanned::dropped);
        scans.add(scanned);
        storage.scan(table, span, null, limit, scan -> {
            scanned.read(scan);
            then.accept(scanned);
            scans.remove(scanned);
        });
    }

    private void take(Key key, Taker taker) {
        if (!companion.isReady(key)) {
            companion.prepare(key, () -> take(key, taker), taker.reader()::failed);
        } else if (!takeAtOnce(key, taker)) {
            takeFromStorage(key, taker);
        }
    }

    private boolean takeAtOnce(Key key, Taker taker) {
        if (broken != null) {
            taker.reader().failed(broken);
            return true;
        }
        Pending newest = pending.get(key);
        if (newest != null) {
            give(key, newest.newest, taker);
            return true;
        }
        List<Taker> queue = waiting.get(key);
        if (queue != null) {
            queue.add(taker);
            return true;
        }
        return false;
    }

    private void takeFromStorage(Key key, Taker taker) {
        StoredRecord scanned = run == null ? null : run.record(key);
        StoredRecord now = scanned == null ? inMemory(key, taker.needsBytes()) : scanned;
        if (now != null) {
            give(key, now, taker);
            return;
        }
        ReadForTakers read = new ReadForTakers(key, taker);
        waiting.put(key, read.takers);
        read.begin();
    }

    private void give(Key key, StoredRecord record, Taker taker) {
        takenKey = key;
        taken = record;
        taker.reader().found(record);
    }

    /** Writes {@code record}, whole, in the place of the record that was just taken. */
    public void write(Key key, StoredRecord record, Storage.Progress progress) {
        write(key, record, true, progress);
    }

    /** @param isUsed whether the record is likely to be needed soon. If not, it stays out of the cache */
    public void write(Key key, StoredRecord record, boolean isUsed, Storage.Progress progress) {
        StoredRecord before = before(key);
        StoredRecord marked = companion.marked(before == null ? StoredRecord.ABSENT : before, record);
        boolean mayBeNew = before == null || before.state().isAbsent();
        replace(key, marked, new Change.Put(table, key, marked, mayBeNew), isUsed, progress);
    }

    public void drop(Key key, Storage.Progress progress) {
        replace(key, StoredRecord.ABSENT, new Change.Drop(table, key), true, progress);
    }

    /**
     * Drops all records of a partition. They are absent from now on.
     *
     * @param more is in the same batch
     */
    public void dropPartition(int partition, int partitions, List<Change> more, Storage.Progress progress) {
        if (broken != null) {
            progress.failed(broken);
            return;
        }
        Change.DropPartition drop = new Change.DropPartition(partition, partitions);
        Span span = drop.span();
        drops++;
        dropping.add(span);
        scans.forEach(scanned -> scanned.dropped(span));
        pending.keySet().removeIf(span::contains);
        cache.forget(span);
        companion.dropped(partition);
        List<Change> batch = new ArrayList<>(1 + more.size());
        batch.add(drop);
        batch.addAll(more);
        storage.write(batch, new Storage.Progress() {
            @Override
            public void applied() {
                dropping.remove(span);
                companion.dropApplied(partition);
                progress.applied();
            }

            @Override
            public void durable() {
                progress.durable();
            }

            @Override
            public void failed(String reason) {
                hasFailed(reason);
                progress.failed(reason);
            }
        });
    }

    /** How many records were written or dropped one by one since the start. */
    public long writes() {
        return writes;
    }

    /** Begins to note writes of this key for {@link #isWrittenSinceWatch}, in place of the key before it. */
    public void watch(Key key) {
        watchedKey = key;
    }

    public boolean isWrittenSinceWatch(Key key) {
        return watchedKey == null || !watchedKey.equals(key);
    }

    private boolean isDropping(Key key) {
        for (Span span : dropping) {
            if (span.contains(key)) {
                return true;
            }
        }
        return false;
    }

    /** The record that the next write of the key replaces; null if it is damaged. */
    private @Nullable StoredRecord before(Key key) {
        Pending mine = pending.get(key);
        if (mine == null && (takenKey == null || !takenKey.equals(key))) {
            throw new IllegalStateException("a record is written that was not taken");
        }
        return mine == null ? taken : mine.newest;
    }

    private void replace(Key key, StoredRecord record, Change change, boolean isUsed, Storage.Progress progress) {
        writes++;
        if (watchedKey != null && watchedKey.equals(key)) {
            watchedKey = null;
        }
        for (int i = 0; i < scans.size(); i++) {
            scans.get(i).changed(key);
        }
        StoredRecord before = before(key);
        Pending mine = pending.get(key);
        if (mine == null) {
            mine = new Pending(record);
            pending.put(key, mine);
        }
        mine.newest = record;
        mine.unapplied++;
        List<Change> batch = new ArrayList<>(2);
        batch.add(change);
        if (before == null) {
            companion.overwritten(key, record, batch);
        } else {
            companion.replaced(key, before, record, batch);
        }
        Storage.Progress watched = Deletion.watched(storage, table, key, before, record, progress);
        storage.write(batch, new Written(key, record, mine, isUsed, watched));
    }

    /** Completes after an fsync that begins now or later, for acknowledgements of no change (PROTOCOL rule 9). */
    public void sync(Storage.Progress progress) {
        storage.sync(progress);
    }

    /** Runs {@code then} once all records written so far are durable: inside the call if they are. */
    public void whenDurable(Runnable then) {
        if (durableWrites == writes) {
            then.run();
        } else {
            sync(Storage.Progress.whenDurable(then));
        }
    }

    /** One read from the disk, for the takers of its key in their order. */
    private final class ReadForTakers implements RecordReader {
        private final Key key;
        private final boolean withBytes;
        private final List<Taker> takers = new ArrayList<>(2);
        private long dropsAtBegin;

        ReadForTakers(Key key, Taker first) {
            this.key = key;
            this.withBytes = first.needsBytes();
            takers.add(first);
        }

        void begin() {
            dropsAtBegin = drops;
            disk.read(key, withBytes, this);
        }

        @Override
        public void found(StoredRecord record) {
            if (postponeIfNeeded(() -> found(record))) {
                return;
            }
            cache.put(key, record); // no taker has written it meanwhile: all wait here
            answerAll(taker -> {
                if (taker.needsBytes() && !withBytes && !record.state().isWhole()) {
                    take(key, taker);
                } else {
                    give(key, record, taker);
                }
            });
        }

        @Override
        public void damaged(String reason) {
            if (postponeIfNeeded(() -> damaged(reason))) {
                return;
            }
            answerAll(taker -> {
                takenKey = key;
                taken = null;
                taker.reader().damaged(reason);
            });
        }

        @Override
        public void failed(String reason) {
            answerAll(taker -> taker.reader().failed(reason));
        }

        /** Returns true if the takers cannot have this result now. It then sees to it that they get one. */
        private boolean postponeIfNeeded(Runnable sameResult) {
            if (dropsAtBegin != drops) { // the record may be gone with its partition
                if (isDropping(key)) {
                    dropsAtBegin = drops;
                    found(StoredRecord.ABSENT);
                } else {
                    begin();
                }
                return true;
            }
            if (!companion.isReady(key)) { // it left memory while the record was read
                companion.prepare(key, sameResult, this::failed);
                return true;
            }
            return false;
        }

        /** An earlier taker may have written the key, or have begun to read its bytes. Later ones then take that. */
        private void answerAll(Consumer<Taker> answer) {
            waiting.remove(key);
            for (Taker waiter : takers) {
                if (!takeAtOnce(key, waiter)) {
                    answer.accept(waiter);
                }
            }
        }
    }

    private final class Written implements Storage.Progress {
        private final Key key;
        private final StoredRecord record;
        private final Pending mine;
        private final boolean isUsed;
        private final Storage.Progress progress;

        Written(Key key, StoredRecord record, Pending mine, boolean isUsed, Storage.Progress progress) {
            this.key = key;
            this.record = record;
            this.mine = mine;
            this.isUsed = isUsed;
            this.progress = progress;
        }

        @Override
        public void applied() {
            boolean isDropped = pending.get(key) != mine; // with its partition, after it was written
            mine.unapplied--;
            if (mine.unapplied == 0 && !isDropped) {
                pending.remove(key);
            }
            companion.applied(key);
            if (!isDropped && isUsed) {
                cache.put(key, record);
            } else if (!isDropped) {
                cache.forget(key);
            }
            progress.applied();
        }

        @Override
        public void durable() {
            durableWrites++;
            progress.durable();
        }

        @Override
        public void failed(String reason) {
            hasFailed(reason);
            progress.failed(reason);
        }
    }

    private void hasFailed(String reason) {
        if (broken != null) {
            return;
        }
        broken = reason;
        if (!reason.equals(Storage.CLOSED)) {
            telemetry.count(Telemetry.Counter.WRITE_ERROR);
            telemetry.warn("a write to disk failed, so this process accepts no more writes; reason=" + reason);
        }
    }
}
