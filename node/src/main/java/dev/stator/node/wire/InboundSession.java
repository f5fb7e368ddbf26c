package dev.stator.node.wire;

import dev.stator.node.message.Message;
import dev.stator.node.message.Request;
import dev.stator.node.message.SessionGenerations;
import dev.stator.node.version.ByteSource;
import dev.stator.node.version.MalformedBytesException;
import dev.stator.ring.DiskId;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.ReferenceCountUtil;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The accepting end of one connection, behind TLS.
 *
 * <ol>
 *   <li>The caller sends a hello. The node refuses another cluster, another disk ID, a removed disk, a generation that
 *       is over and a certificate of another cluster: it answers with the reason and closes the connection.
 *   <li>The connection moves to the loop of the caller's shard. If both nodes have the same number of shards, this is
 *       also the shard of the messages' keys and requests, and no message has to change loops.
 *   <li>The node answers with a welcome. From now on messages come in, and only pongs go out. With each ping the node
 *       compares generations again: it may have heard of a later generation, and a caller that just started may have
 *       claimed one.
 * </ol>
 *
 * The node drops data messages that are too old (PROTOCOL rule 15). If the first frame after a silence is too old, one
 * of the two processes was suspended, perhaps with its clock: the node closes the connection, and a new one measures
 * ages anew.
 */
final class InboundSession extends ByteToMessageDecoder {
    private static final Logger LOG = LoggerFactory.getLogger(InboundSession.class);

    /** A caller that is silent for longer is dead. The welcome names this limit, so that callers ping rarely. */
    static final int SILENCE_MILLIS_MAX = 300_000;

    private final WireContext wire;
    private final InboundContext node;
    private final boolean isCertified;
    private final long ageMillisMax;
    private final FrameReader reader;
    private final SessionAge age = new SessionAge();
    private @Nullable Hello caller;
    private @Nullable Future<?> timer;
    private long readMillis;
    private boolean isAfterSilence;
    private boolean isClosed;

    /** @param isCertified whether the caller's certificate is one of this cluster */
    InboundSession(WireContext wire, InboundContext node, boolean isCertified) {
        this.wire = wire;
        this.node = node;
        this.isCertified = isCertified;
        this.ageMillisMax = wire.settings().ageMillisMax() - SessionAge.errorMillis(SILENCE_MILLIS_MAX);
        this.reader = new FrameReader(wire.settings().frameBytesMax());
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        readMillis = wire.nowMillis();
        closeAfterSilence(ctx, wire.settings().ageMillisMax());
    }

    private void closeAfterSilence(ChannelHandlerContext ctx, long millis) {
        stopTimer();
        Runnable check = () -> {
            if (wire.nowMillis() - readMillis >= millis) {
                close(ctx, WireEvent.SESSION_LAGGED);
            }
        };
        timer = ctx.channel().eventLoop().scheduleWithFixedDelay(check, millis, millis, TimeUnit.MILLISECONDS);
    }

    private void stopTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    private void close(ChannelHandlerContext ctx, WireEvent why) {
        wire.count(why);
        isClosed = true;
        ctx.close();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
        long now = wire.nowMillis();
        if (!isClosed && now - readMillis > SILENCE_MILLIS_MAX) {
            close(ctx, WireEvent.SESSION_LAGGED);
        } else if (!isClosed && caller != null && node.removed().contains(caller.from())) {
            close(ctx, WireEvent.REFUSED_REMOVED);
        }
        if (isClosed) {
            ReferenceCountUtil.release(message);
        } else {
            isAfterSilence |= now - readMillis > ageMillisMax;
            readMillis = now;
            super.channelRead(ctx, message);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        try {
            ByteSource body = isClosed ? null : reader.next(in);
            while (body != null) {
                handle(ctx, body);
                body = isClosed ? null : reader.next(in);
            }
        } catch (MalformedBytesException e) {
            LOG.warn(
                    "internode connection closed from={} cause=\"{}\"",
                    ctx.channel().remoteAddress(),
                    e.getMessage());
            close(ctx, WireEvent.CORRUPT);
        }
        if (isClosed) {
            in.skipBytes(in.readableBytes());
        }
    }

    private void handle(ChannelHandlerContext ctx, ByteSource body) {
        int type = reader.type();
        Hello from = caller;
        if (isAfterSilence && (from == null || age.of(reader.stampMillis(), readMillis) > ageMillisMax)) {
            close(ctx, WireEvent.SESSION_LAGGED);
            return;
        }
        isAfterSilence = false;
        if (from == null) {
            if (type != Frames.HELLO) {
                throw new MalformedBytesException("a frame of type " + type + " before any hello");
            }
            greet(ctx, body);
            return;
        }
        long ageMillis = age.of(reader.stampMillis(), readMillis);
        if (type == Frames.PING) {
            pong(ctx, from, Hello.readGenerations(body));
        } else if (MessageCodec.isData(type) && ageMillis > ageMillisMax) {
            wire.count(WireEvent.DROPPED_OLD);
        } else {
            deliver(from, type, ageMillis, body);
        }
    }

    private void pong(ChannelHandlerContext ctx, Hello from, SessionGenerations theirs) {
        SessionGenerations own = node.generations().generations(from.from());
        own.news(theirs).ifPresent(node.generations()::heardOfOwn);
        Optional<Refusal> refusal = Refusal.of(own, theirs);
        if (refusal.isPresent()) {
            logRefusal(ctx, Optional.of(from.from()), refusal.get());
            refuse(ctx, refusal.get());
            return;
        }
        FrameWriter pong = new FrameWriter();
        Hello.writeGenerations(own, pong.begin(Frames.PONG, wire.nowMillis()));
        pong.writeTo(ctx.channel());
    }

    private void deliver(Hello from, int type, long ageMillis, ByteSource body) {
        Message message;
        try {
            message = MessageCodec.read(type, body);
        } catch (RuntimeException e) { // the checksum was right: a later release or a bug encoded the message
            wire.count(WireEvent.MALFORMED);
            if (wire.oncePerPeer().isNew(from.from().toString(), "malformed " + type)) {
                LOG.warn(
                        "a message is not understood peer={} type={} cause=\"{}\"",
                        node.nameOf(from.from()),
                        type,
                        e.getMessage());
            }
            return;
        }
        // the process may have been paused since the read, and the client of a forwarded write may have given up
        long sinceReadMillis = message instanceof Request.Forward ? wire.nowMillis() - readMillis : 0;
        Message fresh = RequestAge.after(ageMillis + sinceReadMillis, message);
        if (fresh == null) {
            wire.count(WireEvent.DROPPED_LATE);
        } else {
            wire.count(WireEvent.MESSAGE_RECEIVED);
            receive(from, fresh);
        }
    }

    /**
     * An exception of the kernel is a bug that may have damaged its data; all other failures concern this connection
     * only.
     */
    private void receive(Hello from, Message message) {
        try {
            node.inbox().receive(from.from(), message);
        } catch (RuntimeException | Error bug) {
            node.bugs().uncaughtException(Thread.currentThread(), bug);
            throw bug;
        }
    }

    private void greet(ChannelHandlerContext ctx, ByteSource body) {
        Hello hello;
        SessionGenerations own;
        Optional<Refusal> refusal;
        try {
            hello = Hello.read(body);
            own = node.generations().generations(hello.from());
            refusal = isCertified
                    ? Refusal.of(hello, wire.self(), node.removed(), own)
                    : Optional.of(new Refusal(
                            Refusal.Reason.CERTIFICATE,
                            "the certificate is not of cluster " + wire.self().clusterId()));
        } catch (MalformedBytesException e) {
            Refusal malformed = new Refusal(Refusal.Reason.PROTOCOL, String.valueOf(e.getMessage()));
            logRefusal(ctx, Optional.empty(), malformed);
            refuse(ctx, malformed);
            return;
        }
        if (refusal.isEmpty() || refusal.get().reason() == Refusal.Reason.LIFE) { // the caller's identity is proven
            own.news(hello.generations()).ifPresent(node.generations()::heardOfOwn);
        }
        if (refusal.isPresent()) {
            if (!node.removed().contains(hello.to())) { // peers go on calling a disk that this node's has replaced
                logRefusal(ctx, Optional.of(hello.from()), refusal.get());
            }
            refuse(ctx, refusal.get());
            return;
        }
        age.of(reader.stampMillis(), readMillis);
        caller = hello;
        stopTimer(); // it runs on the loop that the connection may leave
        Channel channel = ctx.channel();
        EventLoop home = node.loops().get(hello.shard() % node.loops().size());
        if (home == channel.eventLoop()) {
            welcome(ctx, hello);
            return;
        }
        channel.config().setAutoRead(false); // the caller sends nothing before the welcome, so no message is lost
        channel.deregister()
                .addListener(left -> home.register(channel).addListener(arrived -> {
                    if (arrived.isSuccess()) {
                        welcome(ctx, hello);
                        channel.config().setAutoRead(true);
                    } else {
                        channel.close();
                    }
                }));
    }

    private void logRefusal(ChannelHandlerContext ctx, Optional<DiskId> diskId, Refusal refusal) {
        if (wire.oncePerPeer().isNew(diskId.map(DiskId::toString).orElse("?"), "refused " + refusal)) {
            LOG.warn(
                    "a peer's connection is refused peer={} from={} cause=\"{}\"",
                    diskId.map(node::nameOf).orElse("unknown"),
                    ctx.channel().remoteAddress(),
                    refusal.detail());
        }
    }

    private void refuse(ChannelHandlerContext ctx, Refusal refusal) {
        isClosed = true;
        wire.count(refusal.reason().event());
        FrameWriter frame = new FrameWriter();
        refusal.write(frame.begin(Frames.REFUSED, wire.nowMillis()));
        frame.writeTo(ctx.channel()).addListener(ChannelFutureListener.CLOSE);
    }

    private void welcome(ChannelHandlerContext ctx, Hello hello) {
        node.sessions().opened(hello.from(), hello.shard(), ctx.channel());
        FrameWriter frame = new FrameWriter();
        SessionGenerations generations = node.generations().generations(hello.from());
        new Welcome(
                        wire.self().id(),
                        hello.session(),
                        generations,
                        MessageCodec.LEVEL,
                        SILENCE_MILLIS_MAX,
                        wire.readyPeers().servingMillis())
                .write(frame.begin(Frames.WELCOME, wire.nowMillis()));
        closeAfterSilence(ctx, SILENCE_MILLIS_MAX);
        frame.writeTo(ctx.channel());
        node.callers().accept(hello, ctx.channel().remoteAddress());
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext ctx) {
        isClosed = true;
        stopTimer();
        Hello from = caller;
        if (from != null) {
            node.sessions().closed(from.from(), from.shard(), ctx.channel());
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        InternodeServer.closeOn(cause, ctx);
    }
}
