package dev.stator.node.linkwire;

import dev.stator.node.message.LinkProfile;
import dev.stator.node.message.LinkReply;
import dev.stator.node.message.LinkRequest;
import dev.stator.node.version.ByteSource;
import dev.stator.node.wire.Frames;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** One connection to a node of a linked store. Requests wait for the handshake, and fail when the connection ends. */
@ForReleasesWithout(Addition.PROTOCOL_LEVELS)
final class OutboundLink extends LinkFrames {
    /** What epoll writes before the reason of a failure. */
    private static final String SYSTEM_CALL = "^\\w+\\(\\.\\.\\) failed[^:]*: ";

    private final LinkTarget target;
    private final String address;
    private final LongConsumer sent;
    private final long dialledMillis = nowMillis();
    private final Map<Long, Consumer<LinkReply>> open = new HashMap<>();
    private final List<Consumer<Channel>> unsent = new ArrayList<>();
    private @Nullable Channel channel;
    private boolean isSecured;
    private boolean isEnded;
    private long numbers;
    private int level; // of the node at the other end, since the nodes of a store are upgraded one by one

    /** @param sent gets the length of each frame */
    OutboundLink(LinkTarget target, InetSocketAddress address, LongConsumer sent) {
        this.target = target;
        this.address = NetUtil.toSocketAddressString(address);
        this.sent = sent;
    }

    long ageMillis() {
        return nowMillis() - dialledMillis;
    }

    boolean isEnded() {
        return isEnded;
    }

    /** @param stampMillis when the shard made the request */
    void ask(LinkProfile own, LinkRequest request, long stampMillis, Consumer<LinkReply> then) {
        if (request.level() > level) {
            then.accept(new LinkReply.Failed(
                    address + " has not shown that it knows level " + request.level() + " of the link protocol"));
            return;
        }
        long number = ++numbers;
        open.put(number, then);
        Consumer<Channel> send = to -> {
            LinkCodec.write(
                    request,
                    type -> LinkCodec.writeProfile(
                            own, writer.begin(type, stampMillis).varint(number)));
            sent.accept(writer.length());
            writer.writeTo(to);
        };
        if (isSecured && channel != null) {
            send.accept(channel);
        } else {
            unsent.add(send);
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        channel = ctx.channel();
    }

    @Override
    void secured(ChannelHandlerContext ctx, SSLSession session) {
        if (isEnded || !target.isPeerOf(session)) {
            end(anotherStore());
            return;
        }
        isSecured = true;
        writer.begin(Frames.PING, nowMillis());
        writer.writeTo(ctx.channel());
        List.copyOf(unsent).forEach(send -> send.accept(ctx.channel()));
        unsent.clear();
    }

    @Override
    void frameRead(ChannelHandlerContext ctx, ByteSource body) {
        long number = body.varint();
        LinkReply reply = LinkCodec.readReply(reader.type(), body);
        if (reply instanceof LinkReply.Welcome welcome) {
            level = welcome.details().level();
        }
        Consumer<LinkReply> then = open.remove(number);
        if (then != null) {
            then.accept(reply);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) throws Exception {
        super.channelInactive(ctx);
        close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        failed(cause);
    }

    /** With TLS 1.3 a caller learns only after its handshake that its certificate is refused. */
    void failed(Throwable failure) {
        Throwable root = failure;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            root = cause;
            if (cause instanceof CertificateException || cause instanceof NotSslRecordException) {
                end(anotherStore());
            } else if (cause instanceof SSLException
                    && String.valueOf(cause.getMessage())
                            .toLowerCase(Locale.ROOT)
                            .contains("alert")) {
                end(new LinkReply.Refused("the other store does not accept this one's certificate: it does not "
                        + "name this store in its links, or its copy of this store's Secret is old"));
            }
        }
        String why = Objects.requireNonNullElse(root.getMessage(), "it was closed");
        end(new LinkReply.Failed("no connection to " + address + ": " + why.replaceFirst(SYSTEM_CALL, "")));
    }

    void close() {
        end(new LinkReply.Failed("the connection to " + address + " has ended"));
    }

    private LinkReply anotherStore() {
        return new LinkReply.Refused(address + " has no certificate of the linked store: the address is wrong, "
                + "or the copied Secret is old; copy it again");
    }

    /** The first reason counts. */
    private void end(LinkReply reason) {
        isEnded = true;
        unsent.clear();
        List<Consumer<LinkReply>> waiting = List.copyOf(open.values());
        open.clear();
        waiting.forEach(then -> then.accept(reason));
        if (channel != null) {
            channel.close();
        }
    }
}
