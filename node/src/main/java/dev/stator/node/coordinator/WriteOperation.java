package dev.stator.node.coordinator;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Operation;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Requester;
import dev.stator.node.port.Telemetry;
import dev.stator.node.port.Timers;
import dev.stator.node.record.RecordReader;
import dev.stator.node.record.Records;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.Dot;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.KnownWrite;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One write at its coordinator (PROTOCOL §2). {@link Coordinator} starts it, or {@link ForwardOperation} if this node
 * is the fallback. Replies and timers then drive it through its phases:
 *
 * <ol>
 *   <li>ASKING: with fewer than W nodes in reach the write is rejected. Other nodes are asked what they know, as the
 *       {@link ReadPlan} says. A put is never refused for missing reads.
 *   <li>TAKING: the key is taken, and {@link WriteDecision} decides on its newest state. If another owner knows this
 *       very write, its state is fetched first, and the key is taken again. It is also taken again after a check that
 *       the client still waits ({@link RequesterCheck}), while the node has no memory for large siblings, and after a
 *       touch has asked for values that this node lacks.
 *   <li>If no owner is in reach, the first fallback does all this on its hint of the key (PROTOCOL rule 8).
 *   <li>SPREADING: {@link ReplicaWrites} writes and sends the state, and ends when W disks hold it.
 * </ol>
 *
 * A write is decided once. When a newer ring arrives afterwards, the operation brings the state that it has made to the
 * present owners, also if this node is none of them any more. Before the decision a timeout rejects the write, and
 * afterwards the outcome is done or unknown.
 */
final class WriteOperation {
    /**
     * Ends the operation. Exactly one of the two is called.
     *
     * @param notMe this node does not coordinate the write, and has done nothing (PROTOCOL rule 8)
     */
    record Ending(Consumer<WriteOutcome> done, Consumer<Reply.Reason> notMe) {}

    private enum Phase {
        ASKING,
        TAKING,
        SPREADING,
        ENDED
    }

    private static final long ROOM_RETRY_MILLIS = 20;

    private final OperationContext context;
    private final ClientWrite write;
    private final Key key;
    private final Clock.Ticks deadline;
    private final Attempt attempt;
    private final RequesterCheck presence;
    private final Ending ending;
    private final WriteMemory memory;
    private final Runnable restart = this::start;

    /** Decides which replies and records still matter. A newer ring may set it back, unless it is ENDED. */
    private Phase phase = Phase.ASKING;

    /** Whether reads ask this node under the present ring. If not, it coordinates as a fallback. */
    private boolean isOwner = true;

    /** The records of an owner, or the hints of a fallback. It changes with {@link #isOwner}. */
    private Records records;

    /** Whom the write asks under the present ring. */
    private ReadPlan plan;

    /** The answers of other nodes. A new object takes its place whenever they no longer count. */
    private ReadBeforeWriteDecision asked = new ReadBeforeWriteDecision(0);

    /** Whether other nodes were asked under the present ring. A write that has not asked may yet have to. */
    private boolean hasAsked;

    /** Makes the operation ignore the answers to its last questions. It may run any number of times. */
    private Runnable stopAsking = () -> {};

    /** The state of another node that knows this very write (PROTOCOL rule 12); empty until it is fetched. */
    private KeyState fetched = KeyState.EMPTY;

    /** Whether the record is damaged, and no other owner can have it. The write then replaces it. */
    private boolean isLost;

    /** The only timer. It ends the operation at the deadline, and may run something before. */
    private Timers.Timer timer = Timers.Timer.NONE;

    /** The time of the latest try to decide, in milliseconds since 1970. */
    private long decidedAt;

    /** The decision; null until it is made. It is made once, and never changes. */
    private @Nullable DecidedWrite made;

    /** Replicates {@link #made} under the present ring; null outside of SPREADING. */
    private @Nullable ReplicaWrites spread;

    /** Whether this operation or an earlier attempt may have applied the write. Once true, nothing refuses it. */
    private boolean mayBeApplied;

    WriteOperation(OperationContext context, ClientWrite write, Requester requester, Attempt attempt, Ending ending) {
        this.context = context;
        this.write = write;
        this.key = write.key();
        this.attempt = attempt;
        this.presence = new RequesterCheck(requester, context.telemetry);
        this.deadline = attempt.deadline();
        this.records = context.records;
        this.ending = ending;
        this.memory = new WriteMemory(context.siblings, write);
        this.plan = ReadPlan.of(context.settings, write, attempt, isOwner);
    }

    /** Starts the write, or goes on with it under a newer ring. */
    void start() {
        Route route = context.route(key);
        forget();
        if (made != null) {
            wait(remaining(), () -> {});
            spread(route, made).deliver(made.state());
            return;
        }
        isLost = false;
        hasAsked = false;
        isOwner = route.readers().contains(context.self());
        records = isOwner ? context.records : context.hints.records();
        if (!isOwner && !(attempt.asFallback() && context.hints.hasRoom())) {
            end(null, attempt.asFallback() ? Reply.Reason.BUSY : Reply.Reason.NOT_OWNER);
            return;
        }
        if (!isOwner) {
            context.telemetry.count(Telemetry.Counter.FALLBACK);
        }
        WriteOutcome refusal = context.refusal(route, write);
        Reply.Reason reluctance = context.reluctance(route.view(), write, attempt);
        if (refusal != null || reluctance != null) {
            end(refusal, reluctance);
            return;
        }
        plan = ReadPlan.of(context.settings, write, attempt, isOwner);
        ask(route);
    }

    private void ask(Route route) {
        if (plan.needsValues() && !memory.holdsAnswers(records, key)) {
            awaitRoom(route);
            return;
        }
        phase = Phase.ASKING;
        asked = new ReadBeforeWriteDecision(plan.others());
        fetched = KeyState.EMPTY;
        boolean needsHints = plan.readsFirst() && context.isBehind(route, key);
        if (asked.isEnough() && !needsHints && !plan.isCleanup()) {
            takeKey(route);
        } else if (attempt.askFirst()) {
            wait(remaining(), () -> {});
            records.take(key, reader(route, Phase.ASKING, record -> {
                asked.begin(record.state());
                askOthers(route);
            }));
        } else {
            askOthers(route);
        }
    }

    /** Another attempt has ended the write. If this one has not decided yet, it never does. */
    void giveUp() {
        if (phase != Phase.ENDED && made == null) {
            phase = Phase.ENDED;
            forget();
            memory.giveBack();
            context.ringWaiters.forget(restart);
        }
    }

    private void askOthers(Route route) {
        ReadBeforeWrite asking =
                new ReadBeforeWrite(context, route, key, plan, attempt, asked, new ReadBeforeWrite.Driver() {
                    @Override
                    public void after(long millis, Runnable then) {
                        WriteOperation.this.wait(millis, then);
                    }

                    @Override
                    public void asked() {
                        takeKey(route);
                    }

                    @Override
                    public void askAgain() {
                        start();
                    }

                    @Override
                    public void staysCutOff() {
                        end(context.tooFewAnswered(key), null);
                    }

                    @Override
                    public boolean holds(KeyState answer) {
                        boolean hasRoom = memory.holdsAnswer(answer);
                        if (!hasRoom) {
                            awaitRoom(route);
                        }
                        return hasRoom;
                    }

                    @Override
                    public void stale() {
                        awaitNewerRing(route);
                    }
                });
        stopAsking = asking::stop;
        hasAsked = true;
        asking.start();
    }

    private void takeKey(Route route) {
        forget();
        phase = Phase.TAKING;
        wait(remaining(), () -> {});
        take(route);
    }

    private void take(Route route) {
        if (plan.needsValues() || write.operation().renews()) {
            records.takeWhole(key, taker(route));
        } else {
            records.take(key, taker(route));
        }
    }

    /** Takes the key again, since the new state has versions whose bytes the taken record lacks. */
    private void takeWhole(Route route, StoredRecord taken) {
        if (taken.state().isWhole()) {
            throw new IllegalStateException(
                    "bytes are missing from the whole record of a key; write=" + write.identity());
        }
        records.takeWhole(key, taker(route));
    }

    private RecordReader taker(Route route) {
        return reader(route, Phase.TAKING, record -> decide(route, record));
    }

    private RecordReader reader(Route route, Phase during, Consumer<StoredRecord> then) {
        return new RecordReader() {
            @Override
            public void found(StoredRecord record) {
                if (phase == during) {
                    then.accept(record);
                }
            }

            @Override
            public void failed(String reason) {
                if (phase == during) {
                    end(null, Reply.Reason.READ_ERROR);
                }
            }

            @Override
            public void damaged(String reason) {
                isLost = isOwner && route.hasOneOwner() && !plan.needsQuorum();
                if (isLost) {
                    found(StoredRecord.ABSENT);
                } else {
                    failed(reason);
                }
            }
        };
    }

    private void decide(Route route, StoredRecord record) {
        if (context.route(key).placement().version()
                != route.placement().version()) { // the partition has begun or ended a move
            context.telemetry.count(Telemetry.Counter.STALE_EPOCH);
            wait(0, this::start);
            return;
        }
        Clock.Ticks now = context.clock.monotonic();
        DecisionTime time = context.time(route.view());
        if (!isOwner && context.hints.isSealed()) {
            end(null, Reply.Reason.BUSY);
        } else if (now.isAfter(deadline)) {
            end(context.rejected(WriteOutcome.Why.LATE), null);
        } else if (!attempt.startBy().isAfter(now) && !mayBeApplied) {
            end(null, Reply.Reason.LATE);
        } else if (!presence.isCertain()) {
            presence.check(() -> take(route), () -> end(context.rejected(WriteOutcome.Why.LATE), null));
        } else if (!hasAsked && mustAsk(record, time)) {
            phase = Phase.ASKING;
            asked = new ReadBeforeWriteDecision(context.settings.askQuorum() - (isOwner ? 1 : 0));
            askOthers(route);
        } else {
            KeyState own = record.state().merge(fetched);
            WriteDecision decision = isLost && !write.isPatch()
                    ? new WriteDecision.NewVersion(write.context().orElse(CausalContext.EMPTY), List.of())
                    : WriteDecision.of(context.settings, write, own, isOwner, asked, time);
            decidedAt = time.now();
            follow(route, record, decision);
        }
    }

    private boolean mustAsk(StoredRecord record, DecisionTime time) {
        SiblingLimits limits = SiblingLimits.of(context.settings, time.isClockRight());
        return !context.settings.keepsLastOnly() && ReadPlan.mustAsk(write, record.state(), limits, time.now());
    }

    private void follow(Route route, StoredRecord record, WriteDecision decision) {
        if (decision instanceof WriteDecision.NewVersion version) {
            if (mayMakeVersion()) {
                put(route, record, version);
            }
        } else if (decision instanceof WriteDecision.NewFields fields) {
            if (mayMakeVersion()) {
                write(route, record, context.versioning.change(record, fields.change()), fields.remembered());
            }
        } else if (decision instanceof WriteDecision.SameWrite same) {
            keep(route, record, record.state().merge(fetched), same.ack());
        } else if (decision instanceof WriteDecision.Renewed renewed) {
            renew(route, record, renewed.state());
        } else if (decision instanceof WriteDecision.FetchSameWrite) {
            fetch(route);
        } else {
            end(WriteDecision.refusal(decision, write, context.settings.readQuorum()), null);
        }
    }

    /** Ends the write if an earlier attempt may have made a version that this node cannot see. */
    private boolean mayMakeVersion() {
        if (mayBeApplied) { // an owner knew this write, and has forgotten it since
            end(context.indeterminate(0), null);
        } else if (attempt.askFirst() && !asked.isEnough()) {
            end(context.tooFewAnswered(key), null);
        }
        return phase != Phase.ENDED;
    }

    private void put(Route route, StoredRecord record, WriteDecision.NewVersion decided) {
        Optional<KeyState.Put> put = attempt.askFirst()
                ? context.versioning.putAgain(record, decided.context(), write, context.clock)
                : Optional.of(context.versioning.put(record, decided.context(), write, context.clock));
        if (put.isEmpty()) {
            end(context.indeterminate(0), null);
            return;
        }
        write(route, record, put.get(), decided.remembered());
    }

    private void write(Route route, StoredRecord record, KeyState.Put put, List<KnownWrite> remembered) {
        Dot dot = put.made().dot();
        KeyState next = put.state().remembering(remembered);
        if (!memory.holdsSiblings(next)) {
            awaitRoom(route);
        } else if (next.isWhole()) {
            made = decided(next, put.ack());
            KeyState toSend = plan.needsValues() ? next : next.withBytesOnlyOf(write.identity());
            spread(route, made).write(records, new StoredRecord(next, dot.actor()), toSend);
        } else {
            takeWhole(route, record);
        }
    }

    /** A touch asks for metadata, and for values only if the answers have versions that this node lacks. */
    private void renew(Route route, StoredRecord record, KeyState state) {
        if (state.isWhole() || plan.needsValues()) {
            keep(route, record, state, CausalContext.EMPTY);
        } else {
            plan = plan.withValues();
            ask(route);
        }
    }

    /**
     * Adds no version. {@code state} becomes the record if it says more, and needs W disks before it is acknowledged.
     */
    private void keep(Route route, StoredRecord record, KeyState state, CausalContext ack) {
        if (!memory.holdsSiblings(state)) {
            awaitRoom(route);
            return;
        }
        if (!state.isWhole()) {
            takeWhole(route, record);
            return;
        }
        boolean isTouch = write.operation() instanceof Operation.Touch;
        if (!isTouch) {
            context.telemetry.count(Telemetry.Counter.SAME_WRITE);
        }
        boolean isLarge = state.valueSize() >= Records.LARGE_BYTES; // a small value costs less to send than to read
        KeyState toSend = isTouch && isLarge && !plan.needsValues() ? state.withoutBytes() : state;
        made = decided(state, ack);
        if (record.keeps(state)) {
            spread(route, made).sync(records, state, toSend);
        } else {
            context.versioning.observe(record, state.known());
            spread(route, made).write(records, record.withState(state), toSend);
        }
    }

    private DecidedWrite decided(KeyState state, CausalContext ack) {
        return new DecidedWrite(write, state, ack, decidedAt);
    }

    /**
     * A write is not refused for lack of room, since the client's own last write may still hold it. A write whose
     * answers have values asks again afterwards.
     */
    private void awaitRoom(Route route) {
        memory.giveBack();
        if (plan.needsValues()) {
            stopAsking.run();
            asked = new ReadBeforeWriteDecision(0);
            stopAsking = () -> {};
            wait(ROOM_RETRY_MILLIS, restart);
        } else {
            wait(ROOM_RETRY_MILLIS, () -> takeKey(route));
        }
    }

    private void fetch(Route route) {
        Optional<DiskId> owner = asked.ownerThatKnows(write.identity());
        DiskId from = owner.or(() -> asked.fallbackThatKnows(write.identity())).orElseThrow();
        RequestId id = context.calls.open(from, Calls.Ask.READ, reply -> {
            if (phase != Phase.TAKING) {
                return;
            }
            if (reply instanceof Reply.State state
                    && state.state().dotsOf(write.identity()).isEmpty()) {
                end(
                        context.indeterminate(0),
                        null); // it was done, and has been replaced too often since to be remembered
            } else if (reply instanceof Reply.State state) {
                fetched = state.state();
                asked = new ReadBeforeWriteDecision(0); // what that owner knew is in what was fetched
                take(route);
            } else if (reply.isStale()) {
                awaitNewerRing(route);
            } else {
                end(context.indeterminate(0), null); // the write is somewhere out of reach
            }
        });
        stopAsking = () -> context.calls.forget(id);
        mayBeApplied = true;
        context.send(
                from,
                owner.isPresent()
                        ? new Request.Read(id, route.fence(), key, remaining(), 0)
                        : new Request.ReadHint(id, route.fence(), key, remaining(), true));
    }

    /** The timer that ends the write at its deadline runs since the key was taken. */
    private ReplicaWrites spread(Route route, DecidedWrite decided) {
        stopAsking.run();
        phase = Phase.SPREADING;
        mayBeApplied = true;
        ReplicaWrites next = new ReplicaWrites(context, route, write, deadline, new ReplicaWrites.Ending() {
            @Override
            public void kept(KeyState state, int owners, int hinted) {
                emptyHints(route, state);
                end(written(route, decided, owners, hinted), null);
            }

            @Override
            public void unknown(int acks) {
                end(context.indeterminate(acks), null);
            }

            @Override
            public void stale() {
                if (phase == Phase.SPREADING) { // otherwise the time is over, and only the spread goes on
                    awaitNewerRing(route);
                }
            }
        });
        spread = next;
        return next;
    }

    /** Hints with a deleted value would take their space until the owners have room. */
    private void emptyHints(Route route, KeyState state) {
        if (write.isDelete()) {
            for (DiskId holder : asked.hintHolders()) {
                context.send(
                        holder, new Request.Hint(context.calls.unanswered(), route.fence(), key, remaining(), state));
            }
        }
    }

    /** An older node that was first reached by this write has acknowledged a renewal without keeping it. */
    private WriteOutcome written(Route route, DecidedWrite decided, int owners, int hinted) {
        return write.operation().renews() && context.hasOlderNodes(route.view(), write.operation())
                ? context.indeterminate(0)
                : decided.written(context.clock.wall().millis(), owners, hinted, context.settings.writeQuorum());
    }

    private void awaitNewerRing(Route used) {
        context.telemetry.count(Telemetry.Counter.STALE_EPOCH);
        forget();
        wait(remaining(), () -> {});
        context.ringWaiters.await(used.view(), restart);
    }

    /** Sets the only timer. Whatever it is for, the operation ends at the deadline. */
    private void wait(long millis, Runnable then) {
        timer.cancel();
        int untilDeadline = remaining();
        timer = context.timers.after(Math.min(millis, untilDeadline), () -> {
            if (context.clock.monotonic().millisUntil(deadline) <= 0) {
                end(context.rejected(WriteOutcome.Why.LATE), null);
            } else {
                then.run();
            }
        });
    }

    private int remaining() {
        return context.remainingMillis(deadline);
    }

    private void forget() {
        stopAsking.run();
        timer.cancel();
        if (spread != null) {
            spread.stop();
            spread = null;
        }
    }

    /** Once the write may be applied, a refusal becomes "unknown". */
    private void end(@Nullable WriteOutcome outcome, Reply.@Nullable Reason notMe) {
        if (phase == Phase.ENDED) {
            return;
        }
        phase = Phase.ENDED;
        ReplicaWrites last = spread;
        spread = null; // it goes on alone, for owners that have not answered yet
        forget();
        if (last == null) {
            memory.giveBack();
        } else {
            last.whenStopped(memory::giveBack);
        }
        context.ringWaiters.forget(restart);
        if (mayBeApplied) {
            context.writeReport.accept(key);
        }
        if (mayBeApplied && !(outcome instanceof WriteOutcome.Written)) {
            ending.done().accept(context.indeterminate(last == null ? 0 : last.acks()));
        } else if (outcome != null) {
            ending.done().accept(outcome);
        } else if (notMe != null) {
            ending.notMe().accept(notMe);
        }
    }
}
