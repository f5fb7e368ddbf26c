package dev.stator.node.record;

import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import org.jspecify.annotations.Nullable;

/**
 * Tells the storage what a delete, a drop or a much smaller value leaves behind on disk, once it is applied and
 * compaction can see it. Other writes fill the disk too, and so cause compaction by themselves.
 */
record Deletion(Storage storage, Table table, Key key, long bytes, Storage.Progress next) implements Storage.Progress {
    /** About what a record takes on disk beside its key and values. */
    private static final int RECORD_BYTES = 64;

    private static final int SHRINKAGE_MIN = 4;

    /** Returns {@code progress} itself if the write deletes nothing. */
    static Storage.Progress watched(
            Storage storage,
            Table table,
            Key key,
            @Nullable StoredRecord before,
            StoredRecord after,
            Storage.Progress progress) {
        long left = after.state().valueSize();
        if (before == null || left * SHRINKAGE_MIN > before.state().valueSize()) {
            return progress;
        }
        long bytes =
                before.state().valueSize() - left + (after.state().isAbsent() ? key.bytes().length + RECORD_BYTES : 0);
        return bytes == 0 ? progress : new Deletion(storage, table, key, bytes, progress);
    }

    @Override
    public void applied() {
        storage.deleted(table, key, bytes);
        next.applied();
    }

    @Override
    public void durable() {
        next.durable();
    }

    @Override
    public void failed(String reason) {
        next.failed(reason);
    }
}
