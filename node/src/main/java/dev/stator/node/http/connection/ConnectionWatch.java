package dev.stator.node.http.connection;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.port.Requester;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Tells whether the clients of a connection still wait for their writes. A client gives up by closing the connection or
 * its TLS session, or by resetting its HTTP/2 stream. That sign follows the request, so it is known only when the
 * socket has been read to its end. The first handler of the pipeline.
 */
public final class ConnectionWatch extends ChannelInboundHandlerAdapter {
    /** Netty's reads grow while they fill their buffers. After one of this size, it may leave bytes for later polls. */
    private static final int LARGE_READ_BYTES = 16 << 10;

    /** The latest large read, and what {@link #readUpToNanos} was before it. */
    private record Backlog(long atNanos, long readUpToNanos) {}

    private final Channel connection;
    private final SslHandler tls;
    private final LoopPolls polls;
    private volatile Backlog backlog;
    private volatile boolean isReset;

    public ConnectionWatch(Channel connection, SslHandler tls, LoopPolls polls) {
        this.connection = connection;
        this.tls = tls;
        this.polls = polls;
        long now = System.nanoTime(); // no request waits in the accept queue, since it follows the TLS handshake
        this.backlog = new Backlog(now, now);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes && bytes.readableBytes() >= LARGE_READ_BYTES) {
            backlog = new Backlog(System.nanoTime(), readUpToNanos());
        }
        context.fireChannelRead(message);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        isReset = true;
        context.fireExceptionCaught(cause);
    }

    /** All that has arrived before this moment is read. Any thread. */
    private long readUpToNanos() {
        long polled = polls.polledNanos();
        Backlog last = backlog;
        return polled - last.atNanos() > 0 ? polled : last.readUpToNanos();
    }

    /**
     * Called with the head of a request. The result gives the client of a write, once the body is read too. On the
     * loop.
     *
     * @param channel the connection, or one of its HTTP/2 streams
     */
    public Supplier<Requester> clientOn(Channel channel) {
        long sentAfterNanos = readUpToNanos();
        return () -> {
            Client client = new Client(channel, sentAfterNanos);
            polls.renew();
            return client;
        };
    }

    private final class Client implements Requester {
        private final Channel channel;
        private final long sentAfterNanos;
        private final long readNanos = System.nanoTime();

        Client(Channel channel, long sentAfterNanos) {
            this.channel = channel;
            this.sentAfterNanos = sentAfterNanos;
        }

        @Override
        public OptionalLong unseenMillis() {
            long readUpTo = readUpToNanos(); // taken first: what is open afterwards was open then
            boolean isOpen = isOpen();
            // the sign of a client that has given up waits behind the body, so earlier polls prove nothing
            long unseen = millisSince(isOpen && readUpTo - readNanos >= 0 ? readUpTo : sentAfterNanos);
            // an HTTP/1.1 client may close its side as soon as it has sent a write, and expect no answer
            boolean isJustSent = channel == connection && !isReset && unseen <= ClientWrite.UNSEEN_MILLIS_MAX;
            return isOpen || isJustSent ? OptionalLong.of(unseen) : OptionalLong.empty();
        }

        private boolean isOpen() {
            return channel.isActive()
                    && connection.isActive()
                    && !tls.sslCloseFuture().isDone();
        }

        @Override
        public void check(Runnable then) {
            long now = System.nanoTime();
            if (!connection.eventLoop().isShuttingDown()) {
                connection.eventLoop().execute(() -> whenReadUpTo(now, then));
            }
        }
    }

    private void whenReadUpTo(long nanos, Runnable then) {
        if (readUpToNanos() - nanos >= 0) {
            then.run();
        } else {
            polls.afterRound(() -> whenReadUpTo(nanos, then));
        }
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }
}
