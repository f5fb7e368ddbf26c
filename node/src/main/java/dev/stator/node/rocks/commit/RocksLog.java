package dev.stator.node.rocks.commit;

import dev.stator.node.rocks.directory.ManifestMark;
import dev.stator.node.rocks.directory.SyncedMark;
import dev.stator.node.rocks.encoding.Family;
import dev.stator.node.rocks.encoding.NoteKey;
import dev.stator.node.rocks.encoding.QueuedWrite;
import dev.stator.node.rocks.index.RecordIndex;
import dev.stator.node.rollback.RollbackGuard;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Writes groups to RocksDB's memtable and log, and syncs the log separately. The batch of each group contains its
 * number, and {@link SyncedMark} holds the number of the last synced group outside of the database.
 */
public final class RocksLog implements CommitLog, AutoCloseable {
    /** More groups than any node syncs in its lifetime. */
    private static final long GROUPS_MAX = 1L << 40;

    /** The binary logarithm of more groups than any node syncs in a millisecond. */
    private static final int GROUPS_PER_MILLI_BITS = 12;

    /** RocksDB writes this before each batch in a recycled log file. */
    private static final int RECORD_HEADER_BYTES = 11;

    private final RocksDB database;
    private final Map<Family, ColumnFamilyHandle> families;
    private final RecordIndex index;
    private final SyncedMark mark;
    private final ManifestMark manifest;
    private final boolean buffersLog;
    private final LogReadAhead readAhead;
    private final WriteOptions writeOptions = new WriteOptions().setSync(false).setDisableWAL(false);
    private final WriteBatch batch = new WriteBatch();
    private final long atStart;
    private final long marked;
    private volatile long groups; // applied since the creation of the database; written by the commit thread
    private volatile long synced;
    private long loggedBytes; // since the start

    /**
     * @param buffersLog whether RocksDB holds the log in the process's memory until {@link #sync}. This saves a system
     *     call per group, but a crash of the process, and not only of the machine, then loses unsynced writes
     * @param acceptsLoss whether an administrator accepts that the node has lost writes (PROTOCOL rule 20)
     */
    public RocksLog(
            RocksDB database,
            Map<Family, ColumnFamilyHandle> families,
            RecordIndex index,
            SyncedMark mark,
            ManifestMark manifest,
            LogReadAhead readAhead,
            boolean buffersLog,
            boolean acceptsLoss)
            throws RocksDBException, IOException {
        this.database = database;
        this.families = families;
        this.index = index;
        this.mark = mark;
        this.manifest = manifest;
        this.readAhead = readAhead;
        this.buffersLog = buffersLog;
        groups = GroupCount.read(database);
        marked = mark.read();
        if (acceptsLoss) {
            skipGroups();
        } else if (GroupCount.indexesKept(database) != RecordIndex.Kept.BOTH) {
            GroupCount.add(batch, groups); // the indexes have begun anew, and a restart must not make them do so again
            database.write(writeOptions, batch);
        }
        atStart = groups;
        synced = groups; // RocksDB has written the replayed groups to tables
    }

    /**
     * Raises the number of groups above any that other nodes can have heard of, after an administrator has accepted the
     * loss. The new number contains the time of day, so a later acceptance always gives a larger one, even on an older
     * copy of the disk.
     */
    private void skipGroups() throws RocksDBException, IOException {
        groups = Math.max(Math.max(groups, marked) + GROUPS_MAX, System.currentTimeMillis() << GROUPS_PER_MILLI_BITS);
        try (WriteBatch skipGroups = new WriteBatch();
                WriteOptions atOnce = new WriteOptions().setSync(true)) {
            GroupCount.add(skipGroups, groups);
            skipGroups.delete(
                    Objects.requireNonNull(families.get(Family.NOTES)), NoteKey.of(RollbackGuard.QUARANTINE_NOTE));
            database.write(atOnce, skipGroups);
        }
        mark.write(groups);
    }

    /** The number of groups in the database when it was opened. */
    public long atStart() {
        return atStart;
    }

    /** The number of groups that are on disk. Any thread. */
    public long synced() {
        return synced;
    }

    /** Describes missing groups that had reached the disk (PROTOCOL rule 20). */
    public Optional<String> lost() {
        return atStart >= marked
                ? Optional.empty()
                : Optional.of("the database ends at commit " + atStart + ", but commit " + marked
                        + " was already synced: its write-ahead log was truncated, or older files were restored");
    }

    @Override
    public void apply(List<ShardBatch> group) throws IOException {
        synchronized (index) {
            write(group);
        }
    }

    private void write(List<ShardBatch> group) throws IOException {
        batch.clear();
        try {
            for (ShardBatch shard : group) {
                add(shard);
            }
            if (batch.count() == 0) {
                return;
            }
            long next = groups + 1;
            GroupCount.add(batch, next);
            database.write(writeOptions, batch);
            groups = next;
            loggedBytes += batch.getDataSize() + RECORD_HEADER_BYTES;
            readAhead.logged(loggedBytes);
        } catch (RocksDBException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Neighbouring records change the same leaf one after the other, and only its last sum is written. */
    private void add(ShardBatch shard) throws RocksDBException {
        QueuedWrite.Encoded leaf = null;
        for (QueuedWrite write : shard.writes()) {
            for (QueuedWrite.Encoded change : write.changes()) {
                if (change.family() != Family.LEAVES) {
                    add(change);
                    continue;
                }
                if (leaf != null && !change.replaces(leaf)) {
                    add(leaf);
                }
                leaf = change;
            }
        }
        if (leaf != null) {
            add(leaf);
        }
    }

    private void add(QueuedWrite.Encoded change) throws RocksDBException {
        ColumnFamilyHandle family = Objects.requireNonNull(families.get(change.family()));
        index.applying(change);
        byte[] value = change.value();
        byte[] end = change.end();
        if (end != null) {
            batch.deleteRange(family, change.key(), end);
        } else if (value == null) {
            batch.delete(family, change.key());
        } else {
            batch.put(family, change.key(), value);
        }
    }

    @Override
    public void sync() throws IOException {
        long covered = groups;
        try {
            if (buffersLog) {
                database.flushWal(true);
            } else {
                database.syncWal();
            }
            manifest.update(database);
        } catch (RocksDBException e) {
            throw new IOException(e.getMessage(), e);
        }
        synced = covered;
        mark.write(Math.max(covered, marked)); // a loss must stay visible at the next start
    }

    @Override
    public void close() {
        batch.close();
        writeOptions.close();
    }
}
