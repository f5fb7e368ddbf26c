package dev.stator.node.http.connection;

import dev.stator.node.port.Telemetry;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.DefaultHttp2GoAwayFrame;
import io.netty.handler.codec.http2.DefaultHttp2PingFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2PingFrame;
import io.netty.handler.timeout.IdleStateEvent;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes an HTTP/2 connection that is idle or broken. When the node stops, it closes the connection without losing a
 * request (RFC 9113 §6.8):
 *
 * <ol>
 *   <li>The node sends a GOAWAY with the highest possible stream id, and a PING. The client begins no more requests.
 *   <li>The answer to the PING follows all requests that the client sent before it received the GOAWAY. After this
 *       answer, or after a second, the node sends a GOAWAY with the id of the last stream. It ignores later requests,
 *       and the client knows that it may repeat them elsewhere.
 *   <li>The connection closes after its last stream.
 * </ol>
 *
 * The last handler of the connection's pipeline. On one loop.
 */
public final class Http2Ending extends ChannelInboundHandlerAdapter {
    /** The event that starts these steps, once. */
    public static final Object LEAVE = new Object();

    private static final Logger log = LoggerFactory.getLogger(Http2Ending.class);
    private static final long PING = 0x5354_4154_4f52L;
    private static final int PING_MILLIS_MAX = 1_000;
    private static final long UNTIL_ALL_STREAMS_END = -1;

    private final Telemetry telemetry;
    private boolean isLeaving;
    private boolean isRefusing;

    public Http2Ending(Telemetry telemetry) {
        this.telemetry = telemetry;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == LEAVE && !isLeaving) {
            isLeaving = true;
            context.write(new DefaultHttp2GoAwayFrame(Http2Error.NO_ERROR).setExtraStreamIds(Integer.MAX_VALUE));
            context.writeAndFlush(new DefaultHttp2PingFrame(PING));
            context.executor().schedule(() -> refuseMore(context), PING_MILLIS_MAX, TimeUnit.MILLISECONDS);
        } else if (event instanceof IdleStateEvent) {
            context.close();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (isLeaving && message instanceof Http2PingFrame ping && ping.ack() && ping.content() == PING) {
            refuseMore(context);
        }
        context.fireChannelRead(message);
    }

    private void refuseMore(ChannelHandlerContext context) {
        if (isRefusing || context.isRemoved()) {
            return;
        }
        isRefusing = true;
        context.writeAndFlush(new DefaultHttp2GoAwayFrame(Http2Error.NO_ERROR));
        context.pipeline().get(Http2FrameCodec.class).gracefulShutdownTimeoutMillis(UNTIL_ALL_STREAMS_END);
        context.close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof Http2Exception http2 && http2.error() == Http2Error.ENHANCE_YOUR_CALM) {
            telemetry.count(Telemetry.Counter.HTTP2_FLOOD);
        } else if (!ExchangeHandler.isCausedByClient(cause)) {
            log.error(
                    "a connection is closed after an error remote={}",
                    context.channel().remoteAddress(),
                    cause);
        }
        context.executor().execute(context::close); // Netty first sends the GOAWAY with the code of an HTTP/2 error
    }
}
