package dev.stator.node.coordinator;

import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Requester;
import dev.stator.ring.DiskId;
import java.util.OptionalLong;

/** The node that has forwarded a write, as the coordinator sees it: it waits as long as its client does. */
final class Forwarder implements Requester {
    private final OperationContext context;
    private final DiskId diskId;
    private final Request.Forward forward;
    private Clock.Ticks seen;
    private boolean hasGivenUp;

    Forwarder(OperationContext context, DiskId diskId, Request.Forward forward, Clock.Ticks arrived) {
        this.context = context;
        this.diskId = diskId;
        this.forward = forward;
        this.seen = arrived.plusMillis(-forward.waitedMillis());
    }

    /** Without the time of one round trip, since no check could be quicker. */
    @Override
    public OptionalLong unseenMillis() {
        return hasGivenUp
                ? OptionalLong.empty()
                : OptionalLong.of(
                        seen.millisUntil(context.clock.monotonic()) - context.network.roundTripMillis(diskId));
    }

    @Override
    public void check(Runnable then) {
        Clock.Ticks asked = context.clock.monotonic();
        int timeout = forward.timeoutMillis();
        RequestId id = context.calls.open(
                diskId,
                timeout,
                answer -> answer.ifPresent(reply -> {
                    seen = asked;
                    // a node of an older release cannot tell: its write is limited by the time to start alone
                    hasGivenUp =
                            reply instanceof Reply.Refused refused && refused.reason() != Reply.Reason.UNKNOWN_REQUEST;
                    then.run();
                }));
        context.network.send(diskId, new Request.Confirm(id, forward.epoch(), forward.key(), timeout, forward.id()));
    }
}
