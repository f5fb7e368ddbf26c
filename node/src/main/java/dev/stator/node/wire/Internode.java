package dev.stator.node.wire;

import dev.stator.node.kernel.GenerationControl;
import dev.stator.node.kernel.Inbox;
import dev.stator.node.kernel.RingControl;
import dev.stator.node.message.Generation;
import dev.stator.node.message.Reply;
import dev.stator.node.message.SessionGenerations;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Network;
import dev.stator.node.rollback.RollbackControl;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.RingState;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslContext;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's connections to the other nodes. The node creates it before the kernel, which needs the {@link #network
 * networks}, and {@link #start}s it together with the kernel. Any thread may call.
 */
public final class Internode implements AutoCloseable {
    /** How many callers' addresses are kept; one more clears them all. */
    private static final int CALLERS_MAX = 20_000;

    /** For so long after it has sent a request about a key, a node expects more. */
    private static final int SERVING_MILLIS = 10_000;

    /** The endpoint that a caller names in its hello, and the address that it called from. */
    private record Caller(Endpoint endpoint, Optional<InetAddress> address) {}

    private final WireContext wire;
    private final EventLoopGroup group;
    private final Transport transport;
    private final Supplier<SslContext> serverTls;
    private final Supplier<SslContext> clientTls;
    private final Thread.UncaughtExceptionHandler bugs;
    private final Names names = new Names();
    private final List<PeerConnections> shards;
    private final Sessions sessions = new Sessions();
    private final OlderNodes olderNodes = new OlderNodes();
    private final Map<DiskId, Caller> callers = new ConcurrentHashMap<>();

    private volatile Optional<InboundContext> node = Optional.empty(); // from the start on
    private volatile @Nullable Channel server;
    private volatile long servingUntilMillis = Long.MIN_VALUE;

    /**
     * @param group one loop per shard, in the order of iteration; the caller shuts it down
     * @param serverTls supplies the TLS context of each connection, as does {@code clientTls}
     * @param bugs receives exceptions that the kernel throws at a message
     */
    public Internode(
            LocalNode self,
            WireSettings settings,
            Transport transport,
            EventLoopGroup group,
            Supplier<SslContext> serverTls,
            Supplier<SslContext> clientTls,
            Clock clock,
            Thread.UncaughtExceptionHandler bugs) {
        ReadyPeers readyPeers =
                new ReadyPeers(clock, ManagementFactory.getRuntimeMXBean().getUptime());
        this.wire = new WireContext(self, settings, clock, new WireCounts(), new OncePerPeer(), readyPeers);
        this.group = group;
        this.transport = transport;
        this.serverTls = serverTls;
        this.clientTls = clientTls;
        this.bugs = bugs;
        List<PeerConnections> all = new ArrayList<>();
        group.forEach(loop -> all.add(new PeerConnections(all.size(), (EventLoop) loop, transport, this)));
        this.shards = List.copyOf(all);
    }

    /** The network through which this shard sends. */
    public Network network(int shard) {
        return shards.get(shard);
    }

    /** The counts of events since the start. */
    public WireCounts counts() {
        return wire.counts();
    }

    public ReadyPeers readyPeers() {
        return wire.readyPeers();
    }

    /**
     * Opens the port and delivers messages to {@code to}.
     *
     * @param ringControl receives the rings that the operator publishes, and knows the addresses of nodes and the
     *     removed ones
     * @param rollback receives the operator's decision to accept a rollback
     * @param generationControl knows the generations of nodes
     * @return the bound address, with the real port if the requested one was 0; fails when the address cannot be bound
     */
    public CompletionStage<InetSocketAddress> start(
            InetSocketAddress address,
            Inbox to,
            RingControl ringControl,
            RollbackControl rollback,
            GenerationControl generationControl) {
        List<EventLoop> loops = shards.stream().map(PeerConnections::loop).toList();
        InboundContext started =
                new InboundContext(loops, to, ringControl, rollback, generationControl, this::called, sessions, bugs);
        node = Optional.of(started);
        CompletableFuture<InetSocketAddress> bound = new CompletableFuture<>();
        ChannelFuture binding = new InternodeServer(wire, started).bind(address, group, transport, serverTls);
        binding.addListener(done -> {
            if (done.isSuccess()) {
                server = binding.channel();
                bound.complete((InetSocketAddress) binding.channel().localAddress());
            } else {
                bound.completeExceptionally(done.cause());
            }
        });
        return bound;
    }

    /**
     * Keeps connections to the nodes that share a partition with this one, and reports whether they can be reached.
     * Others are dialled when there is something for them.
     */
    public void ringChanged(RingState newRing) {
        Set<DiskId> neighbours = newRing.neighboursOf(wire.self().id());
        shards.get(0).loop().execute(() -> shards.get(0).neighbours(neighbours));
    }

    void lost(DiskId diskId) {
        onEachShard(shard -> shard.check(diskId));
    }

    void served(long nowMillis) {
        servingUntilMillis = nowMillis + SERVING_MILLIS;
    }

    boolean isServing(long nowMillis) {
        return nowMillis < servingUntilMillis;
    }

    WireContext wire() {
        return wire;
    }

    Names names() {
        return names;
    }

    /** Asked at each dial, so that a renewed certificate takes effect. */
    SslContext clientTls() {
        return clientTls.get();
    }

    Optional<Endpoint> endpointOf(DiskId diskId) {
        return node.flatMap(started -> started.ring().endpointOf(diskId))
                .or(() -> Optional.ofNullable(callers.get(diskId)).map(Caller::endpoint));
    }

    /** Names a node for the log. If the ring lacks it, its host names the pod, or else its disk ID. Any thread. */
    public String nameOf(DiskId diskId) {
        return node.flatMap(started -> started.memberName(diskId))
                .or(() -> endpointOf(diskId).map(Endpoint::host))
                .orElse(diskId.toString());
    }

    /** Returns whether the ring has removed the disk. Its node may run on another one, and is not down then. */
    boolean isRemoved(DiskId diskId) {
        return node.filter(started -> started.removed().contains(diskId)).isPresent();
    }

    /** The address that a node last called from, which may be newer than the one in DNS. */
    Optional<InetAddress> heardAt(DiskId diskId) {
        return Optional.ofNullable(callers.get(diskId)).flatMap(Caller::address);
    }

    void reachable(DiskId diskId, boolean reachable) {
        node.ifPresent(started -> started.inbox().reachable(diskId, reachable));
    }

    OlderNodes olderNodes() {
        return olderNodes;
    }

    void refused(DiskId diskId, Reply refusal) {
        node.ifPresent(started -> started.inbox().receive(diskId, refusal));
    }

    SessionGenerations generations(DiskId other) {
        return node.map(started -> started.generations().generations(other)).orElse(SessionGenerations.NONE);
    }

    void heardOfOwn(Generation later) {
        node.ifPresent(started -> started.generations().heardOfOwn(later));
    }

    private void called(Hello hello, SocketAddress from) {
        if (callers.size() >= CALLERS_MAX) {
            callers.clear();
        }
        Optional<InetAddress> address =
                from instanceof InetSocketAddress socket ? Optional.of(socket.getAddress()) : Optional.empty();
        callers.put(hello.from(), new Caller(hello.endpoint(), address));
        onEachShard(shard -> shard.heardFrom(hello.from()));
    }

    private void onEachShard(Consumer<PeerConnections> task) {
        shards.forEach(shard -> shard.loop().execute(() -> task.accept(shard)));
    }

    /** Closes the port and all connections. The loops may still deliver or send a few messages after the call. */
    @Override
    public void close() {
        Channel open = server;
        if (open != null) {
            open.close();
        }
        onEachShard(PeerConnections::close);
        sessions.closeAll();
        names.close();
    }
}
