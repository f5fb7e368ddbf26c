package dev.stator.node.rocks.index;

import dev.stator.node.rocks.encoding.IndexKey;
import dev.stator.node.rocks.encoding.NoteKey;
import dev.stator.node.rocks.encoding.QueuedWrite;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Knows how far the indexes ({@link IndexKey}) are complete. Each write has its entries in its own batch, and {@link
 * IndexBuilder} adds those of older records in the order of the ring, while writes go on:
 *
 * <ol>
 *   <li>From {@link #beginPage} on, the index notes which entries the commit thread writes or deletes.
 *   <li>{@link #addPage} leaves these out, since the page may be older. After a dropped partition it writes nothing.
 *   <li>The position reached is in the batch of the page, so after a crash the build goes on behind the last
 *       page on disk.
 * </ol>
 *
 * The commit thread holds this object's lock while it applies a group.
 */
@ForReleasesWithout(Addition.INDEXES)
public final class RecordIndex {
    /** Exists while the indexes are built, and has the position before which they are complete. */
    private static final byte[] BUILT_NOTE = NoteKey.of("index.built");

    /**
     * Exists while the index by position is built beside a complete index of names. It lies before the first name, so
     * that a release that deletes all names deletes it too.
     */
    private static final byte[] NAMED_NOTE = IndexKey.beforeNames();

    /** Which of the indexes the release that wrote last has kept in step with the records. */
    public enum Kept {
        NONE,
        NAMES,
        BOTH
    }

    private final RocksDB database;
    private final ColumnFamilyHandle notes;
    private final boolean hasAllNames;
    private volatile OptionalLong missingFrom;
    private @Nullable Set<ByteBuffer> changed; // since the page began; null without one, or after a drop

    public RecordIndex(RocksDB database, ColumnFamilyHandle notes, Kept kept) throws RocksDBException {
        this.database = database;
        this.notes = notes;
        if (kept != Kept.BOTH) {
            discard(kept == Kept.NAMES && database.get(notes, BUILT_NOTE) == null);
        }
        hasAllNames = database.get(notes, NAMED_NOTE) != null;
        byte @Nullable [] built = database.get(notes, BUILT_NOTE);
        missingFrom = built == null
                ? OptionalLong.empty()
                : OptionalLong.of(ByteBuffer.wrap(built).getLong());
    }

    private void discard(boolean keepsNames) throws RocksDBException {
        try (WriteBatch batch = new WriteBatch()) {
            batch.deleteRange(notes, IndexKey.beforeAll(), keepsNames ? IndexKey.beforeNames() : IndexKey.afterAll());
            if (keepsNames) {
                batch.put(notes, NAMED_NOTE, new byte[1]);
            }
            write(batch, OptionalLong.of(0));
        }
    }

    /** The first position whose records may have no entries; empty if the indexes are complete. Any thread. */
    OptionalLong missingFrom() {
        return missingFrom;
    }

    /** Any thread. */
    public boolean isCompleteUpTo(long position) {
        OptionalLong missing = missingFrom;
        return missing.isEmpty() || Long.compareUnsigned(position, missing.getAsLong()) < 0;
    }

    /** Any thread. */
    public boolean hasNamesUpTo(long position) {
        return hasAllNames || isCompleteUpTo(position);
    }

    /** The share of the ring that is indexed, 0 to 1. Any thread. */
    public double builtShare() {
        OptionalLong missing = missingFrom;
        return missing.isEmpty() ? 1 : (missing.getAsLong() >>> 11) * 0x1p-53;
    }

    /** The commit thread is about to apply this change, and holds the lock. */
    public void applying(QueuedWrite.Encoded change) {
        if (changed != null && IndexKey.isOne(change)) {
            if (change.end() == null) {
                changed.add(ByteBuffer.wrap(change.key()));
            } else {
                changed = null;
            }
        }
    }

    public synchronized void beginPage() {
        changed = new HashSet<>();
    }

    /** Ends a page without a result. */
    synchronized void endPage() {
        changed = null;
    }

    /**
     * Writes the entries of records that were read after {@link #beginPage}.
     *
     * @param next the first position that is still missing then
     * @return false if the page must be read again
     */
    public synchronized boolean addPage(List<QueuedWrite.Encoded> entries, OptionalLong next) throws RocksDBException {
        Set<ByteBuffer> newer = changed;
        if (newer == null) {
            return false;
        }
        try (WriteBatch batch = new WriteBatch()) {
            for (QueuedWrite.Encoded entry : entries) {
                if (!newer.contains(ByteBuffer.wrap(entry.key()))) {
                    batch.put(notes, entry.key(), Objects.requireNonNull(entry.value()));
                }
            }
            write(batch, next);
        }
        missingFrom = next;
        return true;
    }

    private void write(WriteBatch batch, OptionalLong next) throws RocksDBException {
        if (next.isPresent()) {
            batch.put(
                    notes,
                    BUILT_NOTE,
                    ByteBuffer.allocate(Long.BYTES).putLong(next.getAsLong()).array());
        } else {
            batch.delete(notes, BUILT_NOTE);
            batch.delete(notes, NAMED_NOTE);
        }
        try (WriteOptions options = new WriteOptions()) {
            database.write(options, batch);
        }
    }
}
