package dev.stator.client;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Opens one connection to a node, whose name may have several addresses (RFC 8305). All methods run on one loop.
 *
 * <ol>
 *   <li>The addresses are tried in the order of {@link HostNames}; the one that a connection reached last comes first.
 *   <li>The next address is tried when one fails, and also when none has answered for a while.
 *   <li>The first connection with a TLS handshake is taken, and the others are closed.
 * </ol>
 */
final class ConnectionAttempt {
    private static final int HANDSHAKE_MILLIS_MAX = 2_000;
    private static final long NEXT_ADDRESS_MILLIS = 250;

    /**
     * An unused connection is closed after this time. Load balancers and firewalls forget one after 50 seconds or more,
     * often without a word, and the next request on it would get no answer.
     */
    private static final int IDLE_SECONDS = 30;

    /**
     * Limits the headers of an answer. A node may send a {@code Link} line of 90 bytes for each of 10,000 versions of a
     * key.
     */
    private static final int HEADERS_BYTES_MAX = 2 << 20;

    private static final int LINE_BYTES_MAX = 4096;
    private static final int CHUNK_BYTES_MAX = 8192;

    /** How connections are made, the same for all nodes. */
    record ConnectionSetup(EventLoop loop, Bootstrap bootstrap, HostNames names, ClientTls tls, ClientClock clock) {}

    /** Receives the result. One of the methods is called, once. */
    interface Listener {
        void connected(ConnectionAttempt self, Channel channel, Exchange exchange);

        void failed(ConnectionAttempt self, Throwable cause);
    }

    private final Address node;
    private final ConnectionSetup setup;
    private final Listener listener;
    private final Deque<InetAddress> untried = new ArrayDeque<>();
    private final List<Channel> tried = new ArrayList<>();
    private @Nullable Future<?> timer;
    private boolean isOver;

    ConnectionAttempt(Address node, ConnectionSetup setup, Listener listener) {
        this.node = node;
        this.setup = setup;
        this.listener = listener;
    }

    /** @param last the address of the last connection, if there was one */
    void begin(@Nullable InetAddress last) {
        setup.names().addressesOf(node.host()).whenComplete((found, failure) -> {
            if (isOver) {
                return;
            }
            if (failure != null || found.isEmpty()) {
                end();
                listener.failed(this, failure != null ? failure : new UnknownHostException(node.host()));
                return;
            }
            untried.addAll(found);
            if (last != null && untried.remove(last)) {
                untried.addFirst(last);
            }
            tryNext();
        });
    }

    /** Gives up, and tells the listener. */
    void abort() {
        if (!isOver) {
            end();
            listener.failed(this, new ClosedChannelException());
        }
    }

    private void tryNext() {
        InetAddress address = untried.poll();
        if (address == null) {
            return;
        }
        Exchange exchange = new Exchange();
        var connected = setup.bootstrap()
                .clone()
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel fresh) {
                        SslHandler handshake = handshake(fresh);
                        fresh.pipeline()
                                .addLast(handshake, codec(), new IdleStateHandler(0, 0, IDLE_SECONDS), exchange);
                        handshake.handshakeFuture().addListener(shaken -> {
                            if (shaken.isSuccess()) {
                                succeeded(fresh, exchange);
                            } else {
                                failed(fresh, shaken.cause());
                            }
                        });
                    }
                })
                .connect(new InetSocketAddress(address, node.port()));
        Channel channel = connected.channel();
        tried.add(channel);
        connected.addListener(done -> {
            if (!done.isSuccess()) { // else the handshake reports the result
                failed(channel, done.cause());
            }
        });
        if (!untried.isEmpty()) {
            timer = setup.loop().schedule(this::tryNext, NEXT_ADDRESS_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Netty 4.1 compares no host names unless it is told to. */
    private SslHandler handshake(Channel fresh) {
        SslHandler handshake = setup.tls().context().newHandler(fresh.alloc(), node.host(), node.port());
        handshake.setHandshakeTimeoutMillis(setup.clock().forNetty(HANDSHAKE_MILLIS_MAX));
        SSLParameters parameters = handshake.engine().getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        handshake.engine().setSSLParameters(parameters);
        return handshake;
    }

    private static HttpClientCodec codec() {
        return new HttpClientCodec(LINE_BYTES_MAX, HEADERS_BYTES_MAX, CHUNK_BYTES_MAX);
    }

    private void succeeded(Channel channel, Exchange exchange) {
        if (isOver) {
            var _ = channel.close();
            return;
        }
        tried.remove(channel);
        end();
        listener.connected(this, channel, exchange);
    }

    private void failed(Channel channel, Throwable cause) {
        var _ = channel.close();
        if (!tried.remove(channel) || isOver) { // a failed connection reports a failed handshake, too
            return;
        }
        if (!untried.isEmpty()) {
            stopTimer();
            tryNext();
        } else if (tried.isEmpty()) {
            end();
            listener.failed(this, cause);
        }
    }

    /** Closes the connections that are not needed. */
    private void end() {
        isOver = true;
        stopTimer();
        untried.clear();
        List.copyOf(tried).forEach(Channel::close);
    }

    private void stopTimer() {
        Future<?> running = timer;
        if (running != null) {
            running.cancel(false);
            timer = null;
        }
    }
}
