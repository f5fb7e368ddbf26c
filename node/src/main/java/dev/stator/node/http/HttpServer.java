package dev.stator.node.http;

import dev.stator.node.http.batch.BatchResource;
import dev.stator.node.http.connection.ConnectionWatch;
import dev.stator.node.http.connection.DateLine;
import dev.stator.node.http.connection.ExchangeHandler;
import dev.stator.node.http.connection.Http2Ending;
import dev.stator.node.http.connection.Http2Pings;
import dev.stator.node.http.connection.Listener;
import dev.stator.node.http.connection.LoopPolls;
import dev.stator.node.http.connection.PlainText;
import dev.stator.node.http.key.KeyListResource;
import dev.stator.node.http.key.KeyResource;
import dev.stator.node.http.message.BodyBudget;
import dev.stator.node.http.message.Incoming;
import dev.stator.node.kernel.Gateway;
import dev.stator.node.port.Requester;
import dev.stator.node.port.Telemetry;
import dev.stator.node.version.ContextToken;
import dev.stator.node.view.ClusterView;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ApplicationProtocolNegotiationHandler;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The HTTPS port for clients (docs/reference/API.md). An {@link ExchangeHandler} passes each request to the {@link
 * Router}. It runs on the loops of the shards, so a request stays on its connection's loop if its key belongs to that
 * shard.
 */
public final class HttpServer {
    /**
     * The limits for all clients together.
     *
     * @param bodyBytes the limit for request bodies that the node holds
     * @param answerBytes the limit for answers that the node holds; a single answer may be larger
     * @param unreadMillis a client that reads nothing of an answer for this time loses its connection
     */
    public record Limits(long bodyBytes, long answerBytes, long unreadMillis) {
        public ExchangeHandler.Budgets budgets(Telemetry telemetry) {
            return new ExchangeHandler.Budgets(
                    new BodyBudget(bodyBytes, telemetry),
                    new BodyBudget(answerBytes, telemetry),
                    unreadMillis,
                    telemetry);
        }
    }

    /**
     * The decoder of HTTP/2 accepts larger headers than {@link Incoming} does, so that the node can refuse them with a
     * problem. Beyond this limit, Netty sends a bare 431 or closes the connection.
     */
    private static final int HEADERS_READ_MAX_BYTES = 4 * Incoming.HEADERS_MAX_BYTES;

    private static final int METHOD_AND_VERSION_MAX_BYTES = 32;

    private static final int STREAMS_MAX = 256;

    /**
     * How many requests a client may cancel on one connection in {@value #CANCELLED_SECONDS} seconds. This allows it to
     * cancel all open streams twenty times per second; more is treated as an attack (CVE-2023-44487).
     */
    private static final int CANCELLED_MAX = 50_000;

    private static final int CANCELLED_SECONDS = 10;

    // Netty closes a connection with more pipelined requests; its default is 128. One read contains fewer than this
    // limit.
    private static final int PIPELINED_MAX = 8 * 1024;
    public static final int IDLE_SECONDS = 300;

    private final Router router;
    private final ExchangeHandler.Budgets budgets;
    private final int maxValueBytes;
    private final Isolation isolation;
    private final DateLine date = new DateLine();
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final Channel listener;
    private final Telemetry telemetry;
    private volatile boolean isLeaving;
    private volatile boolean isClosing;

    /**
     * @param tls supplies the TLS context of each connection, so that a renewed certificate takes effect; offers h2 and
     *     http/1.1
     */
    public HttpServer(
            Listener at,
            Supplier<SslContext> tls,
            Gateway gateway,
            Supplier<Optional<ClusterView>> view,
            StoreDescription store,
            Telemetry telemetry,
            Limits limits)
            throws InterruptedException {
        this.maxValueBytes = store.maxValueBytes();
        this.telemetry = telemetry;
        this.budgets = limits.budgets(telemetry);
        int quorum = Math.max(store.settings().readQuorum(), store.settings().writeQuorum());
        this.isolation = new Isolation(view, quorum, System::nanoTime);
        ContextToken tokens = new ContextToken(store.settings().clusterId(), gateway::linkedClusterIds);
        KeyResource keys = new KeyResource(gateway, tokens, telemetry, maxValueBytes);
        this.router = new Router(
                keys,
                new KeyListResource(gateway, store.settings(), keys),
                new BatchResource(new BatchResource.BatchContext(keys, budgets, maxValueBytes)),
                new RingResource(view, store));
        Map<EventExecutor, LoopPolls> polls = new HashMap<>();
        at.loops().forEach(loop -> polls.put(loop, new LoopPolls(loop)));
        this.listener = at.bind(channel -> {
            connections.add(channel);
            SslHandler session = tls.get().newHandler(channel.alloc());
            ConnectionWatch watch =
                    new ConnectionWatch(channel, session, Objects.requireNonNull(polls.get(channel.eventLoop())));
            channel.pipeline().addLast(watch, session, new ByProtocol(watch));
        });
    }

    /** The codec of one HTTP/1.1 connection. */
    public static HttpServerCodec codec() {
        return new HttpServerCodec(
                new HttpDecoderConfig()
                        .setMaxInitialLineLength(Incoming.TARGET_MAX_BYTES + METHOD_AND_VERSION_MAX_BYTES)
                        .setMaxHeaderSize(Incoming.HEADERS_MAX_BYTES),
                PIPELINED_MAX);
    }

    public int port() {
        return ((InetSocketAddress) listener.localAddress()).getPort();
    }

    /** The number of open connections. Any thread. */
    public int connections() {
        return connections.size();
    }

    /**
     * Asks all clients to use other nodes, and still serves all requests: HTTP/2 connections receive a GOAWAY at once,
     * HTTP/1.1 connections close with their next answer. Any thread.
     */
    public void leave() {
        isLeaving = true;
        for (Channel channel : connections) {
            channel.eventLoop().execute(() -> channel.pipeline().fireUserEventTriggered(Http2Ending.LEAVE));
        }
    }

    /**
     * Refuses new connections and requests, waits for pending answers, and closes all connections. Blocks; not on a
     * loop.
     */
    public void close(long graceMillis) throws InterruptedException {
        listener.close().sync();
        isClosing = true;
        for (Channel channel : connections) {
            channel.eventLoop()
                    .execute(() -> channel.pipeline()
                            .fireUserEventTriggered(Http2Ending.LEAVE)
                            .fireUserEventTriggered(ExchangeHandler.CLOSE_GRACEFULLY));
        }
        connections.newCloseFuture().await(graceMillis, TimeUnit.MILLISECONDS);
        for (Channel channel : connections) {
            channel.eventLoop().execute(() -> closeNow(channel));
        }
        connections.newCloseFuture().await(1, TimeUnit.SECONDS);
    }

    private static void closeNow(Channel channel) {
        ChannelHandlerContext http2 = channel.pipeline().context(Http2FrameCodec.class);
        if (http2 == null) {
            channel.close();
        } else {
            http2.close(); // bypasses the codec, which would wait for open streams
        }
    }

    private final class ByProtocol extends ApplicationProtocolNegotiationHandler {
        private final ConnectionWatch watch;

        ByProtocol(ConnectionWatch watch) {
            super(ApplicationProtocolNames.HTTP_1_1);
            this.watch = watch;
        }

        @Override
        protected void configurePipeline(ChannelHandlerContext context, String protocol) {
            ChannelPipeline pipeline = context.pipeline();
            if (protocol.equals(ApplicationProtocolNames.HTTP_2)) {
                Http2Pings pings = new Http2Pings(context.channel());
                Function<Channel, Supplier<Requester>> clients = stream -> {
                    Supplier<Requester> socket = watch.clientOn(stream);
                    return () -> pings.client(socket.get());
                };
                pipeline.addLast(
                        new IdleStateHandler(0, 0, IDLE_SECONDS),
                        Http2FrameCodecBuilder.forServer()
                                .initialSettings(new Http2Settings()
                                        .maxConcurrentStreams(STREAMS_MAX)
                                        .initialWindowSize(1 << 20)
                                        .maxHeaderListSize(HEADERS_READ_MAX_BYTES))
                                .decoderEnforceMaxRstFramesPerWindow(CANCELLED_MAX, CANCELLED_SECONDS)
                                .build(),
                        new Http2MultiplexHandler(Listener.each(stream -> stream.pipeline()
                                .addLast(new Http2StreamFrameToHttpObjectCodec(true), exchange(true, clients)))),
                        pings,
                        new Http2Ending(telemetry));
                if (isClosing) {
                    pipeline.fireUserEventTriggered(Http2Ending.LEAVE);
                }
            } else {
                pipeline.addLast(new IdleStateHandler(0, 0, IDLE_SECONDS), codec(), exchange(false, watch::clientOn));
            }
        }

        private ExchangeHandler exchange(boolean isStream, Function<Channel, Supplier<Requester>> clients) {
            BooleanSupplier prefersClose = () -> isLeaving || isolation.closesConnection();
            return new ExchangeHandler(router, budgets, maxValueBytes, isStream, prefersClose, date, clients);
        }

        /** Clients give up their connections to a node that was paused or slow, which is worth no warning. */
        @Override
        protected void handshakeFailure(ChannelHandlerContext context, Throwable cause) throws Exception {
            if (!(cause instanceof ClosedChannelException)) {
                super.handshakeFailure(context, cause);
            }
        }

        /** Answers a client that sends HTTP without TLS, before the connection closes. */
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
            if (event instanceof SslHandshakeCompletionEvent handshake
                    && handshake.cause() instanceof NotSslRecordException) {
                PlainText.refuse(context.pipeline().context(SslHandler.class));
            }
            super.userEventTriggered(context, event);
        }

        /** After a failed TLS handshake, the client knows the reason. */
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
