package dev.stator.client;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Pools the connections to one node. A connection carries one request at a time; requests without a connection wait in
 * a queue. The connection used last is used first, so that few connections stay busy. All methods run on one loop.
 *
 * <p>The pool grows by one connection every {@value #GROWTH_MILLIS} ms at most. A TLS handshake takes as long as dozens
 * of requests. With one for each request that waits, a short delay would make more requests wait, and so grow into a
 * stall of hundreds of milliseconds.
 */
final class NodeConnections {
    static final long GROWTH_MILLIS = 20;

    /** A request that needs a connection. One of the methods is called, once, unless {@link #forget} comes before. */
    interface Waiter {
        void ready(Connection connection);

        void unreachable(String reason);
    }

    /** One connection, used by one waiter at a time. */
    record Connection(Channel channel, ChannelHandlerContext context, Exchange exchange) {}

    private record Idle(Connection connection, long sinceNanos) {}

    private final Address node;
    private final ConnectionAttempt.ConnectionSetup setup;
    private final int max;
    private final Deque<Idle> idle = new ArrayDeque<>();
    private final Deque<Waiter> line = new ArrayDeque<>();
    private final List<Channel> open = new ArrayList<>();
    private final List<ConnectionAttempt> connecting = new ArrayList<>();
    private @Nullable InetAddress lastAddress;
    private boolean hasJustGrown;
    private boolean isClosed;

    NodeConnections(Address node, ConnectionAttempt.ConnectionSetup setup, int max) {
        this.node = node;
        this.setup = setup;
        this.max = max;
    }

    void acquire(Waiter waiter) {
        while (!idle.isEmpty()) {
            Connection connection = idle.removeLast().connection();
            if (connection.channel().isActive()) {
                waiter.ready(connection);
                return;
            }
        }
        line.addLast(waiter);
        grow();
    }

    /** Removes a waiter from the queue. */
    void forget(Waiter waiter) {
        line.remove(waiter);
    }

    /** Returns whether at least one connection is established, so that waiting makes sense. */
    boolean isServing() {
        return !open.isEmpty();
    }

    /** Fails all requests in the queue. */
    void dismiss(String reason) {
        List<Waiter> dismissed = new ArrayList<>(line);
        line.clear();
        dismissed.forEach(waiter -> waiter.unreachable(reason));
    }

    /** Returns a reusable connection to the pool. */
    void release(Connection connection) {
        if (!connection.channel().isActive()) {
            return;
        }
        Waiter next = line.pollFirst();
        if (next != null) {
            next.ready(connection);
        } else {
            idle.addLast(new Idle(connection, setup.clock().nanos()));
        }
    }

    /**
     * Closes the connections that no request uses. After one has failed, the others may lead to the same vanished
     * machine, and each would cost a request the time of one attempt.
     */
    void closeIdle() {
        closeIdleSince(setup.clock().nanos());
    }

    /** Closes the connections that no request has used after this time. */
    void closeIdleSince(long nanos) {
        while (!idle.isEmpty() && idle.getFirst().sinceNanos() - nanos <= 0) {
            var _ = idle.removeFirst().connection().channel().close();
        }
    }

    void close() {
        isClosed = true;
        List.copyOf(connecting).forEach(ConnectionAttempt::abort);
        List.copyOf(open).forEach(Channel::close);
        dismiss("the connections are closed");
    }

    private void grow() {
        if (!needsConnection()) {
            return;
        }
        if (!hasJustGrown) {
            hasJustGrown = true;
            var _ = setup.loop().schedule(this::growAgain, GROWTH_MILLIS, TimeUnit.MILLISECONDS);
            connect();
        } else if (open.isEmpty() && connecting.isEmpty()) {
            connect();
        }
    }

    private void growAgain() {
        hasJustGrown = false;
        grow();
    }

    private boolean needsConnection() {
        return !isClosed && open.size() + connecting.size() < max && connecting.size() < line.size();
    }

    private void connect() {
        ConnectionAttempt next = new ConnectionAttempt(node, setup, new ConnectionAttempt.Listener() {
            @Override
            public void connected(ConnectionAttempt self, Channel channel, Exchange exchange) {
                connecting.remove(self);
                established(channel, exchange);
            }

            @Override
            public void failed(ConnectionAttempt self, Throwable cause) {
                connecting.remove(self);
                dismiss(reason(cause));
            }
        });
        connecting.add(next);
        next.begin(lastAddress);
    }

    private void established(Channel channel, Exchange exchange) {
        if (channel.remoteAddress() instanceof InetSocketAddress remote) {
            lastAddress = remote.getAddress();
        }
        open.add(channel);
        var _ = channel.closeFuture().addListener(closed -> {
            open.remove(channel);
            idle.removeIf(one -> one.connection().channel() == channel);
            if (needsConnection()) { // a node may close a connection after its answer
                connect();
            }
        });
        release(new Connection(channel, channel.pipeline().context(exchange), exchange));
    }

    /** Finds the message of the first cause: TLS wraps certificate errors in general ones. */
    private static String reason(Throwable cause) {
        Throwable root = cause;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        if (root instanceof UnknownHostException) {
            return "unknown host";
        }
        String text = root.getMessage() == null ? root.toString() : root.getMessage();
        if (text.contains("KEY_VALUES_MISMATCH") || text.contains("KEY_TYPE_MISMATCH")) { // as BoringSSL names it
            return "the client certificate does not match its private key";
        }
        if (root instanceof ConnectException) {
            return text.replaceFirst(
                    "^.* failed with error\\(-?[0-9]+\\): ", ""); // Netty puts the name of the system call first
        }
        return root instanceof GeneralSecurityException ? "its certificate is not trusted: " + text : text;
    }
}
