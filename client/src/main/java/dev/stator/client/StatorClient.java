package dev.stator.client;

import dev.stator.ring.Key;
import dev.stator.ring.Utf8;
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
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A client of one store. Any thread may call its methods. Failures of the store are results, not exceptions. Functions
 * attached to a future may block: they run one after another on a thread of their own, and on further threads once they
 * have waited for 100 ms. To cancel a future, or to complete it otherwise, gives up its operation. {@link #blocking}
 * returns a client whose methods block, and {@link #batching} one that sends its operations in batches.
 *
 * <p>Each key goes to its first owner that is up ({@link Routing}). Failed requests are retried ({@link Attempts}): a
 * write keeps its write id over all attempts, so that nodes recognise a repeated one. Only the answer of a node
 * is a result ({@link NodeAnswers}).
 */
public final class StatorClient implements AutoCloseable {
    static final String GIVEN_UP = "the caller cancelled the request";

    private static final String MERGE_PATCH = "application/merge-patch+json";
    private static final long RING_SECONDS = 15;
    private static final int CONNECT_MILLIS_MAX = 1_000;

    private final EventLoopGroup group;
    private final EventLoop loop;
    private final HostNames names;
    private final Nodes nodes;
    private final ClientClock clock;
    private final RetryBudget budget = new RetryBudget();
    private final Calls calls;
    private final BatchingClient batching;
    private final String writeIdPrefix;
    private final AtomicLong writes = new AtomicLong();
    private final RingFetch ringFetch = new RingFetch();
    private final CompletableFuture<Boolean> ringKnown = new CompletableFuture<>();
    private final CallbackThreads callbackThreads;
    private final Executor callbacks;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    /** @param mayBlock whether callbacks get threads of their own */
    StatorClient(ClientConfig config, HostNames.Lookup lookup, ClientClock clock, long seed, boolean mayBlock) {
        ClientTls tls = new ClientTls(config);
        this.writeIdPrefix = HexFormat.of().toHexDigits(new SplittableRandom(~seed).nextLong()) + "-";
        this.clock = clock;
        this.group = group();
        this.loop = group.next();
        this.callbackThreads = new CallbackThreads(loop);
        this.callbacks = mayBlock ? callbackThreads : Runnable::run;
        // A lookup precedes each connection and has a thread that may block, so the loop never reads the CA file.
        HostNames.Lookup withCurrentCa = host -> {
            tls.followFile();
            return lookup.find(host);
        };
        this.names = new HostNames(withCurrentCa, loop);
        Bootstrap bootstrap = new Bootstrap()
                .group(loop)
                .channel(Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, clock.forNetty(CONNECT_MILLIS_MAX))
                .option(ChannelOption.TCP_NODELAY, true);
        this.nodes = new Nodes(
                new Routing(config.endpoints()),
                new ConnectionAttempt.ConnectionSetup(loop, bootstrap, names, tls, clock),
                config.connectionsPerNode());
        Patience patience = config.patience();
        Consumer<String> warn = line -> later(() -> patience.warn().accept(line)); // its exception must end no call
        Outage outage = new Outage(new Patience(patience.limit(), warn));
        this.calls = new Calls(config, nodes, loop, clock, new SplittableRandom(seed), outage);
        this.batching = new BatchingClient(this, new Batcher(calls, () -> true));
        if (config.isRingAware()) {
            loop.execute(this::refreshRing);
        } else {
            ringKnown.complete(false);
        }
    }

    /**
     * These groups exist in Netty 4.1 too, which Spring Boot 3 sets. The module's tests run with both versions; this
     * module uses nothing newer.
     */
    @SuppressWarnings("deprecation")
    private static EventLoopGroup group() {
        ThreadFactory threads = new DefaultThreadFactory("stator-client", true);
        // With a conditional expression, the class file would name their common superclass, which Netty 4.1 lacks.
        if (Epoll.isAvailable()) {
            return new EpollEventLoopGroup(1, threads);
        }
        return new NioEventLoopGroup(1, threads);
    }

    /** Opens a client, which fetches the ring in the background. */
    public static StatorClient open(ClientConfig config) {
        return open(config, true);
    }

    /**
     * Opens a client whose futures complete on its event loop, which saves a change of threads for each result.
     * Functions attached to them must not block, since all requests and timeouts wait for them.
     */
    public static StatorClient openWithCallbacksOnLoop(ClientConfig config) {
        return open(config, false);
    }

    private static StatorClient open(ClientConfig config, boolean mayBlock) {
        long seed = new SecureRandom().nextLong();
        return new StatorClient(config, InetAddress::getAllByName, new ClientClock(), seed, mayBlock);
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

    /**
     * Changes fields of the key's JSON object, as RFC 7396 says, and creates the key if needed. Concurrent patches of
     * different fields all stay. A key with a value from a put refuses a patch.
     *
     * @param json an object in UTF-8, in which null removes a field. The array itself is sent: do not change it until
     *     the future is complete
     * @param options without a context. A TTL applies to the fields that this patch sets, and with {@link
     *     WriteOptions#withObjectTtl} renews the others
     */
    public CompletableFuture<WriteResult> patch(Key key, byte[] json, WriteOptions options) {
        return send(patching(key, json, options), Results::ofWrite, callbacks);
    }

    /** See {@link #patch(Key, byte[], WriteOptions)}. */
    public CompletableFuture<WriteResult> patch(Key key, byte[] json) {
        return patch(key, json, WriteOptions.PLAIN);
    }

    /**
     * See {@link #patch(Key, byte[], WriteOptions)}.
     *
     * @throws IllegalArgumentException if the text has half of a surrogate pair
     */
    public CompletableFuture<WriteResult> patch(Key key, String json, WriteOptions options) {
        return patch(key, Utf8.bytes("the patch", json), options);
    }

    /** See {@link #patch(Key, byte[], WriteOptions)}. */
    public CompletableFuture<WriteResult> patch(Key key, String json) {
        return patch(key, json, WriteOptions.PLAIN);
    }

    /**
     * Renews the key without rewriting it: each of its values and fields that has a TTL lasts at least for {@code ttl}
     * from now. A touch shortens no TTL, makes no sibling, and undoes no concurrent write or delete.
     *
     * @param ttl a second to ten years
     */
    public CompletableFuture<TouchResult> touch(Key key, Duration ttl) {
        return send(Query.touch(key, ttl), Results::ofTouch, callbacks);
    }

    /** Renews the key until this time at least. See {@link #touch(Key, Duration)}. */
    public CompletableFuture<TouchResult> touch(Key key, Instant until) {
        return send(Query.touch(key, until), Results::ofTouch, callbacks);
    }

    /** Deletes a key without a context, so it removes the writes that were acknowledged before, seen or not. */
    public CompletableFuture<WriteResult> delete(Key key) {
        return delete(key, WriteOptions.PLAIN);
    }

    public CompletableFuture<WriteResult> delete(Key key, WriteOptions options) {
        return send(write(HttpMethod.DELETE, key, options, Query.NO_BODY), Results::ofWrite, callbacks);
    }

    /** Updates a key, and keeps its content type. See {@link #update(Key, Function, Function, WriteOptions)}. */
    public CompletableFuture<WriteResult> update(
            Key key, Function<List<byte[]>, byte[]> merge, Function<Optional<byte[]>, byte[]> change) {
        return update(key, merge, change, WriteOptions.PLAIN);
    }

    /**
     * Reads a key, merges its siblings, changes the value, and writes it with the context of the read. No concurrent
     * write is lost: it stays as a sibling, which the next update merges. The functions run as callbacks do, and may
     * run more than once. If one throws, nothing is written, and the future fails.
     *
     * @param merge makes one value of several versions, in whichever order they come
     * @param change gets the present value, or empty if the key has none, and returns the new one
     * @param options of the put, without a context. Without a content type the value keeps its own; without a TTL it
     *     does not expire
     */
    public CompletableFuture<WriteResult> update(
            Key key,
            Function<List<byte[]>, byte[]> merge,
            Function<Optional<byte[]>, byte[]> change,
            WriteOptions options) {
        CompletableFuture<WriteResult> result = new CompletableFuture<>();
        new Update(key, merge, change, options).run(this, result, 1);
        return result;
    }

    /**
     * Gets any number of keys in batches. Each key has a result of its own, and the timeout applies to each one from
     * the moment it is sent. {@link BlockingClient#getAll(Iterator, BiConsumer)} takes more keys than fit into memory.
     *
     * @return the results, in the order of the keys
     */
    public CompletableFuture<Map<Key, ReadResult>> getAll(Collection<Key> keys) {
        return all(keys, Query::get, Results::ofRead, callbacks);
    }

    /** Puts any number of values in batches. See {@link #putAll(Map, WriteOptions)}. */
    public CompletableFuture<Map<Key, WriteResult>> putAll(Map<Key, byte[]> values) {
        return putAll(values, WriteOptions.PLAIN);
    }

    /**
     * Puts any number of values in batches. This is no transaction: each key has a result of its own.
     *
     * @param values the arrays themselves are sent: do not change them until the future is complete
     * @param options of every put
     */
    public CompletableFuture<Map<Key, WriteResult>> putAll(Map<Key, byte[]> values, WriteOptions options) {
        return putAll(values, options, callbacks);
    }

    /** Touches any number of keys in batches. Each key has a result of its own. */
    public CompletableFuture<Map<Key, TouchResult>> touchAll(Collection<Key> keys, Duration ttl) {
        return all(keys, key -> Query.touch(key, ttl), Results::ofTouch, callbacks);
    }

    /** Deletes any number of keys in batches. This is no transaction: each key has a result of its own. */
    public CompletableFuture<Map<Key, WriteResult>> deleteAll(Collection<Key> keys) {
        return all(keys, this::deletion, Results::ofWrite, callbacks);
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

    /** A node's answer of any status, or a gateway's 401 or 403. */
    public record Page(Answer answer) implements Fetched {}

    /** No node answered, though something else may have. */
    public record Nothing(String reason) implements Fetched {}

    /** Returns a client whose methods block. */
    public BlockingClient blocking() {
        return new BlockingClient(this);
    }

    /** Returns a client that gathers single operations into batches. */
    public BatchingClient batching() {
        return batching;
    }

    /**
     * Completes with true once the ring is known and keys go to their owners, and with false if it cannot be fetched.
     */
    public CompletableFuture<Boolean> ringKnown() {
        return ringKnown.copy();
    }

    /** Returns the present time by the clock of the node that has answered last; empty until one has told its time. */
    public Optional<Instant> storeTime() {
        return nodes.clocks().millisAt(clock.nanos()).stream()
                .mapToObj(Instant::ofEpochMilli)
                .findFirst();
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
        var _ = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    Query write(HttpMethod method, Key key, WriteOptions options, byte[] value) {
        String writeId = options.writeId().orElseGet(() -> writeIdPrefix + Long.toHexString(writes.incrementAndGet()));
        return new Query(Optional.of(key), method, KeyPath.target(key), options.headers(method, writeId), value);
    }

    Query patching(Key key, byte[] json, WriteOptions options) {
        WriteOptions typed = options.contentType().isEmpty() ? options.withContentType(MERGE_PATCH) : options;
        return write(HttpMethod.PATCH, key, typed, json);
    }

    Query deletion(Key key) {
        return write(HttpMethod.DELETE, key, WriteOptions.PLAIN, Query.NO_BODY);
    }

    Executor callbacks() {
        return callbacks;
    }

    Batcher batcher(BooleanSupplier hasRoom) {
        return new Batcher(calls, hasRoom);
    }

    void requireOpen() {
        if (isClosed.get()) {
            throw new IllegalStateException("the client is closed");
        }
    }

    void requireMayBlock() {
        if (loop.inEventLoop()) {
            throw new IllegalStateException(
                    "a callback on the client's event loop must not block: use StatorClient.open");
        }
    }

    /** Waits for the result, which needs no thread for callbacks. An interrupt gives up the operation. */
    <R> R await(Query query, Function<Verdict, R> result) throws InterruptedException {
        return await(completer -> send(query, result, completer));
    }

    /** @param operation begins the operation, whose future the given executor completes */
    <R> R await(Function<Executor, CompletableFuture<R>> operation) throws InterruptedException {
        requireMayBlock();
        CompletableFuture<R> future = operation.apply(Runnable::run);
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the answer cannot be read", e.getCause());
        } finally {
            future.cancel(false);
        }
    }

    private <R> CompletableFuture<R> send(Query query, Function<Verdict, R> result, Executor completer) {
        return start(done -> begin(query, calls.attempts(budget), done), result, completer);
    }

    /** @param work runs on the loop, and reports its end to the consumer that it gets */
    <R> CompletableFuture<R> start(
            Function<Consumer<Verdict>, Pending> work, Function<Verdict, R> result, Executor completer) {
        CompletableFuture<R> future = new CompletableFuture<>();
        startOnLoop(() -> {
            Pending pending = work.apply(verdict -> future.completeAsync(() -> result.apply(verdict), completer));
            future.whenComplete((value, failure) -> {
                if (!pending.isDone()) {
                    onLoop(() -> pending.abort(GIVEN_UP));
                }
            });
        });
        return future;
    }

    CompletableFuture<Map<Key, WriteResult>> putAll(Map<Key, byte[]> values, WriteOptions options, Executor completer) {
        Map<Key, byte[]> copy = new LinkedHashMap<>(values);
        copy.values().forEach(value -> Objects.requireNonNull(value, "a value is null"));
        Function<Key, Query> put = key -> write(HttpMethod.PUT, key, options, Objects.requireNonNull(copy.get(key)));
        return all(copy.keySet(), put, Results::ofWrite, completer);
    }

    <R> CompletableFuture<Map<Key, R>> all(
            Collection<Key> keys, Function<Key, Query> query, Function<Verdict, R> result, Executor completer) {
        List<Key> distinct = List.copyOf(new LinkedHashSet<>(keys));
        Map<Key, Verdict> verdicts = new HashMap<>();
        Function<Optional<Verdict.GiveUp>, Map<Key, R>> results = stop -> {
            Map<Key, R> inOrder = new LinkedHashMap<>();
            for (Key key : distinct) {
                Verdict verdict = verdicts.remove(key);
                inOrder.put(key, result.apply(verdict == null ? stop.orElseThrow() : verdict));
            }
            return inOrder;
        };
        CompletableFuture<Map<Key, R>> future = new CompletableFuture<>();
        Iterator<Query> queries = distinct.stream().map(query).iterator();
        Bulk bulk = new Bulk(
                this,
                queries,
                verdicts::put,
                this::later,
                stop -> future.completeAsync(() -> results.apply(stop), completer));
        future.whenComplete((value, failure) -> bulk.abort());
        startOnLoop(bulk::fill);
        return future;
    }

    private void startOnLoop(Runnable task) {
        requireOpen();
        if (!onLoop(task)) {
            throw new IllegalStateException("the client is closed");
        }
    }

    /** Runs a task after the present one of the loop; at once if the loop is ending. */
    private void later(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            task.run();
        }
    }

    /** Returns false if the loop has ended. */
    boolean onLoop(Runnable task) {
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

    private Call begin(Query query, Attempts attempts, Consumer<Verdict> done) {
        budget.earn();
        Call call = new Call(calls, query, nodes.routing().choose(query.key(), List.of()), attempts, done);
        call.run();
        return call;
    }

    private void refreshRing() {
        begin(ringFetch.query(), calls.oneRound(budget, false), verdict -> {
            boolean isKnown = ringFetch.ringIn(verdict).map(this::adopted).orElse(false);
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
