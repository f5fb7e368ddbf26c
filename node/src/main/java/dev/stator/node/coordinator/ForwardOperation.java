package dev.stator.node.coordinator;

import dev.stator.node.coordinator.ForwardDecision.Step;
import dev.stator.node.coordinator.ForwardDecision.Target;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Requester;
import dev.stator.node.port.Timers;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import dev.stator.ring.PreferenceList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes a write to a node that may coordinate it, and returns that node's outcome (PROTOCOL rule 8). {@link
 * Coordinator} starts it if this node does not own the key or cannot coordinate. The targets come from the preference
 * list:
 *
 * <ol>
 *   <li>for a nested patch the first owner in reach, and then this node if it is an owner (PROTOCOL rule 41);
 *   <li>the owners in reach, the nearest first;
 *   <li>the first fallbacks, if quorums are sloppy, and all others if disks turn out to be full; this node may be one
 *       of them;
 *   <li>the owners that seem to be out of reach but not dead, if quorums are strict.
 * </ol>
 *
 * <p>{@link ForwardDecision} says which of them gets the write when. A first attempt may start only within a fifth of
 * the time that is left. After silence for that fifth, another node gets it too, under the same identity. If no node
 * takes the write since the rings of this node and of an owner differ, it begins anew a little later. No target gets
 * the write once its client has given up.
 */
final class ForwardOperation {
    private static final int SILENCE_DIVISOR = 5;
    private static final int FALLBACKS_FIRST = 3;
    private static final long AGAIN_MILLIS = 50;

    private final OperationContext context;
    private final ClientWrite write;
    private final Requester client;
    private final RequesterCheck presence;
    private final Clock.Ticks deadline;
    private final Consumer<WriteOutcome> then;
    private final Runnable again;
    private final ForwardDecision decision;
    private final Map<RequestId, Target> asked = new LinkedHashMap<>(2);
    private Clock.Ticks silentAt; // of the latest first attempt
    private Timers.Timer timer = Timers.Timer.NONE;
    private @Nullable WriteOperation here; // this node's own attempt, as a fallback or for a nested patch
    private boolean haveRingsDiffered;
    private boolean ended;

    /** @param again begins the write anew, by the newest ring. It then ends as this operation would. */
    ForwardOperation(
            OperationContext context,
            ClientWrite write,
            Requester client,
            Clock.Ticks deadline,
            Consumer<WriteOutcome> then,
            Runnable again) {
        this.context = context;
        this.write = write;
        this.client = client;
        this.presence = new RequesterCheck(client, context.telemetry);
        this.deadline = deadline;
        this.then = then;
        this.again = again;
        this.silentAt = deadline;
        this.decision = decision(context, write);
    }

    private static ForwardDecision decision(OperationContext context, ClientWrite write) {
        Route route = context.route(write.key());
        ClusterView view = route.view();
        List<Target> targets = new ArrayList<>();
        List<Target> outOfReach = new ArrayList<>(0);
        Set<DiskId> owners = new LinkedHashSet<>();
        route.otherFirstOwner(write).ifPresent(first -> {
            owners.add(first);
            if (route.readers().contains(context.self())) {
                owners.add(context.self());
            }
        });
        owners.addAll(context.otherReaders(route));
        for (DiskId owner : owners) {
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

    void start() {
        take(decision.first());
    }

    /** This node is an owner and has answered NOT_ME. */
    void startAfter(Reply.Reason reason) {
        take(decision.firstAfter(new Target(context.self(), false), reason));
    }

    private void take(Step step) {
        if (ended) {
            return;
        }
        if (step instanceof Step.Send send) {
            if (!send.isSecond()) {
                awaitSilence();
            }
            send(send);
        } else if (step instanceof Step.End end) {
            end(end.outcome());
        }
    }

    /** A node gets a fifth of its own, since it needs time to ask others, however late the nodes before it refused. */
    private void awaitSilence() {
        Clock.Ticks now = context.clock.monotonic();
        silentAt = now.plusMillis(Math.max(1, now.millisUntil(deadline) / SILENCE_DIVISOR));
        schedule(context.remainingMillis(silentAt));
    }

    private void send(Step.Send step) {
        if (ended) {
            return;
        }
        Target to = step.to();
        if (!presence.isCertain()) {
            Reply late = new Reply.Outcome(context.calls.unanswered(), context.rejected(WriteOutcome.Why.LATE));
            presence.check(() -> send(step), () -> take(decision.after(to, late)));
            return;
        }
        int startByMillis = step.isSecond() || step.isLast() ? remaining() : context.remainingMillis(silentAt);
        if (to.diskId().equals(context.self())) {
            coordinateHere(step, startByMillis);
            return;
        }
        RequestId id = context.calls.open(to.diskId(), this::replied);
        asked.put(id, to);
        context.forwardedFor.put(id, client);
        context.network.send(
                to.diskId(),
                new Request.Forward(
                        id,
                        context.route(write.key()).fence().epoch(),
                        remaining(),
                        startByMillis,
                        step.isSecond(),
                        step.isLast(),
                        to.asFallback(),
                        write));
    }

    /**
     * An owner takes a nested patch as it takes any patch of its client, also if too few others answer. The field
     * tombstones of PROTOCOL rule 39 allow for the attempt of the silent first owner.
     */
    private void coordinateHere(Step.Send step, int startByMillis) {
        RequestId id = context.calls.unanswered();
        asked.put(id, step.to());
        Clock.Ticks startBy = context.clock.monotonic().plusMillis(startByMillis);
        boolean asFallback = step.to().asFallback();
        Attempt attempt = new Attempt(deadline, startBy, step.isSecond() && asFallback, asFallback, step.isLast());
        WriteOperation operation = new WriteOperation(
                context,
                write,
                client,
                attempt,
                new WriteOperation.Ending(
                        outcome -> replied(new Reply.Outcome(id, outcome)),
                        reason -> replied(new Reply.NotMe(id, reason, 0))));
        here = operation;
        operation.start();
    }

    private void replied(Reply reply) {
        Target from = asked.remove(reply.id());
        context.forwardedFor.remove(reply.id());
        if (from != null && !ended) {
            haveRingsDiffered |= reply instanceof Reply.NotMe notMe
                    && (notMe.reason() == Reply.Reason.NOT_OWNER || notMe.reason() == Reply.Reason.BEHIND);
            take(decision.after(from, reply));
        }
    }

    private void silent() {
        if (context.clock.monotonic().millisUntil(deadline) <= 0) {
            end(context.indeterminate(0));
            return;
        }
        take(decision.afterSilence());
        if (!ended) {
            schedule(remaining());
        }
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
            ended = true;
            asked.keySet().forEach(context.calls::forget);
            asked.keySet().forEach(context.forwardedFor::remove);
            timer.cancel();
            if (here != null) {
                here.giveUp();
            }
            if (haveRingsDiffered && isWithoutCoordinator(outcome) && remaining() > AGAIN_MILLIS) {
                context.timers.after(AGAIN_MILLIS, again);
            } else {
                then.accept(outcome);
            }
        }
    }

    private static boolean isWithoutCoordinator(WriteOutcome outcome) {
        return outcome instanceof WriteOutcome.Rejected rejected && rejected.why() == WriteOutcome.Why.NO_COORDINATOR;
    }
}
