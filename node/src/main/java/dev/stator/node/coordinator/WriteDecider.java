package dev.stator.node.coordinator;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Fence;
import dev.stator.node.message.Operation;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Telemetry;
import dev.stator.node.record.RecordReader;
import dev.stator.node.record.Records;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.KnownWrite;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.DiskId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The second phase of a {@link WriteOperation}: it takes the key, lets {@link WriteDecision} decide on the newest
 * state, and writes the result before it gives the key back (PROTOCOL rule 4). It takes the key again:
 *
 * <ol>
 *   <li>after a check that the client still waits ({@link RequesterCheck});
 *   <li>after it has fetched the state of another node that knows this very write (rule 12);
 *   <li>with all bytes, if the new state keeps values that the taken record came without;
 *   <li>while the node has no memory for large siblings.
 * </ol>
 */
final class WriteDecider implements WritePhase, RecordReader {
    private final WriteScope scope;
    private final OperationContext context;
    private final ClientWrite write;
    private final ReadPlan plan;
    private final Next next;
    private ReadBeforeWriteDecision asked;
    private KeyState fetched = KeyState.EMPTY;
    private Runnable stopWaiting = () -> {};
    private boolean isStopped;

    WriteDecider(WriteScope scope, ReadPlan plan, ReadBeforeWriteDecision asked, Next next) {
        this.scope = scope;
        this.context = scope.context();
        this.write = scope.write();
        this.plan = plan;
        this.asked = asked;
        this.next = next;
    }

    void start() {
        if (plan.needsValues() || write.operation().renews()) {
            scope.records().takeWhole(scope.key(), this);
        } else {
            scope.records().take(scope.key(), this);
        }
    }

    @Override
    public void found(StoredRecord record) {
        if (!mayDecide()) {
            return;
        }
        DecisionTime time = context.time(scope.route().view());
        Optional<ReadPlan> further = plan.further(scope, record.state(), asked, time);
        if (further.isPresent()) {
            next.ask(further.get());
        } else {
            KeyState own = record.state().merge(fetched);
            follow(record, WriteDecision.of(context.settings, write, own, scope.isOwner(), asked, time), time.now());
        }
    }

    /** A damaged record that no other owner can have is lost, and the write replaces it. */
    @Override
    public void damaged(String reason) {
        if (!scope.isOwner() || !scope.route().hasOneOwner() || plan.needsQuorum()) {
            failed(reason);
        } else if (write.isPatch()) {
            found(StoredRecord.ABSENT);
        } else if (mayDecide()) {
            CausalContext seen = write.context().orElse(CausalContext.EMPTY);
            follow(StoredRecord.ABSENT, new WriteDecision.NewVersion(seen, List.of()), 0);
        }
    }

    @Override
    public void failed(String reason) {
        if (!isStopped) {
            next.decline(Reply.Reason.READ_ERROR);
        }
    }

    /** If this returns false, the phase has ended, or will take the key again. */
    private boolean mayDecide() {
        if (isStopped) {
            return false;
        }
        Clock.Ticks now = context.clock.monotonic();
        int placementVersion = scope.route().placement().version();
        if (context.route(scope.key()).placement().version() != placementVersion) { // a move has begun or ended
            next.awaitNewerRing();
        } else if (!scope.isOwner() && context.hints.isSealed()) {
            next.decline(Reply.Reason.NOT_READY);
        } else if (now.isAfter(scope.attempt().deadline())) {
            endAsLate();
        } else if (!scope.attempt().startBy().isAfter(now) && !next.mayBeApplied()) {
            next.decline(Reply.Reason.LATE);
        } else if (scope.isOutOfTurn() && !next.mayBeApplied()) {
            next.decline(Reply.Reason.NOT_OWNER);
        } else if (!scope.presence().isCertain()) {
            scope.presence().check(this::start, this::endAsLate);
        } else {
            return true;
        }
        return false;
    }

    private void endAsLate() {
        next.end(context.rejected(WriteOutcome.Why.LATE));
    }

    /** @param at the time of the decision, in milliseconds since 1970 */
    private void follow(StoredRecord record, WriteDecision decision, long at) {
        switch (decision) {
            case WriteDecision.NewVersion version -> {
                if (mayMakeVersion()) {
                    put(record, version, at);
                }
            }
            case WriteDecision.NewFields fields -> {
                if (mayMakeVersion()) {
                    add(record, context.versioning.change(record, fields.change()), fields.remembered(), at);
                }
            }
            case WriteDecision.SameWrite same -> keep(record, record.state().merge(fetched), same.ack(), at);
            case WriteDecision.Renewed renewed -> {
                if (renewed.state().isWhole() || plan.needsValues()) {
                    keep(record, renewed.state(), CausalContext.EMPTY, at);
                } else { // the answers have versions that this node lacks
                    next.ask(plan.withValues());
                }
            }
            case WriteDecision.FetchSameWrite _ -> fetch();
            default -> next.end(WriteDecision.refusal(decision, write, context.settings.readQuorum()));
        }
    }

    /** Ends the write if an earlier attempt may have made a version that this node cannot see. */
    private boolean mayMakeVersion() {
        if (next.mayBeApplied()) { // an owner knew this write, and has forgotten it since
            next.end(context.indeterminate(0));
        } else if (scope.attempt().askFirst() && !asked.isEnough()) {
            next.end(context.holders.tooFewAnswered(context.route(scope.key()), scope.key()));
        }
        return !isStopped;
    }

    private void put(StoredRecord record, WriteDecision.NewVersion version, long at) {
        Optional<KeyState.Put> put = scope.attempt().askFirst()
                ? context.versioning.putAgain(record, version.context(), write, context.clock)
                : Optional.of(context.versioning.put(record, version.context(), write, context.clock));
        put.ifPresentOrElse(
                made -> add(record, made, version.remembered(), at), () -> next.end(context.indeterminate(0)));
    }

    private void add(StoredRecord record, KeyState.Put put, List<KnownWrite> remembered, long at) {
        KeyState state = put.state().remembering(remembered);
        if (canWrite(record, state)) {
            KeyState toSend = plan.needsValues() ? state : state.withBytesOnlyOf(write.identity());
            next.replicate(decided(state, put.ack(), at))
                    .write(new StoredRecord(state, put.made().dot().actor()), toSend);
        }
    }

    /** Adds no version. The state becomes the record if it says more, and needs W disks before it is acknowledged. */
    private void keep(StoredRecord record, KeyState state, CausalContext ack, long at) {
        if (!canWrite(record, state)) {
            return;
        }
        boolean isTouch = write.operation() instanceof Operation.Touch;
        if (!isTouch) {
            context.telemetry.count(Telemetry.Counter.SAME_WRITE);
        }
        boolean isLarge = state.valueSize() >= Records.LARGE_BYTES; // a small value costs less to send than to read
        KeyState toSend = isTouch && isLarge && !plan.needsValues() ? state.withoutBytes() : state;
        ReplicaWrites replicating = next.replicate(decided(state, ack, at));
        if (record.keeps(state)) {
            replicating.sync(toSend);
        } else {
            context.versioning.observe(record, state.known());
            replicating.write(record.withState(state), toSend);
        }
    }

    private DecidedWrite decided(KeyState state, CausalContext ack, long at) {
        Set<DiskId> silent = asked.isEnough()
                ? Set.of()
                : context.otherReaders(scope.route()).stream()
                        .filter(owner -> !asked.hasAnswered(owner))
                        .collect(Collectors.toSet());
        return new DecidedWrite(write, state, ack, at, silent, List.copyOf(asked.hintHolders()));
    }

    /**
     * If this returns false, the key is taken again. A write is not refused for lack of room, since the client's own
     * last write may still hold it. A write whose answers have values gives these up meanwhile.
     */
    private boolean canWrite(StoredRecord taken, KeyState state) {
        if (!scope.memory().holdsSiblings(state)) {
            if (plan.needsValues()) {
                next.awaitRoom();
            } else {
                scope.memory().giveBack();
                stopWaiting = context.timers.after(WriteMemory.RETRY_MILLIS, this::start)::cancel;
            }
            return false;
        }
        if (!state.isWhole()) {
            if (taken.state().isWhole()) {
                throw new IllegalStateException(
                        "bytes are missing from the whole record of a key; write=" + write.identity());
            }
            scope.records().takeWhole(scope.key(), this);
        }
        return state.isWhole();
    }

    private void fetch() {
        Optional<DiskId> owner = asked.ownerThatKnows(write.identity());
        DiskId from = owner.or(() -> asked.fallbackThatKnows(write.identity())).orElseThrow();
        RequestId id = context.calls.open(from, Calls.Ask.READ, this::fetched);
        stopWaiting = () -> context.calls.forget(id);
        next.foundEarlierAttempt();
        Fence fence = scope.route().fence();
        context.send(
                from,
                owner.isPresent()
                        ? new Request.Read(id, fence, scope.key(), scope.remainingMillis(), 0)
                        : new Request.ReadHint(id, fence, scope.key(), scope.remainingMillis(), true));
    }

    private void fetched(Reply reply) {
        if (reply instanceof Reply.State answer
                && !answer.state().dotsOf(write.identity()).isEmpty()) {
            fetched = answer.state();
            asked = new ReadBeforeWriteDecision(0); // what that node knew is in the fetched state
            start();
        } else if (reply.isStale()) {
            next.awaitNewerRing();
        } else { // the write is out of reach, or has been replaced too often since to be remembered
            next.end(context.indeterminate(0));
        }
    }

    @Override
    public void stop() {
        isStopped = true;
        stopWaiting.run();
    }
}
