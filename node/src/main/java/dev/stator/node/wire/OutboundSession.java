package dev.stator.node.wire;

import dev.stator.node.message.Message;
import dev.stator.node.message.SessionGenerations;
import dev.stator.node.version.ByteSource;
import dev.stator.node.version.MalformedBytesException;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The dialling end of one connection: TLS, hello, welcome; from then on messages go out and only pongs come back. After
 * {@link #abandon} it no longer calls its {@link Peer}. On the shard's loop.
 */
@ForReleasesWithout(Addition.PROTOCOL_LEVELS)
final class OutboundSession extends ByteToMessageDecoder {
    private static final int FRAME_BYTES_MAX = 4096;

    private static final String CLOSED = "closed by the other side";

    private final Hello hello;
    private final WireContext wire;
    private final Internode internode;
    private final FrameReader reader = new FrameReader(FRAME_BYTES_MAX);
    private @Nullable Peer peer;
    private @Nullable Channel channel;

    private String problem = CLOSED;
    private boolean isOpen;
    private int level;
    private int silenceMillisMax; // that the other side accepts; 0 if its release expects a ping in each period
    private long inFlightBytes;
    private int unansweredPings;
    private long pingedMillis;
    private long shortestMillis = Integer.MAX_VALUE;

    OutboundSession(Hello hello, Peer peer, Internode internode) {
        this.hello = hello;
        this.peer = peer;
        this.internode = internode;
        this.wire = internode.wire();
    }

    ChannelFuture connect(Bootstrap bootstrap, InetSocketAddress address) {
        bootstrap.handler(new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel made) {
                SslHandler tls =
                        internode.clientTls().newHandler(made.alloc(), address.getHostString(), address.getPort());
                tls.setCloseNotifyFlushTimeoutMillis(InternodeServer.GOODBYE_MILLIS);
                made.pipeline().addLast(tls, OutboundSession.this);
            }
        });
        return bootstrap.connect(address);
    }

    /** Bytes that the channel has not yet written to the socket. */
    long inFlightBytes() {
        return inFlightBytes;
    }

    /** Whether the called node can read this message, as far as this one knows. */
    boolean mayRead(Message message) {
        return !isOpen || level >= MessageCodec.levelOf(message);
    }

    boolean isInHandshake() {
        return !isOpen && channel != null && channel.isActive();
    }

    boolean isWritable() {
        return isOpen && channel != null && channel.isWritable();
    }

    /** Writes frames and releases {@code frames}. */
    void write(ByteBuf frames) {
        if (channel == null) {
            frames.release();
            return;
        }
        int bytes = frames.readableBytes();
        inFlightBytes += bytes;
        wire.counts().add(WireEvent.BYTES_SENT, bytes);
        channel.writeAndFlush(frames).addListener(written -> inFlightBytes -= bytes);
    }

    /** Whether a ping is needed without any message: a pong is missing, or the other side would give up soon. */
    boolean needsPing(long nowMillis) {
        return unansweredPings > 0
                || shortestMillis == Integer.MAX_VALUE
                || nowMillis - pingedMillis >= silenceMillisMax / 2;
    }

    /** Counts the next ping; true when two earlier ones are unanswered. */
    boolean isSilentAtPing(long nowMillis) {
        pingedMillis = nowMillis;
        return ++unansweredPings > 2;
    }

    /** Closes the connection without a call to the peer. */
    void abandon() {
        peer = null;
        isOpen = false;
        if (channel != null) {
            channel.close();
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        channel = ctx.channel();
        if (peer == null) { // abandoned before the channel existed
            ctx.close();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            if (!handshake.isSuccess()) {
                problem = "TLS: " + rootOf(handshake.cause());
                ctx.close();
            } else if (!certificate(ctx).isOfCluster(wire.self().clusterId())) {
                wire.count(WireEvent.REFUSED_CLUSTER);
                problem = "its certificate is not of cluster " + wire.self().clusterId();
                ctx.close();
            } else if (peer != null) {
                peer.endAfter(wire.settings().dialMillis()); // the hello must be quick: ages of messages count from it

                sayHello(ctx);
            }
        }
        ctx.fireUserEventTriggered(event);
    }

    private static PeerCertificate certificate(ChannelHandlerContext ctx) {
        return PeerCertificate.of(ctx.pipeline().get(SslHandler.class).engine().getSession());
    }

    private void sayHello(ChannelHandlerContext ctx) {
        FrameWriter frame = new FrameWriter();
        hello.write(frame.begin(Frames.HELLO, wire.nowMillis()));
        frame.writeTo(ctx.channel()).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        try {
            for (ByteSource body = reader.next(in); body != null; body = reader.next(in)) {
                handle(ctx, reader.type(), body);
            }
        } catch (MalformedBytesException e) {
            wire.count(WireEvent.CORRUPT);
            problem = String.valueOf(e.getMessage());
            in.skipBytes(in.readableBytes());
            ctx.close();
        }
    }

    private void handle(ChannelHandlerContext ctx, int type, ByteSource body) {
        if (type == Frames.PONG) {
            measure();
            unansweredPings = 0;
            SessionGenerations theirs = Hello.readGenerations(body);
            if (isLatestGeneration(ctx, theirs) && isOpen) {
                internode.olderNodes().heard(hello.to(), level, theirs.own());
            }
        } else if (type == Frames.REFUSED) {
            refused(ctx, Refusal.read(body));
        } else if (type == Frames.WELCOME && !isOpen) {
            Welcome welcome = Welcome.read(body);
            if (!welcome.diskId().equals(hello.to()) || welcome.session() != hello.session()) {
                wire.count(WireEvent.REFUSED_STORE);
                problem = "answered by disk ID " + welcome.diskId();
                ctx.close();
            } else if (isLatestGeneration(ctx, welcome.generations())) {
                isOpen = true;
                level = welcome.level();
                internode
                        .olderNodes()
                        .heard(hello.to(), level, welcome.generations().own());
                wire.readyPeers().heard(hello.to(), welcome.servingMillis());
                silenceMillisMax = welcome.silenceMillisMax();
                if (peer != null) {
                    peer.opened();
                }
            }
        }
    }

    private void measure() {
        if (unansweredPings == 1 && peer != null) { // otherwise the pong may belong to an earlier ping
            shortestMillis = Math.min(shortestMillis, wire.nowMillis() - pingedMillis);
            peer.answered((int) shortestMillis);
        }
    }

    private void refused(ChannelHandlerContext ctx, Refusal refusal) {
        wire.count(refusal.reason().event());
        problem = "refused: " + refusal.detail();
        if (refusal.reason() == Refusal.Reason.LIFE) {
            internode.heardOfOwn(refusal.later());
        }
        ctx.close();
    }

    /**
     * Whether the called node is in the latest generation that this node knows. If not, closes the connection; the node
     * learns of its later generation from the hello or the pings of this node.
     */
    private boolean isLatestGeneration(ChannelHandlerContext ctx, SessionGenerations theirs) {
        SessionGenerations own = internode.generations(hello.to());
        own.news(theirs).ifPresent(internode::heardOfOwn);
        Optional<Refusal> refusal = Refusal.of(own, theirs);
        refusal.ifPresent(why -> {
            wire.count(why.reason().event());
            problem = why.detail();
            ctx.close();
        });
        return refusal.isEmpty();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (peer != null && ctx.channel().isWritable()) {
            peer.writable();
        }
        ctx.fireChannelWritabilityChanged();
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext ctx) {
        Peer owner = peer;
        peer = null;
        isOpen = false;
        if (owner != null) {
            owner.ended(this, problem);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (problem.equals(CLOSED)) { // the first problem explains more than a later one
            problem = rootOf(cause);
        }
        ctx.close();
    }

    /** The innermost cause: TLS wraps it twice, as a "general problem". */
    private static String rootOf(Throwable cause) {
        Throwable root = cause;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root.toString();
    }
}
