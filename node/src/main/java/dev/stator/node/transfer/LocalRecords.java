package dev.stator.node.transfer;

import dev.stator.node.message.Fence;
import dev.stator.node.message.Reply;
import dev.stator.node.port.Change;
import dev.stator.node.port.Storage;
import dev.stator.ring.Key;
import java.util.List;
import java.util.function.Consumer;

/** The records of this shard, as transfers use them. On the loop. */
public interface LocalRecords {
    /** Makes all records of the partition absent. {@code notes} are in the same batch. */
    void drop(int partition, List<Change> notes, Storage.Progress progress);

    /** Tells later whether the partition certainly has no records and no sums at that moment. */
    void isEmpty(int partition, Consumer<Boolean> then);

    /**
     * Merges a run of another owner's states into the own records.
     *
     * @param then learns whether all are written; they are durable after the next sync at the latest
     */
    void merge(Fence fence, List<Reply.KeyRecord> run, Consumer<Boolean> then);

    /** Replaces the damaged record of this key by the other owners' states. */
    void repair(Key key);
}
