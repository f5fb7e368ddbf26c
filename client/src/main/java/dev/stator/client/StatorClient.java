package dev.stator.client;

import dev.stator.ring.Key;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLException;

/**
 * A client of one store. Any thread may call its methods. Failures of the store are results, not exceptions. Functions
 * attached to a future may block: they run one after another on a thread of their own, and on further threads once they
 * have waited for 100 ms. To cancel a future, or to complete it otherwise, gives up its operation. {@link #blocking}
 * returns a client whose methods block.
 *
 * <p>Each key goes to its first owner that is up ({@link Routing}). Failed requests are retried ({@link Attempts}): a
 * write keeps its write id over all attempts, so that nodes recognise a repeated one.
 */
public final class StatorClient implements AutoCloseable {
    private static final long RING_SECONDS = 15;
    private static final int CONNECT_MILLIS_MAX = 1_000;

    private final ClientConfig config;
    private final EventLoopGroup group;
    private final EventLoop loop;
    private final HostNames names;
    private final Nodes nodes;
    private final RetryBudget budget = new RetryBudget();
    private final SplittableRandom random;
    private final String writeIdPrefix;
    private final AtomicLong writes = new AtomicLong();
    private final CompletableFuture<Boolean> ringKnown = new CompletableFuture<>();
    private final CallbackThreads callbackThreads;
    private final Executor callbacks;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private StatorClient(ClientConfig config, SslContext tls, HostNames.Lookup lookup, long seed, boolean mayBlock) {
        this.config = config;
        this.random = new SplittableRandom(seed);
        this.writeIdPrefix = HexFormat.of().toHexDigits(new SplittableRandom(~seed).nextLong()) + "-";
        this.group = group();
        this.loop = group.next();
        this.callbackThreads = new CallbackThreads(loop);
        this.callbacks = mayBlock ? callbackThreads : Runnable::run;
        this.names = new HostNames(lookup, loop);
        Bootstrap bootstrap = new Bootstrap()
                .group(loop)
                .channel(Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS_MAX)
                .option(ChannelOption.TCP_NODELAY, true);
        this.nodes = new Nodes(
                new Routing(config.endpoints()),
                new Connecting.Means(loop, bootstrap, names, tls),
                config.connectionsPerNode());
    }

    /**
     * These groups exist in Netty 4.1 too, which Spring Boot 3 sets. The module's tests run with both versions; this
     * module uses nothing newer.
     */
    @SuppressWarnings("deprecation")
    private static EventLoopGroup group() {
        ThreadFactory threads = new DefaultThreadFactory("stator-client", true);
        return Epoll.isAvailable() ? new EpollEventLoopGroup(1, threads) : new NioEventLoopGroup(1, threads);
    }

    /** Opens a client, which fetches the ring in the background. */
    public static StatorClient open(ClientConfig config) {
        return open(config, InetAddress::getAllByName);
    }

    /**
     * Opens a client whose futures complete on its event loop, which saves a change of threads for each result.
     * Functions attached to them must not block, since all requests and timeouts wait for them.
     */
    public static StatorClient openWithCallbacksOnLoop(ClientConfig config) {
        return open(config, InetAddress::getAllByName, false);
    }

    static StatorClient open(ClientConfig config, HostNames.Lookup lookup) {
        return open(config, lookup, true);
    }

    private static StatorClient open(ClientConfig config, HostNames.Lookup lookup, boolean mayBlock) {
        StatorClient client = new StatorClient(config, tls(config), lookup, new SecureRandom().nextLong(), mayBlock);
        if (config.isRingAware()) {
            client.loop.execute(client::refreshRing);
        } else {
            client.ringKnown.complete(false);
        }
        return client;
    }

    private static SslContext tls(ClientConfig config) {
        SslContextBuilder builder = SslContextBuilder.forClient().protocols("TLSv1.3", "TLSv1.2");
        try {
            config.caPem()
                    .map(pem -> new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
                    .ifPresent(builder::trustManager);
            return builder.build();
        } catch (SSLException | IllegalArgumentException e) {
            throw new IllegalArgumentException("the CA is no certificate in PEM: " + e.getMessage(), e);
        }
    }

    public CompletableFuture<ReadResult> get(Key key) {
        return send(Query.get(key), Results::ofRead, callbacks);
    }

    /** @param value the array itself is sent: do not change it until the future is complete */
    public CompletableFuture<WriteResult> put(Key key, byte[] value, WriteOptions options) {
        return send(write(HttpMethod.PUT, key, options, value), Results::ofWrite, callbacks);
    }

    public CompletableFuture<WriteResult> put(Key key, byte[] value) {
        return put(key, value, WriteOptions.PLAIN);
    }

    public CompletableFuture<WriteResult> delete(Key key, WriteOptions options) {
        return send(write(HttpMethod.DELETE, key, options, Query.NO_BODY), Results::ofWrite, callbacks);
    }

    /**
     * Fetches a path of the API, such as {@code /v1/store}, from any node. Retried like a read.
     *
     * @return the answer, or the reason why there is none
     */
    public CompletableFuture<Fetched> fetch(String path) {
        return send(Query.get(path), Results::ofFetch, callbacks);
    }

    /** The result of {@link #fetch}: a {@link Page}, or {@link Nothing}. */
    public sealed interface Fetched {}

    /** An answer of any status. */
    public record Page(Answer answer) implements Fetched {}

    /** No node answered. */
    public record Nothing(String reason) implements Fetched {}

    /** Returns a client whose methods block. */
    public BlockingClient blocking() {
        return new BlockingClient(this);
    }

    /**
     * Completes with true once the ring is known and keys go to their owners, and with false if it cannot be fetched.
     */
    public CompletableFuture<Boolean> ringKnown() {
        return ringKnown.copy();
    }

    /** Closes all connections and gives up pending operations. Later calls throw an {@link IllegalStateException}. */
    @Override
    public void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        loop.execute(() -> {
            nodes.close();
            names.close();
            callbackThreads.spread();
        });
        var unused = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    Query write(HttpMethod method, Key key, WriteOptions options, byte[] value) {
        String writeId = options.writeId().orElseGet(() -> writeIdPrefix + Long.toHexString(writes.incrementAndGet()));
        return new Query(Optional.of(key), method, KeyPath.target(key), options.headers(writeId), value);
    }

    /** Waits for the result, which needs no thread for callbacks. An interrupt gives up the operation. */
    <R> R await(Query query, Function<Verdict, R> result) throws InterruptedException {
        if (loop.inEventLoop()) {
            throw new IllegalStateException(
                    "a callback on the client's event loop must not block: use StatorClient.open");
        }
        CompletableFuture<R> future = send(query, result, Runnable::run);
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the answer cannot be read", e.getCause());
        } finally {
            future.cancel(false);
        }
    }

    private <R> CompletableFuture<R> send(Query query, Function<Verdict, R> result, Executor completer) {
        CompletableFuture<R> future = new CompletableFuture<>();
        Runnable start = () -> {
            Call call = begin(query, verdict -> future.completeAsync(() -> result.apply(verdict), completer));
            future.whenComplete((value, failure) -> {
                if (!call.isDone()) {
                    onLoop(() -> call.abort("the caller has given up"));
                }
            });
        };
        if (isClosed.get() || !onLoop(start)) {
            throw new IllegalStateException("the client is closed");
        }
        return future;
    }

    /** Returns false if the loop has ended. */
    private boolean onLoop(Runnable task) {
        try {
            if (loop.inEventLoop()) {
                task.run();
            } else {
                loop.execute(task);
            }
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    private Call begin(Query query, Consumer<Verdict> done) {
        budget.earn();
        long now = System.nanoTime();
        long timeout = config.timeout().toNanos();
        Attempts attempts = new Attempts(now + timeout, nodes.routing().nodes().size(), budget, random);
        Call call = new Call(query, nodes, loop, attempts, now, timeout, done);
        call.run();
        return call;
    }

    private void refreshRing() {
        begin(Query.get("/v1/ring?owners=true"), verdict -> {
            boolean isKnown = Results.ringIn(verdict).map(this::adopted).orElse(false);
            if (!ringKnown.isDone()) {
                callbacks.execute(() -> ringKnown.complete(isKnown));
            }
            if (!loop.isShuttingDown()) {
                loop.schedule(this::refreshRing, RING_SECONDS, TimeUnit.SECONDS);
            }
        });
    }

    private boolean adopted(RingView ring) {
        nodes.adopt(ring);
        return true;
    }
}
