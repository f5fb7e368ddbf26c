package dev.stator.node.http;

import dev.stator.node.http.connection.Listener;
import dev.stator.node.kernel.Gateway;
import dev.stator.node.kernel.StoreSettings;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.NoTelemetry;
import dev.stator.node.port.Requester;
import dev.stator.node.tls.PemFiles;
import dev.stator.node.tls.TestAuthority;
import dev.stator.node.tls.TlsContexts;
import dev.stator.node.version.ContextToken;
import dev.stator.node.view.ClusterView;
import dev.stator.node.wire.Transport;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Key;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** The HTTPS port as clients use it: a real server on loopback, over TLS, with a scripted node behind it. */
final class TestServers {
    static final int MAX_VALUE_BYTES = 64 << 10;
    static final String CLUSTER = "0b5a3f6e-54c4-4b0e-9d35-6f1c8a3e2d10";
    static final DiskId SELF = new DiskId(0, 1);
    static final DiskId PEER = new DiskId(0, 2);

    private volatile ScriptedGateway gateway = new ScriptedGateway();
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Map<HttpClient.Version, HttpClient> clients = new ConcurrentHashMap<>();
    private final SSLContext trust;
    private final HttpServer server;
    private final ContextToken tokens = new ContextToken(CLUSTER);
    private volatile Optional<ClusterView> view = Optional.of(ClusterView.of(SELF, ring()));

    private TestServers(Path directory, HttpServer.Limits limits) throws InterruptedException {
        TestAuthority authority = new TestAuthority("users");
        PemFiles files = authority.issue(directory, "stator://" + CLUSTER + "/node/a");
        trust = TestAuthority.anonymous(files);
        TlsContexts tls = new TlsContexts(Optional.of(files), files);
        server = new HttpServer(
                new Listener(loops, Transport.NIO.server(), new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                () -> tls.http().orElseThrow(),
                new Current(),
                () -> view,
                new StoreDescription("cart", settings(), MAX_VALUE_BYTES, 100, "1.2.3", List::of),
                new NoTelemetry(),
                limits);
    }

    static TestServers open(Path directory) throws InterruptedException {
        return open(directory, 16 << 20);
    }

    /** @param bodyBytesMax the limit for the values of all requests together */
    static TestServers open(Path directory, long bodyBytesMax) throws InterruptedException {
        return open(directory, new HttpServer.Limits(bodyBytesMax, 16 << 20, 600_000));
    }

    static TestServers open(Path directory, HttpServer.Limits limits) throws InterruptedException {
        return new TestServers(directory, limits);
    }

    int connections() {
        return server.connections();
    }

    static StoreSettings settings() {
        return new StoreSettings(
                CLUSTER,
                2,
                1,
                2,
                StoreSettings.QuorumMode.SLOPPY,
                4,
                StoreSettings.ConflictResolution.SIBLINGS,
                StoreSettings.Durability.FSYNC);
    }

    /** Returns a ring of two members that own all partitions. The second has twice the weight of the first. */
    static RingState ring() {
        List<Member> members = new ArrayList<>();
        members.add(new Member(SELF, "a", "z1", 100, Member.State.ACTIVE, new Endpoint("127.0.0.1", 8443, 7000)));
        members.add(new Member(PEER, "b", "z2", 200, Member.State.ACTIVE, new Endpoint("127.0.0.1", 8444, 7001)));
        List<Placement> placements = new ArrayList<>();
        for (int partition = 0; partition < 4; partition++) {
            placements.add(Placement.stable(1, partition % 2 == 0 ? List.of(SELF, PEER) : List.of(PEER, SELF)));
        }
        return new RingState(CLUSTER, new RingEpoch(7), 2, members, placements, Set.of());
    }

    /** Replaces the scripted node by a new one. The server stays. */
    void forget() {
        gateway = new ScriptedGateway();
        view = Optional.of(ClusterView.of(SELF, ring()));
    }

    void sees(Optional<ClusterView> newView) {
        view = newView;
    }

    ScriptedGateway gateway() {
        return gateway;
    }

    ContextToken tokens() {
        return tokens;
    }

    int port() {
        return server.port();
    }

    HttpServer server() {
        return server;
    }

    /** Runs a task on the loop of all connections, as the kernel does, and throws its exception. */
    void onLoop(Callable<?> task) throws Exception {
        loops.next().submit(task).get();
    }

    /** Waits until the loop has finished its queued tasks. The millisecond keeps a polling test from spinning. */
    void settle() throws InterruptedException {
        loops.next().schedule(() -> {}, 1, TimeUnit.MILLISECONDS).await();
        loops.next().submit(() -> {}).await();
    }

    HttpClient client(HttpClient.Version version) {
        return clients.computeIfAbsent(
                version,
                wanted -> HttpClient.newBuilder()
                        .version(wanted)
                        .sslContext(trust)
                        .build());
    }

    HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port() + path))
                .timeout(Duration.ofSeconds(60));
    }

    /** Opens an HTTP/1.1 connection for raw bytes. */
    RawConnection connect() throws IOException {
        SSLSocket socket = (SSLSocket) trust.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port());
        socket.setSoTimeout(60_000);
        socket.startHandshake();
        return new RawConnection(socket);
    }

    /** Opens an HTTP/2 connection for raw frames. */
    RawHttp2 connectHttp2() throws IOException {
        SSLSocket socket = (SSLSocket) trust.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port());
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        socket.setSoTimeout(60_000);
        socket.startHandshake();
        return RawHttp2.on(socket);
    }

    /** Opens an HTTP/1.1 connection without TLS. */
    RawConnection connectPlain() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port());
        socket.setSoTimeout(60_000);
        return new RawConnection(socket);
    }

    /** Passes requests to the current scripted node. */
    private final class Current implements Gateway {
        @Override
        public void get(Key key, int timeoutMillis, Consumer<ReadOutcome> then) {
            gateway.get(key, timeoutMillis, then);
        }

        @Override
        public void keys(KeysQuery query, int timeoutMillis, Consumer<KeysOutcome> then) {
            gateway.keys(query, timeoutMillis, then);
        }

        @Override
        public void write(ClientWrite write, int timeoutMillis, Requester client, Consumer<WriteOutcome> then) {
            gateway.write(write, timeoutMillis, client, then);
        }
    }

    void close() throws InterruptedException {
        server.close(0);
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).await();
    }
}
