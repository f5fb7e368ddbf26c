package dev.stator.node.rocks.commit;

import dev.stator.node.port.Storage.Progress;
import dev.stator.node.rocks.encoding.QueuedWrite;
import dev.stator.node.rocks.threads.ShardLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Writes of one shard that are committed together, so that their results need one task on its loop and not one each.
 * The batch passes from the loop to the commit thread and the sync thread. Once its group is applied, it keeps only
 * the progress of writes that wait for the sync, so that the garbage collector need not copy requests and values.
 *
 * <p>A write is acknowledged after the sync, or, if {@code acknowledgesAfterSync} is false, when it is applied. A
 * requested sync is always acknowledged after the sync.
 */
public final class ShardBatch {
    private final ShardLoop loop;
    private final boolean acknowledgesAfterSync;
    private final LongConsumer whenSettled;
    private List<QueuedWrite> writes = new ArrayList<>();
    private List<Progress> awaitingSync = List.of();
    private long bytes;
    private boolean isSyncAsked;

    /** @param whenSettled receives, on the loop, the number of bytes that are durable or have failed */
    public ShardBatch(ShardLoop loop, boolean acknowledgesAfterSync, LongConsumer whenSettled) {
        this.loop = loop;
        this.acknowledgesAfterSync = acknowledgesAfterSync;
        this.whenSettled = whenSettled;
    }

    public void add(QueuedWrite write) {
        writes.add(write);
        bytes += write.bytes();
        isSyncAsked |= write.isSyncOnly();
    }

    boolean isOfSameShard(ShardBatch other) {
        return whenSettled == other.whenSettled;
    }

    /** Appends later writes of the same shard. */
    void absorb(ShardBatch later) {
        writes.addAll(later.writes);
        bytes += later.bytes;
        isSyncAsked |= later.isSyncAsked;
    }

    public List<QueuedWrite> writes() {
        return writes;
    }

    long bytes() {
        return bytes;
    }

    /** Whether several applied writes wait for the sync. */
    boolean hasSeveralWaiting() {
        return awaitingSync.size() > 1;
    }

    /** Whether a write waits for the sync; otherwise the sync may come later. */
    boolean isSyncUrgent() {
        return acknowledgesAfterSync || isSyncAsked;
    }

    void applied() {
        List<QueuedWrite> applied = writes;
        writes = List.of();
        if (isSyncUrgent()) {
            awaitingSync = new ArrayList<>(applied.size());
            for (QueuedWrite write : applied) {
                if (waitsForSync(write)) {
                    awaitingSync.add(write.progress());
                }
            }
        }
        loop.run(() -> {
            for (QueuedWrite write : applied) {
                write.progress().applied();
                if (!waitsForSync(write)) {
                    write.progress().durable();
                }
            }
        });
    }

    void durable() {
        settle(Progress::durable);
    }

    void failed(String reason) {
        settle(progress -> progress.failed(reason));
    }

    private boolean waitsForSync(QueuedWrite write) {
        return acknowledgesAfterSync || write.isSyncOnly();
    }

    private void settle(Consumer<Progress> outcome) {
        loop.run(() -> {
            whenSettled.accept(bytes);
            writes.forEach(write -> outcome.accept(write.progress())); // if they were never applied
            awaitingSync.forEach(outcome);
        });
    }
}
