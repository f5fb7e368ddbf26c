package dev.stator.client;

import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.concurrent.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out one request in one or more attempts, as {@link Attempts} decides. An attempt chooses a node, takes a
 * connection, sends the request and waits for the answer. All methods run on one loop.
 *
 * <p>One timer runs: first for the time of one attempt, then, if the attempt continues, until shortly after the
 * deadline. It begins anew when the request is sent, since the wait for a connection says nothing of the node. A write
 * tells the node when that timer is due, since a proxy may hide that the client has given up.
 */
@ForReleasesWithout(Addition.KEYS_IN_QUERIES)
final class Call implements Pending, NodeConnections.Waiter, Exchange.Listener {
    /** The default timeout of a node. The client sends a header only for another one. */
    private static final long NODE_TIMEOUT_NANOS = 5_000_000_000L;

    /** A node gets this much less time for a batch than the attempt has, so that its results arrive in time. */
    private static final long BATCH_ANSWER_NANOS = 250_000_000;

    private final Credentials credentials;
    private final Query query;
    private final Nodes nodes;
    private final EventLoop loop;
    private final ClientClock clock;
    private final Attempts attempts;
    private final long timeoutNanos;
    private final Consumer<Verdict> done;

    private final List<Address> tried = new ArrayList<>(2);
    private Address node;
    private boolean isRetry;
    private long roundBegun;
    private String path;
    private List<String> login = List.of();
    private boolean hasRenewedLogin;
    private NodeConnections.@Nullable Connection connection;
    private @Nullable Future<?> timer;
    private long timerDue;
    private long sentAt;
    private volatile boolean isDone;

    /** @param done called once, on the loop, with {@link Verdict.Take} or {@link Verdict.GiveUp} */
    Call(Calls shared, Query query, Address first, Attempts attempts, Consumer<Verdict> done) {
        this.credentials = shared.config().credentials();
        this.query = query;
        this.nodes = shared.nodes();
        this.loop = shared.loop();
        this.clock = shared.clock();
        this.attempts = attempts;
        this.timeoutNanos = shared.config().timeout().toNanos();
        this.done = done;
        this.node = first;
        this.path = query.path();
    }

    void run() {
        if (nodes.isClosed()) {
            abort(Nodes.CLOSED);
        } else {
            nodes.calls().add(this);
            attempt();
        }
    }

    /** The node of the last attempt. */
    Address node() {
        return node;
    }

    @Override
    public boolean isDone() {
        return isDone;
    }

    /** A node drops a write that it has not decided yet. */
    @Override
    public void abort(String reason) {
        if (isDone) {
            return;
        }
        stopTimer();
        NodeConnections.Connection used = connection;
        if (used == null) {
            nodes.to(node).forget(this);
        } else {
            used.exchange().abandon(used.context());
        }
        end(new Verdict.GiveUp(0, reason, used != null || attempts.mayBeApplied()));
    }

    private void tryAgain() {
        isRetry = true;
        node = nodes.routing().choose(query.key(), tried);
        attempt();
    }

    private void attempt() {
        node = nodes.unheld(node);
        if (isHeld() || !readLogin()) {
            return;
        }
        if (attempts.isRoundFresh()) {
            tried.clear();
            roundBegun = clock.nanos();
        }
        tried.add(node);
        path = query.path();
        startTimer();
        nodes.to(node).acquire(this);
    }

    private void startTimer() {
        stopTimer();
        boolean needsAllTime = isWrite() && attempts.isLastChance(); // a deadline that is sent cannot be extended
        long usualWait = Attempts.firstWait(timeoutNanos) * (isBatch() || attempts.hasAbandonedOne() ? 2 : 1);
        wakeAfter(needsAllTime ? lastWait() : Math.min(lastWait(), usualWait));
    }

    /** A request leaves the queue at its deadline. If it were sent later, the node would have no time to answer. */
    private long lastWait() {
        return isQueued() ? remaining() : Attempts.lastWait(remaining());
    }

    /** Returns whether the request waits for a connection to a node that has some. */
    private boolean isQueued() {
        return connection == null && nodes.to(node).isServing();
    }

    /** Ends the attempt if its endpoint is held back; after a moment, so that a caller's loop does not spin. */
    private boolean isHeld() {
        Optional<Attempt.Held> hold = nodes.hold(node);
        if (hold.isPresent()) {
            stopTimer();
            timer = clock.pause(loop, () -> decide(hold.get()), Attempts.PAUSE_NANOS_MIN);
        }
        return hold.isPresent();
    }

    /** Returns false if the headers for a gateway have no value, which ends the call. */
    private boolean readLogin() {
        try {
            login = credentials.headers();
            return true;
        } catch (IllegalStateException e) {
            abort(String.valueOf(e.getMessage()));
            return false;
        }
    }

    @Override
    public void ready(NodeConnections.Connection lent) {
        if (isHeld()) {
            NodeConnections pool = nodes.to(node);
            loop.execute(() -> pool.release(lent)); // at once, it would recurse through the whole queue
            return;
        }
        connection = lent;
        sentAt = clock.nanos();
        startTimer();
        lent.exchange().send(lent.context(), request(), this);
    }

    @Override
    public void unreachable(String reason) {
        nodes.lost(node, reason);
        decide(new Attempt.NotSent(node + ": " + reason));
    }

    @Override
    public void answered(Answer received, boolean isReusable) {
        Answer answer = OlderRelease.translated(query, NodeAnswers.checked(query, received));
        nodes.heed(node, answer, clock.nanos());
        nodes.clocks().heard(node, answer.header("stator-time"), clock.nanos());
        NodeConnections.Connection used = connection;
        connection = null;
        if (used != null && isReusable) {
            nodes.to(node).release(used);
        }
        if (KeyPath.isInQuery(path) && ProblemReader.saysUnknownQuery(answer)) {
            path = KeyPath.of(query.key().orElseThrow()); // the same attempt, for an older node
            nodes.to(node).acquire(this);
            return;
        }
        if (answer.status() == 401 && !hasRenewedLogin) {
            hasRenewedLogin = true;
            List<String> refused = login;
            if (readLogin() && !login.equals(refused) && !isDone) { // the token has changed meanwhile
                nodes.to(node).acquire(this);
                return;
            }
        }
        decide(new Attempt.Answered(answer));
    }

    @Override
    public void broken(String reason) {
        connection = null;
        nodes.lost(node, reason);
        decide(new Attempt.Lost(node + ": " + reason));
    }

    private void decide(Attempt attempt) {
        if (isDone) {
            return; // a callback of another call has aborted this one
        }
        stopTimer();
        Verdict verdict = attempts.after(attempt, clock.nanos());
        if (verdict instanceof Verdict.TryAgain again) {
            timer = clock.pause(loop, this::tryAgain, again.delayNanos());
        } else {
            end(verdict);
        }
    }

    private void end(Verdict verdict) {
        isDone = true;
        nodes.calls().remove(this);
        done.accept(verdict);
    }

    private void stopTimer() {
        Future<?> running = timer;
        if (running != null) {
            running.cancel(false);
            timer = null;
        }
    }

    private void wakeAfter(long nanos) {
        timerDue = clock.nanos() + nanos;
        timer = clock.schedule(loop, this::waitedLong, nanos);
    }

    private void waitedLong() {
        timer = null;
        long now = clock.nanos();
        boolean isOver = attempts.remaining(now) == 0;
        NodeConnections.Connection used = connection;
        if (used != null) {
            nodes.avoid(node);
        }
        boolean isWorthWaiting = isQueued();
        if (!isOver && (isWorthWaiting || !attempts.mayAbandon(now))) {
            wakeAfter(lastWait());
            return;
        }
        String reason = "no answer in " + (now - roundBegun) / 1_000_000 + " ms";
        if (used == null) {
            nodes.to(node).forget(this);
            if (!isWorthWaiting) {
                nodes.lost(node, reason);
            }
            decide(new Attempt.NotSent(node + ": " + reason));
            return;
        }
        connection = null;
        used.exchange().abandon(used.context());
        nodes.lost(node, reason);
        nodes.closeUnusedSince(sentAt);
        decide(new Attempt.Slow(node + ": " + reason));
    }

    private boolean isWrite() {
        return query.method() != HttpMethod.GET;
    }

    private boolean isBatch() {
        return query.isBatch();
    }

    private long remaining() {
        return attempts.remaining(clock.nanos());
    }

    @SuppressWarnings("deprecation") // Netty 4.1 has no other way to leave out the validation, which WriteOptions does
    private DefaultFullHttpRequest request() {
        ByteBuf body = query.body().length == 0 ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(query.body());
        HttpHeaders headers = new DefaultHttpHeaders(false);
        headers.set(HttpHeaderNames.HOST, node.authority());
        add(headers, query.delayedBy(attempts.waitedNanos()).headers());
        add(headers, login);
        if (query.hasValue() || query.method() == HttpMethod.POST) {
            headers.set(HttpHeaderNames.CONTENT_LENGTH, query.body().length);
        }
        if ((query.method() == HttpMethod.DELETE || isBatch()) && attempts.mayBeApplied()) {
            headers.set("stator-retry", true);
        }
        if (isWrite()) {
            nodes.clocks()
                    .millisAt(node, timerDue)
                    .ifPresent(millis -> headers.set("stator-deadline", Long.toString(millis)));
        }
        if (isBatch()) {
            long left = timerDue - clock.nanos();
            headers.set(
                    "stator-timeout", Math.max(1, Math.max(left / 2, left - BATCH_ANSWER_NANOS) / 1_000_000) + "ms");
        } else if (timeoutNanos != NODE_TIMEOUT_NANOS || isRetry) {
            headers.set("stator-timeout", Math.max(1, remaining() / 1_000_000) + "ms");
        }
        return new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1, query.method(), node.path() + path, body, headers, EmptyHttpHeaders.INSTANCE);
    }

    private static void add(HttpHeaders headers, List<String> namesAndValues) {
        for (int i = 0; i < namesAndValues.size(); i += 2) {
            headers.add(namesAndValues.get(i), namesAndValues.get(i + 1));
        }
    }
}
