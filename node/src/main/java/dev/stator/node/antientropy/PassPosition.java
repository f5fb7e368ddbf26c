package dev.stator.node.antientropy;

import dev.stator.node.port.Change;
import dev.stator.node.port.Change.LeafId;
import dev.stator.node.port.Storage;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/**
 * Where the background pass of a shard goes on after a restart. It is a note on disk, and its loss does no harm.
 *
 * <p>The place is one on the ring, so it holds for any number of shards. Shards advance at about the same speed, and a
 * shard without a note takes that of shard 0.
 *
 * @param next the first leaf that the pass has not read
 * @param millis how long the pass has run
 * @param lastMillis how long the last whole pass took; 0 if none has ended
 */
record PassPosition(LeafId next, long millis, long lastMillis) {
    static final PassPosition START = new PassPosition(new LeafId(0, 0), 0, 0);

    private static final String NOTE = "antientropy.pass.";
    private static final int BYTES = 2 * Integer.BYTES + 2 * Long.BYTES;

    /** {@code then} gets {@link #START} if no note can be read. */
    static void read(Storage storage, int shard, Consumer<PassPosition> then) {
        storage.readNote(NOTE + shard, note -> {
            byte[] value =
                    note instanceof Storage.Note.Found found ? found.value().orElse(null) : null;
            if (value != null && value.length >= BYTES) {
                ByteBuffer bytes = ByteBuffer.wrap(value);
                then.accept(
                        new PassPosition(new LeafId(bytes.getInt(), bytes.getInt()), bytes.getLong(), bytes.getLong()));
            } else if (shard > 0) {
                read(storage, 0, then);
            } else {
                then.accept(START);
            }
        });
    }

    void write(Storage storage, int shard) {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        bytes.putInt(next.partition()).putInt(next.leaf()).putLong(millis).putLong(lastMillis);
        storage.write(List.of(new Change.PutNote(NOTE + shard, bytes.array())), Storage.Progress.UNWATCHED);
    }
}
