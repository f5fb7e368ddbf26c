package dev.stator.node.coordinator;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Requester;
import dev.stator.ring.DiskId;
import java.util.function.Consumer;

/**
 * One attempt of a write at the node that is to coordinate it, which may be this node (PROTOCOL rule 8). No node gets
 * the write once its client has given up.
 */
final class ForwardCall {
    private final OperationContext context;
    private final ClientWrite write;
    private final Requester client;
    private final RequesterCheck presence;
    private final Consumer<Reply> then;
    private Runnable stop = () -> {};
    private boolean isOver;

    /** @param then gets one {@link Reply.Outcome} or {@link Reply.NotMe}, or a refusal if no answer can come */
    ForwardCall(OperationContext context, ClientWrite write, Requester client, Consumer<Reply> then) {
        this.context = context;
        this.write = write;
        this.client = client;
        this.presence = new RequesterCheck(client, context.telemetry);
        this.then = then;
    }

    /** The reply may come inside the call. */
    void send(DiskId to, Attempt attempt) {
        if (isOver) {
            return;
        }
        if (!presence.isCertain()) {
            presence.check(() -> send(to, attempt), () -> ended(context.rejected(WriteOutcome.Why.LATE)));
        } else if (to.equals(context.self())) {
            coordinateHere(attempt);
        } else {
            forward(to, attempt);
        }
    }

    private void coordinateHere(Attempt attempt) {
        WriteOperation.Ending ending = new WriteOperation.Ending(
                this::ended, reason -> replied(new Reply.NotMe(context.calls.unanswered(), reason, 0)));
        WriteOperation operation = new WriteOperation(context, write, client, attempt, ending);
        stop = operation::giveUp;
        operation.start();
    }

    private void forward(DiskId to, Attempt attempt) {
        RequestId id = context.calls.open(to, this::replied);
        context.forwardedFor.put(id, client);
        stop = () -> {
            context.calls.forget(id);
            context.forwardedFor.remove(id);
        };
        context.network.send(
                to,
                new Request.Forward(
                        id,
                        context.route(write.key()).fence().epoch(),
                        context.remainingMillis(attempt.deadline()),
                        context.remainingMillis(attempt.startBy()),
                        attempt.askFirst(),
                        attempt.isLast(),
                        attempt.asFallback(),
                        write));
    }

    private void ended(WriteOutcome outcome) {
        replied(new Reply.Outcome(context.calls.unanswered(), outcome));
    }

    private void replied(Reply reply) {
        if (!isOver) {
            giveUp();
            then.accept(reply);
        }
    }

    /** Ignores the reply. If the other node has not decided the write yet, its next check of the client drops it. */
    void giveUp() {
        isOver = true;
        stop.run();
    }
}
