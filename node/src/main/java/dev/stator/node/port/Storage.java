package dev.stator.node.port;

import dev.stator.node.message.Arc;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import dev.stator.ring.RingState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The durable state of one shard, which {@code RocksStorage} implements. Its loop makes all calls, which never block;
 * completions run on that loop in later tasks, in the order of the writes. After a failed write the storage refuses all
 * further writes until the node restarts.
 */
public interface Storage {
    /** The reason of each failure after the node has begun to stop. */
    String CLOSED = "the storage is closed";

    /** The order of keys in a scan: by position, then by their bytes. */
    Comparator<Key> SCAN_ORDER =
            ((Comparator<Key>) (a, b) -> Long.compareUnsigned(a.position(), b.position())).thenComparing(key -> key);

    /** Looks for the applied record of a key in memory only. */
    Lookup lookup(Table table, Key key);

    /**
     * Reads the newest applied record, from memory or disk: Found or Failed. A key without a record is Found(ABSENT).
     */
    void read(Table table, Key key, Consumer<Lookup> then);

    /** Like {@link #lookup} of a record, but the bytes of its values may be missing. */
    Lookup lookupMetadata(Key key);

    /**
     * Like {@link #read} of a record, but the bytes of its values may be missing. The metadata is stored apart, so it
     * may be damaged while the record is not, and the other way round.
     */
    void readMetadata(Key key, Consumer<Lookup> then);

    /**
     * Reads one page of the applied records of a span, in {@link #SCAN_ORDER}. A scan is slow and meant for background
     * work; records may change before the page arrives.
     *
     * @param after the last key of the previous page, which may be deleted by now; null for the first page
     */
    void scan(Table table, Span span, @Nullable Key after, PageLimit limit, Consumer<Scan> then);

    /** Like {@link #scan} of the records, but the page may leave out what {@code wanted} does not ask for. */
    void scanRecords(Span span, Wanted wanted, @Nullable Key after, PageLimit limit, Consumer<Scan> then);

    /**
     * Reads the sums of the {@value Arc#PARTS} parts of an arc within one partition, without reading records. They have
     * only their low 64 bits, and a missing one is zero. If the storage cannot tell, all are {@link LeafSum#UNKNOWN}.
     */
    void readParts(Arc arc, Consumer<Leaves> then);

    /** Reads the sums of a partition's leaves; a missing one is {@link LeafSum#ZERO}. */
    void readLeaves(int partition, Consumer<Leaves> then);

    /** Reads a note; Failed if it cannot be read, and Found(empty) if it does not exist. */
    void readNote(String name, Consumer<Note> then);

    /** Writes a batch atomically. */
    void write(List<Change> batch, Progress progress);

    /** An applied write has deleted about this many bytes of a key. The storage may free their space sooner for it. */
    default void deleted(Table table, Key key, long bytes) {}

    /** Syncs: {@code progress.durable} runs after an fsync that began after this call (PROTOCOL rule 9). */
    void sync(Progress progress);

    /** Saves the ring durably in place of the previous one. */
    void saveRing(RingState ring, Progress progress);

    sealed interface Lookup {
        record Found(StoredRecord record) implements Lookup {}

        record NotInMemory() implements Lookup {}

        /**
         * The record cannot be read. The key may have one.
         *
         * @param isDamaged whether the bytes on disk are damaged, so that another read will not help
         */
        record Failed(String reason, boolean isDamaged) implements Lookup {
            public Failed(String reason) {
                this(reason, false);
            }
        }
    }

    /**
     * What a scan must give. A page that is not the last one always has an entry, behind which the next page begins.
     *
     * @param prefix of the keys
     * @param values whether the bytes of values are needed
     * @param valuesSince they are needed only of records that seem changed since this time; 0 for all
     */
    record Wanted(Optional<Key> prefix, boolean values, long valuesSince) {
        public static final Wanted METADATA = new Wanted(Optional.empty(), false);

        public Wanted(Optional<Key> prefix, boolean values) {
            this(prefix, values, 0);
        }
    }

    /** The limits of a page of a scan; the page ends at the first one that it reaches, but has at least one entry. */
    record PageLimit(int entriesMax, int bytesMax) {}

    sealed interface Scan {
        /** @param isLast whether the span has no further records */
        record Page(List<Entry> entries, boolean isLast) implements Scan {
            /** The key behind which the scan goes on; empty for the last page. */
            public Optional<Key> resumeAfter() {
                return isLast ? Optional.empty() : Optional.of(entries.getLast().key());
            }

            public long valueBytes() {
                long bytes = 0;
                for (Entry entry : entries) {
                    bytes += entry.record() instanceof Lookup.Found found
                            ? found.record().state().valueBytes()
                            : 0;
                }
                return bytes;
            }
        }

        record Failed(String reason) implements Scan {}
    }

    /** @param record Found, or Failed if the record cannot be read */
    record Entry(Key key, Lookup record) {
        public boolean isDamaged() {
            return record instanceof Lookup.Failed failed && failed.isDamaged();
        }
    }

    sealed interface Leaves {
        /** @param sums by the index of the leaf in its partition, or of the part in its arc */
        record Found(Map<Integer, LeafSum> sums) implements Leaves {
            public static final Found UNKNOWN = new Found(IntStream.range(0, Arc.PARTS)
                    .boxed()
                    .collect(Collectors.toMap(
                            part -> part, part -> LeafSum.UNKNOWN, (one, other) -> one, TreeMap::new)));
        }

        record Failed(String reason) implements Leaves {}
    }

    sealed interface Note {
        record Found(Optional<byte[]> value) implements Note {}

        record Failed(String reason) implements Note {}
    }

    /** The stages of one write. */
    interface Progress {
        /** For writes whose result does not matter, since the node repeats them after a loss. */
        Progress UNWATCHED = whenDurable(() -> {});

        /** Runs {@code then} once the write is durable. After a failure it never runs, and the process restarts. */
        static Progress whenDurable(Runnable then) {
            return whenDurable(then, reason -> {});
        }

        static Progress whenDurable(Runnable then, Consumer<String> failed) {
            return new Progress() {
                @Override
                public void applied() {}

                @Override
                public void durable() {
                    then.run();
                }

                @Override
                public void failed(String reason) {
                    failed.accept(reason);
                }
            };
        }

        /** Readers see the write, but a power loss may still undo it. */
        void applied();

        /** The write is on disk, so the node may acknowledge it. Always after {@link #applied}. */
        void durable();

        /** The write will not be applied, or not become durable. The last call. */
        void failed(String reason);
    }
}
