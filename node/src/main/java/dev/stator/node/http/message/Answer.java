package dev.stator.node.http.message;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A response under construction: status, headers and body. For one request, on one loop. */
public final class Answer {
    /** A longer body is sent in chunks. */
    private static final int WHOLE_BYTES_MAX = 64 << 10;

    /** The limit for all headers, counted as in HTTP/2 (RFC 9113 §6.5.2); nginx and other proxies accept no more. */
    static final int HEADERS_MAX_BYTES = 4096;

    /**
     * Reserved for headers that are added later: status, Date, Content-Length, Connection, Stator-Write,
     * Preference-Applied, Stator-Time, Stator-Ignored.
     */
    private static final int RESERVED_BYTES = 510 + Headers.IGNORED_CHARS_MAX;

    private static final int HEADER_COSTS_BYTES = 32;

    private final int status;
    // without validation: the node has checked these values when they came in, or produces them itself
    private final HttpHeaders headers =
            DefaultHttpHeadersFactory.headersFactory().withValidation(false).newHeaders();
    private @Nullable Body body = Body.EMPTY; // null until a problem is encoded
    private boolean isShed;
    private @Nullable Problem problem;

    /** Caches must revalidate the answer (RFC 9111 §5.2.2.4), since a write may replace the value at any time. */
    public Answer(int status) {
        this.status = status;
        headers.set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_CACHE);
    }

    /** Marks the answer as a refusal for overload, so that the connection pauses for a moment. */
    public Answer shed() {
        isShed = true;
        return this;
    }

    public boolean isShed() {
        return isShed;
    }

    public int status() {
        return status;
    }

    public Answer header(CharSequence name, CharSequence value) {
        headers.set(name, value);
        return this;
    }

    public Optional<String> header(CharSequence name) {
        return Optional.ofNullable(headers.get(name));
    }

    /** Makes the problem the body. It is encoded only when it is needed, which in a batch it is not. */
    Answer problem(Problem described) {
        problem = described;
        body = null;
        return this;
    }

    public Optional<Problem> problem() {
        return Optional.ofNullable(problem);
    }

    public Answer addHeader(CharSequence name, CharSequence value) {
        headers.add(name, value);
        return this;
    }

    /** Whether another header fits into {@link #HEADERS_MAX_BYTES}. */
    public boolean hasRoomFor(CharSequence name, CharSequence value) {
        int bytes = RESERVED_BYTES + HEADER_COSTS_BYTES + name.length() + value.length();
        Iterator<Map.Entry<CharSequence, CharSequence>> all = headers.iteratorCharSequence();
        while (all.hasNext()) {
            Map.Entry<CharSequence, CharSequence> header = all.next();
            bytes += HEADER_COSTS_BYTES
                    + header.getKey().length()
                    + header.getValue().length();
        }
        return bytes < HEADERS_MAX_BYTES;
    }

    public Answer body(byte[] bytes) {
        return body(Body.of(bytes));
    }

    /** Sets a body that is encoded only when it is sent. */
    public Answer body(Body made) {
        body = made;
        return this;
    }

    private Body body() {
        if (body == null) {
            body = Body.of(Objects.requireNonNull(problem).json());
        }
        return body;
    }

    public int bodyBytes() {
        return body().length();
    }

    /** Whether to send it as a {@link #head} and {@link #chunks}, and not as one {@link #response}. */
    public boolean isLong(boolean withoutBody) {
        return !withoutBody && hasLength() && bodyBytes() > WHOLE_BYTES_MAX;
    }

    private boolean hasLength() {
        return status != 204 && status != 304;
    }

    /**
     * The whole response, with a body that is not copied. The answer to a HEAD request has the length of the body but
     * not its bytes.
     */
    public FullHttpResponse response(boolean withoutBody) {
        boolean isBare = withoutBody || !hasLength();
        ByteBuf content = isBare ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(body().whole());
        return new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), content, sized(), EmptyHttpHeaders.INSTANCE);
    }

    /** The response without its body, which follows in {@link #chunks}. */
    public HttpResponse head() {
        return new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), sized());
    }

    public BodyChunks chunks(Runnable nextTurn) {
        return new BodyChunks(body(), nextTurn);
    }

    private HttpHeaders sized() {
        return hasLength() ? headers.setInt(HttpHeaderNames.CONTENT_LENGTH, bodyBytes()) : headers;
    }
}
