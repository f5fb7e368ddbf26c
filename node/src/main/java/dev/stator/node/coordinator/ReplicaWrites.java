package dev.stator.node.coordinator;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Telemetry;
import dev.stator.node.port.Timers;
import dev.stator.node.record.Records;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.WriteIdentity;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Replicates the new state of a key until a write quorum holds it (PROTOCOL §2, rules 5 and 9). {@link WriteOperation}
 * starts it once the write is decided. Each other owner receives the state in its {@link
 * dev.stator.node.replica.Replica}, and {@link PutDecision} counts the acknowledgements:
 *
 * <ol>
 *   <li>The state is written here. Once its batch is applied, and during the fsync, it goes to the other owners, with
 *       the bytes of the new version alone. An owner that lacks other bytes asks for the whole state.
 *   <li>If an owner is out of reach, refuses, or is silent while acknowledgements are missing, the next fallback gets
 *       the state as a hint, if quorums are sloppy. If that one cannot keep it, the one after it does.
 *   <li>A node counts once it holds the state durably, and this node after its own fsync. While W owners are in reach,
 *       hints count only after a pause, since reads see at once what owners have acknowledged.
 *   <li>With W disks the write is acknowledged. Until the deadline, owners without an answer get it again.
 * </ol>
 *
 * <p>{@link #deliver} leaves out the first step: under a newer ring, the state goes to this node as to any other.
 */
final class ReplicaWrites {
    /** Exactly one of these is called, once. */
    interface Ending {
        void kept(KeyState state, int owners, int hinted);

        void unknown(int acks);

        /** A replica has a newer ring. The write starts again when that ring is here. */
        void stale();
    }

    private enum Stage {
        /** W owners are in reach, and the pause is not over. */
        OWNERS_COUNT,
        HINTS_COUNT,
        /** The ending has been called. */
        ENDED
    }

    private static final long RESEND_MILLIS = 400;
    private static final long RESEND_MILLIS_STRAINED = 2_000;
    private static final long PATIENCE_MILLIS_MIN = 20;

    /** An owner gets the older values of a larger state only if it asks, since each send copies them in two heaps. */
    private static final long UNASKED_BYTES_MAX = 2 << 20;

    private final OperationContext context;
    private final Route route;
    private final Key key;
    private final WriteIdentity write;
    private final Clock.Ticks deadline;
    private final Ending ending;
    private final PutDecision decision;
    private final FallbackAssignment fallbacks;
    private final Map<RequestId, DiskId> sent = new HashMap<>(4);

    private KeyState state = KeyState.EMPTY;
    private @Nullable Records here; // where this node has written the state by itself
    private Timers.Timer timer = Timers.Timer.NONE;
    private Runnable onStop = () -> {};
    private Stage stage = Stage.HINTS_COUNT;
    private boolean isStopped; // nothing more is sent; it may come before the outcome or after it

    ReplicaWrites(OperationContext context, Route route, ClientWrite write, Clock.Ticks deadline, Ending ending) {
        this.context = context;
        this.route = route;
        this.key = write.key();
        this.write = write.identity();
        this.deadline = deadline;
        this.ending = ending;
        this.decision = new PutDecision(
                context.settings.writeQuorum(),
                context.settings.isSloppy(),
                route.placement(),
                route.view().ring().removed());
        this.fallbacks = new FallbackAssignment(() -> context.fallbacks(route, key));
    }

    /**
     * @param records the owner's records, or the hints of a fallback
     * @param toSend the state of the record, with the bytes that the others may lack
     */
    void write(Records records, StoredRecord record, KeyState toSend) {
        here = records;
        begin(record.state());
        records.write(key, record, progress(toSend));
    }

    /** The record has this state already. The acknowledgement waits for an fsync that begins now (PROTOCOL rule 9). */
    void sync(Records records, KeyState current, KeyState toSend) {
        here = records;
        begin(current);
        records.sync(progress(toSend));
    }

    /** Brings a state to the present owners that was written under an earlier ring, here or nowhere yet. */
    void deliver(KeyState made) {
        begin(made);
        sendAll(made);
    }

    private void begin(KeyState toKeep) {
        state = toKeep;
        boolean areOwnersEnough = countAble(route.placement().owners()) >= decision.required()
                && countAble(route.placement().newOwners()) >= decision.required();
        stage = areOwnersEnough ? Stage.OWNERS_COUNT : Stage.HINTS_COUNT;
    }

    private Storage.Progress progress(KeyState toSend) {
        return new Storage.Progress() {
            @Override
            public void applied() {
                sendAll(toSend);
            }

            @Override
            public void durable() {
                if (isOnHint()) {
                    decision.addHint(context.self());
                    endIfEnough();
                } else {
                    add(context.self());
                }
            }

            @Override
            public void failed(String reason) { // the next start shows what the disk holds
                end();
            }
        };
    }

    private int countAble(List<DiskId> owners) {
        int count = 0;
        for (DiskId owner : owners) {
            count += canKeep(owner) ? 1 : 0;
        }
        return count;
    }

    private boolean canKeep(DiskId diskId) {
        ClusterView view = route.view();
        return view.isReachable(diskId)
                && (state.hasValues() ? view.isUsable(diskId) : view.isUsableForDeletes(diskId));
    }

    int acks() {
        return decision.acks();
    }

    private void sendAll(KeyState wanted) {
        if (isStopped) {
            return;
        }
        KeyState toSend = wanted.valueSize() > UNASKED_BYTES_MAX ? wanted.withBytesOnlyOf(write) : wanted;
        for (DiskId diskId : route.placement().writers()) {
            if (!isWrittenHere(diskId) && !decision.hasKept(diskId)) {
                send(diskId, toSend);
                if (!canKeep(diskId)) {
                    askToStandIn(diskId);
                }
            }
        }
        long resend = resendMillis();
        boolean isHurried = stage == Stage.OWNERS_COUNT && resend == RESEND_MILLIS;
        wakeAfter(isHurried ? Math.max(PATIENCE_MILLIS_MIN, Math.min(resend, 2 * context.hedgeMillis())) : resend);
    }

    /** While all operations are slow, sending again, or to more nodes, would only make them slower. */
    private long resendMillis() {
        return context.limit.isStrained() ? RESEND_MILLIS_STRAINED : RESEND_MILLIS;
    }

    private void wakeAfter(long millis) {
        long untilDeadline = context.clock.monotonic().millisUntil(deadline);
        timer = context.timers.after(Math.max(0, Math.min(millis, untilDeadline)), this::tick);
    }

    private void send(DiskId diskId, KeyState toSend) {
        Calls.Ask ask = diskId.equals(context.self()) ? null : Calls.Ask.WRITE;
        RequestId id = context.calls.open(diskId, ask, reply -> replied(diskId, reply));
        sent.put(id, diskId);
        boolean isHandoff = !route.readers().contains(context.self());
        int timeout = context.remainingMillis(deadline);
        context.send(diskId, new Request.Write(id, route.fence(), key, timeout, toSend, isHandoff));
    }

    private void askToStandIn(DiskId owner) {
        if (fallbacks.hasOne(owner)) {
            return;
        }
        if (isOnHint()
                && !fallbacks.isAppointed(context.self())) { // a fallback that coordinates keeps it for one of them
            fallbacks.appoint(owner, context.self());
            return;
        }
        DiskId fallback = fallbacks.appointNext(owner);
        if (fallback != null) {
            RequestId id = context.calls.open(fallback, reply -> repliedFor(owner, fallback, reply));
            sent.put(id, fallback);
            context.send(fallback, new Request.Hint(id, route.fence(), key, context.remainingMillis(deadline), state));
        }
    }

    /** Does this node coordinate on a hint, since reads do not ask it? */
    private boolean isOnHint() {
        return here == context.hints.records();
    }

    /** Has this node written the state as the owner {@code diskId}? */
    private boolean isWrittenHere(DiskId diskId) {
        return here == context.records && diskId.equals(context.self());
    }

    private void replied(DiskId from, Reply reply) {
        sent.remove(reply.id());
        if (reply instanceof Reply.Kept) {
            add(from);
        } else if (reply instanceof Reply.NeedWhole) {
            context.telemetry.count(Telemetry.Counter.NEED_WHOLE);
            send(from, state);
        } else if (!endsAsStale(reply) && !isBusy(reply) && !isStopped) {
            askToStandIn(from);
        }
    }

    /**
     * A busy owner is alive. It is asked again, and a fallback replaces it only if acknowledgements are still missing
     * then.
     */
    private static boolean isBusy(Reply reply) {
        return reply instanceof Reply.Refused refused && refused.reason() == Reply.Reason.BUSY;
    }

    private void repliedFor(DiskId owner, DiskId fallback, Reply reply) {
        sent.remove(reply.id());
        if (reply instanceof Reply.Kept) {
            decision.addHint(fallback);
            endIfEnough();
        } else if (!endsAsStale(reply) && !isStopped) {
            fallbacks.failed(owner);
            askToStandIn(owner);
        }
    }

    private boolean endsAsStale(Reply reply) {
        if (reply.isStale() && stage != Stage.ENDED) {
            stage = Stage.ENDED;
            stop();
            ending.stale();
        }
        return reply.isStale();
    }

    private void add(DiskId diskId) {
        decision.add(diskId);
        endIfEnough();
    }

    private void endIfEnough() {
        if (stage != Stage.ENDED && decision.isEnough(stage == Stage.HINTS_COUNT)) {
            stage = Stage.ENDED;
            ending.kept(state, decision.acks(), decision.hinted());
        }
        if (stage == Stage.ENDED && sent.isEmpty()) {
            stop();
        }
    }

    private void tick() {
        long untilDeadline = context.clock.monotonic().millisUntil(deadline);
        if (untilDeadline <= 0 || stage == Stage.ENDED) {
            end();
            return;
        }
        if (stage == Stage.OWNERS_COUNT) {
            stage = Stage.HINTS_COUNT;
            wakeAfter(resendMillis());
            endIfEnough();
            for (DiskId diskId : route.placement().writers()) {
                if (stage != Stage.ENDED && !isWrittenHere(diskId) && !decision.hasKept(diskId)) {
                    askToStandIn(diskId);
                }
            }
            return;
        }
        forgetSent();
        fallbacks.retry();
        for (DiskId diskId : route.placement().writers()) {
            if (!isWrittenHere(diskId) && !decision.hasKept(diskId) && !isStoodInFor(diskId)) {
                fallbacks.failed(diskId);
                if (canKeep(diskId)) { // otherwise sendAll asks
                    askToStandIn(diskId);
                }
            }
        }
        sendAll(state);
    }

    private boolean isStoodInFor(DiskId owner) {
        DiskId fallback = fallbacks.of(owner);
        return fallback != null && decision.keepsHint(fallback);
    }

    private void end() {
        stop();
        if (stage != Stage.ENDED) {
            stage = Stage.ENDED;
            ending.unknown(decision.acks());
        }
    }

    /** Runs {@code then} once the state is no longer needed: inside the call if it is not. */
    void whenStopped(Runnable then) {
        if (isStopped) {
            then.run();
        } else {
            onStop = then;
        }
    }

    /** Sends nothing more, and ignores later answers. */
    void stop() {
        isStopped = true;
        forgetSent();
        timer.cancel();
        onStop.run();
    }

    private void forgetSent() {
        for (RequestId id : sent.keySet()) {
            context.calls.forget(id);
        }
        sent.clear();
    }
}
