package dev.stator.node.wire;

import dev.stator.node.message.Feature;
import dev.stator.node.message.Message;
import dev.stator.node.message.Request;
import dev.stator.node.port.Network;
import dev.stator.ring.DiskId;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * One shard's outbound connections to the other nodes, a {@link Peer} for each, for requests and replies alike; the
 * {@link InternodeServer} accepts the inbound ones. All messages to one node in one turn of the loop leave as one write
 * at the end of that turn: one TLS record and one system call. All methods run on the shard's loop.
 */
final class PeerConnections implements Network {
    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(256 << 10, 1 << 20);

    /** A node that serves clients pings the connections in use, or all if they are so few, to find dead nodes early. */
    private static final int ALL_PINGED_MAX = 64;

    private final int shard;
    private final EventLoop loop;
    private final Internode internode;
    private final WireContext wire;
    private final Bootstrap bootstrap;
    private final DialTurns turns;
    private final FrameWriter frames = new FrameWriter();
    private final Map<DiskId, Peer> peers = new HashMap<>();
    private final Runnable flushAll = this::flushAll;
    private List<Peer> toFlush = new ArrayList<>();
    private List<Peer> flushing = new ArrayList<>();
    private boolean hasSentRequest; // in this period
    private boolean isClosed;

    PeerConnections(int shard, EventLoop loop, Transport transport, Internode internode) {
        this.shard = shard;
        this.loop = loop;
        this.turns = new DialTurns(loop);
        this.internode = internode;
        this.wire = internode.wire();
        this.bootstrap = new Bootstrap()
                .group(loop)
                .channel(transport.channel())
                .disableResolver()
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, wire.settings().dialMillis());
        loop.execute(this::tickLater);
    }

    @Override
    public void send(DiskId to, Message message) {
        if (!isClosed) {
            hasSentRequest |= message instanceof Request;
            Peer peer = peer(to);
            attempt(peer, () -> peer.send(message));
        }
    }

    @Override
    public int roundTripMillis(DiskId to) {
        Peer peer = peers.get(to);
        return peer == null ? 0 : peer.roundTripMillis();
    }

    @Override
    public Set<DiskId> nodesWithout(Feature feature) {
        return internode
                .olderNodes()
                .without(feature, node -> internode.generations(node).others());
    }

    /**
     * A failure with one peer closes its connection and drops its queue, as a broken network does; the other peers are
     * not affected. An OutOfMemoryError here is about Netty's buffers: the JVM exits when the heap is full.
     */
    private static void attempt(Peer peer, Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | OutOfMemoryError failed) {
            peer.failed(failed);
        }
    }

    private Peer peer(DiskId diskId) {
        return peers.computeIfAbsent(diskId, unknown -> new Peer(diskId, this, internode));
    }

    /** Connects to these nodes, stays connected, and reports to the node which of them can be reached. */
    void neighbours(Set<DiskId> disks) {
        if (!isClosed) {
            disks.forEach(this::peer);
            List<DiskId> all = new ArrayList<>(peers.keySet());
            Collections.shuffle(all); // or all nodes would dial the same one first
            all.forEach(diskId -> peer(diskId).setNeighbour(disks.contains(diskId)));
        }
    }

    /** Only the first shard dials for this, since it reports for all. */
    @Override
    public void check(DiskId diskId) {
        Peer peer = shard == 0 && !isClosed ? peer(diskId) : peers.get(diskId);
        if (peer != null && (shard == 0 || peer.isOpen())) {
            attempt(peer, peer::check);
        }
    }

    /** The peer has called this node, so it is alive: ends the wait for the next dial. */
    void heardFrom(DiskId diskId) {
        Peer peer = peers.get(diskId);
        if (peer != null) {
            attempt(peer, peer::wakeUp);
        }
    }

    /** Closes all connections; nothing is sent from now on. */
    void close() {
        isClosed = true;
        peers.values().forEach(Peer::close);
        peers.clear();
    }

    private void tickLater() {
        loop.schedule(this::tick, wire.settings().pingMillis(), TimeUnit.MILLISECONDS);
    }

    private void tick() {
        if (!isClosed) {
            long now = wire.nowMillis();
            if (hasSentRequest) {
                hasSentRequest = false;
                internode.served(now);
            }
            long recently = peers.size() <= ALL_PINGED_MAX
                    ? Long.MIN_VALUE
                    : now - 2L * wire.settings().pingMillis();
            long pingedIfUsedSince = internode.isServing(now) ? recently : Long.MAX_VALUE;
            peers.values().removeIf(peer -> {
                try {
                    return !peer.tick(now, pingedIfUsedSince);
                } catch (RuntimeException | OutOfMemoryError failed) {
                    peer.failed(failed);
                    return false;
                }
            });
            tickLater(); // not at a fixed rate: after a pause, the loop must read pongs between two ticks
        }
    }

    void flushSoon(Peer peer) {
        if (toFlush.isEmpty()) {
            loop.execute(flushAll);
        }
        toFlush.add(peer);
    }

    private void flushAll() {
        List<Peer> now = toFlush;
        toFlush = flushing;
        flushing = now;
        for (Peer peer : now) {
            attempt(peer, peer::flush);
        }
        now.clear();
    }

    DialTurns turns() {
        return turns;
    }

    int shard() {
        return shard;
    }

    EventLoop loop() {
        return loop;
    }

    Bootstrap bootstrap() {
        return bootstrap.clone();
    }

    /** The writer of all frames of this shard. */
    FrameWriter frames() {
        return frames;
    }
}
