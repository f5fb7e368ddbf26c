package dev.stator.e2e.k8s;

import com.sun.net.httpserver.HttpExchange;
import dev.stator.node.http.HttpServer;
import dev.stator.node.http.StoreDescription;
import dev.stator.node.http.admin.AdminServer;
import dev.stator.node.http.admin.PrometheusTelemetry;
import dev.stator.node.http.connection.Listener;
import dev.stator.node.kernel.DiskUse;
import dev.stator.node.kernel.Gateway;
import dev.stator.node.kernel.GenerationControl;
import dev.stator.node.kernel.Inbox;
import dev.stator.node.kernel.NodeStatus;
import dev.stator.node.kernel.RingControl;
import dev.stator.node.kernel.StoreSettings;
import dev.stator.node.kernel.TransferReport;
import dev.stator.node.port.Telemetry;
import dev.stator.node.rollback.RollbackControl;
import dev.stator.node.system.SystemClock;
import dev.stator.node.tls.PemFiles;
import dev.stator.node.tls.TlsContexts;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.Standing;
import dev.stator.node.wire.Internode;
import dev.stator.node.wire.LocalNode;
import dev.stator.node.wire.Transport;
import dev.stator.node.wire.WireSettings;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import dev.stator.ring.change.TransferRate;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Stands in for all nodes of a store, in one pod on the network of the control plane. Each node has the real admin port
 * at its pod's address, and all share the real ring API. The nodes hold no data: a ring reaches all members at once,
 * and a replica is copied at once, unless a post of {@code true} to {@code /hold} has stopped all copies.
 *
 * <p>{@link SimulatedPods} posts a line for each running node, with its name, address, disk ID, and whether its peers
 * reach it. The answer has the number of status pages served so far, and then the names of the ready nodes.
 */
final class SimulatedNodesProgram implements RingControl {
    static final int PORT = 9099;

    private record Node(String name, String address, DiskId disk, boolean isReachable) {}

    private final Transport transport = Transport.best();
    private final EventLoopGroup adminLoop = transport.loops(1, new DefaultThreadFactory("admin"));
    private final CollectorRegistry registry = new CollectorRegistry();
    private final Telemetry telemetry = new PrometheusTelemetry(new CollectorRegistry());
    private final Map<String, AdminServer> servers = new HashMap<>(); // by address
    private final AtomicLong pages = new AtomicLong();
    private final String clusterId;

    private volatile Map<String, Node> nodes = Map.of(); // by address
    private volatile Map<DiskId, Standing> unreachable = Map.of();
    private volatile Optional<RingState> ring = Optional.empty();
    private volatile Map<DiskId, List<Integer>> unfilled = Map.of();
    private volatile boolean holdsCopies;

    private SimulatedNodesProgram(String clusterId) {
        this.clusterId = clusterId;
    }

    public static void main(String[] arguments) throws IOException {
        SimulatedNodesProgram program = new SimulatedNodesProgram(arguments[0]);
        program.serveRingApi();
        var control = com.sun.net.httpserver.HttpServer.create(new InetSocketAddress(PORT), 0);
        control.createContext("/", program::answer);
        control.createContext("/hold", program::hold);
        control.start();
    }

    private void serveRingApi() {
        TlsContexts tls = new TlsContexts(
                Optional.empty(),
                new PemFiles(Path.of("/tls/tls.crt"), Path.of("/tls/tls.key"), Optional.of(Path.of("/tls/ca.crt"))));
        new Internode(
                        new LocalNode(clusterId, new DiskId(0, 1), new Endpoint("simulated", 8443, 7000)),
                        WireSettings.DEFAULTS,
                        transport,
                        transport.loops(1, new DefaultThreadFactory("internode")),
                        tls::internodeServer,
                        tls::internodeClient,
                        new SystemClock(),
                        (thread, bug) -> Runtime.getRuntime().halt(1))
                .start(
                        new InetSocketAddress(7000),
                        unused(Inbox.class),
                        this,
                        unused(RollbackControl.class),
                        unused(GenerationControl.class))
                .toCompletableFuture()
                .join();
    }

    private void answer(HttpExchange exchange) throws IOException {
        nodes = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.split(" ", -1))
                .map(words -> new Node(words[0], words[1], DiskId.parse(words[2]), Boolean.parseBoolean(words[3])))
                .collect(Collectors.toMap(Node::address, Function.identity(), (one, other) -> other));
        noteUnreachable();
        try {
            listen();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        String ready = nodes.values().stream()
                .filter(node -> view(node).isPresent())
                .map(node -> "\n" + node.name())
                .collect(Collectors.joining());
        byte[] body = (pages.get() + ready).getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private synchronized void hold(HttpExchange exchange) throws IOException {
        holdsCopies =
                Boolean.parseBoolean(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        ring.ifPresent(this::noteUnfilled);
        exchange.sendResponseHeaders(200, -1);
        exchange.close();
    }

    private void noteUnfilled(RingState next) {
        unfilled = IntStream.range(0, next.partitions())
                .filter(partition -> holdsCopies && next.placement(partition).phase() == Placement.Phase.JOINT)
                .boxed()
                .collect(Collectors.groupingBy(partition ->
                        next.placement(partition).move().orElseThrow().to()));
    }

    private void noteUnreachable() {
        Set<DiskId> reachable = nodes.values().stream()
                .filter(Node::isReachable)
                .map(Node::disk)
                .collect(Collectors.toSet());
        unreachable = ring.stream()
                .flatMap(known -> known.members().keySet().stream())
                .filter(disk -> !reachable.contains(disk))
                .collect(Collectors.toUnmodifiableMap(Function.identity(), disk -> Standing.GONE));
    }

    private void listen() throws InterruptedException {
        for (String address : List.copyOf(servers.keySet())) {
            if (!nodes.containsKey(address)) {
                Objects.requireNonNull(servers.remove(address)).close();
            }
        }
        StoreSettings settings = new StoreSettings(
                clusterId,
                3,
                2,
                2,
                StoreSettings.QuorumMode.SLOPPY,
                16,
                StoreSettings.ConflictResolution.SIBLINGS,
                StoreSettings.Durability.FSYNC);
        for (String address : nodes.keySet()) {
            if (!servers.containsKey(address)) {
                servers.put(
                        address,
                        new AdminServer(
                                new Listener(adminLoop, transport.server(), new InetSocketAddress(address, 9090)),
                                () -> status(address),
                                unused(Gateway.class),
                                new StoreDescription("cart", settings, 1, 1, "simulated", List::of),
                                registry,
                                Path.of("/"),
                                telemetry,
                                new HttpServer.Limits(1 << 20, 16 << 20, 30_000)));
            }
        }
    }

    /** A connection may outlive its node, and then gets no report. */
    private NodeStatus status(String address) {
        Node node = Objects.requireNonNull(nodes.get(address), "the node has stopped");
        pages.incrementAndGet();
        Optional<ClusterView> view = view(node);
        return new NodeStatus(
                node.name(),
                node.disk(),
                clusterId,
                1,
                view.isPresent(),
                List.of(),
                view,
                List.of(),
                false,
                0,
                List.of(),
                settled(view.map(ClusterView::ring), unfilled.getOrDefault(node.disk(), List.of())),
                DiskUse.UNKNOWN,
                0,
                List.of(),
                Optional.empty());
    }

    private Optional<ClusterView> view(Node node) {
        return ring.map(known -> new ClusterView(node.disk(), known, unreachable, false))
                .filter(view -> view.isAdmitted(node.disk()));
    }

    private static TransferReport settled(Optional<RingState> held, List<Integer> unfilled) {
        long epoch = held.map(known -> known.epoch().number()).orElse(0L);
        return new TransferReport(epoch, unfilled, false, 0, List.of(), 0, TransferRate.NONE);
    }

    @Override
    public Optional<RingState> ring() {
        return ring;
    }

    @Override
    public Optional<Endpoint> endpointOf(DiskId diskId) {
        return Optional.empty();
    }

    @Override
    public synchronized void adopt(RingState next, Consumer<Adoption> then) {
        if (ring.map(known -> next.epoch().isAfter(known.epoch())).orElse(true)) {
            noteUnfilled(next);
            ring = Optional.of(next);
        }
        then.accept(new Adoption.Adopted(next.epoch().number()));
    }

    @Override
    public TransferReport report() {
        return settled(ring, List.of());
    }

    /** Returns a part of a node that the operator never calls. */
    private static <T> T unused(Class<T> part) {
        return part.cast(
                Proxy.newProxyInstance(part.getClassLoader(), new Class<?>[] {part}, (proxy, method, values) -> {
                    throw new UnsupportedOperationException(method.toString());
                }));
    }
}
