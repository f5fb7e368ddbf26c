package dev.stator.node.coordinator;

import dev.stator.node.handoff.HintAnswers;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Telemetry;
import dev.stator.node.version.KeyState;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The first phase of a {@link WriteOperation}: it asks other nodes which versions of the key they know, so that a write
 * without a context can replace these, and a condition can be checked (PROTOCOL §1, rules 18 and 36):
 *
 * <ol>
 *   <li>If owners have been full, the fallbacks are asked for their hints first.
 *   <li>The nearest owners are asked, one more after each refusal, and all after the hedge time or if a fallback was
 *       silent.
 *   <li>If owners are slow, a write that needs no quorum goes on with the answers that it has.
 *   <li>It does not while fewer than W nodes are in reach. It waits for them, and then asks again (rule 44).
 * </ol>
 *
 * <p>A cleanup asks all owners if most are in reach, and waits for these until the hedge time (rules 39 and 43).
 */
final class ReadBeforeWrite {
    /** The operation that asks. It stops the asking when it goes on. */
    interface Driver {
        /** Sets the operation's only timer. */
        void after(long millis, Runnable then);

        /** No further answer is awaited. */
        void asked();

        /** The node was cut off while it asked, and is in reach again. */
        void askAgain();

        /** The node is still cut off, and the deadline is near. */
        void staysCutOff();

        /** Takes room for the values of an answer. Without room, the operation stops the asking. */
        boolean holds(KeyState answer);

        /** An owner has a newer ring. */
        void stale();
    }

    private static final long REACH_POLL_MILLIS = 50;

    private final OperationContext context;
    private final Route route;
    private final Key key;
    private final ReadPlan plan;
    private final Attempt attempt;
    private final ReadBeforeWriteDecision asked;
    private final Driver driver;
    private final Map<RequestId, DiskId> asking = new LinkedHashMap<>(4);
    private List<DiskId> notAsked = List.of();
    private Clock.Ticks begun; // when the first owner was asked
    private boolean isHedged;
    private boolean wasCutOff; // when all owners were asked
    private boolean isStopped;

    ReadBeforeWrite(
            OperationContext context,
            Route route,
            Key key,
            ReadPlan plan,
            Attempt attempt,
            ReadBeforeWriteDecision asked,
            Driver driver) {
        this.context = context;
        this.route = route;
        this.key = key;
        this.plan = plan;
        this.attempt = attempt;
        this.asked = asked;
        this.driver = driver;
        this.begun = context.clock.monotonic();
    }

    void start() {
        context.searchHints(route, key, plan.needsValues(), untilStartBy() / 2, this::askOwners);
    }

    private void askOwners(HintAnswers hints) {
        if (isStopped) {
            return;
        }
        asked.addHints(hints, route.readers().contains(context.self()) ? List.of(context.self()) : List.of());
        notAsked = context.otherReaders(route);
        boolean asksAll = plan.isCleanup() && awaitAllInReach();
        if (isDone()) {
            goOn();
            return;
        }
        begun = context.clock.monotonic();
        long hedgeMillis = context.hedgeMillis() + (asksAll ? farthestMillis() : 0);
        ask(hints.isComplete() && !asksAll ? asked.wanted() : notAsked.size());
        driver.after(Math.min(hedgeMillis, untilStartBy() / 2), () -> {
            isHedged = true;
            if (asksAll && isDone()) {
                driver.asked();
                return;
            }
            context.telemetry.count(Telemetry.Counter.HEDGE);
            ask(notAsked.size());
            wasCutOff = isCutOff();
            long half = untilStartBy() / 2; // after that time the key is not taken
            long patience = context.patienceMillis(context.route(key).view(), asking.values());
            driver.after(plan.needsQuorum() ? half : Math.min(half, patience), this::goOn);
        });
    }

    /** A write that needs a quorum of answers, or is a second attempt, is refused without them. */
    private void goOn() {
        boolean lacksAnswers = !asked.isEnough() && !plan.needsQuorum() && !attempt.askFirst();
        if (lacksAnswers && (wasCutOff || isCutOff())) {
            awaitReach();
        } else {
            driver.asked();
        }
    }

    /** Late answers still count meanwhile. */
    private void awaitReach() {
        if (isCutOff() && context.remainingMillis(attempt.deadline()) <= 2 * REACH_POLL_MILLIS) {
            driver.staysCutOff();
            return;
        }
        driver.after(REACH_POLL_MILLIS, () -> {
            if (isCutOff()) {
                awaitReach();
            } else {
                driver.askAgain();
            }
        });
    }

    private boolean isCutOff() {
        return !context.reachesWriteQuorum(key);
    }

    /** Returns false if this node and the others in reach are no majority of the owners. */
    private boolean awaitAllInReach() {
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

    private long untilStartBy() {
        return Math.max(0, context.clock.monotonic().millisUntil(attempt.startBy()));
    }

    private void ask(int count) {
        int now = Math.min(count, notAsked.size());
        List<DiskId> targets = notAsked.subList(0, now);
        notAsked = notAsked.subList(now, notAsked.size());
        int timeout = context.remainingMillis(attempt.deadline());
        for (DiskId target : targets) {
            RequestId id = context.calls.open(target, Calls.Ask.READ, reply -> answered(target, reply));
            asking.put(id, target);
            context.network.send(
                    target,
                    plan.needsValues()
                            ? new Request.Read(id, route.fence(), key, timeout, 0)
                            : new Request.Ask(id, route.fence(), key, timeout));
        }
    }

    private void answered(DiskId from, Reply reply) {
        asking.remove(reply.id());
        if (reply instanceof Reply.State state
                && (!plan.needsValues() || state.state().isIntact())) {
            context.latency.add(context.clock.monotonic().nanosSince(begun));
            if (plan.needsValues() && !driver.holds(state.state())) {
                return;
            }
            asked.add(from, state.state());
        } else if (reply.isStale()) {
            driver.stale();
            return;
        } else {
            ask(1);
        }
        if (isDone()) {
            goOn();
        }
    }

    private boolean isDone() {
        boolean isAwaited = asked.awaitsFurtherOwners() && !isHedged;
        return asked.isEnough() && asked.isConclusive() && !isAwaited || asking.isEmpty() && notAsked.isEmpty();
    }

    /** Later answers are ignored. */
    void stop() {
        isStopped = true;
        asking.keySet().forEach(context.calls::forget);
        asking.clear();
    }
}
