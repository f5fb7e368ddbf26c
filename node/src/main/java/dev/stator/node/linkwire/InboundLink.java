package dev.stator.node.linkwire;

import dev.stator.node.kernel.LinkInbox;
import dev.stator.node.message.LinkProfile;
import dev.stator.node.message.Message;
import dev.stator.node.version.ByteSource;
import dev.stator.node.wire.InternodeServer;
import dev.stator.node.wire.SessionAge;
import io.netty.channel.ChannelHandlerContext;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Answers the requests of one node of a linked store. Its first frame is a ping that counts as sent when the connection
 * was accepted, so that no frame seems younger than it is, however long a proxy has held them all (PROTOCOL rule 15).
 */
final class InboundLink extends LinkFrames {
    private final Supplier<List<LinkTarget>> targets;
    private final LinkInbox inbox;
    private final SessionAge age = new SessionAge();
    private final long acceptedMillis = nowMillis();
    private @Nullable LinkTarget peer;
    private boolean isPinged;

    InboundLink(Supplier<List<LinkTarget>> targets, LinkInbox inbox) {
        this.targets = targets;
        this.inbox = inbox;
    }

    @Override
    void secured(ChannelHandlerContext ctx, SSLSession session) {
        targets.get().stream()
                .filter(target -> target.isPeerOf(session))
                .findFirst()
                .ifPresent(target -> peer = target);
    }

    @Override
    void frameRead(ChannelHandlerContext ctx, ByteSource body) {
        if (peer != null && !targets.get().contains(peer)) { // the next connection shows whether it is still trusted
            ctx.close();
        } else if (!isPinged) {
            isPinged = true;
            age.of(reader.stampMillis(), acceptedMillis);
        } else if (age.of(reader.stampMillis(), nowMillis()) <= Message.AGE_MILLIS_MAX_ON_ARRIVAL) {
            String clusterId = peer == null ? "" : peer.clusterId(); // the requests of no store are refused
            long number = body.varint();
            LinkProfile other = LinkCodec.readProfile(body);
            inbox.serve(
                    clusterId,
                    other,
                    LinkCodec.readRequest(reader.type(), body),
                    reply -> ctx.executor().execute(() -> {
                        LinkCodec.write(
                                reply, type -> writer.begin(type, nowMillis()).varint(number));
                        writer.writeTo(ctx.channel());
                    }));
        }
    }

    /** A caller that reads no answers gets no further ones. */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        ctx.channel().config().setAutoRead(ctx.channel().isWritable());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (ctx.channel().isOpen()) { // later, so that TLS first tells the caller why it is refused
            ctx.executor().execute(() -> InternodeServer.closeOn(cause, ctx));
        }
    }
}
