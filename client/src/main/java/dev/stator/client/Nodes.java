package dev.stator.client;

import io.netty.channel.EventLoop;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the connections to all known nodes. A node whose connections fail counts as down, and is probed in the
 * background until a TLS handshake succeeds, so that no request is spent on finding out. All methods run on one loop.
 */
final class Nodes {
    static final String CLOSED = "the client was closed";

    private static final long PROBE_MILLIS_MIN = 50;
    private static final long PROBE_MILLIS_MAX = 1_000;

    /** An endpoint is asked again after this time at the latest, so that one wrong header does not end its use. */
    private static final long HOLD_SECONDS_MAX = 300;

    /**
     * After this time, requests find out whether the node serves again. If not, they take a quarter of their timeout
     * for it, and their retries must fit into the {@link RetryBudget}.
     */
    private static final long AVOID_SECONDS = 10;

    private final Routing routing;
    private final EventLoop loop;
    private final ConnectionAttempt.ConnectionSetup setup;
    private final int connectionsPerNode;
    private final Map<Address, NodeConnections> connections = new HashMap<>();
    private final Map<Address, Attempt.Held> holds = new HashMap<>();
    private final NodeClocks clocks = new NodeClocks();
    private final Set<Pending> calls = new HashSet<>();
    private boolean isClosed;

    Nodes(Routing routing, ConnectionAttempt.ConnectionSetup setup, int connectionsPerNode) {
        this.routing = routing;
        this.loop = setup.loop();
        this.setup = setup;
        this.connectionsPerNode = connectionsPerNode;
    }

    Routing routing() {
        return routing;
    }

    /** The calls and batched operations under way, which {@link #close} aborts. */
    Set<Pending> calls() {
        return calls;
    }

    NodeClocks clocks() {
        return clocks;
    }

    NodeConnections to(Address node) {
        NodeConnections known = connections.get(node);
        if (known == null) {
            known = new NodeConnections(node, setup, connectionsPerNode);
            connections.put(node, known);
        }
        return known;
    }

    /** Marks a node as down after a failed connection or a timeout. Requests in its queue go to other nodes. */
    void lost(Address node, String reason) {
        to(node).closeIdle();
        if (!routing.isDown(node)) {
            routing.markDown(node);
            to(node).dismiss(reason);
            probeAfter(node, PROBE_MILLIS_MIN);
        }
    }

    /**
     * Closes the connections to all nodes that were not used since a request without an answer was sent. A firewall may
     * have dropped them all, and the next attempts would wait on them in turn. Connections in steady use stay.
     */
    void closeUnusedSince(long nanos) {
        connections.values().forEach(pool -> pool.closeIdleSince(nanos));
    }

    /**
     * Prefers other nodes for a while. A node that is cut off from its store passes every probe, and its share of the
     * requests may be more than the {@link RetryBudget} can send elsewhere.
     */
    void avoid(Address node) {
        if (!isClosed && !routing.isAvoided(node)) {
            routing.avoid(node);
            var _ = setup.clock()
                    .schedule(loop, () -> routing.stopAvoiding(node), TimeUnit.SECONDS.toNanos(AVOID_SECONDS));
        }
    }

    /**
     * Avoids a node that reaches too few replicas, and holds back all requests to an endpoint if a gateway's answer has
     * {@code Retry-After}. That of a node concerns one request.
     */
    void heed(Address node, Answer answer, long now) {
        if (ProblemReader.saysTooFewReplicas(answer)) {
            avoid(node);
        }
        long seconds = answer.isForeign() ? Math.min(HOLD_SECONDS_MAX, RetryAfter.seconds(answer)) : 0;
        if (seconds > 0) {
            Attempt.Held hold =
                    new Attempt.Held(answer.status(), answer.reason(), now + TimeUnit.SECONDS.toNanos(seconds));
            holds.merge(node, hold, (a, b) -> a.until() - b.until() > 0 ? a : b);
        }
    }

    /** Returns why no request may go to this endpoint at present. */
    Optional<Attempt.Held> hold(Address node) {
        if (holds.isEmpty()) {
            return Optional.empty();
        }
        long now = setup.clock().nanos();
        holds.values().removeIf(hold -> now - hold.until() >= 0);
        return Optional.ofNullable(holds.get(node));
    }

    /** Returns this node, or another one that is up if this one is held back. */
    Address unheld(Address node) {
        if (hold(node).isEmpty()) {
            return node;
        }
        Address other = routing.choose(Optional.empty(), holds.keySet());
        return routing.isDown(other) ? node : other;
    }

    /** Takes over a ring, and closes connections to nodes that are no longer members. */
    void adopt(RingView ring) {
        routing.adopt(ring);
        clocks.retain(routing.nodes());
        connections.entrySet().removeIf(entry -> {
            boolean isGone = !routing.nodes().contains(entry.getKey());
            if (isGone) {
                entry.getValue().close();
            }
            return isGone;
        });
    }

    boolean isClosed() {
        return isClosed;
    }

    void close() {
        isClosed = true;
        List.copyOf(calls).forEach(call -> call.abort(CLOSED));
        connections.values().forEach(NodeConnections::close);
    }

    private void probeAfter(Address node, long millis) {
        if (isClosed || !routing.nodes().contains(node)) {
            return;
        }
        Runnable probe = () -> probe(node, Math.min(PROBE_MILLIS_MAX, 2 * millis));
        var _ = setup.clock().schedule(loop, probe, TimeUnit.MILLISECONDS.toNanos(millis));
    }

    private void probe(Address node, long nextMillis) {
        if (isClosed || !routing.isDown(node)) {
            return;
        }
        NodeConnections target = to(node);
        target.acquire(new NodeConnections.Waiter() {
            @Override
            public void ready(NodeConnections.Connection connection) {
                routing.markUp(node);
                target.release(connection);
            }

            @Override
            public void unreachable(String reason) {
                probeAfter(node, nextMillis);
            }
        });
    }
}
