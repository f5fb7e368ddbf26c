package dev.stator.node.wire;

import dev.stator.node.kernel.GenerationControl;
import dev.stator.node.kernel.Inbox;
import dev.stator.node.kernel.RingControl;
import dev.stator.node.kernel.TransferReport;
import dev.stator.node.message.Generation;
import dev.stator.node.message.Message;
import dev.stator.node.message.SessionGenerations;
import dev.stator.node.port.Clock;
import dev.stator.node.rollback.RollbackControl;
import dev.stator.node.tls.PemFiles;
import dev.stator.node.tls.TlsContexts;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import dev.stator.testkit.TestPorts;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One end of real connections in tests: an {@link Internode} whose node records all calls. */
final class TestNode implements Inbox, RingControl, RollbackControl, GenerationControl, AutoCloseable {
    private static final int PATIENCE_SECONDS = 60;

    /** A message, its sender and the thread on which it arrived. */
    record Arrival(DiskId from, Message message, String thread) {}

    record Reach(DiskId diskId, boolean reachable) {}

    final DiskId id;
    final Internode internode;
    final EventLoopGroup loops;
    final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();
    final BlockingQueue<Reach> reaches = new LinkedBlockingQueue<>();
    final BlockingQueue<Throwable> bugs = new LinkedBlockingQueue<>();
    volatile Optional<RingState> ring = Optional.empty();
    volatile Generation generation = Generation.UNKNOWN;
    final Map<DiskId, Generation> generations = new ConcurrentHashMap<>(); // of others, the latest
    final BlockingQueue<Generation> heardOfOwn = new LinkedBlockingQueue<>();
    volatile Optional<String> refusal = Optional.empty();
    final BlockingQueue<String> rollbacks =
            new LinkedBlockingQueue<>(); // accepted ones, and the restarts that followed
    private final Map<DiskId, Boolean> reached = new HashMap<>(); // by the test's thread, from reaches
    private final int port;
    private boolean isClosed;

    /** @param port 0 for a free one */
    TestNode(String clusterId, DiskId id, PemFiles files, int shards, WireSettings settings, int port) {
        this(clusterId, id, files, shards, settings, port, Transport.best());
    }

    TestNode(
            String clusterId,
            DiskId id,
            PemFiles files,
            int shards,
            WireSettings settings,
            int port,
            Transport transport) {
        this.id = id;
        this.port = port == 0 ? TestPorts.free() : port;
        this.loops = transport.loops(shards, new DefaultThreadFactory("store-" + id.low(), true));
        TlsContexts tls = new TlsContexts(Optional.empty(), files);
        Clock clock = new Clock() {
            @Override
            public Ticks monotonic() {
                return new Ticks(System.nanoTime());
            }

            @Override
            public WallTime wall() {
                return new WallTime(0);
            }
        };
        this.internode = new Internode(
                new LocalNode(clusterId, id, new Endpoint("127.0.0.1", 1, this.port)),
                settings,
                transport,
                loops,
                tls::internodeServer,
                tls::internodeClient,
                clock,
                (thread, bug) -> bugs.add(bug));
        internode
                .start(new InetSocketAddress(InetAddress.getLoopbackAddress(), this.port), this, this, this, this)
                .toCompletableFuture()
                .join();
    }

    int port() {
        return port;
    }

    Member member() {
        return member(port);
    }

    Member member(int atPort) {
        return new Member(id, "n" + id.low(), "z", 100, Member.State.ACTIVE, new Endpoint("127.0.0.1", 1, atPort));
    }

    /** A ring with one partition, which all members own. */
    static RingState ring(String clusterId, long epoch, List<Member> members, Set<DiskId> removed) {
        return ring(clusterId, epoch, members, removed, members.size());
    }

    /** @param owners how many members, the first ones, own the only partition */
    static RingState ring(String clusterId, long epoch, List<Member> members, Set<DiskId> removed, int owners) {
        List<DiskId> ids = members.stream().map(Member::id).limit(owners).toList();
        return new RingState(
                clusterId, new RingEpoch(epoch), owners, members, List.of(Placement.stable(1, ids)), removed);
    }

    void knows(RingState next) {
        ring = Optional.of(next);
        internode.ringChanged(next);
    }

    /** Sends as a shard does: on its loop, all in one turn. */
    void send(int shard, DiskId to, Message... messages) {
        onLoop(shard, () -> {
            for (Message message : messages) {
                internode.network(shard).send(to, message);
            }
        });
    }

    void onLoop(int shard, Runnable task) {
        List<EventLoop> all = new ArrayList<>();
        for (EventExecutor loop : loops) {
            all.add((EventLoop) loop);
        }
        all.get(shard).submit(task).syncUninterruptibly();
    }

    String threadOf(int shard) {
        BlockingQueue<String> name = new LinkedBlockingQueue<>();
        onLoop(shard, () -> name.add(Thread.currentThread().getName()));
        return name.remove();
    }

    Arrival nextArrival() throws InterruptedException {
        return next(arrivals);
    }

    /** Waits until the last report on {@code diskId} says {@code reachable}. */
    void awaitReach(DiskId diskId, boolean reachable) throws InterruptedException {
        while (!Boolean.valueOf(reachable).equals(reached.get(diskId))) {
            Reach reach = next(reaches);
            reached.put(reach.diskId(), reach.reachable());
        }
    }

    static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        T next = queue.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        if (next == null) {
            throw new AssertionError("nothing arrived within " + PATIENCE_SECONDS + " s");
        }
        return next;
    }

    /** Waits until the event has happened {@code atLeast} times. */
    void awaitCount(WireEvent event, long atLeast) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (internode.counts().of(event) < atLeast) {
            if (System.nanoTime() > end) {
                throw new AssertionError(
                        event + " happened " + internode.counts().of(event) + " times");
            }
            Thread.onSpinWait();
        }
    }

    @Override
    public void receive(DiskId from, Message message) {
        arrivals.add(new Arrival(from, message, Thread.currentThread().getName()));
    }

    @Override
    public void reachable(DiskId diskId, boolean reachable) {
        reaches.add(new Reach(diskId, reachable));
    }

    @Override
    public SessionGenerations generations(DiskId other) {
        return new SessionGenerations(generation, generations.getOrDefault(other, Generation.UNKNOWN));
    }

    @Override
    public void heardOfOwn(Generation later) {
        heardOfOwn.add(later);
    }

    @Override
    public Optional<RingState> ring() {
        return ring;
    }

    @Override
    public Optional<Endpoint> endpointOf(DiskId diskId) {
        return ring.flatMap(known -> known.member(diskId)).map(Member::endpoint);
    }

    @Override
    public void adopt(RingState next, Consumer<Adoption> then) {
        Optional<String> why = refusal;
        if (why.isPresent()) {
            then.accept(new Adoption.Refused(why.get()));
        } else {
            ring = Optional.of(next);
            then.accept(new Adoption.Adopted(next.epoch().number()));
        }
    }

    @Override
    public TransferReport report() {
        return TransferReport.NONE;
    }

    @Override
    public void accept(DiskId diskId, Consumer<Acceptance> then) {
        Optional<String> why = refusal;
        if (why.isPresent()) {
            then.accept(new Acceptance.Refused(why.get()));
        } else {
            rollbacks.add("accepted " + diskId);
            then.accept(new Acceptance.Accepted(() -> rollbacks.add("begins anew")));
        }
    }

    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        internode.close();
        loops.shutdownGracefully(0, PATIENCE_SECONDS, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
