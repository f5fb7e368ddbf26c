package dev.stator.node.coordinator;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Reply;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Requester;
import dev.stator.node.port.Telemetry;
import dev.stator.node.port.Timers;
import dev.stator.ring.DiskId;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Passes a nested patch to the key's first owner in reach, which applies all such patches in turn (PROTOCOL rule 41). A
 * second coordinator at the same time would undo changes, so that owner is passed over only if it cannot coordinate:
 *
 * <ol>
 *   <li>A slow owner is awaited. If it is busy or late, the patch is refused.
 *   <li>An owner that starts or stops, or sees an earlier owner in reach, is asked again until both nodes agree on the
 *       first owner. After half of the time, the patch no longer waits for that.
 *   <li>If the owner goes out of reach, the next one gets the patch. Rule 39 allows for the two attempts.
 *   <li>If it cannot read its record or reach W nodes, the next one coordinates although it is not the first.
 *   <li>If no owner is left, the patch goes the way of any other write.
 * </ol>
 */
final class NestedPatchOperation {
    private static final long POLL_MILLIS = 20;

    /** The owner decides the patch by this fraction of the time, so that a refusal still arrives. */
    private static final double DECIDING_SHARE = 0.8;

    private final OperationContext context;
    private final ClientWrite write;
    private final Requester client;
    private final Clock.Ticks deadline;
    private final Clock.Ticks insistsFrom;
    private final Consumer<WriteOutcome> then;
    private final Set<DiskId> passedOver = new HashSet<>(0);
    private Timers.Timer timer = Timers.Timer.NONE;
    private boolean mayBeApplied;

    NestedPatchOperation(
            OperationContext context,
            ClientWrite write,
            Requester client,
            Clock.Ticks deadline,
            Consumer<WriteOutcome> then) {
        this.context = context;
        this.write = write;
        this.client = client;
        this.deadline = deadline;
        this.insistsFrom = deadline.plusMillis(-context.remainingMillis(deadline) / 2);
        this.then = then;
    }

    void start() {
        Optional<DiskId> first = context.route(write.key())
                .ownersInTurn()
                .filter(owner -> !passedOver.contains(owner))
                .findFirst();
        if (first.isPresent()) {
            send(first.get());
        } else {
            ForwardOperation.begin(context, write, client, deadline, this::end);
        }
    }

    private void send(DiskId owner) {
        Clock.Ticks now = context.clock.monotonic();
        boolean insists = !passedOver.isEmpty() || now.isAfter(insistsFrom);
        ForwardCall call = new ForwardCall(context, write, client, reply -> replied(owner, insists, reply));
        Clock.Ticks startBy = deadline;
        if (!owner.equals(context.self())) {
            context.telemetry.count(Telemetry.Counter.FORWARD);
            startBy = now.plusMillis((long) (DECIDING_SHARE * now.millisUntil(deadline)));
            watch(owner, call);
        }
        Attempt attempt = Attempt.ofOwner(deadline, startBy);
        call.send(owner, insists ? attempt.asLast() : attempt);
    }

    private void watch(DiskId owner, ForwardCall call) {
        later(() -> {
            if (!isOver() && context.route(write.key()).view().isReachable(owner)) {
                watch(owner, call);
            } else {
                call.giveUp();
                mayBeApplied = true;
                startUnlessOver();
            }
        });
    }

    private void replied(DiskId owner, boolean hasInsisted, Reply reply) {
        timer.cancel();
        if (reply instanceof Reply.Outcome answer && !isForThatOwnerAlone(answer.outcome())) {
            end(answer.outcome());
            return;
        }
        Reply.Reason reason = reply instanceof Reply.NotMe notMe ? notMe.reason() : null;
        boolean isHandover =
                reason == Reply.Reason.NOT_READY || reason == Reply.Reason.NOT_OWNER || reason == Reply.Reason.BEHIND;
        if (reason == Reply.Reason.BUSY || reason == Reply.Reason.LATE) {
            end(context.rejected(reason == Reply.Reason.BUSY ? WriteOutcome.Why.OVERLOADED : WriteOutcome.Why.LATE));
        } else if (isHandover && !hasInsisted) {
            later(this::startUnlessOver);
        } else {
            passedOver.add(owner);
            startUnlessOver();
        }
    }

    private static boolean isForThatOwnerAlone(WriteOutcome outcome) {
        return outcome instanceof WriteOutcome.Rejected rejected && rejected.why() != WriteOutcome.Why.LATE;
    }

    private void startUnlessOver() {
        if (isOver()) {
            end(context.rejected(WriteOutcome.Why.LATE));
        } else {
            start();
        }
    }

    private boolean isOver() {
        return context.clock.monotonic().millisUntil(deadline) <= 0;
    }

    private void later(Runnable task) {
        timer = context.timers.after(Math.min(POLL_MILLIS, context.remainingMillis(deadline)), task);
    }

    /** After an attempt without an answer, a refusal becomes "unknown". */
    private void end(WriteOutcome outcome) {
        boolean isKnown = !mayBeApplied || outcome instanceof WriteOutcome.Written;
        then.accept(isKnown ? outcome : context.indeterminate(0));
    }
}
