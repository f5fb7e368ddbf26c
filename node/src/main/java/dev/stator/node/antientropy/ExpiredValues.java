package dev.stator.node.antientropy;

import dev.stator.node.message.Request;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Telemetry;
import dev.stator.node.record.RecordReader;
import dev.stator.node.version.Dot;
import dev.stator.node.version.ExpiryTombstone;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Renewal;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Deletes expired values while this node's disk fills up, as {@link AntiEntropyPass} finds them (PROTOCOL rule 21).
 * Their purge would take days. Each value becomes an {@link ExpiryTombstone}, which the other owners get too.
 *
 * <p>Another owner may hold a renewal that this node has missed. So the node first asks all owners in reach, and only
 * once no renewal can still be under way, also from a linked store (PROTOCOL rule 43).
 *
 * <p>A clock that is ahead would delete values too early, on all owners. So a node does nothing while its clock is off,
 * or cannot have been compared: just after its start, or while most owners are out of reach.
 */
final class ExpiredValues {
    /** After this time, gossip has compared the clock with those of other nodes. */
    private static final long CLOCK_CHECK_MILLIS = 10_000;

    private final AntiEntropyContext context;
    private final Clock clock;
    private final List<Key> found = new ArrayList<>();
    private @Nullable ClusterView view;
    private Clock.Ticks clockChecked;
    private boolean isAnySilent; // an owner has not answered since the last page, so its further keys are left

    ExpiredValues(AntiEntropyContext context) {
        this.context = context;
        this.clock = context.ports().clock();
        this.clockChecked = clock.monotonic();
    }

    void viewChanged(ClusterView next) {
        if (view == null) {
            clockChecked = clock.monotonic().plusMillis(CLOCK_CHECK_MILLIS);
        }
        view = next;
    }

    boolean isSpaceShort() {
        return view != null && !view.hasAmpleRoom(context.self());
    }

    /** The pass has found this record. Returns whether {@link #deleteFound} will delete values of it. */
    boolean check(Key key, StoredRecord record) {
        boolean isDue = withoutExpired(key, record.state(), settledBy(), Set.of()) != record.state();
        if (isDue) {
            found.add(key);
        }
        return isDue;
    }

    private long settledBy() {
        return context.horizon().now()
                - Renewal.SETTLED_MILLIS
                - context.linked().renewalDelayMillis();
    }

    private KeyState withoutExpired(Key key, KeyState state, long expiredBy, Set<Dot> renewed) {
        ClusterView now = view;
        if (now == null || !isSpaceShort() || now.isClockOff() || clockChecked.isAfter(clock.monotonic())) {
            return state;
        }
        KeyState next = ExpiryTombstone.replacing(
                state, expiredBy, renewed, context.horizon().limits());
        return next != state && reachesMostOwners(now, key) ? next : state;
    }

    private boolean reachesMostOwners(ClusterView now, Key key) {
        List<DiskId> owners = now.placementOf(key).readers();
        return owners.contains(context.self())
                && 2 * owners.stream().filter(now::isReachable).count() > owners.size();
    }

    /** Runs {@code then} when the disk has the tombstones, so that they do not pile up before it. */
    void deleteFound(Runnable then) {
        if (found.isEmpty()) {
            then.run();
            return;
        }
        List<Key> keys = List.copyOf(found);
        found.clear();
        isAnySilent = false;
        BoundedJobs.readEach(keys, this::askOwners, () -> context.records().sync(Storage.Progress.whenDurable(then)));
    }

    private void askOwners(Key key, Runnable ended) {
        ClusterView now = view;
        if (now == null || isAnySilent || !reachesMostOwners(now, key)) {
            ended.run();
            return;
        }
        long expiredBy = settledBy();
        LaterExpiries.ask(context, now, key, expiredBy, renewed -> {
            isAnySilent |= renewed.isSilent();
            renewed.dots().ifPresentOrElse(dots -> delete(key, expiredBy, dots, ended), ended);
        });
    }

    private void delete(Key key, long expiredBy, Set<Dot> renewed, Runnable ended) {
        RecordReader taker = RecordReader.of(
                record -> {
                    KeyState next = withoutExpired(key, record.state(), expiredBy, renewed);
                    if (next != record.state()) {
                        context.telemetry().count(Telemetry.Counter.EXPIRED_DELETED);
                        context.records().write(key, record.withState(next), false, sending(key, next));
                    }
                    ended.run();
                },
                ended);
        context.records().takeWhole(key, taker);
    }

    /** An owner that misses the state gets it by anti-entropy. */
    private Storage.Progress sending(Key key, KeyState state) {
        return new Storage.Progress() {
            @Override
            public void applied() {
                if (view != null) {
                    send(view, key, state.withoutBytes());
                }
            }

            @Override
            public void durable() {}

            @Override
            public void failed(String reason) {}
        };
    }

    private void send(ClusterView now, Key key, KeyState state) {
        Placement placement = now.placementOf(key);
        for (DiskId owner : placement.writers()) {
            if (!owner.equals(context.self()) && now.isReachable(owner)) {
                Request.Write write = new Request.Write(
                        context.calls().unanswered(), now.fence(placement), key, AntiEntropyContext.WAIT_MILLIS, state);
                context.ports().network().send(owner, write);
            }
        }
    }
}
