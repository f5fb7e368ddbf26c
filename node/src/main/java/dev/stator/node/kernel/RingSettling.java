package dev.stator.node.kernel;

import dev.stator.node.port.Notes;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Timers;
import dev.stator.node.version.ByteSink;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds out when this node has <i>settled</i> a ring (PROTOCOL §3): no write taken in under an earlier ring is still on
 * its way to the disk. Moves of partitions rely on it.
 *
 * <ol>
 *   <li>The ring is on disk before any shard sees it.
 *   <li>All shards have seen it, and each has synced all earlier writes.
 *   <li>A note with the epoch is synced. Notes count as groups of writes, and the file of the ring does not, so this
 *       shows if the disk later goes back behind the ring (PROTOCOL rule 20).
 * </ol>
 *
 * A quarantined node settles nothing. On shard 0's loop, except for {@link #ring}.
 */
final class RingSettling {
    private static final String NOTE = "kernel.settled";

    /** How long the publisher of a ring waits at most until it is settled. */
    private static final long ANSWER_MILLIS_MAX = 1_000;

    private record Waiting(long epoch, Runnable then) {}

    private final Timers timers;
    private final Notes notes;
    private final BiConsumer<RingState, Runnable> shards;
    private final Consumer<RingState> settled;
    private final BooleanSupplier isQuarantined;
    private final List<Waiting> waiting = new ArrayList<>();
    private long begun;
    private volatile @Nullable RingState ring;

    /**
     * @param shards runs its second argument once all shards have seen the ring and synced all earlier writes
     * @param settled gets each ring that is settled
     */
    RingSettling(
            Ports ports,
            BiConsumer<RingState, Runnable> shards,
            Consumer<RingState> settled,
            BooleanSupplier isQuarantined) {
        this.timers = ports.timers();
        this.notes = new Notes(ports);
        this.shards = shards;
        this.settled = settled;
        this.isQuarantined = isQuarantined;
    }

    /** The newest settled ring; null if there is none since this process started. Any thread. */
    @Nullable
    RingState ring() {
        return isQuarantined.getAsBoolean() ? null : ring;
    }

    void begin(RingState next) {
        long epoch = next.epoch().number();
        if (epoch <= begun) {
            return;
        }
        begun = epoch;
        shards.accept(next, () -> {
            if (!isQuarantined.getAsBoolean()) {
                notes.write(NOTE, new ByteSink(10).varint(epoch).toByteArray(), () -> end(next));
            }
        });
    }

    private void end(RingState next) {
        long epoch = next.epoch().number();
        if (epoch > epoch()) {
            ring = next;
            settled.accept(next);
        }
        List<Waiting> done = new ArrayList<>();
        waiting.removeIf(one -> one.epoch() <= epoch && done.add(one));
        done.forEach(one -> one.then().run());
    }

    private long epoch() {
        RingState now = ring;
        return now == null ? 0 : now.epoch().number();
    }

    /** Runs {@code then} once that epoch is settled, or after a second. */
    void whenSettled(long epoch, Runnable then) {
        if (epoch <= epoch()) {
            then.run();
            return;
        }
        Waiting one = new Waiting(epoch, then);
        waiting.add(one);
        timers.after(ANSWER_MILLIS_MAX, () -> {
            if (waiting.remove(one)) {
                then.run();
            }
        });
    }
}
