package dev.stator.node.antientropy;

import dev.stator.node.compare.MerkleComparison;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Telemetry;
import dev.stator.node.port.Timers;
import dev.stator.node.record.MerkleLeaves;
import dev.stator.node.record.Records;
import dev.stator.node.record.TombstoneHorizon;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.SweepSeen;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes replicas converge without reads: it compares the Merkle trees of a shard's partitions with those of the other
 * owners (PROTOCOL §5, Dynamo §4.7). {@code Shard} starts it with the first view, and passes it the other owners'
 * questions ({@link MerkleAnswers}). Timers on the shard's loop drive the rest:
 *
 * <ol>
 *   <li>{@link ExchangeSchedule} chooses the next partition and owner to compare, and the pause. One {@link
 *       MerkleExchange} runs at a time.
 *   <li>Leaves that seem to differ are compared again after {@value #SUSPICION_MILLIS} ms. Other exchanges run
 *       meanwhile.
 *   <li>An exchange that is refused or not answered is tried again later.
 *   <li>Beside it, {@link AntiEntropyPass} reads all records again, {@link DamageRepair} replaces damaged ones, and
 *       {@link Tombstones} and {@link ClockPruning} drop what is no longer needed.
 * </ol>
 */
public final class AntiEntropy {
    private static final long SUSPICION_MILLIS = 500;
    private static final int SUSPICIONS_MAX = 32;

    /**
     * @param shard partition p belongs to it if p mod {@code shards} is {@code shard}
     * @param partitions of the store
     * @param writeQuorum W
     * @param tombstoneMillis how long a tombstone is young
     * @param clockEntriesMax of how many actors a record may know dots before some are forgotten
     */
    public record Settings(
            DiskId self,
            int shard,
            int shards,
            int partitions,
            int writeQuorum,
            long tombstoneMillis,
            int clockEntriesMax) {}

    private record Suspicion(MerkleExchange exchange, Clock.Ticks ripe) {}

    private final Clock clock;
    private final Timers timers;
    private final AntiEntropyContext context;
    private final MerkleAnswers answers;
    private final ExchangeSchedule schedule;
    private final DamageRepair repair;
    private final Tombstones tombstones;
    private final ClockPruning clockPruning;
    private final AntiEntropyPass pass;
    private final Deque<Suspicion> suspicions = new ArrayDeque<>();
    private @Nullable ClusterView view;
    private Timers.@Nullable Timer timer;
    private boolean isRunning;
    private long writes; // when the last pause began
    private OptionalLong sweepNumber = OptionalLong.empty();
    private volatile int pairsDue; // written on the loop alone

    /** @param ownReplica the replica of this shard */
    public AntiEntropy(
            Settings settings,
            Ports ports,
            Calls calls,
            Records records,
            MerkleLeaves leaves,
            TombstoneHorizon horizon,
            LinkedOwners linked,
            BiConsumer<Request.ToReplica, Consumer<Reply>> ownReplica) {
        this.clock = ports.clock();
        this.timers = ports.timers();
        this.context = new AntiEntropyContext(
                settings.self(),
                settings.partitions(),
                ports,
                calls,
                records,
                leaves,
                horizon,
                new PurgeAges(horizon, linked, ports.network()),
                () -> sweepNumber,
                linked,
                ownReplica);
        this.clockPruning = new ClockPruning(context, timers, settings.clockEntriesMax());
        this.answers = new MerkleAnswers(context, clockPruning);
        this.schedule = new ExchangeSchedule(settings.shard(), settings.shards());
        this.repair = new DamageRepair(context, timers, settings.writeQuorum());
        this.tombstones = new Tombstones(context, timers, settings.shards());
        this.pass = new AntiEntropyPass(context, settings, repair::add, tombstones, clockPruning);
        records.reportDamage(repair::add);
    }

    /** Takes a changed view. The first one starts the exchanges. */
    public void viewChanged(ClusterView newView) {
        view = newView;
        context.ages().viewChanged(newView);
        answers.viewChanged(newView);
        schedule.viewChanged(newView);
        repair.viewChanged(newView);
        tombstones.viewChanged(newView);
        clockPruning.viewChanged(newView);
        pass.viewChanged(newView);
        pairsDue = schedule.due();
        if (!isRunning && (timer == null || schedule.isAnyDue())) {
            pause();
        }
    }

    /** The shard's loop has stalled, so the other owners may have writes that never arrived here. */
    public void stalled() {
        schedule.selfReturned();
        if (!isRunning && schedule.isAnyDue()) {
            pause();
        }
    }

    /** May this owner have writes that only hints have acknowledged with it (PROTOCOL rule 48)? */
    public boolean mayHaveMissedWritesOf(int partition, DiskId owner) {
        return schedule.missed().mayBeAt(partition, owner);
    }

    public void sweepChanged(SweepSeen sweep) {
        tombstones.sweepChanged(sweep);
        clockPruning.sweepChanged(sweep);
    }

    /** This node has adopted that sweep number, or is about to announce it. */
    public void adopt(long sweep) {
        sweepNumber = OptionalLong.of(sweep);
    }

    /** Any thread. */
    public PassProgress passProgress() {
        return pass.progress();
    }

    /** The highest sweep number that the purge of an expired value has waited for. Any thread. */
    public long sweepWanted() {
        return tombstones.sweepWanted();
    }

    /** Replaces the damaged record of this key by the other owners' states. */
    public void repair(Key key) {
        repair.add(key);
    }

    public void serve(MerkleRequest question, Consumer<Reply> answer) {
        answers.serve(question, answer);
    }

    /**
     * How many pairs of a partition and another owner have not finished an exchange since their placement or reach last
     * changed. Any thread.
     */
    public int pairsDue() {
        return pairsDue;
    }

    private void pause() {
        pairsDue = schedule.due();
        if (timer != null) {
            timer.cancel();
        }
        Clock.Ticks now = clock.monotonic();
        Suspicion oldest = suspicions.peek();
        long untilRipe = oldest == null ? Long.MAX_VALUE : now.millisUntil(oldest.ripe()) + 1;
        long written = context.records().writes() + pass.leavesChanged();
        if (written != writes) {
            writes = written;
            schedule.written();
        }

        long millis = Math.min(Math.max(1, untilRipe), schedule.pauseMillis());
        timer = timers.after(millis, this::resume);
    }

    private void resume() {
        timer = null;
        Clock.Ticks now = clock.monotonic();
        Suspicion oldest = suspicions.peek();
        if (oldest != null && !oldest.ripe().isAfter(now)) {
            suspicions.remove();
            run(oldest.exchange());
            return;
        }
        Optional<ExchangeSchedule.Pair> next = schedule.next();
        ClusterView seen = view;
        if (next.isPresent() && seen != null) {
            run(new MerkleExchange(context, seen, next.get(), schedule.changes()));
        } else {
            pause();
        }
    }

    private void run(MerkleExchange exchange) {
        isRunning = true;
        exchange.resume(outcome -> {
            isRunning = false;
            ended(exchange, outcome);
            pause();
        });
    }

    private void ended(MerkleExchange exchange, MerkleComparison.Outcome outcome) {
        if (outcome == MerkleComparison.Outcome.DONE) {
            context.telemetry().count(Telemetry.Counter.TREE_EXCHANGE);
            schedule.finished(exchange.pair(), exchange.begun());
        } else if (outcome == MerkleComparison.Outcome.FAILED) {
            schedule.failed(exchange.pair());
        } else if (suspicions.size() < SUSPICIONS_MAX) {
            if (outcome == MerkleComparison.Outcome.UNFINISHED) {
                schedule.differs(exchange.pair(), exchange.begun());
            }
            suspicions.add(new Suspicion(exchange, clock.monotonic().plusMillis(SUSPICION_MILLIS)));
        } else {
            schedule.unfinished(exchange.pair());
        }
    }
}
