package dev.stator.node.http.message;

import dev.stator.node.port.Requester;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.concurrent.EventExecutor;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A request that is arriving: its head, the received part of its body, or the reason for its refusal. The buffer grows
 * with the received bytes, not with Content-Length, so a client that sends nothing holds no memory. On one loop.
 */
public final class Incoming {
    public static final int TARGET_MAX_BYTES = 8 * 1024;
    public static final int HEADERS_MAX_BYTES = 32 * 1024;
    public static final int BATCH_MAX_BYTES = 8 << 20;

    private static final int INITIAL_BYTES = 64 * 1024;
    private static final int HEADER_COSTS_BYTES = 32;
    private static final byte[] NO_BODY = {};

    private final HttpRequest head;
    private final Supplier<Requester> client;
    private final EventExecutor loop;
    private final BodyBudget budget;
    private final boolean isBatch;
    private final int bytesMax;
    private final long announced;
    private boolean isWaiting;
    private boolean hasTrailers;
    private long waitsSince;
    private byte[] body = NO_BODY;
    private int length;
    private long discarded;
    private @Nullable Problem problem;

    /** Checks the head, and may refuse the request. */
    public Incoming(
            HttpRequest head,
            Supplier<Requester> client,
            EventExecutor loop,
            boolean isHttp2,
            BodyBudget budget,
            int maxValueBytes) {
        this.head = head;
        this.client = client;
        this.budget = budget;
        this.loop = loop;
        this.isBatch = Target.isBatch(head);
        this.bytesMax = isBatch || isWholeObject(head) ? BATCH_MAX_BYTES : maxValueBytes;
        this.announced = head.decoderResult().isFailure() ? 0 : HttpUtil.getContentLength(head, 0L);
        if (head.decoderResult().isFailure()) {
            refuse(malformed(head.decoderResult().cause()));
        } else if (head.uri().length() > TARGET_MAX_BYTES) {
            refuse(targetTooLong("the target has more than " + TARGET_MAX_BYTES + " characters"));
        } else if (isHttp2 && headersBytes() > HEADERS_MAX_BYTES) {
            refuse(headersTooLarge("the headers have more than " + HEADERS_MAX_BYTES + " bytes"));
        } else if (announced > bytesMax) {
            refuse(tooLarge(announced));
        } else if (!isHttp2 && !hasOneHost()) {
            refuse(Problem.of(400, "bad-request", "an HTTP/1.1 request must have exactly one Host header"));
        } else if (expectsTheUnknown()) {
            refuse(Problem.of(417, "expectation-failed", "the only supported expectation is 100-continue"));
        } else if (hasUnknownCoding()) {
            refuse(Problem.of(501, "transfer-coding", "the only supported transfer coding is chunked"));
        } else if (announced > 0) {
            grow((int) Math.min(announced, INITIAL_BYTES));
        }
    }

    /** Merges take an object beyond the limit on values, and its backup must be restorable. */
    private static boolean isWholeObject(HttpRequest head) {
        return head.method().equals(HttpMethod.PATCH)
                && Headers.mediaType(head.headers().get(HttpHeaderNames.CONTENT_TYPE))
                        .equals(Headers.WHOLE_OBJECT);
    }

    /** The size of the headers of an HTTP/2 request (RFC 9113 §6.5.2). The decoder limits those of HTTP/1.1. */
    private long headersBytes() {
        long bytes = 0;
        Iterator<Map.Entry<CharSequence, CharSequence>> headers = head.headers().iteratorCharSequence();
        while (headers.hasNext()) {
            Map.Entry<CharSequence, CharSequence> header = headers.next();
            bytes += header.getKey().length() + header.getValue().length() + HEADER_COSTS_BYTES;
        }
        return bytes;
    }

    /** Whether there is exactly one Host header (RFC 9112 §3.2); HTTP/1.0 does not require one. */
    private boolean hasOneHost() {
        Iterator<? extends CharSequence> hosts = head.headers().valueCharSequenceIterator(HttpHeaderNames.HOST);
        if (!hosts.hasNext()) {
            return !head.protocolVersion().equals(HttpVersion.HTTP_1_1);
        }
        hosts.next();
        return !hosts.hasNext();
    }

    /** Whether Expect has an unknown value (RFC 9110 §10.1.1). HTTP/1.0 does not define the header. */
    private boolean expectsTheUnknown() {
        String expected = head.headers().get(HttpHeaderNames.EXPECT);
        return expected != null
                && !HttpHeaderValues.CONTINUE.contentEqualsIgnoreCase(expected.strip())
                && !head.protocolVersion().equals(HttpVersion.HTTP_1_0);
    }

    /**
     * Whether the body has another coding than chunked (RFC 9112 §6.1). The node would store the encoded bytes as the
     * value.
     */
    private boolean hasUnknownCoding() {
        Iterator<? extends CharSequence> codings =
                head.headers().valueCharSequenceIterator(HttpHeaderNames.TRANSFER_ENCODING);
        return codings.hasNext()
                && !(HttpHeaderValues.CHUNKED.contentEqualsIgnoreCase(codings.next()) && !codings.hasNext());
    }

    public static boolean isRead(HttpMethod method) {
        return method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
    }

    public HttpRequest head() {
        return head;
    }

    /** The loop of the connection. */
    public EventExecutor loop() {
        return loop;
    }

    /** Begins to watch the client of a write whose body has arrived. */
    public Requester client() {
        return client.get();
    }

    public Optional<Problem> problem() {
        return Optional.ofNullable(problem);
    }

    public boolean isRefused() {
        return problem != null;
    }

    /** Appends bytes to the body; a refused request only counts them. */
    public void append(HttpContent content) {
        hasTrailers = content instanceof LastHttpContent last
                && !last.trailingHeaders().isEmpty();
        ByteBuf bytes = content.content();
        int more = bytes.readableBytes();
        if (problem == null && more > 0) {
            if (more > bytesMax - length) {
                refuse(tooLarge((long) length + more));
            } else if (length + more <= body.length || grow(length + more)) {
                bytes.readBytes(body, length, more);
                length += more;
                return;
            }
        }
        discarded += more;
    }

    /** Doubles the buffer, up to Content-Length. */
    private boolean grow(int needed) {
        int limit = announced > 0 ? (int) Math.max(announced, needed) : bytesMax;
        int room = Math.min(limit, Math.max(needed, 2 * body.length));
        if (!budget.take(room)) {
            refuse(Problem.overloaded("the node is shedding load: too many request bytes are in flight"));
            return false;
        }
        budget.give(body.length);
        body = Arrays.copyOf(body, room);
        return true;
    }

    /** Starts the clock of a request that waits for earlier ones: its timeout includes the wait. */
    public void startWaiting() {
        waitsSince = System.nanoTime();
        isWaiting = true;
    }

    public int waitedMillis() {
        return isWaiting ? (int) TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - waitsSince) : 0;
    }

    /** Refuses the request and releases its body. */
    public void refuse(Problem why) {
        problem = why;
        release();
    }

    /** Returns the memory of the body to the budget. Idempotent. */
    public void release() {
        budget.give(body.length);
        body = NO_BODY;
        length = 0;
    }

    public boolean hasBody() {
        return length > 0;
    }

    public boolean hasTrailers() {
        return hasTrailers;
    }

    public byte[] body() {
        return length == body.length ? body : Arrays.copyOf(body, length);
    }

    /** The number of bytes that arrived after the refusal. */
    public long discarded() {
        return discarded;
    }

    /** The number of announced bytes of a refused request that have not arrived. */
    public long outstanding() {
        return announced - discarded;
    }

    private Problem tooLarge(long bytes) {
        String limit = " may have at most " + bytesMax + " bytes, this one has at least " + bytes;
        return isBatch
                ? Problem.batchTooLarge("the body of a batch" + limit)
                : Problem.of(413, "value-too-large", "a body" + limit);
    }

    private static Problem headersTooLarge(String reason) {
        return Problem.of(431, "headers-too-large", reason);
    }

    private static Problem targetTooLong(String reason) {
        return Problem.of(414, "target-too-long", reason);
    }

    /**
     * The refusal of a malformed request. It says that nothing was applied, since the request may have been a write.
     */
    public static Problem malformed(Throwable cause) {
        String reason = String.valueOf(cause.getMessage());
        Problem problem = cause instanceof TooLongHttpHeaderException
                ? headersTooLarge(reason)
                : cause instanceof TooLongHttpLineException
                        ? targetTooLong(reason)
                        : Problem.of(400, "bad-request", "this is not HTTP: " + reason);
        return problem.ofWrite();
    }
}
