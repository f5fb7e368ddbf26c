package dev.stator.node.http.connection;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Closes the connection of a client that reads nothing of a larger answer for {@code patienceMillis}, which frees the
 * memory of the answer. A client may read slowly. For one connection or one HTTP/2 stream, on one loop.
 */
final class SlowReader {
    private record Pending(ChannelFuture written, LongSupplier given) {}

    private final long patienceMillis;
    private @Nullable Pending newest;
    private boolean isWatching;

    SlowReader(long patienceMillis) {
        this.patienceMillis = patienceMillis;
    }

    /**
     * Watches an answer until it is sent.
     *
     * @param written completes when the socket has taken the whole answer
     * @param given the number of bytes that the connection has taken so far; always 0 for an answer without chunks
     */
    void watch(ChannelHandlerContext context, ChannelFuture written, LongSupplier given) {
        newest = new Pending(written, given);
        if (!isWatching && !written.isDone()) {
            checkLater(context, newest);
        }
    }

    private void checkLater(ChannelHandlerContext context, Pending answer) {
        isWatching = true;
        long given = answer.given().getAsLong();
        long untaken = context.channel().bytesBeforeWritable();
        context.executor()
                .schedule(() -> check(context, answer, given, untaken), patienceMillis, TimeUnit.MILLISECONDS);
    }

    private void check(ChannelHandlerContext context, Pending answer, long givenBefore, long untakenBefore) {
        isWatching = false;
        Pending now = newest;
        if (now == null || now.written().isDone()) {
            newest = null;
        } else if (now == answer
                && answer.given().getAsLong() == givenBefore
                && context.channel().bytesBeforeWritable() >= untakenBefore) {
            context.close();
        } else {
            checkLater(context, now);
        }
    }
}
