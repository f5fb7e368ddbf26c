package dev.stator.node.http.connection;

import dev.stator.node.http.message.Answer;
import dev.stator.node.http.message.BodyBudget;
import dev.stator.node.http.message.BodyChunks;
import dev.stator.node.http.message.Headers;
import dev.stator.node.http.message.Problem;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpChunkedInput;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.stream.ChunkedWriteHandler;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the answers of one connection, or of one HTTP/2 stream: short ones at once, long ones in chunks. Larger answers
 * count against a budget until the client has received them. A client that stops reading loses its connection ({@link
 * SlowReader}). On one loop.
 */
final class AnswerWriter {
    private final ExchangeHandler.Budgets budgets;
    private final DateLine date;
    private final SlowReader slowReader;
    private final Consumer<ChannelHandlerContext> whenSent;
    private @Nullable ChunkedWriteHandler chunks; // present after the first long answer
    private @Nullable ChannelFuture longAnswer; // the last long answer

    /** @param whenSent called at the end of each long answer */
    AnswerWriter(ExchangeHandler.Budgets budgets, DateLine date, Consumer<ChannelHandlerContext> whenSent) {
        this.budgets = budgets;
        this.date = date;
        this.slowReader = new SlowReader(budgets.unreadMillis());
        this.whenSent = whenSent;
    }

    /** Replaces the answer of a read by an error if the budget is exhausted. The result of a write is always sent. */
    Answer affordable(HttpMethod method, Answer answer) {
        boolean isGet = method.equals(HttpMethod.GET);
        return !isGet || budgets.answers().hasRoomFor(answer.bodyBytes())
                ? answer
                : Problem.overloaded("the node is shedding load: too many response bytes are in flight")
                        .answer();
    }

    /** The whole response of a short answer, or the head of a long one. */
    HttpResponse response(HttpMethod method, Answer answer) {
        boolean isHead = method.equals(HttpMethod.HEAD);
        HttpResponse response = answer.isLong(isHead) ? answer.head() : answer.response(isHead);
        long now = System.currentTimeMillis();
        response.headers().set(HttpHeaderNames.DATE, date.at(now)).set(Headers.TIME, Long.toString(now));
        return response;
    }

    void send(ChannelHandlerContext context, Answer answer, HttpResponse response, ChannelPromise promise) {
        int bytes = response instanceof FullHttpResponse whole ? whole.content().readableBytes() : answer.bodyBytes();
        if (!BodyBudget.counts(bytes)) {
            context.writeAndFlush(response, promise);
            return;
        }
        budgets.answers().takeAnyway(bytes);
        ChannelFuture written = transmit(context, answer, response, promise.unvoid());
        written.addListener(done -> budgets.answers().give(bytes));
    }

    /** Sends a short answer at once and a long one in chunks; {@code promise} must not be void. */
    ChannelFuture transmit(
            ChannelHandlerContext context, Answer answer, HttpResponse response, ChannelPromise promise) {
        if (response instanceof FullHttpResponse) {
            ChannelFuture written = context.writeAndFlush(response, promise);
            slowReader.watch(context, written, () -> 0);
            return written;
        }
        ChunkedWriteHandler handler = chunks;
        if (handler == null) {
            handler = new ChunkedWriteHandler();
            context.pipeline().addBefore(context.name(), null, handler);
            chunks = handler;
        }
        Runnable resume = handler::resumeTransfer;
        BodyChunks body = answer.chunks(() -> context.executor().execute(resume));
        context.write(response, context.voidPromise());
        ChannelFuture written = context.writeAndFlush(new HttpChunkedInput(body), promise);
        longAnswer = written;
        written.addListener(done -> {
            if (done.isSuccess()) {
                whenSent.accept(context);
            } else { // the client would wait for the rest of the answer
                context.close();
            }
        });
        slowReader.watch(context, written, body::progress);
        return written;
    }

    /** Whether the connection is sending a long answer. */
    boolean isSending() {
        return longAnswer != null && !longAnswer.isDone();
    }

    /** Closes the connection after the last long answer. */
    void closeWhenSent(ChannelHandlerContext context) {
        ChannelFuture last = longAnswer;
        if (last == null) {
            context.close();
        } else {
            last.addListener(done -> context.close());
        }
    }
}
