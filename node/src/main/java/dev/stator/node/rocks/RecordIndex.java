package dev.stator.node.rocks;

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
final class RecordIndex {
    /** Exists while the indexes are built, and has the position before which they are complete. */
    private static final byte[] BUILT_NOTE = NoteKey.of("index.built");

    private final RocksDB database;
    private final ColumnFamilyHandle notes;
    private volatile OptionalLong missingFrom;
    private @Nullable Set<ByteBuffer> changed; // since the page began; null without one, or after a drop

    /** @param isOutdated whether records may have changed without their entries, as under an older release */
    RecordIndex(RocksDB database, ColumnFamilyHandle notes, boolean isOutdated) throws RocksDBException {
        this.database = database;
        this.notes = notes;
        if (isOutdated) {
            try (WriteBatch batch = new WriteBatch()) {
                batch.deleteRange(notes, IndexKey.FIRST, IndexKey.END);
                write(batch, OptionalLong.of(0));
            }
        }
        byte @Nullable [] built = database.get(notes, BUILT_NOTE);
        missingFrom = built == null
                ? OptionalLong.empty()
                : OptionalLong.of(ByteBuffer.wrap(built).getLong());
    }

    /** The first position whose records may have no entries; empty if the indexes are complete. Any thread. */
    OptionalLong missingFrom() {
        return missingFrom;
    }

    /** Any thread. */
    boolean isCompleteUpTo(long position) {
        OptionalLong missing = missingFrom;
        return missing.isEmpty() || Long.compareUnsigned(position, missing.getAsLong()) < 0;
    }

    /** The share of the ring that is indexed, 0 to 1. Any thread. */
    double builtShare() {
        OptionalLong missing = missingFrom;
        return missing.isEmpty() ? 1 : (missing.getAsLong() >>> 11) * 0x1p-53;
    }

    /** The commit thread is about to apply this change, and holds the lock. */
    void applying(QueuedWrite.Encoded change) {
        if (changed != null && IndexKey.isOne(change)) {
            if (change.end() == null) {
                changed.add(ByteBuffer.wrap(change.key()));
            } else {
                changed = null;
            }
        }
    }

    synchronized void beginPage() {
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
    synchronized boolean addPage(List<QueuedWrite.Encoded> entries, OptionalLong next) throws RocksDBException {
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
        }
        try (WriteOptions options = new WriteOptions()) {
            database.write(options, batch);
        }
    }
}
