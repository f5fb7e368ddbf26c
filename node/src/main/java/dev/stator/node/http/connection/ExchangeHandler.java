package dev.stator.node.http.connection;

import dev.stator.node.http.message.Answer;
import dev.stator.node.http.message.BodyBudget;
import dev.stator.node.http.message.Incoming;
import dev.stator.node.http.message.Resources;
import dev.stator.node.port.Requester;
import dev.stator.node.port.Telemetry;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the requests of one connection, or of one HTTP/2 stream, one after another: reads the body, passes the
 * request to the {@link Resources} of the port, and the answer to an {@link AnswerWriter}. Further requests wait in
 * order; when many wait, reading stops.
 *
 * <p>A refused request is answered before its body has arrived. The handler reads and discards the rest of the body up
 * to a limit, so that clients that send everything before they read can see the answer.
 *
 * <p>After a refusal for overload, the handler reads nothing from the connection for a moment, so that clients that
 * retry at once cost little. An HTTP/2 connection carries other requests too, so there the refusal itself is delayed.
 *
 * <p>An error while a request is answered closes the client's connection and affects no other client.
 */
public final class ExchangeHandler extends ChannelInboundHandlerAdapter {
    public static final Object CLOSE_GRACEFULLY = new Object();

    private static final Logger log = LoggerFactory.getLogger(ExchangeHandler.class);
    private static final int WAITING_MAX = 16;
    private static final long DISCARDED_BYTES_MAX = 64L << 20;
    private static final int LINGER_MILLIS = 2_000;
    private static final int PAUSE_MILLIS = 100;

    private final Resources resources;
    private final Budgets budgets;
    private final int maxValueBytes;
    private final boolean isHttp2;
    private final BooleanSupplier prefersClose;
    private final AnswerWriter writer;
    private final Function<Channel, Supplier<Requester>> clients;
    private final Deque<Incoming> waiting = new ArrayDeque<>(2);
    private @Nullable Incoming gathering;
    private @Nullable Incoming underWay;
    private boolean isClosing;
    private boolean owesContinue;
    private boolean isEnded;
    private boolean isHandling;
    private boolean isPaused;

    /**
     * The limits that all requests and answers of a port share.
     *
     * @param unreadMillis how long a client may stop reading an answer
     */
    public record Budgets(BodyBudget bodies, BodyBudget answers, long unreadMillis, Telemetry telemetry) {}

    /** @param prefersClose whether an answer ends its HTTP/1.1 connection, so that the client tries another node */
    public ExchangeHandler(
            Resources resources,
            Budgets budgets,
            int maxValueBytes,
            boolean isHttp2,
            BooleanSupplier prefersClose,
            DateLine date,
            Function<Channel, Supplier<Requester>> clients) {
        this.resources = resources;
        this.budgets = budgets;
        this.maxValueBytes = maxValueBytes;
        this.isHttp2 = isHttp2;
        this.prefersClose = prefersClose;
        this.clients = clients;
        this.writer = new AnswerWriter(budgets, date, this::handleNext);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        try {
            if (message instanceof HttpRequest head) {
                begin(context, head);
            }
            if (message instanceof HttpContent content) {
                gather(context, content);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void begin(ChannelHandlerContext context, HttpRequest head) {
        Incoming next = new Incoming(
                head, clients.apply(context.channel()), context.executor(), isHttp2, budgets.bodies(), maxValueBytes);
        if (head.decoderResult().isFailure()) {
            isClosing = true; // the start of the next request is unknown
            gathering = null;
            enqueue(context, next);
            return;
        }
        gathering = next;
        boolean awaitsContinue = HttpUtil.is100ContinueExpected(head);
        if (awaitsContinue && !next.isRefused()) {
            resources.refusalOf(head.method(), head.uri()).ifPresent(next::refuse);
        }
        if (next.isRefused()) {
            // a client that expects a 100 may now send the body or the next request, which only a close can resolve
            isClosing |= awaitsContinue || next.outstanding() > DISCARDED_BYTES_MAX;
            enqueue(context, next);
        } else if (awaitsContinue) {
            owesContinue = true;
            continueWhenDue(context);
        }
    }

    /** Sends a 100 after the answers to all earlier requests; the client would take an earlier one for one of those. */
    private void continueWhenDue(ChannelHandlerContext context) {
        if (owesContinue && underWay == null && waiting.isEmpty()) {
            owesContinue = false;
            context.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    private void gather(ChannelHandlerContext context, HttpContent content) {
        Incoming current = gathering;
        if (current == null) {
            return; // the rest of a malformed request
        }
        owesContinue = false; // the client has not waited for the 100
        boolean isEnqueued = current.isRefused();
        if (content.decoderResult().isFailure()) {
            isClosing = true;
            gathering = null;
            current.refuse(Incoming.malformed(content.decoderResult().cause()));
        } else {
            current.append(content);
            if (content instanceof LastHttpContent) {
                gathering = null;
            }
        }
        boolean isDue = gathering == null || current.isRefused();
        if (!isEnqueued && isDue) {
            enqueue(context, current);
        } else if (isEnqueued) {
            discarded(context, current);
        }
    }

    /** Handles further bytes of a refused request. */
    private void discarded(ChannelHandlerContext context, Incoming refused) {
        boolean isOver = !isHttp2 && isClosing && gathering == null && underWay == null && waiting.isEmpty();
        if (isOver) { // the request is answered and complete, and no other can follow
            context.close();
        } else if (gathering == refused && refused.discarded() > DISCARDED_BYTES_MAX) {
            gathering = null;
            if (isHttp2) {
                reset(context);
            } else {
                context.close();
            }
        }
    }

    /** Tells the client to stop sending the request; the answer remains valid (RFC 9113 §8.1). */
    private static void reset(ChannelHandlerContext stream) {
        stream.writeAndFlush(new DefaultHttp2ResetFrame(Http2Error.NO_ERROR));
    }

    private void enqueue(ChannelHandlerContext context, Incoming request) {
        if (isEnded) {
            request.release();
            return;
        }
        if (underWay != null || !waiting.isEmpty()) {
            request.startWaiting();
        }
        waiting.add(request);
        handleNext(context);
        if (waiting.size() >= WAITING_MAX) {
            context.channel().config().setAutoRead(false);
        }
    }

    /** Handles the next requests while the client reads the answers. Not recursive, however many requests wait. */
    private void handleNext(ChannelHandlerContext context) {
        if (isHandling) {
            return; // called from within the loop below
        }
        isHandling = true;
        while (underWay == null
                && !isEnded
                && !writer.isSending()
                && context.channel().isWritable()) {
            Incoming request = waiting.poll();
            if (request == null) {
                break;
            }
            handle(context, request);
        }
        isHandling = false;
        continueWhenDue(context);
        if (waiting.isEmpty() && !isPaused && !context.channel().config().isAutoRead()) {
            context.channel().config().setAutoRead(true);
        }
    }

    /** Stops reading from this client for a moment. */
    private void pause(ChannelHandlerContext context) {
        if (isPaused) {
            return;
        }
        isPaused = true;
        context.channel().config().setAutoRead(false);
        later(context, () -> {
            isPaused = false;
            handleNext(context);
        });
    }

    private static void later(ChannelHandlerContext context, Runnable task) {
        context.executor().schedule(task, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void handle(ChannelHandlerContext context, Incoming request) {
        underWay = request;
        HttpMethod method = request.head().method();
        if (request.isRefused()) {
            answered(context, request, request.problem().orElseThrow().answerTo(method));
            return;
        }
        try {
            resources.handle(request, answer -> {
                if (context.executor().inEventLoop()) {
                    answered(context, request, answer);
                } else {
                    context.executor().execute(() -> answered(context, request, answer));
                }
            });
        } catch (RuntimeException bug) {
            fail(context, bug);
        }
    }

    private void answered(ChannelHandlerContext context, Incoming request, Answer answer) {
        request.release();
        Answer sent = writer.affordable(request.head().method(), answer);
        if (isHttp2 && sent.isShed()) {
            later(context, () -> send(context, request, sent));
        } else {
            send(context, request, sent);
        }
    }

    /** Throws nothing, since the caller may be the kernel, and an error here must not end the node. */
    private void send(ChannelHandlerContext context, Incoming request, Answer answer) {
        try {
            write(context, request, answer);
        } catch (RuntimeException bug) {
            fail(context, bug);
        }
    }

    private void write(ChannelHandlerContext context, Incoming request, Answer answer) {
        if (underWay != request) {
            throw new IllegalStateException("a request was answered twice");
        }
        underWay = null;
        if (context.isRemoved() || !context.channel().isActive()) {
            return; // the client has gone
        }
        HttpResponse response = writer.response(request.head().method(), answer);
        if (answer.isShed() && !isHttp2) {
            pause(context);
        }
        boolean nothingFollows = gathering == null && waiting.isEmpty(); // otherwise a close would lose a request
        boolean isLast = !isHttp2
                && (isClosing && waiting.isEmpty()
                        || nothingFollows && prefersClose.getAsBoolean()
                        || !HttpUtil.isKeepAlive(request.head()));
        if (isLast) {
            isEnded = true;
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
            if (gathering
                    == request) { // after an immediate close, a client that is still sending might not see the answer
                linger(context, answer, response);
            } else {
                writer.transmit(context, answer, response, context.newPromise())
                        .addListener(ChannelFutureListener.CLOSE);
            }
            return;
        }
        if (!isHttp2 && !request.head().protocolVersion().isKeepAliveDefault()) {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.KEEP_ALIVE);
        }
        if (isHttp2 && isClosing && gathering == request) {
            gathering = null;
            // after the answer: a reset would overtake a body that waits for the flow controller
            writer.send(context, answer, response, context.newPromise().addListener(done -> reset(context)));
        } else {
            writer.send(context, answer, response, context.voidPromise());
        }
        handleNext(context);
    }

    private void linger(ChannelHandlerContext context, Answer answer, HttpResponse response) {
        writer.transmit(context, answer, response, context.newPromise());
        context.executor().schedule(() -> context.close(), LINGER_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        handleNext(context);
        context.fireChannelWritabilityChanged();
    }

    /** Accepts no more requests, and closes the connection after the pending answers. On the channel's loop. */
    void closeGracefully(ChannelHandlerContext context) {
        isClosing = true;
        if (underWay == null && waiting.isEmpty() && gathering == null) {
            writer.closeWhenSent(context);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == CLOSE_GRACEFULLY) {
            closeGracefully(context);
        } else if (event instanceof IdleStateEvent) {
            if (underWay == null) {
                context.close();
            }
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        Incoming current = gathering;
        if (current != null) {
            current.release();
            gathering = null;
        }
        waiting.forEach(Incoming::release);
        waiting.clear();
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        Http2Exception http2 = Http2CodecUtil.getEmbeddedHttp2Exception(cause);
        if (http2 != null) { // a close alone would reset the stream with CANCEL
            context.writeAndFlush(new DefaultHttp2ResetFrame(http2.error()));
        }
        if (isCausedByClient(cause) || !context.channel().isActive()) {
            context.close();
        } else {
            fail(context, cause);
        }
    }

    private void fail(ChannelHandlerContext context, Throwable bug) {
        log.error(
                "a connection is closed after an error remote={}",
                context.channel().remoteAddress(),
                bug);
        budgets.telemetry().count(Telemetry.Counter.ANSWER_FAILED);
        context.close();
    }

    /** Whether the client or the network caused the error, so that an administrator need not see it. */
    static boolean isCausedByClient(Throwable cause) {
        return cause instanceof IOException || cause instanceof DecoderException || cause instanceof Http2Exception;
    }
}
