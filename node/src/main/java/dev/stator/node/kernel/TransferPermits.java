package dev.stator.node.kernel;

import dev.stator.node.transfer.Transfers;
import java.util.ArrayDeque;
import java.util.Deque;

/** Limits how many partitions are copied to this node at a time, over all its shards. On shard 0's loop. */
final class TransferPermits {
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private int most;
    private int taken;

    TransferPermits(int most) {
        this.most = most;
    }

    /** The permits as a shard uses them on its own loop. */
    Transfers.Permits of(Kernel.ShardOnLoop first, Kernel.ShardOnLoop target) {
        return new Transfers.Permits() {
            @Override
            public void ask(Runnable granted) {
                Kernel.on(
                        first,
                        () -> TransferPermits.this.ask(() -> target.loop().execute(granted)));
            }

            @Override
            public void giveBack() {
                Kernel.on(first, TransferPermits.this::giveBack);
            }
        };
    }

    /** Changes the limit. Copies that have begun go on, also above it. */
    void limit(int next) {
        most = next;
        grant();
    }

    void ask(Runnable granted) {
        waiting.add(granted);
        grant();
    }

    void giveBack() {
        taken--;
        grant();
    }

    private void grant() {
        while (taken < most && !waiting.isEmpty()) {
            taken++;
            waiting.remove().run();
        }
    }
}
