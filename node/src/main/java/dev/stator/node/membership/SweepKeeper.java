package dev.stator.node.membership;

import dev.stator.node.message.Sweep;
import dev.stator.node.port.Clock;
import dev.stator.node.view.SweepSeen;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Keeps this node's sweep number, by which all members prove that no old hint or message is left, so that tombstones
 * can be purged (PROTOCOL rule 14). {@code Kernel} runs it on shard 0's loop, and gossip carries the numbers:
 *
 * <ol>
 *   <li>A number is adopted on disk first, then by all shards, and only then reported. So a shard's number is never
 *       less than the one that other members have heard, also after a restart. Before the disk is read, nothing is
 *       reported.
 *   <li>The number that all shards have drained is reported too.
 *   <li>Once a second, {@link SweepDecision} looks for a larger number, or finds that it is time for one. The first
 *       node to find so raises the number; nodes do so at slightly different times.
 *   <li>While expired values of this node wait for a higher number, that time is {@value #HURRY_FACTOR} times shorter.
 * </ol>
 */
public final class SweepKeeper {
    public interface SweepStorage {
        /** Gives the number on disk, on this loop; 0 if there is none. */
        void read(LongConsumer then);

        /**
         * Keeps the number. {@code durable} runs on this loop once it is on disk, or never, if the process has to
         * restart.
         */
        void keep(long number, Runnable durable);

        void adopt(long number, Runnable then);

        void sweepChanged(SweepSeen seen);
    }

    private static final long TICK_MILLIS = 1_000;
    private static final int HURRY_FACTOR = 24;

    private final GossipContext context;
    private final Membership membership;
    private final long sweepMillis;
    private final LongSupplier wanted;
    private final SweepStorage storage;
    private final long[] drained; // by shard
    private long adopted;
    private boolean isKnown;
    private boolean isAdopting;
    private Clock.Ticks adoptedAt;
    private long periodMillis;
    private SweepSeen seen = SweepSeen.NONE;

    /**
     * @param sweepMillis about how often the number is raised
     * @param wanted gives the number that expired values wait for (PROTOCOL rule 46)
     */
    public SweepKeeper(Membership membership, int shards, long sweepMillis, LongSupplier wanted, SweepStorage storage) {
        this.context = membership.context();
        this.membership = membership;
        this.sweepMillis = sweepMillis;
        this.wanted = wanted;
        this.storage = storage;
        this.drained = new long[shards];
        this.adoptedAt = context.clock().monotonic();
    }

    public void start() {
        storage.read(number -> storage.adopt(number, () -> {
            isKnown = true;
            adopted(number);
        }));
        context.timers().nextPeriod(TICK_MILLIS, this::tick);
    }

    public void drained(int shard, long number) {
        drained[shard] = Math.max(drained[shard], number);
        if (isKnown) {
            announce();
        }
    }

    private void adopted(long number) {
        adopted = number;
        long jitter = context.randomness().below((int) Math.min(Integer.MAX_VALUE, sweepMillis / 8 + 1));
        adoptedAt = context.clock().monotonic();
        periodMillis = sweepMillis + jitter;
        announce();
    }

    private void announce() {
        long least = Arrays.stream(drained).min().orElse(0);
        membership.sweep(new Sweep(adopted, Math.min(adopted, least)));
    }

    private void tick() {
        context.timers().nextPeriod(TICK_MILLIS, this::tick);
        SweepCensus census = membership.sweepCensus().orElse(null);
        if (!isKnown || census == null) {
            return;
        }
        long millis = wanted.getAsLong() > adopted ? periodMillis / HURRY_FACTOR : periodMillis;
        boolean isTime = !adoptedAt.plusMillis(millis).isAfter(context.clock().monotonic());
        long next = SweepDecision.next(adopted, census.largest(), census.least().adopted(), isTime);
        if (next > adopted && !isAdopting) {
            isAdopting = true;
            storage.keep(
                    next,
                    () -> storage.adopt(next, () -> {
                        isAdopting = false;
                        adopted(next);
                    }));
        }
        long drainedByAll = census.least().drained();
        SweepSeen now = new SweepSeen(adopted, drainedByAll, drainedByAll < adopted ? census.behind() : List.of());
        if (!now.equals(seen)) {
            seen = now;
            storage.sweepChanged(now);
        }
    }
}
