package dev.stator.node.coordinator;

import dev.stator.node.message.LinkReply;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Timers;
import dev.stator.ring.DiskId;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Brings a state from a linked store, or a run of them, to the owners in reach, and ends when W of them hold it
 * (PROTOCOL rule 24). It makes no hint and repeats nothing: the sender tries again. A run also ends if an owner of an
 * older release cannot read it, so that all owners get its states one by one.
 */
@ForReleasesWithout(Addition.WRITE_RUNS)
final class LinkedWriteOperation {
    private final OperationContext context;
    private final List<Reply.KeyRecord> run;
    private final Consumer<LinkReply.Outcome> then;
    private final Route route;
    private final PutDecision decision;
    private final List<RequestId> waiting = new ArrayList<>(4);
    private Timers.Timer timer = Timers.Timer.NONE;

    LinkedWriteOperation(OperationContext context, List<Reply.KeyRecord> run, Consumer<LinkReply.Outcome> then) {
        this.context = context;
        this.run = run;
        this.then = then;
        this.route = context.route(run.get(0).key());
        this.decision = new PutDecision(
                context.settings.writeQuorum(),
                false,
                route.placement(),
                route.view().ring().removed());
    }

    void start(int timeoutMillis) {
        Request.ToReplica own = null;
        for (DiskId owner : route.placement().writers()) {
            if (!route.view().isReachable(owner)) {
                continue;
            }
            RequestId id = context.calls.open(owner, reply -> replied(owner, reply));
            waiting.add(id);
            Request.ToReplica write = run.size() > 1
                    ? new Request.WriteRun(id, route.fence(), timeoutMillis, run)
                    : new Request.Write(
                            id,
                            route.fence(),
                            run.get(0).key(),
                            timeoutMillis,
                            run.get(0).state());
            if (owner.equals(context.self())) {
                own = write;
            } else {
                context.network.send(owner, write);
            }
        }
        timer = context.timers.after(waiting.isEmpty() ? 0 : timeoutMillis, () -> end(LinkReply.Outcome.LATER));
        if (own != null) { // last, since it may answer inside the call
            context.ownReplica.accept(own, reply -> context.calls.reply(context.self(), reply));
        }
    }

    private void replied(DiskId owner, Reply reply) {
        waiting.remove(reply.id());
        if (reply instanceof Reply.Kept) {
            decision.add(owner);
        }
        if (decision.isEnough(false)) {
            end(LinkReply.Outcome.KEPT);
        } else if (reply instanceof Reply.NeedWhole) {
            end(LinkReply.Outcome.BYTES_MISSING);
        } else if (waiting.isEmpty()
                || reply instanceof Reply.Refused refused && refused.reason() == Reply.Reason.UNKNOWN_REQUEST) {
            end(LinkReply.Outcome.LATER);
        }
    }

    private void end(LinkReply.Outcome outcome) {
        waiting.forEach(context.calls::forget);
        timer.cancel();
        then.accept(outcome);
    }
}
