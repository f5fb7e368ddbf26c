package dev.stator.node.coordinator;

import dev.stator.node.handoff.HintAnswers;
import dev.stator.node.message.Fence;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Telemetry;
import dev.stator.node.port.Timers;
import dev.stator.node.record.RecordReader;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.DiskId;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The first phase of a {@link WriteOperation}: it asks other nodes which versions of the key they know, so that a write
 * without a context can replace these, and a condition can be checked (PROTOCOL §1, rules 18, 36 and 44):
 *
 * <ol>
 *   <li>If owners have been full, the fallbacks are asked for their hints first.
 *   <li>The nearest owners are asked, one more after each refusal, and all after the hedge time or if a fallback was
 *       silent.
 *   <li>While answers are missing, the silent owners are asked again and again, and so are the first fallbacks.
 *   <li>The write goes on without these answers only after W nodes have answered, and after some patience. With fewer
 *       nodes it could not be acknowledged, so it waits until its time is over.
 *   <li>If the turn of a forwarded write is too short for that patience, this node declines, and gets a longer one.
 * </ol>
 *
 * <p>A cleanup asks all owners if most are in reach, and waits for these until the hedge time (rules 39 and 43). A
 * nested patch also waits for the owner that may have applied the one before it (rule 41). After an interruption, each
 * write waits for the owners that may have acknowledged writes without this node (rule 48).
 */
@ForReleasesWithout(Addition.READS_OF_HINTS)
final class ReadBeforeWrite implements WritePhase {
    private static final int FALLBACKS_MAX = 8;

    /** Most owners that miss the hedge time answer within this time, so the fallbacks are not asked before. */
    private static final long FALLBACKS_AFTER_MILLIS = 50;

    private record Call(DiskId node, boolean isOwner, Clock.Ticks begun) {}

    private final WriteScope scope;
    private final OperationContext context;
    private final ReadPlan plan;
    private final Next next;
    private final ReadBeforeWriteDecision asked;
    private final Map<RequestId, Call> calls = new LinkedHashMap<>(4); // without a reply yet
    private final Deque<DiskId> notAsked = new ArrayDeque<>(2); // owners, the nearest first
    private final ReadBeforeWriteTimes times;
    private Timers.Timer timer = Timers.Timer.NONE;
    private boolean isStopped;

    ReadBeforeWrite(WriteScope scope, ReadPlan plan, Next next) {
        this.scope = scope;
        this.context = scope.context();
        this.plan = plan;
        this.next = next;
        this.asked = new ReadBeforeWriteDecision(plan.others());
        this.times = new ReadBeforeWriteTimes(scope.attempt().startBy(), untilStartBy(), scope.remainingMillis());
    }

    void start() {
        if (plan.needsValues() && !scope.memory().holdsAnswers(scope.records(), scope.key())) {
            next.awaitRoom();
            return;
        }
        if (scope.isNestedPatch()) {
            scope.previousInTurn().forEach(asked::await);
        }
        if (plan.readsFirst()) {
            context.ownersAhead(scope.route(), scope.key()).forEach(asked::await);
        }
        boolean needsHints = plan.readsFirst() && context.isBehind(scope.route(), scope.key());
        if (isDone() && !needsHints && !plan.isCleanup()) {
            next.decide(plan, asked);
        } else if (scope.attempt().askFirst()) {
            scope.records().take(scope.key(), RecordReader.of(this::beginSecondAttempt, this::cannotRead));
        } else {
            searchHints();
        }
    }

    private void beginSecondAttempt(StoredRecord own) {
        if (!isStopped) {
            asked.begin(own.state());
            searchHints();
        }
    }

    private void cannotRead() {
        if (!isStopped) {
            next.decline(Reply.Reason.READ_ERROR);
        }
    }

    private void searchHints() {
        context.searchHints(scope.route(), scope.key(), plan.needsValues(), untilStartBy() / 2, this::askOwners);
    }

    private void askOwners(HintAnswers hints) {
        if (isStopped) {
            return;
        }
        asked.addHints(hints, scope.isOwner() ? List.of(context.self()) : List.of());
        notAsked.addAll(context.otherReaders(scope.route()));
        boolean asksAll = plan.isCleanup() && awaitAllInReach();
        if (isDone()) {
            next.decide(plan, asked);
            return;
        }
        long hedgeMillis = context.waits.hedgeMillis() + (asksAll ? farthestMillis() : 0);
        timer = context.timers.after(Math.min(hedgeMillis, untilStartBy() / 2), this::hedge);
        int wanted = hints.isComplete() && !asksAll ? asked.wanted() : notAsked.size();
        for (DiskId owner : asked.awaitedOwners()) {
            wanted -= notAsked.remove(owner) ? 1 : 0; // an owner that a move replaces counts for no quorum
            ask(owner, true);
        }
        askMore(wanted);
    }

    /** Returns false if this node and the others in reach are no majority of the owners. */
    private boolean awaitAllInReach() {
        Route route = scope.route();
        List<DiskId> inReach =
                notAsked.stream().filter(route.view()::isReachable).toList();
        boolean isMajority = 2 * (inReach.size() + 1) > route.readers().size();
        if (isMajority) {
            asked.askAll(
                    inReach,
                    inReach.size() == notAsked.size()
                            && route.placement().move().isEmpty());
        }
        return isMajority;
    }

    private int farthestMillis() {
        return notAsked.stream()
                .mapToInt(context.network::roundTripMillis)
                .max()
                .orElse(0);
    }

    private void hedge() {
        Clock.Ticks now = context.clock.monotonic();
        times.nextRoundAt(now.plusMillis(context.waits.resendMillis())); // this ends the wait of a cleanup
        if (isDone()) {
            next.decide(plan, asked);
            return;
        }
        context.telemetry.count(Telemetry.Counter.HEDGE);
        askMore(notAsked.size());
        if (silentOwners().stream().noneMatch(scope.route().view()::isReachable)) {
            askFallbacks();
        } else {
            times.nextRoundAt(now.plusMillis(Math.min(FALLBACKS_AFTER_MILLIS, untilStartBy() / 4)));
        }
        review();
    }

    /** Runs after each answer from the hedge time on, and whenever one of the {@link #times} has come. */
    private void review() {
        timer.cancel();
        Clock.Ticks now = context.clock.monotonic();
        boolean mayGoOn = mayGoOn();
        if (mayGoOn && !times.hasPatienceBegun()) {
            times.patienceEndsAt(now.plusMillis(patienceMillis()));
        }
        switch (isDone() ? ReadBeforeWriteTimes.Step.GO_ON : times.step(now, mayGoOn, asked.isEnough())) {
            case GO_ON -> next.decide(plan, asked);
            case REFUSE -> refuse();
            case ASK_AGAIN -> {
                times.nextRoundAt(now.plusMillis(context.waits.resendMillis()));
                askAgain();
                timer = context.timers.after(times.waitMillis(now, mayGoOn), this::review);
            }
            case WAIT -> timer = context.timers.after(times.waitMillis(now, mayGoOn), this::review);
        }
    }

    private boolean isDone() {
        boolean isCleanupWaiting = asked.awaitsFurtherOwners() && !times.haveRoundsBegun();
        return asked.isEnough() && asked.isConclusive() && asked.awaitedOwners().isEmpty() && !isCleanupWaiting;
    }

    /** A second attempt, and a condition with fewer than R answers, go on only to be refused. */
    private boolean mayGoOn() {
        int ownAnswer = scope.isOwner() ? 1 : 0;
        return asked.isEnough()
                || 1 + asked.answeringNodes() >= context.holders.needed(scope.route())
                || scope.attempt().askFirst()
                || plan.needsQuorum() && asked.answered() + ownAnswer < context.settings.readQuorum();
    }

    private long patienceMillis() {
        List<DiskId> silent = silentOwners();
        long half = scope.remainingMillis() / 2; // the rest is for the acknowledgements
        return plan.needsQuorum() && !silent.isEmpty()
                ? half
                : Math.min(
                        half,
                        context.waits.patienceMillis(context.route(scope.key()).view(), silent));
    }

    private List<DiskId> silentOwners() {
        return calls.values().stream().filter(Call::isOwner).map(Call::node).toList();
    }

    /** A forwarding node with time left gives this node a longer turn, or tries the other owners. */
    private void refuse() {
        if (scope.attempt().deadline().isAfter(scope.attempt().startBy())) {
            next.decline(Reply.Reason.LATE);
        } else {
            next.end(context.holders.tooFewAnswered(context.route(scope.key()), scope.key()));
        }
    }

    private long untilStartBy() {
        return Math.max(0, context.clock.monotonic().millisUntil(scope.attempt().startBy()));
    }

    private void askMore(int count) {
        for (int i = 0; i < count && !notAsked.isEmpty(); i++) {
            ask(notAsked.remove(), true);
        }
    }

    /** A request is lost with its connection, and an owner that has refused may be able to answer by now. */
    private void askAgain() {
        if (!asked.isEnough()) {
            context.otherReaders(scope.route()).stream().filter(this::isDue).forEach(owner -> ask(owner, true));
            askFallbacks();
        }
    }

    private void askFallbacks() {
        if (!mayGoOn()) {
            Iterator<DiskId> fallbacks = context.holders.fallbacks(context.route(scope.key()), scope.key());
            for (int i = 0; i < FALLBACKS_MAX && fallbacks.hasNext(); i++) {
                DiskId fallback = fallbacks.next();
                if (!fallback.equals(context.self()) && isDue(fallback)) {
                    ask(fallback, false);
                }
            }
        }
    }

    private boolean isDue(DiskId node) {
        Clock.Ticks recently = context.clock.monotonic().plusMillis(-context.waits.resendMillis());
        return !asked.hasAnswered(node)
                && calls.values().stream()
                        .noneMatch(
                                call -> call.node().equals(node) && call.begun().isAfter(recently));
    }

    private void ask(DiskId node, boolean isOwner) {
        Call call = new Call(node, isOwner, context.clock.monotonic());
        RequestId id = context.calls.open(node, isOwner ? Calls.Ask.READ : null, reply -> answered(call, reply));
        calls.put(id, call);
        context.network.send(node, question(id, isOwner));
    }

    private Request.ToReplica question(RequestId id, boolean isForOwner) {
        Fence fence = scope.route().fence();
        int timeout = scope.remainingMillis();
        if (!isForOwner) {
            return new Request.ReadHint(id, fence, scope.key(), timeout, plan.needsValues());
        }
        return plan.needsValues()
                ? new Request.Read(id, fence, scope.key(), timeout, 0)
                : new Request.Ask(id, fence, scope.key(), timeout);
    }

    private void answered(Call call, Reply reply) {
        DiskId from = call.node();
        calls.remove(reply.id());
        asked.replied(from);
        if (reply.isStale()) {
            next.awaitNewerRing();
            return;
        }
        if (reply instanceof Reply.State answer) {
            if (plan.needsValues() && !scope.memory().holdsAnswer(answer.state())) {
                next.awaitRoom();
                return;
            }
            if (call.isOwner() && scope.route().readers().contains(from)) {
                context.waits.answered(call.begun());
                asked.add(from, answer.state());
            } else {
                asked.addOfFallback(from, answer.state());
            }
        } else if (call.isOwner()) {
            askMore(1);
        } else if (reply instanceof Reply.Refused refused && refused.reason() == Reply.Reason.UNKNOWN_REQUEST) {
            asked.addOfFallback(from, KeyState.EMPTY); // an older release takes hints, although it does not show them
        }
        if (times.haveRoundsBegun()) {
            review();
        } else if (isDone() || calls.isEmpty()) {
            hedge();
        }
    }

    @Override
    public void stop() {
        isStopped = true;
        timer.cancel();
        calls.keySet().forEach(context.calls::forget);
        calls.clear();
    }
}
