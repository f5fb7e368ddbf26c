package dev.stator.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.stator.client.Address;
import dev.stator.client.ClientConfig;
import dev.stator.client.Patience;
import dev.stator.client.StatorClient;
import dev.stator.operator.certificate.CertificateAuthority;
import dev.stator.operator.certificate.Credential;
import dev.stator.operator.certificate.ServerNames;
import dev.stator.ring.Key;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * A store of one node on loopback that gives the answers of a test. It has an HTTPS port for users and an admin port.
 */
public final class FakeStore implements AutoCloseable {
    /** A recorded request. */
    public record Asked(String method, String path, String context, String type, String body) {}

    @SuppressWarnings("TimeInStaticInitializer") // TLS reads the clock, and the authority outlasts any run
    private static final CertificateAuthority AUTHORITY = CertificateAuthority.create("test", Instant.now());

    private static final SSLContext TLS = tls();
    private static final AtomicBoolean IS_WARM = new AtomicBoolean();

    private final HttpsServer users;
    private final HttpServer admin;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Path ca;
    private final List<Asked> asked = new CopyOnWriteArrayList<>();
    private volatile boolean isDiscouraging;
    private volatile int status = 204;
    private volatile String ttl = "";
    private volatile String type = "application/octet-stream";
    private volatile String body = "";
    private volatile String adminBody = "{}";
    private final AtomicInteger failures = new AtomicInteger();
    private volatile Optional<HttpHandler> handler = Optional.empty();

    public FakeStore(Path directory) throws Exception {
        InetSocketAddress anywhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        ca = Files.writeString(
                directory.resolve("fake-ca.crt"), AUTHORITY.credential().certificatePem());
        users = HttpsServer.create(anywhere, 0);
        users.setHttpsConfigurator(new HttpsConfigurator(TLS));
        users.createContext("/", this::answer);
        users.setExecutor(threads); // by default one connection in its handshake holds up all others
        users.start();
        admin = HttpServer.create(anywhere, 0);
        admin.createContext("/status", exchange -> send(exchange, 200, "application/json", adminBody));
        admin.start();
        if (!IS_WARM.getAndSet(true)) {
            warmUp();
        }
    }

    /** The first request of a JVM loads so many classes that it can time out on a busy machine. */
    private void warmUp() throws InterruptedException {
        try (StatorClient client = patientClient()) {
            client.blocking().put(Key.of("first"), new byte[1]);
        }
        asked.clear();
    }

    public StatorClient patientClient() {
        String authority = AUTHORITY.credential().certificatePem();
        return StatorClient.open(ClientConfig.of(List.of(Address.parse(url())), authority)
                .withoutRing()
                .withPatience(new Patience(Duration.ofMinutes(2), warning -> {})));
    }

    private static SSLContext tls() {
        Credential server = AUTHORITY.issue(
                "cart",
                ServerNames.local("cart"),
                CertificateAuthority.Purpose.SERVER,
                Duration.ofDays(1),
                Instant.now());
        try {
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, new char[0]);
            store.setKeyEntry("server", server.key(), new char[0], new Certificate[] {server.certificate()});
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, new char[0]);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), null, null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Sets the answer to all later requests. */
    public FakeStore answers(int newStatus, String newType, String newBody) {
        status = newStatus;
        type = newType;
        body = newBody;
        return this;
    }

    /** Lets all later errors ask for a pause beyond any timeout, so that a command ends without waiting. */
    public FakeStore discouragesRetries() {
        isDiscouraging = true;
        return this;
    }

    /** Passes all requests of users to this handler. */
    FakeStore servedBy(HttpHandler other) {
        handler = Optional.of(other);
        return this;
    }

    /** Lets the next {@code requests} fail. */
    public FakeStore failsFirst(int requests) {
        failures.set(requests);
        return this;
    }

    FakeStore saysOfItself(String json) {
        adminBody = json;
        return this;
    }

    String url() {
        return "https://127.0.0.1:" + users.getAddress().getPort();
    }

    Path ca() {
        return ca;
    }

    /** Returns the words of a command for this store, with the longest timeout unless the words set one. */
    String[] called(String... words) {
        Stream<String> timeout = List.of(words).contains("--timeout") ? Stream.empty() : Stream.of("--timeout", "10s");
        return addressed(Stream.concat(Stream.of(words), timeout).toArray(String[]::new));
    }

    /** Returns these words with the address and the CA of this store. */
    String[] addressed(String... words) {
        return Stream.concat(Stream.of(words), Stream.of("--endpoint", url(), "--ca", ca.toString()))
                .toArray(String[]::new);
    }

    /**
     * Writes the files of a local cluster whose only node is this server. The node has a process if {@code pid} is
     * present.
     */
    public Path asCluster(Path directory, Optional<Long> pid) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(
                directory.resolve("cluster.json"),
                "{\"name\":\"cart\",\"ca\":\"" + ca + "\",\"nodes\":[{\"name\":\"cart-std-0\",\"pid\":"
                        + pid.map(Object::toString).orElse("null") + ",\"url\":\"" + url()
                        + "\",\"admin\":\"http://127.0.0.1:"
                        + admin.getAddress().getPort()
                        + "\",\"data\":\"data\"}]}");
        return directory;
    }

    public List<Asked> asked() {
        return asked;
    }

    /** Returns the Stator-Ttl of the last request; empty without one. */
    public String ttl() {
        return ttl;
    }

    private void answer(HttpExchange exchange) throws IOException {
        if (handler.isPresent()) {
            handler.get().handle(exchange);
            return;
        }
        ttl = header(exchange, "Stator-Ttl");
        asked.add(new Asked(
                exchange.getRequestMethod(),
                exchange.getRequestURI().getRawPath()
                        + Optional.ofNullable(exchange.getRequestURI().getRawQuery())
                                .map(query -> "?" + query)
                                .orElse(""),
                header(exchange, "Stator-Context"),
                header(exchange, "Content-Type"),
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
        if (isDiscouraging) {
            exchange.getResponseHeaders().set("Retry-After", "30");
        }
        if (failures.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            send(exchange, 500, "text/plain", "not yet");
        } else {
            send(exchange, status, type, body);
        }
    }

    private static String header(HttpExchange exchange, String name) {
        return Optional.ofNullable(exchange.getRequestHeaders().getFirst(name)).orElse("");
    }

    private static void send(HttpExchange exchange, int status, String type, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.getResponseHeaders().set("Stator-Context", "seen");
        if (status == 405) { // as a release without patches
            exchange.getResponseHeaders().set("Allow", "GET, HEAD, PUT, DELETE");
        }
        boolean isBare = status == 204 || bytes.length == 0;
        exchange.sendResponseHeaders(status, isBare ? -1 : bytes.length);
        if (!isBare) {
            exchange.getResponseBody().write(bytes);
        }
        exchange.close();
    }

    @Override
    public void close() {
        users.stop(0);
        admin.stop(0);
        threads.shutdownNow();
    }
}
