package dev.stator.client;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends one request at a time over a connection, assembles the answer and passes it to the {@link Listener}. The last
 * handler of the pipeline. All methods run on the connection's loop.
 */
final class Exchange extends SimpleChannelInboundHandler<HttpObject> {
    /** Limits an answer. The largest that a node sends is 64 MiB of siblings in base64. */
    private static final int ANSWER_BYTES_MAX = 128 << 20;

    /** Receives the end of an exchange, once. */
    interface Listener {
        void answered(Answer answer, boolean isReusable);

        void broken(String reason);
    }

    private @Nullable Listener listener;
    private @Nullable HttpResponse response;
    private byte[] body = Query.NO_BODY;
    private int length;

    void send(ChannelHandlerContext connection, DefaultFullHttpRequest request, Listener newListener) {
        if (listener != null) {
            throw new IllegalStateException("a request is under way on " + connection.channel());
        }
        listener = newListener;
        var _ = connection.writeAndFlush(request).addListener(written -> {
            if (!written.isSuccess()) {
                close(connection);
            }
        });
    }

    /**
     * Gives up the pending request, which HTTP/1.1 can only do with its connection. The connection is reset: an orderly
     * close would send the rest of the request first, and the node would learn late that no client waits.
     */
    void abandon(ChannelHandlerContext connection) {
        listener = null;
        if (connection.channel().isActive()) {
            connection.channel().config().setOption(ChannelOption.SO_LINGER, 0);
            close(connection
                    .pipeline()
                    .context(SslHandler.class)); // bypasses TLS, which would wait for its last record
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext connection, HttpObject part) {
        if (part.decoderResult().isFailure()) {
            fail(
                    connection,
                    "the response is not valid HTTP: "
                            + part.decoderResult().cause().getMessage());
            return;
        }
        if (part instanceof HttpResponse head) {
            response = head.status().code() < 200 ? null : head;
            length = 0;
            long announced = HttpUtil.getContentLength(head, 0L);
            body = announced > 0 && announced <= ANSWER_BYTES_MAX ? new byte[(int) announced] : Query.NO_BODY;
        }
        if (part instanceof HttpContent content && response != null) {
            int more = content.content().readableBytes();
            if (more > ANSWER_BYTES_MAX - length) {
                fail(connection, "the response has more than " + ANSWER_BYTES_MAX + " bytes");
                return;
            }
            if (length + more > body.length) {
                body = Arrays.copyOf(body, Math.max(length + more, (int) Math.min(ANSWER_BYTES_MAX, body.length * 2L)));
            }
            content.content().readBytes(body, length, more);
            length += more;
            if (part instanceof LastHttpContent) {
                finish(connection, response);
            }
        }
    }

    private void finish(ChannelHandlerContext connection, HttpResponse head) {
        HttpHeaders headers = head.headers();
        boolean isReusable = !headers.contains(HttpHeaderNames.CONNECTION) || HttpUtil.isKeepAlive(head);
        byte[] whole = length == body.length ? body : Arrays.copyOf(body, length);
        Optional<Listener> waiting = done();
        if (!isReusable || waiting.isEmpty()) { // an answer without a request: close
            close(connection);
        }
        waiting.ifPresent(l -> l.answered(decoded(new Answer(head.status().code(), headers, whole)), isReusable));
    }

    /** Nodes do not compress, but a proxy may, even unasked. Unlike Netty's decoder, Java's notices a missing end. */
    private static Answer decoded(Answer answer) {
        String coding = answer.header("content-encoding").strip().toLowerCase(Locale.ROOT);
        if (coding.isEmpty() || coding.equals("identity") || answer.status() == 204 || answer.status() == 304) {
            return answer;
        }
        InputStream coded = new ByteArrayInputStream(answer.body());
        try (InputStream plain =
                coding.endsWith("gzip") ? new GZIPInputStream(coded) : new InflaterInputStream(coded)) {
            byte[] bytes = plain.readNBytes(ANSWER_BYTES_MAX);
            if (plain.read() >= 0) {
                throw new IOException("the answer is too long");
            }
            return answer.withBody(bytes);
        } catch (IOException e) {
            return answer.withBody(Query.NO_BODY)
                    .withFlaw("something other than a node answered with a Content-Encoding that cannot be decoded");
        }
    }

    private Optional<Listener> done() {
        Optional<Listener> waiting = Optional.ofNullable(listener);
        listener = null;
        response = null;
        body = Query.NO_BODY;
        return waiting;
    }

    private void fail(ChannelHandlerContext connection, String reason) {
        Optional<Listener> waiting = done();
        close(connection);
        waiting.ifPresent(l -> l.broken(reason));
    }

    @Override
    public void channelInactive(ChannelHandlerContext connection) {
        done().ifPresent(l -> l.broken("the connection was closed"));
    }

    /** Closes a connection that no request has used for a while. */
    @Override
    public void userEventTriggered(ChannelHandlerContext connection, Object event) {
        if (event instanceof IdleStateEvent && listener == null) {
            close(connection);
        } else {
            connection.fireUserEventTriggered(event);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext connection, Throwable cause) {
        if (cause instanceof IOException || listener == null) {
            close(connection);
        } else {
            fail(connection, cause.toString());
        }
    }

    /** Closes the connection. {@link #channelInactive} follows and informs the listener. */
    private static void close(ChannelHandlerContext connection) {
        var _ = connection.close();
    }
}
