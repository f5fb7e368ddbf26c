package dev.stator.node.warmup;

import dev.stator.node.http.connection.Listener;
import dev.stator.node.http.message.Headers;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One TLS connection of the warm-up. It sends {@value #REQUESTS} gets and puts, one at a time, and closes. An error
 * closes it sooner. On the loop of its channel.
 */
@ChannelHandler.Sharable // between the streams of its connection
final class WarmUpClient extends SimpleChannelInboundHandler<HttpObject> {
    private static final int REQUESTS = 100;
    private static final int VALUE_BYTES_MAX = 2048;

    private final Channel connection;
    private final boolean isHttp2;
    private final String prefix;
    private final int valueBytesMax;
    private final AtomicInteger answers;
    private int sent;

    /** @param answers counts the answers of all connections */
    WarmUpClient(
            Channel connection,
            SslContext tls,
            boolean isHttp2,
            String prefix,
            int maxValueBytes,
            AtomicInteger answers) {
        this.connection = connection;
        this.isHttp2 = isHttp2;
        this.prefix = prefix;
        this.valueBytesMax = Math.min(maxValueBytes, VALUE_BYTES_MAX);
        this.answers = answers;
        connection.pipeline().addLast(tls.newHandler(connection.alloc()));
        if (isHttp2) {
            connection
                    .pipeline()
                    .addLast(
                            Http2FrameCodecBuilder.forClient().build(),
                            new Http2MultiplexHandler(Listener.each(Channel::close)));
        } else {
            connection.pipeline().addLast(new HttpClientCodec());
        }
        connection.pipeline().addLast(this);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
            sendNext();
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (part instanceof LastHttpContent) {
            answers.incrementAndGet();
            sendNext();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        connection.close();
    }

    private void sendNext() {
        if (sent++ == REQUESTS) {
            connection.close();
        } else if (isHttp2) {
            new Http2StreamChannelBootstrap(connection)
                    .handler(Listener.each(
                            stream -> stream.pipeline().addLast(new Http2StreamFrameToHttpObjectCodec(false), this)))
                    .open()
                    .addListener(opened -> {
                        if (opened.getNow() instanceof Channel stream) {
                            stream.writeAndFlush(request());
                        }
                    });
        } else {
            connection.writeAndFlush(request());
        }
    }

    /** Varies as the requests of clients do: a header that has never come would discard compiled code later. */
    private FullHttpRequest request() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        boolean isPut = random.nextBoolean();
        FullHttpRequest request = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1,
                isPut ? HttpMethod.PUT : HttpMethod.GET,
                "/v1/keys/" + prefix + random.nextInt(),
                Unpooled.wrappedBuffer(new byte[isPut ? 1 + random.nextInt(valueBytesMax) : 0]));
        request.headers().set(HttpHeaderNames.HOST, "localhost");
        if (random.nextBoolean()) {
            request.headers().set(HttpHeaderNames.ACCEPT, "*/*").set(HttpHeaderNames.USER_AGENT, "stator-warm-up");
        }
        if (isPut) {
            HttpUtil.setContentLength(request, request.content().readableBytes());
        }
        if (isPut && random.nextBoolean()) {
            request.headers()
                    .set(HttpHeaderNames.CONTENT_TYPE, Headers.OCTET_STREAM)
                    .set(Headers.WRITE_ID, Long.toHexString(random.nextLong()))
                    .set(Headers.DEADLINE, System.currentTimeMillis() + 5_000);
        }
        return request;
    }
}
