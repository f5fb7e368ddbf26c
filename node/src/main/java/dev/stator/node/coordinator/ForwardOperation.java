package dev.stator.node.coordinator;

import dev.stator.node.coordinator.ForwardDecision.Step;
import dev.stator.node.coordinator.ForwardDecision.Target;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Reply;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Requester;
import dev.stator.node.port.Telemetry;
import dev.stator.node.port.Timers;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import dev.stator.ring.PreferenceList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Passes a write to a node that may coordinate it, and returns that node's outcome (PROTOCOL rule 8). A write
 * needs it if this node does not own the key or cannot coordinate. The targets come from the preference list:
 *
 * <ol>
 *   <li>the owners in reach, the nearest first;
 *   <li>the first fallbacks, if quorums are sloppy, and all others if disks turn out to be full; this node may be one
 *       of them;
 *   <li>the owners that seem to be out of reach but not dead, if quorums are strict.
 * </ol>
 *
 * <p>{@link ForwardDecision} says which of them gets the write when. A first attempt may start only within a fifth of
 * the time that is left. After silence for that fifth, another node gets it too, under the same identity. A node that
 * declines in time, since it still waits for other owners, gets one turn of three quarters (rule 44). If no node takes
 * the write since the rings of this node and of an owner differ, it begins anew a little later.
 *
 * <p>The second attempt fails if it cannot ask enough owners, or if its node hangs too. So once the silent node is out
 * of reach, the write begins anew, as its client's retry would. A refusal then counts as "unknown".
 */
final class ForwardOperation {
    private static final double TURN_SHARE = 0.2;
    private static final double LONG_TURN_SHARE = 0.75;
    private static final int FALLBACKS_FIRST = 3;
    private static final long AGAIN_MILLIS = 50;

    private final OperationContext context;
    private final ClientWrite write;
    private final Requester client;
    private final Clock.Ticks deadline;
    private final Consumer<WriteOutcome> then;
    private final ForwardDecision decision;
    private final List<ForwardCall> calls = new ArrayList<>(2);
    private Clock.Ticks silentAt; // of the latest first attempt
    private Optional<DiskId> awaited = Optional.empty(); // its node, if that was in reach
    private Timers.Timer timer = Timers.Timer.NONE;
    private boolean haveRingsDiffered;
    private boolean hasGivenLongTurn;
    private boolean ended;

    private ForwardOperation(
            OperationContext context,
            ClientWrite write,
            Requester client,
            Clock.Ticks deadline,
            Consumer<WriteOutcome> then) {
        this.context = context;
        this.write = write;
        this.client = client;
        this.deadline = deadline;
        this.then = then;
        this.silentAt = deadline;
        this.decision = decision(context, write);
    }

    /** Coordinates the write here if this node is an owner and willing, and forwards it otherwise. */
    static void begin(
            OperationContext context,
            ClientWrite write,
            Requester client,
            Clock.Ticks deadline,
            Consumer<WriteOutcome> then) {
        if (context.route(write.key()).readers().contains(context.self())) {
            WriteOperation.Ending ending = new WriteOperation.Ending(
                    then, reason -> new ForwardOperation(context, write, client, deadline, then).startAfter(reason));
            new WriteOperation(context, write, client, Attempt.first(deadline), ending).start();
        } else {
            context.telemetry.count(Telemetry.Counter.FORWARD);
            new ForwardOperation(context, write, client, deadline, then).start();
        }
    }

    private static ForwardDecision decision(OperationContext context, ClientWrite write) {
        Route route = context.route(write.key());
        ClusterView view = route.view();
        List<Target> targets = new ArrayList<>();
        List<Target> outOfReach = new ArrayList<>(0);
        for (DiskId owner : context.otherReaders(route)) {
            if (view.isReachable(owner)) {
                targets.add(new Target(owner, false));
            } else if (isLastHope(context, view, owner)) {
                outOfReach.add(new Target(owner, false));
            }
        }
        if (context.settings.isSloppy()) {
            addFallbacks(targets, route, write, FALLBACKS_FIRST);
        }
        Supplier<List<Target>> further = () -> {
            List<Target> all = new ArrayList<>();
            if (context.settings.isSloppy()) {
                addFallbacks(all, route, write, Integer.MAX_VALUE);
                all.removeAll(targets);
            }
            return all;
        };
        return new ForwardDecision(targets, further, outOfReach, context.settings.writeQuorum());
    }

    /**
     * With strict quorums no fallback replaces an owner that seems to be out of reach, so such an owner is asked at the
     * end. A dead one is not: it would stay silent, and a refusal by the others would end as unknown, and only at the
     * deadline.
     */
    private static boolean isLastHope(OperationContext context, ClusterView view, DiskId owner) {
        return !context.settings.isSloppy() && view.isUsableForDeletes(owner);
    }

    /** Adds fallbacks in preference order, those that coordinate puts first. */
    private static void addFallbacks(List<Target> targets, Route route, ClientWrite write, int countMax) {
        ClusterView view = route.view();
        Placement placement = route.placement();
        List<Target> willing = new ArrayList<>(FALLBACKS_FIRST);
        List<Target> others = new ArrayList<>(0);
        for (DiskId diskId : PreferenceList.of(view.ring(), write.key()).fallbacks()) {
            boolean isUsable = write.isDelete() ? view.isUsableForDeletes(diskId) : view.isUsable(diskId);
            if (isUsable && view.isReachable(diskId) && !placement.writers().contains(diskId)) {
                List<Target> list = write.isDelete() || view.coordinatesPuts(diskId) ? willing : others;
                if (list.size() < countMax) {
                    list.add(new Target(diskId, true));
                }
                if (willing.size() == countMax) {
                    break;
                }
            }
        }
        targets.addAll(willing);
        targets.addAll(others);
        if (targets.isEmpty() && placement.move().isPresent()) { // the node of the move that reads do not ask
            for (DiskId diskId : placement.writers()) {
                if (!placement.readers().contains(diskId) && view.isReachable(diskId) && view.isUsable(diskId)) {
                    targets.add(new Target(diskId, true));
                }
            }
        }
    }

    private void start() {
        take(decision.first());
    }

    /** This node is an owner and has answered NOT_ME. */
    private void startAfter(Reply.Reason reason) {
        take(decision.firstAfter(new Target(context.self(), false), reason));
    }

    private void take(Step step) {
        if (ended) {
            return;
        }
        if (step instanceof Step.Send send) {
            if (!send.isSecond()) {
                awaited = Optional.of(send.to().diskId()).filter(this::isInReach);
                awaitSilence(TURN_SHARE);
            }
            send(send);
        } else if (step instanceof Step.End end) {
            end(end.outcome());
        }
    }

    /** A node gets a fifth of its own, since it needs time to ask others, however late the nodes before it refused. */
    private void awaitSilence(double share) {
        Clock.Ticks now = context.clock.monotonic();
        silentAt = now.plusMillis(Math.max(1, (long) (share * now.millisUntil(deadline))));
        schedule(context.remainingMillis(silentAt));
    }

    private void send(Step.Send step) {
        Target to = step.to();
        Clock.Ticks startBy = step.isSecond() || step.isLast() ? deadline : silentAt;
        ForwardCall call = new ForwardCall(context, write, client, reply -> replied(step, reply));
        calls.add(call);
        call.send(to.diskId(), new Attempt(deadline, startBy, step.isSecond(), to.asFallback(), step.isLast()));
    }

    private void replied(Step.Send step, Reply reply) {
        boolean wantsMoreTime = reply instanceof Reply.NotMe notMe
                && notMe.reason() == Reply.Reason.LATE
                && !step.isLast()
                && !decision.hasBeenSilent();
        if (wantsMoreTime && !hasGivenLongTurn) {
            hasGivenLongTurn = true;
            awaitSilence(LONG_TURN_SHARE);
            send(step);
            return;
        }
        haveRingsDiffered |= reply instanceof Reply.NotMe notMe
                && (notMe.reason() == Reply.Reason.NOT_OWNER || notMe.reason() == Reply.Reason.BEHIND);
        take(decision.after(step.to(), reply));
    }

    private void silent() {
        if (context.clock.monotonic().millisUntil(deadline) <= 0) {
            end(context.indeterminate(0));
            return;
        }
        if (decision.hasBeenSilent() && awaited.filter(node -> !isInReach(node)).isPresent()) {
            stop();
            begin(context, write, client, deadline, this::endAfterSilence);
            return;
        }
        take(decision.afterSilence());
        if (!ended) {
            schedule(Math.min(AGAIN_MILLIS, remaining()));
        }
    }

    private boolean isInReach(DiskId node) {
        return context.route(write.key()).view().isReachable(node);
    }

    private void endAfterSilence(WriteOutcome outcome) {
        boolean isKnown = outcome instanceof WriteOutcome.Written || outcome instanceof WriteOutcome.NothingToDelete;
        then.accept(isKnown ? outcome : context.indeterminate(0));
    }

    private void schedule(long millis) {
        timer.cancel();
        timer = context.timers.after(millis, this::silent);
    }

    private int remaining() {
        return context.remainingMillis(deadline);
    }

    private void end(WriteOutcome outcome) {
        if (!ended) {
            stop();
            if (haveRingsDiffered && isWithoutCoordinator(outcome) && remaining() > AGAIN_MILLIS) {
                context.timers.after(AGAIN_MILLIS, () -> begin(context, write, client, deadline, then));
            } else if (outcome instanceof WriteOutcome.Rejected full && full.why() == WriteOutcome.Why.DISK_FULL) {
                Route route = context.route(write.key());
                then.accept(context.holders.afterFullDisks(route, write.key(), decision.withoutRoom(), full));
            } else {
                then.accept(outcome);
            }
        }
    }

    private void stop() {
        ended = true;
        calls.forEach(ForwardCall::giveUp);
        timer.cancel();
    }

    private static boolean isWithoutCoordinator(WriteOutcome outcome) {
        return outcome instanceof WriteOutcome.Rejected rejected && rejected.why() == WriteOutcome.Why.NO_COORDINATOR;
    }
}
