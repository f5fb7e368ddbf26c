package dev.stator.node.coordinator;

import dev.stator.node.message.LinkReply;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Timers;
import dev.stator.ring.DiskId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Brings a state from a linked store to the owners in reach, and ends when W of them hold it (PROTOCOL rule 24). It
 * makes no hint and repeats nothing: the sender tries again.
 */
final class LinkedWriteOperation {
    private final OperationContext context;
    private final Reply.KeyRecord record;
    private final Consumer<LinkReply.Outcome> then;
    private final Route route;
    private final PutDecision decision;
    private final List<RequestId> waiting = new ArrayList<>(4);
    private Timers.Timer timer = Timers.Timer.NONE;

    LinkedWriteOperation(OperationContext context, Reply.KeyRecord record, Consumer<LinkReply.Outcome> then) {
        this.context = context;
        this.record = record;
        this.then = then;
        this.route = context.route(record.key());
        this.decision = new PutDecision(
                context.settings.writeQuorum(),
                false,
                route.placement(),
                route.view().ring().removed());
    }

    void start(int timeoutMillis) {
        Request.Write own = null;
        for (DiskId owner : route.placement().writers()) {
            if (!route.view().isReachable(owner)) {
                continue;
            }
            RequestId id = context.calls.open(owner, reply -> replied(owner, reply));
            waiting.add(id);
            Request.Write write = new Request.Write(id, route.fence(), record.key(), timeoutMillis, record.state());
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
        } else if (waiting.isEmpty()) {
            end(LinkReply.Outcome.LATER);
        }
    }

    private void end(LinkReply.Outcome outcome) {
        waiting.forEach(context.calls::forget);
        timer.cancel();
        then.accept(outcome);
    }
}
