package dev.stator.node.wire;

import dev.stator.node.message.Gossip;
import dev.stator.node.message.Message;
import dev.stator.node.message.PartitionRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.message.RingMessage;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import io.netty.buffer.ByteBuf;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One shard's connection to another node, and the messages that wait for it.
 *
 * <pre>
 * IDLE ── a message to send, or a neighbour ──▶ DIALLING ──▶ OPEN
 *   ▲                                            │   ▲         │
 *   └── no message, and no neighbour ─────────── WAITING ◀─────┘
 * </pre>
 *
 * A neighbour shares a partition with this node. Another node is treated like one while it is out of reach.
 *
 * <p>A quiet connection is pinged rarely, since gossip finds dead nodes. A ping goes along with the first data after a
 * quiet period, and one follows in each period until the pong is there.
 *
 * <p>A failed dial and a lost connection lead to WAITING and drop the queue: senders have deadlines and retry. Messages
 * that arrive while the peer waits or dials are queued. On the shard's loop.
 */
@ForReleasesWithout(Addition.PROTOCOL_LEVELS)
final class Peer implements DialTurns.Dialler {
    private static final Logger LOG = LoggerFactory.getLogger(Peer.class);

    /** The limit for queued gossip and pings: some minutes of them, or a few whole member tables. */
    private static final int URGENT_BYTES_MAX = 1 << 20;

    /** A longer dial is given up when the peer calls this node meanwhile. */
    private static final int STUCK_MILLIS = 250;

    private static final int SLOW_TLS_MILLIS = 8_000;

    private enum State {
        IDLE,
        DIALLING,
        OPEN,
        WAITING
    }

    private final DiskId id;
    private final PeerConnections connections;
    private final Internode internode;
    private final WireContext wire;
    private final WireSettings settings;
    private final Backoff backoff;

    private State state = State.IDLE;
    private boolean isNeighbour;
    private boolean awaitsTurn;
    private @Nullable Boolean reported; // the last report to the node on whether the peer can be reached
    private final Outbox outbox = new Outbox();
    private @Nullable OutboundSession session;
    private @Nullable Future<?> timer; // for the end of the dial, or for the next dial
    private int quietPeriods; // whole periods since the last ping; -1 in the period of that ping
    private int dials;
    private int failures;
    private long dialledMillis;
    private long usedMillis;
    private int roundTripMillis; // the shortest one of the latest connection that answered a ping

    Peer(DiskId id, PeerConnections connections, Internode internode) {
        this.id = id;
        this.connections = connections;
        this.internode = internode;
        this.wire = internode.wire();
        this.settings = wire.settings();
        this.usedMillis = wire.nowMillis();
        this.backoff = new Backoff(settings.redialMillisMin(), settings.redialMillisMax());
    }

    void send(Message message) {
        if (session != null && !session.mayRead(message)) {
            refuse(message);
            return;
        }
        long now = wire.nowMillis();
        usedMillis = now;
        boolean isUrgent = message instanceof Gossip;
        int room = isUrgent ? URGENT_BYTES_MAX : settings.queueBytesMax();
        long waiting = isUrgent ? outbox.urgentBytes() : queuedBytes();
        FrameWriter frames = connections.frames();
        if (waiting >= room) {
            wire.count(WireEvent.DROPPED_QUEUE_FULL);
            return;
        }
        if (message.valueBytes() > settings.frameBytesMax()
                || frames.frame(message, now) - Frames.LENGTH_BYTES > settings.frameBytesMax()) {
            dropTooLarge(message);
            return;
        }
        if (waiting > 0 && waiting + frames.length() > room) {
            wire.count(WireEvent.DROPPED_QUEUE_FULL);
            return;
        }
        wire.count(WireEvent.MESSAGE_SENT);
        enqueue(frames, isUrgent);
        if (state == State.IDLE && message instanceof RingMessage.Announce) {
            dialInTurn();
        } else if (!isUrgent || state == State.IDLE) { // gossip asks for a check when an answer is missing
            check();
        }
    }

    /** Answers a question in place of the peer, whose release does not know it. */
    private void refuse(Message message) {
        RequestId request = message instanceof Request ofKey ? ofKey.id() : ((PartitionRequest) message).id();
        Reply refused = new Reply.Refused(request, Reply.Reason.UNKNOWN_REQUEST, 0);
        connections.loop().execute(() -> internode.refused(id, refused));
    }

    private void dropTooLarge(Message message) {
        wire.count(WireEvent.DROPPED_TOO_LARGE);
        if (wire.oncePerPeer().isNew(id.toString(), "too large")) {
            LOG.warn(
                    "a message over the frame limit is dropped peer={} limitBytes={} valueBytes={}",
                    internode.nameOf(id),
                    settings.frameBytesMax(),
                    message.valueBytes());
        }
    }

    private long queuedBytes() {
        return outbox.dataBytes() + (session == null ? 0 : session.inFlightBytes());
    }

    private void enqueue(FrameWriter frames, boolean isUrgent) {
        if (outbox.isEmpty() && state == State.OPEN) {
            connections.flushSoon(this);
        }
        if (isUrgent) {
            outbox.addUrgent(frames);
        } else {
            outbox.add(frames);
        }
    }

    /** Writes the queue to the connection while that is writable; called once at the end of the loop's turn. */
    void flush() {
        while (session != null && session.isWritable()) {
            ByteBuf frames = outbox.next();
            if (frames == null) {
                return;
            }
            session.write(frames);
        }
    }

    /** The connection is writable again. */
    void writable() {
        if (!outbox.isEmpty()) {
            connections.flushSoon(this);
        }
    }

    /** A neighbour stays connected. */
    void setNeighbour(boolean neighbour) {
        isNeighbour = neighbour;
        if (neighbour && state == State.IDLE) {
            dialInTurn();
        }
    }

    private void dialInTurn() {
        if (!awaitsTurn) {
            awaitsTurn = true;
            connections.turns().add(this);
        }
    }

    @Override
    public void takeTurn() {
        if (awaitsTurn) { // else it has dialled out of turn, or is closed
            dial(false);
        }
    }

    @Override
    public boolean isInHandshake() {
        return session != null && session.isInHandshake();
    }

    /** Finds out whether the peer can be reached, unless a dial or a recent ping does so. */
    void check() {
        if (state == State.IDLE) {
            dial(false);
        } else if (quietPeriods > 0) {
            ping();
            quietPeriods = -1;
        }
    }

    /**
     * The peer has just called this node: dials at once, also in place of a dial that gets no answer, perhaps at an
     * old address.
     */
    void wakeUp() {
        boolean isUnanswered = state == State.DIALLING && !isInHandshake();
        boolean isStuck = isUnanswered && wire.nowMillis() - dialledMillis > STUCK_MILLIS;
        if (isUnanswered && !isStuck) { // the peer calls only once, so this dial is judged again
            int dial = dials;
            Runnable again = () -> {
                if (state == State.DIALLING && dial == dials) {
                    wakeUp();
                }
            };
            connections.loop().schedule(again, STUCK_MILLIS, TimeUnit.MILLISECONDS);
        }
        if (isStuck) {
            endSession();
        }
        if (isStuck || state == State.WAITING && isNeeded()) {
            dial(true);
        } else if (state == State.OPEN) {
            check(); // the connection may lead to an earlier process, on a host that is gone
        }
    }

    /** @param hasCalled whether the peer has just called, so that the address it called from is right */
    private void dial(boolean hasCalled) {
        state = State.DIALLING;
        awaitsTurn = false;
        dialledMillis = wire.nowMillis();
        int dial = ++dials;
        startTimer(settings.dialMillis(), this::overdue);
        Optional<Endpoint> endpoint =
                internode.endpointOf(id).filter(wire.self()::canBeWith); // else this node runs on a copied disk
        if (endpoint.isEmpty()) {
            ended("no address is known");
            return;
        }
        int port = endpoint.get().internodePort();
        Optional<InetAddress> heardAt = internode.heardAt(id);
        if (heardAt.isPresent()
                && (hasCalled || failures % 2 == 1)) { // in turns with DNS, which may be out of date or slow
            connect(new InetSocketAddress(heardAt.get(), port));
            return;
        }
        String host = endpoint.get().host();
        int turn = heardAt.isPresent() ? failures / 2 : failures;
        internode.names().resolve(host, connections.loop()).addListener((Future<List<InetAddress>> named) -> {
            if (state != State.DIALLING || dial != dials) {
                return;
            }
            if (named.isSuccess()) {
                List<InetAddress> addresses = named.getNow();
                connect(new InetSocketAddress(addresses.get(turn % addresses.size()), port));
            } else {
                ended("the host name " + host + " cannot be resolved");
            }
        });
    }

    private void connect(InetSocketAddress address) {
        LocalNode self = wire.self();
        Hello hello = new Hello(
                Hello.PROTOCOL,
                self.clusterId(),
                self.id(),
                id,
                ThreadLocalRandom.current().nextLong(),
                connections.shard(),
                self.endpoint(),
                internode.generations(id));
        OutboundSession dialled = new OutboundSession(hello, this, internode);
        session = dialled;
        dialled.connect(connections.bootstrap(), address).addListener(done -> {
            if (!done.isSuccess()) {
                ended(dialled, String.valueOf(done.cause().getMessage()));
            }
        });
    }

    /** The peer counts as out of reach now. A slow TLS handshake goes on, since a new one would be no quicker. */
    private void overdue() {
        if (isInHandshake()) {
            endAfter(SLOW_TLS_MILLIS);
            report(false);
            internode.lost(id);
        } else {
            ended("no answer in " + settings.dialMillis() + " ms");
        }
    }

    void endAfter(int millis) {
        startTimer(millis, () -> ended("no answer in " + millis + " ms"));
    }

    /** The handshake has succeeded. */
    void opened() {
        state = State.OPEN;
        failures = 0;
        stopTimer();
        wire.count(WireEvent.CONNECTED);
        wire.oncePerPeer().forget(id.toString());
        if (isNeighbour && connections.shard() == 0) {
            LOG.info("a peer is connected peer={}", internode.nameOf(id));
        }
        report(true);

        writable();
    }

    /** The dial has failed, or the connection is lost. */
    void ended(OutboundSession which, String why) {
        if (which == session) {
            ended(why);
        }
    }

    /** This node, not the network, caused an error with this peer. */
    void failed(Throwable cause) {
        LOG.warn(
                "the connection to a peer is closed after an error peer={} shard={}",
                internode.nameOf(id),
                connections.shard(),
                cause);
        ended("an error on this side: " + cause);
    }

    private void ended(String why) {
        boolean wasOpen = state == State.OPEN;
        wire.count(wasOpen ? WireEvent.DISCONNECTED : WireEvent.DIAL_FAILED);
        failures = wasOpen ? 1 : failures + 1;
        if (!internode.isRemoved(id) && wire.oncePerPeer().isNew(id.toString(), wasOpen ? "lost" : "failed: " + why)) {
            LOG.info(
                    "{} peer={} cause=\"{}\"",
                    wasOpen ? "the connection to a peer is lost" : "a peer is unreachable",
                    internode.nameOf(id),
                    why);
        }
        disconnect();
        state = State.WAITING;
        startTimer(backoff.millis(failures, ThreadLocalRandom.current().nextDouble()), () -> {
            if (!isNeeded()) {
                state = State.IDLE;
            } else if (wasOpen) {
                dial(false);
            } else {
                dialInTurn();
            }
        });
        report(false);
        if (wasOpen || connections.shard() > 0) {
            internode.lost(id);
        }
    }

    private boolean isNeeded() {
        return isNeighbour || Boolean.FALSE.equals(reported) || !outbox.isEmpty();
    }

    /** Closes the session and drops the queue. */
    private void disconnect() {
        endSession();
        if (!outbox.isEmpty()) {
            outbox.drop();
            wire.count(WireEvent.DROPPED_UNREACHABLE);
        }
    }

    private void endSession() {
        stopTimer();
        OutboundSession old = session;
        session = null;
        if (old != null) {
            old.abandon();
        }
    }

    /** The first shard reports for all. */
    private void report(boolean reachable) {
        if (connections.shard() == 0 && !Boolean.valueOf(reachable).equals(reported)) {
            reported = reachable;
            // in a later task: the receiver may send messages, and this peer may be in the middle of a send
            connections.loop().execute(() -> internode.reachable(id, reachable));
        }
    }

    /** Called once per ping period. False when this peer has been idle for too long and is closed. */
    boolean tick(long now, long pingedIfUsedSince) {
        if (!isNeighbour && now - usedMillis > settings.idleMillisMax()) {
            if (state == State.OPEN) {
                wire.count(WireEvent.IDLE_CLOSED);
            }
            close();
            report(true); // gossip alone judges a node that is not dialled
            return false;
        }
        if (++quietPeriods > 0 && session != null && (usedMillis >= pingedIfUsedSince || session.needsPing(now))) {
            ping();
        }
        return true;
    }

    private void ping() {
        if (state != State.OPEN || session == null) {
            return;
        }
        long now = wire.nowMillis();
        quietPeriods = 0;
        if (session.isSilentAtPing(now)) {
            wire.count(WireEvent.PONG_MISSED);
            ended("two pings were not answered");
        } else {
            Hello.writeGenerations(
                    internode.generations(id), connections.frames().begin(Frames.PING, now));
            enqueue(connections.frames(), true);
        }
    }

    boolean isOpen() {
        return state == State.OPEN;
    }

    int roundTripMillis() {
        return roundTripMillis;
    }

    /** A ping was answered. */
    void answered(int shortestMillis) {
        roundTripMillis = shortestMillis;
    }

    void close() {
        awaitsTurn = false;
        disconnect();
        state = State.IDLE;
    }

    private void startTimer(long millis, Runnable task) {
        stopTimer();
        timer = connections.loop().schedule(task, millis, TimeUnit.MILLISECONDS);
    }

    private void stopTimer() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }
}
