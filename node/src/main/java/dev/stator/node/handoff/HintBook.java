package dev.stator.node.handoff;

import dev.stator.node.port.Change;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.port.Telemetry;
import dev.stator.node.port.Timers;
import dev.stator.node.record.RecordCompanion;
import dev.stator.node.record.RecordReader;
import dev.stator.node.record.Records;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Mark;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.Key;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The hints of one shard: writes that this node keeps for unreachable owners, as a fallback in a sloppy quorum. {@code
 * Replica} adds them, and {@link Handoff} delivers them. A hint is one record per key in a table of its own, merged and
 * durable like any other. One loop, unless a method says otherwise.
 *
 * <ol>
 *   <li>After a start the book is loaded first, by a scan of its table. Until then no hint is taken in or dropped. An
 *       unreadable hint counts for the sweep number 0 until it can be read.
 *   <li>Hints beyond the limit in bytes are refused. The sender tries another node (FAILURES 47).
 *   <li>{@link #forget} drops a hint only if it still has the state that all owners hold.
 *   <li>Every hint begins as COUNTED: it may be one of the W copies of an acknowledged write. {@link #weaken} makes it
 *       BEST_EFFORT once W owners hold the same state. A merge makes it COUNTED again (PROTOCOL §5).
 *   <li>Each hint names the sweep number of its oldest part, and {@link HintDrain} counts them (PROTOCOL rule 14).
 * </ol>
 */
public final class HintBook {
    /**
     * The hints of one partition.
     *
     * @param weak how many of the hints are BEST_EFFORT
     * @param since when this process first saw one of them
     * @param neededFrom from when the COUNTED ones are needed, unless all are delivered before
     */
    public record Amount(int hints, int weak, long bytes, Clock.Ticks since, Clock.Ticks neededFrom) {
        private Amount plus(int moreHints, int moreWeak, long moreBytes, Clock.Ticks newNeededFrom) {
            return new Amount(
                    hints + moreHints,
                    weak + moreWeak,
                    bytes + moreBytes,
                    since,
                    isAnyCounted() ? neededFrom : newNeededFrom);
        }

        boolean isAnyCounted() {
            return weak < hints;
        }
    }

    private static final int PER_HINT_BYTES = 128;
    private static final Storage.PageLimit PAGE = new Storage.PageLimit(256, 1 << 20);
    private static final long AGAIN_MILLIS = 1000;

    /** Handoff makes a hint BEST_EFFORT within this time if W owners take it, although it rests between its passes. */
    private static final long DELIVERY_MILLIS = 30_000;

    private static final Mark UNREAD = Mark.None.MARK; // the hint may be as old as any

    private final Storage storage;
    private final Clock clock;
    private final Timers timers;
    private final Telemetry telemetry;
    private final Records records;
    private final int shard;
    private final int shards;
    private final int partitions;
    private final long bytesMax;
    private final HintDrain drain;
    private final NavigableMap<Integer, Amount> amounts = new TreeMap<>();
    private final CountedKeys counted = new CountedKeys();
    private final Set<Key> unread = new HashSet<>(); // in the sums, though they could not be read
    private volatile Map<Integer, Amount> shown = Map.of(); // for other threads
    private long bytes;
    private int weak;
    private volatile boolean isLoaded;
    private boolean isSealed;

    /**
     * @param shards partition p belongs to this book if p mod {@code shards} is {@code shard}
     * @param bytesMax how many bytes of keys and values may be kept
     */
    public HintBook(Ports ports, int shard, int shards, int partitions, long bytesMax) {
        this.storage = ports.storage();
        this.clock = ports.clock();
        this.timers = ports.timers();
        this.telemetry = ports.telemetry();
        this.records = new Records(storage, Table.HINTS, telemetry, 0, new Counting());
        this.drain = new HintDrain(clock.monotonic());
        this.shard = shard;
        this.shards = shards;
        this.partitions = partitions;
        this.bytesMax = bytesMax;
    }

    public void start() {
        load(Span.ALL, null);
    }

    private void load(Span span, @Nullable Key after) {
        storage.scan(Table.HINTS, span, after, PAGE, scan -> {
            if (scan instanceof Storage.Scan.Page page) {
                for (Storage.Entry entry : page.entries()) {
                    if (entry.key().partition(partitions) % shards == shard) {
                        takeIn(entry);
                    }
                }
                page.resumeAfter().ifPresentOrElse(last -> loadBehind(span, last), this::endLoading);
            } else { // begins again later: half a book is useless
                amounts.clear();
                counted.clear();
                unread.clear();
                drain.recount();
                bytes = 0;
                weak = 0;
                timers.after(AGAIN_MILLIS, this::start);
            }
        });
    }

    /** Skips the partitions of other shards. A scan for each own partition would take longer where hints are few. */
    private void loadBehind(Span span, Key last) {
        int reached = last.partition(partitions);
        int own = reached + Math.floorMod(shard - reached, shards);
        if (own == reached) {
            load(span, last);
        } else if (own < partitions) {
            load(new Span(Span.of(own, partitions).first(), span.last()), null);
        } else {
            endLoading();
        }
    }

    private void endLoading() {
        publish();
        isLoaded = true;
    }

    private void takeIn(Storage.Entry entry) {
        if (entry.record() instanceof Storage.Lookup.Found found) {
            Mark mark = found.record().mark();
            drain.taken(mark.born());
            add(entry.key(), 1, isWeak(mark) ? 1 : 0, weight(entry.key(), found.record()));
        } else {
            unread.add(entry.key());
            drain.taken(UNREAD.born());
            add(entry.key(), 1, 0, PER_HINT_BYTES);
        }
    }

    /** Corrects the sums for a hint that was unreadable when the book was loaded. */
    private void correct(Key key, StoredRecord read) {
        if (unread.remove(key)) {
            drain.taken(read.mark().born());
            drain.gone(UNREAD.born());
            add(key, 0, isWeak(read.mark()) ? 1 : 0, weight(key, read) - PER_HINT_BYTES);
        }
    }

    static boolean isWeak(Mark mark) {
        return mark instanceof Mark.Hint hint && !hint.isCounted();
    }

    private static long weight(Key key, StoredRecord record) {
        return (long) PER_HINT_BYTES + key.bytes().length + record.state().valueSize();
    }

    private final class Counting implements RecordCompanion {
        @Override
        public StoredRecord marked(StoredRecord before, StoredRecord after) {
            if (after.mark() instanceof Mark.Hint) {
                return after;
            }
            long born = isNone(before) ? drain.adopted() : before.mark().born();
            return after.withMark(new Mark.Hint(born, 0));
        }

        @Override
        public void replaced(Key key, StoredRecord before, StoredRecord after, List<Change> batch) {
            correct(key, before);
            if (isNone(before) && !isNone(after)) {
                drain.taken(after.mark().born());
            }
            int hints = (isNone(after) ? 0 : 1) - (isNone(before) ? 0 : 1);
            int moreWeak = (isWeak(after.mark()) ? 1 : 0) - (isWeak(before.mark()) ? 1 : 0);
            long more = (isNone(after) ? 0 : weight(key, after)) - (isNone(before) ? 0 : weight(key, before));
            add(key, hints, moreWeak, more);
        }
    }

    private static boolean isNone(StoredRecord record) {
        return record.state().isAbsent();
    }

    private void add(Key key, int hints, int moreWeak, long more) {
        bytes += more;
        weak += moreWeak;
        int partition = key.partition(partitions);
        if (hints > moreWeak) {
            counted.add(partition, key);
        } else if (hints < moreWeak) {
            counted.remove(partition, key);
        }
        Amount before = amounts.get(partition);
        Clock.Ticks now = clock.monotonic();
        Amount after = (before == null ? new Amount(0, 0, 0, now, now) : before)
                .plus(hints, moreWeak, more, isLoaded ? now.plusMillis(DELIVERY_MILLIS) : now);
        if (after.hints() == 0) {
            amounts.remove(partition);
        } else {
            amounts.put(partition, after);
        }
    }

    /** A leaving node takes in no more hints. */
    public void seal(boolean seal) {
        isSealed = seal;
    }

    public boolean isSealed() {
        return isSealed;
    }

    public void publish() {
        if (!shown.equals(amounts)) {
            shown = Map.copyOf(amounts);
        }
    }

    public boolean hasRoom() {
        return isLoaded && !isSealed && bytes < bytesMax;
    }

    /** Does the book know the hints that earlier processes have left? */
    public boolean isLoaded() {
        return isLoaded;
    }

    boolean isEmpty() {
        return amounts.isEmpty();
    }

    public long bytes() {
        return bytes;
    }

    int weakHints() {
        return weak;
    }

    /** Might an acknowledged write of the partition rest on a hint here? It might until the book is loaded. */
    public boolean mayHaveCounted(int partition) {
        Amount amount = amounts.get(partition);
        return !isLoaded || amount != null && amount.isAnyCounted();
    }

    public void adopt(long sweep) {
        drain.adopt(sweep);
    }

    /** The largest sweep number that is drained here; 0 until the book is loaded. */
    long drained() {
        return isLoaded ? drain.drained(clock.monotonic()) : 0;
    }

    /** @return how long the loop has been awake since the last tick, in milliseconds */
    long tick() {
        return drain.tick(clock.monotonic());
    }

    void replayed(long born) {
        drain.replayed(born, clock.monotonic());
    }

    public boolean keepsAnyOf(int partition) {
        return amounts.containsKey(partition);
    }

    /** The hints by partition, up to a second old. Any thread. */
    public Map<Integer, Amount> shown() {
        return shown;
    }

    /**
     * Returns whether an acknowledged write may rest on a hint for longer than a moment. Each hint is COUNTED at first,
     * so those count only if fewer than W owners can take them, or if they are late or of an earlier generation. Any
     * thread.
     */
    public boolean isAnyNeeded(ClusterView view, int writeQuorum) {
        Clock.Ticks now = clock.monotonic();
        return !isLoaded
                || shown.entrySet().stream()
                        .filter(partition -> partition.getValue().isAnyCounted())
                        .anyMatch(partition ->
                                !partition.getValue().neededFrom().isAfter(now)
                                        || view.ring().placement(partition.getKey()).writers().stream()
                                                        .filter(owner ->
                                                                view.isReachable(owner) && view.isUsable(owner))
                                                        .count()
                                                < writeQuorum);
    }

    @Nullable
    Integer partitionFrom(int from) {
        return amounts.ceilingKey(from);
    }

    /** The hints as records. Replicas and coordinators merge into them as into owners' records. */
    public Records records() {
        return records;
    }

    void scan(int partition, @Nullable Key after, Storage.PageLimit limit, Consumer<Storage.Scan> then) {
        storage.scan(Table.HINTS, Span.of(partition, partitions), after, limit, then);
    }

    void read(Key key, Consumer<Storage.Lookup> then) {
        storage.read(Table.HINTS, key, then);
    }

    /** The keys of the partition's COUNTED hints; empty if they have not all fitted into memory. */
    Optional<List<Key>> countedKeys(int partition) {
        Amount amount = amounts.get(partition);
        return Optional.of(counted.of(partition))
                .filter(keys -> amount == null || keys.size() == amount.hints() - amount.weak());
    }

    /** All owners hold {@code delivered}. The hint is dropped, unless it has changed meanwhile. */
    void forget(Key key, KeyState delivered) {
        records.take(key, RecordReader.ifFound(record -> {
            if (!isNone(record) && saysTheSame(record.state(), delivered)) {
                telemetry.count(Telemetry.Counter.HINT_HOME);
                drop(key, record.mark().born());
            }
        })); // it is delivered again later
    }

    /** W owners hold {@code delivered}. The hint becomes BEST_EFFORT, unless it has changed meanwhile. */
    void weaken(Key key, KeyState delivered, long units) {
        records.takeWhole(key, RecordReader.ifFound(record -> {
            if (!isNone(record) && !isWeak(record.mark()) && saysTheSame(record.state(), delivered)) {
                telemetry.count(Telemetry.Counter.HINT_WEAK);
                Mark.Hint mark = new Mark.Hint(record.mark().born(), units);
                records.write(key, record.withMark(mark), Storage.Progress.UNWATCHED);
            }
        })); // the next pass proves it again
    }

    /** Drops a hint that has been BEST_EFFORT for long enough, unless something was merged into it meanwhile. */
    void expire(Key key, long units) {
        records.take(key, RecordReader.ifFound(record -> {
            if (HintExpiry.isExpired(record.mark(), units)) {
                telemetry.count(Telemetry.Counter.HINT_EXPIRED);
                drop(key, record.mark().born());
            }
        }));
    }

    /** Until its deletion is synced the hint may come back, and be delivered again. */
    private void drop(Key key, long born) {
        records.drop(key, Storage.Progress.UNWATCHED);
        records.sync(Storage.Progress.whenDurable(() -> drain.gone(born)));
    }

    private static boolean saysTheSame(KeyState one, KeyState other) {
        return one == other || one.withoutBytes().equals(other.withoutBytes());
    }
}
