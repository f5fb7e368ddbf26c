package dev.stator.node.handoff;

import dev.stator.node.message.Fence;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Network;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Telemetry;
import dev.stator.node.port.Timers;
import dev.stator.node.version.KeyState;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.Placement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Hinted handoff: delivers the hints in a shard's {@link HintBook} to the owners that missed these writes (PROTOCOL §5,
 * Dynamo §4.6). {@code Shard} starts it, and a timer on the shard's loop drives it:
 *
 * <ol>
 *   <li>Each {@link HintPass} goes through the partitions with hints. While an owner is out of reach or full, it
 *       takes only the COUNTED ones, so the work follows the rate of writes and not the length of the outage.
 *   <li>Each hint is sent, whole, to every present owner that is in reach and not known to hold it, as a replica write
 *       under the present fence. {@link ReplayWindow} limits how many are under way.
 *   <li>A hint is dropped when all owners hold it durably and it has not changed meanwhile. Once W owners hold it, it
 *       is BEST_EFFORT, and {@link HintExpiry} may drop it some hours later.
 *   <li>After a pass that delivered a hint, the next one begins at once. Otherwise the pause grows each time, until a
 *       node comes back or the ring changes.
 * </ol>
 */
public final class Handoff {
    private static final long TICK_MILLIS = 500;
    private static final long REST_MILLIS_MIN = 500;
    private static final long REST_MILLIS_MAX = 10_000;
    private static final int ACK_TIMEOUT_MILLIS = 5_000;
    private static final int REMEMBERED_MAX = 4096;

    /** Above this size, hints wait until W owners are in reach, since no pass could make them BEST_EFFORT before. */
    private static final long PARTLY_BYTES_MAX = 64 << 20;

    private final DiskId self;
    private final HintBook book;
    private final LocalCopy local;
    private final Clock clock;
    private final Timers timers;
    private final Network network;
    private final Telemetry telemetry;
    private final Calls calls;
    private final ReplayWindow window = new ReplayWindow();
    private final int writeQuorum;
    private final AwakeTime awake;
    private final HintExpiry expiry;
    private final Map<Key, HintDelivery> halfDelivered = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Key, HintDelivery> eldest) {
            return size() > REMEMBERED_MAX; // the hint is then sent to all owners again
        }
    };

    private @Nullable ClusterView view;
    private @Nullable HintPass pass;
    private boolean hasDelivered;
    private long restMillis = REST_MILLIS_MIN;
    private Clock.Ticks nextPass;
    private LongConsumer drainedReport = sweep -> {};
    private long drained;

    public interface LocalCopy {
        /** {@code then} learns whether the state is durable in the own record. */
        void merge(Key key, KeyState state, Consumer<Boolean> then);
    }

    /**
     * @param writeQuorum W
     * @param expiryMillis how long BEST_EFFORT hints are kept, at least
     */
    public Handoff(
            DiskId self, int writeQuorum, long expiryMillis, HintBook book, LocalCopy local, Ports ports, Calls calls) {
        this.self = self;
        this.writeQuorum = writeQuorum;
        this.book = book;
        this.local = local;
        this.clock = ports.clock();
        this.timers = ports.timers();
        this.network = ports.network();
        this.telemetry = ports.telemetry();
        this.calls = calls;
        this.nextPass = clock.monotonic();
        this.awake = new AwakeTime(ports.storage(), Math.max(1, expiryMillis / HintExpiry.UNITS));
        this.expiry = new HintExpiry(book, awake, timers);
    }

    /** @param report gets each sweep number that is drained here, in ascending order (PROTOCOL rule 14) */
    public void start(LongConsumer report) {
        drainedReport = report;
        timers.nextPeriod(TICK_MILLIS, this::tick);
    }

    public void viewChanged(ClusterView newView) {
        ClusterView before = view;
        view = newView;
        if (before == null || !before.ring().epoch().equals(newView.ring().epoch())) {
            halfDelivered.clear();
        }
        restMillis = REST_MILLIS_MIN;
        Clock.Ticks soon = clock.monotonic().plusMillis(restMillis);
        if (nextPass.isAfter(soon)) {
            nextPass = soon;
        }
    }

    private void tick() {
        book.publish();
        if (awake.add(book.tick()) && view != null) { // a quarantined node sees no ring, and keeps its hints
            expiry.pass();
        }
        resume();
        if (book.drained() > drained) {
            drained = book.drained();
            drainedReport.accept(drained);
        }
        timers.nextPeriod(TICK_MILLIS, this::tick);
    }

    private void resume() {
        ClusterView now = view;
        if (now == null) {
            return;
        }
        if (pass == null) {
            if (!book.isLoaded() || book.isEmpty() || nextPass.isAfter(clock.monotonic())) {
                return;
            }
            pass = new HintPass(book, this::resume);
            hasDelivered = false;
        }
        HintPass running = pass;
        while (window.hasRoom()) {
            Optional<Storage.Entry> entry = running.poll();
            if (entry.isEmpty()) {
                if (!running.readOn(partition -> scope(partition, now))) {
                    endPass();
                }
                return;
            }
            deliver(now, entry.get());
        }
    }

    private HintPass.Scope scope(int partition, ClusterView now) {
        List<DiskId> writers = now.ring().placement(partition).writers();
        if (doAllTakeWrites(now, writers)) {
            return HintPass.Scope.ALL;
        }
        long inReach = writers.stream().filter(now::isReachable).count();
        boolean isWorthATry =
                inReach >= Math.min(writeQuorum, writers.size()) || (inReach > 0 && book.bytes() <= PARTLY_BYTES_MAX);
        return isWorthATry ? HintPass.Scope.COUNTED : HintPass.Scope.NONE;
    }

    private static boolean doAllTakeWrites(ClusterView now, List<DiskId> writers) {
        return writers.stream()
                .allMatch(writer -> now.isReachable(writer) && now.disk(writer).takesWrites());
    }

    private void endPass() {
        if (!window.isIdle()) {
            return; // the end of the last delivery calls this again
        }
        pass = null;
        restMillis = hasDelivered ? REST_MILLIS_MIN : Math.min(REST_MILLIS_MAX, restMillis * 2);
        nextPass = clock.monotonic().plusMillis(hasDelivered ? 0 : restMillis);
    }

    private void deliver(ClusterView now, Storage.Entry entry) {
        Key key = entry.key();
        if (!(entry.record() instanceof Storage.Lookup.Found found)
                || found.record().state().isAbsent()) {
            return; // damaged: it can neither be delivered nor be dropped
        }
        KeyState state = found.record().state();
        long born = found.record().mark().born();
        Placement placement = now.placementOf(key);
        List<DiskId> writers = placement.writers();
        if (HintBook.isWeak(found.record().mark()) && !doAllTakeWrites(now, writers)) {
            return; // W owners have it, and it could not be dropped yet
        }
        HintDelivery before = halfDelivered.get(key);
        HintDelivery delivery =
                before != null && before.state().equals(state) ? before : new HintDelivery(state, writers);
        halfDelivered.put(key, delivery);
        for (DiskId target : delivery.missing(writers)) {
            if (target.equals(self)) {
                window.begun();
                Clock.Ticks begun = clock.monotonic();
                local.merge(key, state, isKept -> ended(placement, key, delivery, target, begun, isKept));
            } else if (now.isReachable(target) && takes(now, target, state)) {
                book.replayed(born);
                send(now, placement, key, delivery, target);
            }
        }
    }

    /** A full disk would refuse values in every pass. */
    private static boolean takes(ClusterView now, DiskId target, KeyState state) {
        return now.disk(target).takesWrites() || !state.hasValues();
    }

    private void send(ClusterView now, Placement placement, Key key, HintDelivery delivery, DiskId target) {
        window.begun();
        Clock.Ticks begun = clock.monotonic();
        RequestId id = calls.open(
                target,
                ACK_TIMEOUT_MILLIS,
                reply -> ended(placement, key, delivery, target, begun, reply.orElse(null) instanceof Reply.Kept));
        telemetry.count(Telemetry.Counter.HINT_SENT);
        Fence fence = now.fence(placement);
        network.send(target, new Request.Write(id, fence, key, ACK_TIMEOUT_MILLIS, delivery.state(), true));
    }

    private void ended(
            Placement placement, Key key, HintDelivery delivery, DiskId target, Clock.Ticks begun, boolean isKept) {
        window.ended(isKept ? clock.monotonic().nanosSince(begun) : Long.MAX_VALUE);
        ClusterView now = view;
        // an acknowledgement under another placement counts for nothing: other nodes may be owners by now
        if (isKept && now != null && now.placementOf(key).version() == placement.version()) {
            if (delivery.kept(target)) {
                hasDelivered = true;
                halfDelivered.remove(key, delivery);
                book.forget(key, delivery.state());
            } else if (awake.isKnown()
                    && delivery.restsOnOwners(
                            self, placement, writeQuorum, now.ring().removed())) {
                book.weaken(key, delivery.state(), awake.units());
            }
        }
        resume();
    }
}
