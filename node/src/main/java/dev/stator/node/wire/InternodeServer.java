package dev.stator.node.wire;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.CodecException;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ApplicationProtocolNegotiationHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.ReadTimeoutException;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The internode port, behind mutual TLS. ALPN chooses what a connection carries: frames of another node ({@code
 * stator/1}) or the ring API ({@code http/1.1}, also without ALPN).
 */
public final class InternodeServer {
    private static final Logger LOG = LoggerFactory.getLogger(InternodeServer.class);

    private static final String FRAMES = "stator/1";
    private static final int HTTP_IDLE_SECONDS = 60;

    /** How long a close waits for the TLS goodbye: the other side may be dead. */
    static final int GOODBYE_MILLIS = 100;

    private final WireContext wire;
    private final InboundContext node;

    InternodeServer(WireContext wire, InboundContext node) {
        this.wire = wire;
        this.node = node;
    }

    /** Listens at {@code address}; the future ends when the port is bound. */
    ChannelFuture bind(SocketAddress address, EventLoopGroup loops, Transport transport, Supplier<SslContext> tls) {
        return transport
                .server()
                .group(loops)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        SslHandler handler = tls.get().newHandler(channel.alloc());
                        handler.setCloseNotifyFlushTimeoutMillis(GOODBYE_MILLIS);
                        channel.pipeline().addLast(handler, new Negotiation());
                    }
                })
                .bind(address);
    }

    /** Builds the rest of a connection's pipeline after the TLS handshake. */
    private final class Negotiation extends ApplicationProtocolNegotiationHandler {
        Negotiation() {
            super(ApplicationProtocolNames.HTTP_1_1);
        }

        @Override
        protected void configurePipeline(ChannelHandlerContext ctx, String protocol) {
            ChannelPipeline pipeline = ctx.pipeline();
            PeerCertificate certificate =
                    PeerCertificate.of(pipeline.get(SslHandler.class).engine().getSession());
            if (protocol.equals(FRAMES)) {
                pipeline.addLast(new InboundSession(
                        wire, node, certificate.isOfCluster(wire.self().clusterId())));
            } else {
                boolean isOperator = certificate.isOperator(wire.self());
                int bodyMax = isOperator ? wire.settings().ringBytesMax() : 0;
                pipeline.addLast(
                        new ReadTimeoutHandler(HTTP_IDLE_SECONDS, TimeUnit.SECONDS),
                        new HttpServerCodec(),
                        new HttpServerKeepAliveHandler(),
                        new HttpObjectAggregator(bodyMax, true),
                        new RingApi(isOperator, wire.self(), node));
            }
        }

        @Override
        protected void handshakeFailure(ChannelHandlerContext ctx, Throwable cause) {
            Channel channel = ctx.channel();
            String why = Objects.requireNonNullElse(cause.getMessage(), "the connection was closed");
            if (wire.oncePerPeer().isNew(hostOf(channel), "TLS " + why)) {
                LOG.warn("TLS handshake failed from={} cause=\"{}\"", channel.remoteAddress(), why);
            }
            wire.count(WireEvent.TLS_FAILED);
            ctx.close();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) throws Exception {
            if (cause instanceof IOException) { // the caller has gone: a probe, or a peer that gave up
                ctx.close();
            } else {
                super.exceptionCaught(ctx, cause);
            }
        }

        private static String hostOf(Channel channel) {
            return channel.remoteAddress() instanceof InetSocketAddress address
                    ? address.getHostString()
                    : String.valueOf(channel.remoteAddress());
        }
    }

    /** Closes a connection after any failure: the node continues, and the other node or the operator connects again. */
    public static void closeOn(Throwable cause, ChannelHandlerContext ctx) {
        Throwable root = cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause;
        if (root instanceof IOException || root instanceof ReadTimeoutException || root instanceof CodecException) {
            LOG.debug(
                    "internode connection ended from={} cause=\"{}\"",
                    ctx.channel().remoteAddress(),
                    root.toString());
        } else {
            LOG.warn(
                    "internode connection closed after an error from={}",
                    ctx.channel().remoteAddress(),
                    root);
        }
        ctx.close();
    }
}
