package dev.stator.node.coordinator;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Reply;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Requester;
import dev.stator.node.port.Telemetry;
import dev.stator.node.port.Timers;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One write at its coordinator (PROTOCOL §2). It leads the write through its {@link WritePhase}s, one at a time:
 *
 * <ol>
 *   <li>With fewer than W nodes in reach the write is rejected.
 *   <li>{@link ReadBeforeWrite} asks other nodes what they know, as the {@link ReadPlan} says.
 *   <li>{@link WriteDecider} takes the key, and decides on its newest state. It may find that more must be asked.
 *   <li>{@link ReplicaWrites} writes and sends the state, and ends when W disks hold it.
 * </ol>
 *
 * <p>If no owner is in reach, the first fallback does all this on its hint of the key (PROTOCOL rule 8).
 *
 * <p>A write is decided once. When a newer ring arrives afterwards, the operation brings the state that it has made to
 * the present owners, also if this node is none of them any more. Before the decision a timeout rejects the write, and
 * afterwards the outcome is done or unknown.
 */
final class WriteOperation implements WritePhase.Next {
    /**
     * Ends the operation. Exactly one of the two is called.
     *
     * @param notMe this node does not coordinate the write, and has done nothing (PROTOCOL rule 8)
     */
    record Ending(Consumer<WriteOutcome> done, Consumer<Reply.Reason> notMe) {}

    private final OperationContext context;
    private final Ending ending;
    private WriteScope scope;
    private WritePhase phase = WritePhase.NONE;
    private Timers.Timer atDeadline = Timers.Timer.NONE;
    private @Nullable DecidedWrite made;
    private boolean mayBeApplied; // by this operation or by an earlier attempt
    private boolean hasEnded;

    WriteOperation(OperationContext context, ClientWrite write, Requester requester, Attempt attempt, Ending ending) {
        this.context = context;
        this.ending = ending;
        this.scope = new WriteScope(
                context,
                write,
                write.isNestedPatch(),
                attempt,
                new RequesterCheck(requester, context.telemetry),
                new WriteMemory(context.siblings, write),
                context.route(write.key()));
    }

    void start() {
        atDeadline = context.timers.after(scope.remainingMillis(), () -> end(context.rejected(WriteOutcome.Why.LATE)));
        admit();
    }

    /** Another attempt has ended the write. If this one has not decided yet, it never does. */
    void giveUp() {
        if (made == null) {
            close();
        }
    }

    private void admit() {
        Attempt attempt = scope.attempt();
        if (!scope.isOwner()) {
            if (!attempt.asFallback() || !context.hints.hasRoom()) {
                decline(attempt.asFallback() ? Reply.Reason.NOT_READY : Reply.Reason.NOT_OWNER);
                return;
            }
            context.telemetry.count(Telemetry.Counter.FALLBACK);
        }
        WriteOutcome refusal = context.holders.refusal(scope.route(), scope.write());
        Optional<Reluctance> reluctance =
                Reluctance.of(context.settings, scope.route().view(), scope.write(), attempt);
        if (refusal != null) {
            end(refusal);
        } else if (reluctance.isPresent()) {
            context.telemetry.count(reluctance.get().counter);
            decline(reluctance.get().reason);
        } else {
            ask(ReadPlan.of(context.settings, scope.write(), attempt, scope.isOwner()));
        }
    }

    private void restart() {
        scope = scope.underPresentRing();
        if (made == null) {
            admit();
        } else {
            replicate(made).deliver();
        }
    }

    @Override
    public void ask(ReadPlan plan) {
        ReadBeforeWrite asking = new ReadBeforeWrite(scope, plan, this);
        enter(asking);
        asking.start();
    }

    @Override
    public void decide(ReadPlan plan, ReadBeforeWriteDecision asked) {
        WriteDecider deciding = new WriteDecider(scope, plan, asked, this);
        enter(deciding);
        deciding.start();
    }

    @Override
    public ReplicaWrites replicate(DecidedWrite decided) {
        made = decided;
        mayBeApplied = true;
        ReplicaWrites replicating = new ReplicaWrites(scope, decided, this);
        enter(replicating);
        return replicating;
    }

    @Override
    public void awaitRoom() {
        scope.memory().giveBack();
        enter(context.timers.after(WriteMemory.RETRY_MILLIS, this::restart)::cancel);
    }

    @Override
    public void awaitNewerRing() {
        if (!hasEnded) {
            context.telemetry.count(Telemetry.Counter.STALE_EPOCH);
            Runnable restart = () -> enter(context.timers.after(0, this::restart)::cancel); // the key may be taken
            enter(() -> context.ringWaiters.forget(restart));
            context.ringWaiters.await(scope.route().view(), restart);
        }
    }

    private void enter(WritePhase next) {
        phase.stop();
        phase = next;
    }

    @Override
    public void foundEarlierAttempt() {
        mayBeApplied = true;
    }

    @Override
    public boolean mayBeApplied() {
        return mayBeApplied;
    }

    /** Once the write may be applied, a refusal becomes "unknown". */
    @Override
    public void end(WriteOutcome outcome) {
        int acks = phase instanceof ReplicaWrites replicating ? replicating.acks() : 0;
        if (close()) {
            if (mayBeApplied) {
                context.writeReport.accept(scope.key());
            }
            boolean isUnknown = mayBeApplied && !(outcome instanceof WriteOutcome.Written);
            ending.done().accept(isUnknown ? context.indeterminate(acks) : outcome);
        }
    }

    @Override
    public void decline(Reply.Reason reason) {
        if (mayBeApplied) {
            end(context.indeterminate(0));
        } else if (close()) {
            ending.notMe().accept(reason);
        }
    }

    /** Returns false if the operation has ended before. Replication goes on, for owners that have not answered yet. */
    private boolean close() {
        if (hasEnded) {
            return false;
        }
        hasEnded = true;
        atDeadline.cancel();
        if (phase instanceof ReplicaWrites replicating) {
            replicating.whenStopped(scope.memory()::giveBack);
        } else {
            phase.stop();
            scope.memory().giveBack();
        }
        return true;
    }
}
