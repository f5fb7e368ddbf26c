package dev.stator.node.coordinator;

import dev.stator.node.message.Operation;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Telemetry;
import dev.stator.node.port.Timers;
import dev.stator.node.record.Records;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The last phase of a {@link WriteOperation}: it replicates the new state of a key until a write quorum holds it
 * (PROTOCOL §2, rules 5 and 9). Each other owner receives the state in its {@link
 * dev.stator.node.replica.Replica}, and {@link PutDecision} counts the acknowledgements:
 *
 * <ol>
 *   <li>The state is written here. Once its batch is applied, and during the fsync, it goes to the other owners, with
 *       the bytes of the new version alone. An owner that lacks other bytes asks for the whole state.
 *   <li>If an owner is out of reach, refuses, or is silent while acknowledgements are missing, the next fallback gets
 *       the state as a hint, if quorums are sloppy. If that one cannot keep it, the one after it does.
 *   <li>A node counts once it holds the state durably, and this node after its own fsync. While W owners are in reach,
 *       hints count only after a pause, since reads see at once what owners have acknowledged.
 *   <li>With W disks the write is acknowledged. Until the deadline, owners without an answer get it again. An answer
 *       to an earlier request still counts, since a slow disk may be late for each of them.
 * </ol>
 *
 * <p>{@link #deliver} leaves out the first step: under a newer ring, the state goes to this node as to any other.
 */
@ForReleasesWithout(Addition.RENEWALS)
final class ReplicaWrites implements WritePhase {
    private enum Stage {
        /** W owners are in reach, and the pause is not over. */
        OWNERS_COUNT,
        HINTS_COUNT,
        /** The operation knows the outcome. */
        ENDED
    }

    private static final long PATIENCE_MILLIS_MIN = 20;

    /** An owner gets the older values of a larger state only if it asks, since each send copies them in two heaps. */
    private static final long UNASKED_BYTES_MAX = 2 << 20;

    private final WriteScope scope;
    private final OperationContext context;
    private final Route route;
    private final Key key;
    private final Clock.Ticks deadline;
    private final DecidedWrite decided;
    private final KeyState state;
    private final Next next;
    private final PutDecision decision;
    private final FallbackAssignment fallbacks;
    private final Set<RequestId> sent = new HashSet<>(4); // without a reply yet

    private @Nullable Records here; // where this node has written the state by itself
    private Timers.Timer timer = Timers.Timer.NONE;
    private Runnable onStop = () -> {};
    private Stage stage;
    private boolean isStopped; // nothing more is sent; it may come before the outcome or after it

    ReplicaWrites(WriteScope scope, DecidedWrite decided, Next next) {
        this.scope = scope;
        this.context = scope.context();
        this.route = scope.route();
        this.key = scope.key();
        this.deadline = scope.attempt().deadline();
        this.decided = decided;
        this.state = decided.state();
        this.next = next;
        this.decision = new PutDecision(
                context.settings.writeQuorum(),
                context.settings.isSloppy(),
                route.placement(),
                route.view().ring().removed());
        this.fallbacks = new FallbackAssignment(() -> context.holders.fallbacks(route, key));
        boolean areOwnersEnough = countAble(route.placement().owners()) >= decision.required()
                && countAble(route.placement().newOwners()) >= decision.required();
        this.stage = areOwnersEnough ? Stage.OWNERS_COUNT : Stage.HINTS_COUNT;
    }

    /** @param toSend the state of the record, with the bytes that the others may lack */
    void write(StoredRecord record, KeyState toSend) {
        Records records = scope.records();
        here = records;
        records.write(key, record, progress(toSend));
        if (scope.isNestedPatch()) {
            records.delayReads(key);
        }
    }

    /** The record has this state already. The acknowledgement waits for an fsync that begins now (PROTOCOL rule 9). */
    void sync(KeyState toSend) {
        here = scope.records();
        here.sync(progress(toSend));
    }

    /** Brings a state to the present owners that was written under an earlier ring. */
    void deliver() {
        sendAll(state);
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
                && !decided.silentOwners().contains(diskId)
                && (state.hasValues() ? view.isUsable(diskId) : view.isUsableForDeletes(diskId));
    }

    int acks() {
        return decision.acks();
    }

    private void sendAll(KeyState wanted) {
        if (isStopped) {
            return;
        }
        KeyState toSend = wanted.valueSize() > UNASKED_BYTES_MAX
                ? wanted.withBytesOnlyOf(decided.write().identity())
                : wanted;
        for (DiskId diskId : route.placement().writers()) {
            if (!isWrittenHere(diskId) && !decision.hasKept(diskId)) {
                send(diskId, toSend);
                if (!canKeep(diskId)) {
                    askToStandIn(diskId);
                }
            }
        }
        long resend = context.waits.resendMillis(state.valueSize());
        boolean isHurried = stage == Stage.OWNERS_COUNT && !context.limit.isStrained();
        wakeAfter(
                isHurried ? Math.max(PATIENCE_MILLIS_MIN, Math.min(resend, 2 * context.waits.hedgeMillis())) : resend);
    }

    private void wakeAfter(long millis) {
        long untilDeadline = context.clock.monotonic().millisUntil(deadline);
        timer = context.timers.after(Math.max(0, Math.min(millis, untilDeadline)), this::tick);
    }

    private void send(DiskId diskId, KeyState toSend) {
        Calls.Ask ask = diskId.equals(context.self()) ? null : Calls.Ask.WRITE;
        RequestId id = context.calls.open(diskId, ask, reply -> replied(diskId, reply));
        sent.add(id);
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
            sent.add(id);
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
        } else if (!endsAsStale(reply) && !isStopped && fallback.equals(fallbacks.of(owner))) {
            fallbacks.failed(owner);
            askToStandIn(owner);
        }
    }

    private boolean endsAsStale(Reply reply) {
        if (reply.isStale() && stage != Stage.ENDED) {
            stage = Stage.ENDED;
            stop();
            next.awaitNewerRing();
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
            emptyHints();
            next.end(written());
        }
        if (stage == Stage.ENDED && sent.isEmpty()) {
            stop();
        }
    }

    /** Hints with a deleted value would take their space until the owners have room. */
    private void emptyHints() {
        if (decided.write().isDelete()) {
            for (DiskId holder : decided.hintHolders()) {
                int timeout = scope.remainingMillis();
                context.send(holder, new Request.Hint(context.calls.unanswered(), route.fence(), key, timeout, state));
            }
        }
    }

    /** An older node that was first reached by this write has acknowledged a renewal without keeping it. */
    private WriteOutcome written() {
        Operation operation = decided.write().operation();
        return operation.renews() && context.hasOlderNodes(route.view(), operation)
                ? context.indeterminate(0)
                : decided.written(context.clock.wall().millis(), acks(), decision.hinted(), decision.required());
    }

    private void tick() {
        long untilDeadline = context.clock.monotonic().millisUntil(deadline);
        if (untilDeadline <= 0 || stage == Stage.ENDED) {
            end();
            return;
        }
        if (stage == Stage.OWNERS_COUNT) {
            stage = Stage.HINTS_COUNT;
            wakeAfter(context.waits.resendMillis(state.valueSize()));
            endIfEnough();
            for (DiskId diskId : route.placement().writers()) {
                if (stage != Stage.ENDED && !isWrittenHere(diskId) && !decision.hasKept(diskId)) {
                    askToStandIn(diskId);
                }
            }
            return;
        }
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
            next.end(context.indeterminate(decision.acks()));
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
    @Override
    public void stop() {
        isStopped = true;
        sent.forEach(context.calls::forget);
        sent.clear();
        timer.cancel();
        onStop.run();
    }
}
