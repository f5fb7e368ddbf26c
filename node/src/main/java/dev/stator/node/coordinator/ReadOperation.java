package dev.stator.node.coordinator;

import dev.stator.node.handoff.HintAnswers;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.ByteBudget;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Telemetry;
import dev.stator.node.port.Timers;
import dev.stator.node.record.HeldBytes;
import dev.stator.node.record.RecordReader;
import dev.stator.node.version.DotConflictException;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One get at its coordinator: a quorum read with read repair (PROTOCOL §2). {@link Coordinator} starts it, each owner's
 * {@code Replica} answers, and {@link GetDecision} merges the answers:
 *
 * <ol>
 *   <li>If owners have been full, the fallbacks are asked for their hints first. If one of them is silent, all owners
 *       are asked, and "not found" needs a conclusive set of answers (PROTOCOL rule 36).
 *   <li>R owners are asked: this node if it is one, and the nearest others. One more is asked after each refusal, and
 *       all others after a "not found" or after the hedge time.
 *   <li>Only the first of the R reads the values. If that is this node and its record is in memory, the others get its
 *       digest, and answer "same" if theirs is equal. Otherwise they send their metadata, which counts as their answer
 *       once the bytes of all that it adds are here. An owner with other versions is asked again, for its record.
 *   <li>R answers are merged, and the client gets the result, with a tombstone for each value that has expired.
 *   <li>Owners that answered less, or answer later, are repaired in the background. After a get of large values, later
 *       answers are ignored. A get without {@link ByteBudget} for its values is refused.
 * </ol>
 */
final class ReadOperation {
    /** The answer of an owner, without the bytes of its values. */
    private record Described(DiskId owner, KeyState state) {}

    /** A slow disk reads so much in a millisecond. */
    private static final long READ_BYTES_PER_MILLI = 100_000;

    private final OperationContext context;
    private final Key key;
    private final Consumer<ReadOutcome> then;
    private final Clock.Ticks started;
    private final Clock.Ticks deadline;
    private final List<RequestId> asked = new ArrayList<>(4);
    private final Runnable restart = this::start;
    private final HeldBytes heldBytes;

    private Route route; // of all answers of a round: those of two placements may both miss a write
    private GetDecision decision;
    private List<DiskId> notAsked = List.of();
    private Timers.@Nullable Timer timer;
    private @Nullable KeyState own;
    private long ownReadMillis; // that a large value of this node may take beyond the hedge time
    private List<Described> described = List.of();
    private HintAnswers hints = HintAnswers.NOT_NEEDED;
    private int failures; // of owners in reach, in this round
    private boolean answered;
    private boolean hintIsBeingRead;
    private int round;

    ReadOperation(OperationContext context, Key key, int timeoutMillis, Consumer<ReadOutcome> then) {
        this.context = context;
        this.key = key;
        this.then = then;
        this.started = context.clock.monotonic();
        this.heldBytes = new HeldBytes(context.values);
        this.deadline = started.plusMillis(timeoutMillis);
        this.route = context.route(key);
        this.decision = new GetDecision(context.settings.readQuorum());
    }

    /** Starts the get, or starts it again under a newer ring. */
    void start() {
        route = context.route(key);
        round++;
        forgetAll();
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        heldBytes.giveBack();
        decision = new GetDecision(context.settings.readQuorum());
        own = null;
        ownReadMillis = 0;
        described = List.of();
        notAsked = context.otherReaders(route);
        hintIsBeingRead = false;
        hints = HintAnswers.NOT_NEEDED;
        failures = 0;
        if (context.isBehind(route, key)) {
            int thisRound = round;
            context.searchHints(route, key, true, context.remainingMillis(deadline) / 2, found -> {
                if (thisRound == round && addHints(found)) {
                    askOwners();
                }
            });
        } else {
            askOwners();
        }
    }

    /** False if there is no room for their values: then this get has ended. */
    private boolean addHints(HintAnswers found) {
        hints = found;
        for (Reply reply : found.replies().values()) {
            if (reply instanceof Reply.State hint) {
                if (!hold(hint.state())) {
                    return false;
                }
                try {
                    decision.addUncounted(hint.state());
                } catch (DotConflictException e) { // both fallbacks keep their own, and the first one's is shown
                    context.telemetry.count(Telemetry.Counter.DOT_CONFLICT);
                }
            }
        }
        return true;
    }

    private void askOwners() {
        if (!route.readers().contains(context.self())) {
            ask(1, true);
            ask(context.settings.readQuorum() - 1, false);
            if (context.hints.keepsAnyOf(route.view().ring().partitionOf(key))) {
                readHint(round);
            }
        } else if (!askBesideOwn()) {
            return;
        }
        if (!hints.isComplete()) {
            askMore(notAsked.size());
        }
        if (!finishIfEnough() && timer == null) {
            long untilDeadline = context.clock.monotonic().millisUntil(deadline);
            long hedgeMillis = context.waits.hedgeMillis() + ownReadMillis;
            timer = context.timers.after(Math.max(0, Math.min(hedgeMillis, untilDeadline)), this::hedge);
        }
    }

    /** Asks for the own record and other owners. False if there is no room for it: then this get has ended. */
    private boolean askBesideOwn() {
        StoredRecord large = context.records.cachedIfLarge(key);
        if (large != null && !heldBytes.reserve(large.state()) && !shed()) {
            return false;
        }
        StoredRecord now = large != null && !large.state().isWhole() ? null : context.records.readNow(key);
        if (now != null) {
            own = now.state();
            if (!hold(own)) {
                return false;
            }
            decision.add(context.self(), own);
            int more = own.isAbsent() ? notAsked.size() : context.settings.readQuorum() - 1;
            ask(decision.isEnough() ? 0 : more, true);
            return true;
        }
        ownReadMillis = large == null ? 0 : large.state().valueSize() / READ_BYTES_PER_MILLI;
        ask(context.settings.readQuorum() - 1, false);
        context.records.readOffLoop(key, ownReader(round));
        return true;
    }

    private RecordReader ownReader(int thisRound) {
        return new RecordReader() {
            @Override
            public void found(StoredRecord record) {
                if (thisRound == round && hold(record.state())) {
                    context.waits.answered(started);
                    own = record.state();
                    answer(context.self(), own);
                }
            }

            @Override
            public void failed(String reason) {
                if (thisRound == round) {
                    askInPlaceOf(context.self());
                }
            }
        };
    }

    /** Counts metadata whose bytes are here. Other metadata waits for the first answer, and then its owner is asked. */
    private void describe(DiskId from, KeyState state) {
        if (decision.hasBytesOf(state)) {
            answer(from, state);
        } else if (decision.answers() == 0) {
            described = new ArrayList<>(described);
            described.add(new Described(from, state));
        } else if (!answered) {
            send(from, true);
        }
    }

    /**
     * A hint for the key is part of the result too (PROTOCOL rule 8). If it cannot be read, the owners' answers are
     * enough.
     */
    private void readHint(int thisRound) {
        hintIsBeingRead = true;
        context.hints.records().read(key, new RecordReader() {
            @Override
            public void found(StoredRecord record) {
                if (thisRound == round && hold(record.state())) {
                    decision.addUncounted(record.state());
                    resume();
                }
            }

            @Override
            public void failed(String reason) {
                if (thisRound == round) {
                    resume();
                }
            }

            private void resume() {
                hintIsBeingRead = false;
                finishIfEnough();
            }
        });
    }

    private void ask(int count, boolean withValues) {
        int now = Math.min(count, notAsked.size());
        List<DiskId> targets = notAsked.subList(0, now);
        notAsked = notAsked.subList(now, notAsked.size());
        for (DiskId target : targets) {
            send(target, withValues);
        }
    }

    private void send(DiskId target, boolean withValues) {
        int timeout = context.remainingMillis(deadline);
        int thisRound = round;
        RequestId id = context.calls.open(target, Calls.Ask.READ, reply -> {
            if (thisRound == round) {
                replied(target, reply);
            }
        });
        asked.add(id);
        context.network.send(
                target,
                withValues
                        ? new Request.Read(id, route.fence(), key, timeout, own == null ? 0 : own.digest())
                        : new Request.Ask(id, route.fence(), key, timeout));
    }

    private void replied(DiskId from, Reply reply) {
        if (reply instanceof Reply.State state) {
            context.waits.answered(started);
            if (!state.state().isWhole()) {
                describe(from, state.state());
            } else if (hold(state.state())) {
                answer(from, state.state());
            }
        } else if (reply instanceof Reply.Same && own != null) {
            context.waits.answered(started);
            answer(from, own);
        } else if (reply.isStale()) {
            context.telemetry.count(Telemetry.Counter.STALE_EPOCH);
            if (!answered) {
                context.ringWaiters.await(route.view(), restart);
            }
        } else {
            askInPlaceOf(from);
        }
    }

    private void answer(DiskId from, KeyState state) {
        decision.add(from, state);
        int thisRound = round;
        if (answered) {
            repair();
            if (!heldBytes.isEmpty()) {
                stop();
            }
        } else if (!finishIfEnough() && state.isAbsent()) {
            askMore(notAsked.size());
        }
        List<Described> waiting = described;
        described = List.of();
        for (Described one : waiting) {
            if (thisRound == round) {
                describe(one.owner(), one.state());
            }
        }
    }

    /** An owner out of reach is not awaited, so its refusal must not end the wait for another one. */
    private void askInPlaceOf(DiskId failed) {
        failures += route.view().isReachable(failed) ? 1 : 0;
        askMore(1);
        finishIfEnough();
    }

    private void askMore(int count) {
        if (!answered) {
            ask(count, true);
        }
    }

    private void hedge() {
        timer = null;
        long untilDeadline = context.clock.monotonic().millisUntil(deadline);
        if (answered || untilDeadline <= 0) {
            stop();
            return;
        }
        if (!notAsked.isEmpty()) {
            context.telemetry.count(Telemetry.Counter.HEDGE);
            askMore(notAsked.size());
        }
        timer = context.timers.after(untilDeadline, this::hedge);
    }

    private boolean finishIfEnough() {
        if (!answered && !hintIsBeingRead && decision.isEnough() && !isWitnessAwaited()) {
            answered = true;
            context.versioning.observe(decision.merged().known());
            then.accept(outcome());
            repair();
            if (!heldBytes.isEmpty()) {
                stop();
            } else if (timer != null && asked.size() + 1 <= decision.answers()) {
                end();
            }
        }
        return answered;
    }

    private boolean isWitnessAwaited() {
        return !hints.isConclusiveWith(decision.owners())
                && decision.answers() + failures
                        < route.readers().stream()
                                .filter(route.view()::isReachable)
                                .count();
    }

    private ReadOutcome outcome() {
        KeyState seen = decision.merged().at(context.clock.wall().millis());
        return hints.isConclusiveWith(decision.owners()) || seen.hasValues()
                ? new ReadOutcome.Answer(seen)
                : new ReadOutcome.QuorumNotMet(decision.answers(), hints.ownersRequired());
    }

    /** Takes room for a value. False if other gets hold too much: then this get has ended. */
    private boolean hold(KeyState state) {
        return heldBytes.hold(state) || shed();
    }

    private boolean shed() {
        if (!answered) {
            answered = true;
            context.telemetry.count(Telemetry.Counter.SHED);
            then.accept(new ReadOutcome.Unavailable(WriteOutcome.Why.OVERLOADED));
        }
        stop();
        return false;
    }

    /** Later answers are ignored. */
    private void stop() {
        round++;
        end();
    }

    private void end() {
        heldBytes.giveBack();
        forgetAll();
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        context.ringWaiters.forget(restart);
        if (!answered && decision.isEnough() && !hints.isComplete()) {
            answered = true;
            then.accept(outcome());
        } else if (!answered) {
            answered = true;
            then.accept(new ReadOutcome.QuorumNotMet(decision.answers(), context.settings.readQuorum()));
        }
    }

    private void forgetAll() {
        for (RequestId id : asked) {
            context.calls.forget(id);
        }
        asked.clear();
    }

    /** After the deadline, all others may have purged what was read (PROTOCOL rule 15). */
    private void repair() {
        if (decision.answers() < 2 || context.clock.monotonic().isAfter(deadline)) {
            return;
        }
        int timeout = context.remainingMillis(deadline);
        for (GetDecision.Repair repair : decision.repairs(context.horizon.earlyLimits())) {
            if (!route.view().disk(repair.owner()).takesWrites()
                    && repair.state().hasValues()
                    && repair.state().valueBytes() > 0) {
                continue; // the owner has no room for the value
            }
            context.telemetry.count(Telemetry.Counter.READ_REPAIR);
            context.send(
                    repair.owner(),
                    new Request.Write(context.calls.unanswered(), route.fence(), key, timeout, repair.state()));
        }
    }
}
