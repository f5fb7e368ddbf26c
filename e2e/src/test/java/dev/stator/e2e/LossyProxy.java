package dev.stator.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Passes requests for keys to one node, records them, and loses the answer to the first put or patch that the node
 * acknowledges: the client's connection closes. It does not serve the ring, so a client cannot bypass it.
 */
final class LossyProxy implements AutoCloseable {
    private static final char[] PASSWORD = "password".toCharArray();

    /** A request, and the status with which the node has answered it. A missing header is empty. */
    record Request(String method, String writeId, String context, String authorization, String body, int status) {
        boolean isPutOrPatch() {
            return method.equals("PUT") || method.equals("PATCH");
        }

        boolean isAcknowledged() {
            return isPutOrPatch() && status == 204;
        }
    }

    /** Further faults of the proxy. */
    interface Faults {
        default void connected() {}

        /** Returns whether the request ends here, with or without an answer. */
        boolean intercept(HttpExchange exchange) throws IOException;
    }

    private final Faults faults;
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final Set<InetSocketAddress> connections = ConcurrentHashMap.newKeySet();
    private final String node;
    private final HttpClient client;
    private final HttpsServer server;

    LossyProxy(Cluster cluster, Path directory) throws IOException, GeneralSecurityException {
        this(cluster, directory, exchange -> false);
    }

    /** The proxy presents the certificate of the nodes, so clients trust it by the store's authority. */
    LossyProxy(Cluster cluster, Path directory, Faults faults) throws IOException, GeneralSecurityException {
        this.faults = faults;
        SSLContext tls = tls(cluster, directory.resolve("proxy.p12"));
        node = cluster.node(0).url();
        client = HttpClient.newBuilder()
                .sslContext(tls)
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls) {
            @Override
            public void configure(HttpsParameters parameters) {
                faults.connected();
                super.configure(parameters);
            }
        });
        server.createContext("/v1/keys", this::pass);
        server.start();
    }

    String url() {
        return "https://127.0.0.1:" + server.getAddress().getPort();
    }

    List<Request> requests() {
        return List.copyOf(requests);
    }

    /**
     * Returns the puts and patches, except those with 503 or 504. A slow machine causes these, for example when an
     * attempt arrives after its {@code Stator-Deadline}.
     */
    List<Request> timelyWrites() {
        return requests.stream()
                .filter(request -> request.isPutOrPatch() && request.status() != 503 && request.status() != 504)
                .toList();
    }

    /** Returns on how many connections the requests have arrived. */
    int connections() {
        return connections.size();
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private static SSLContext tls(Cluster cluster, Path file) throws IOException, GeneralSecurityException {
        Path ca = cluster.ca();
        cluster.bash("openssl pkcs12 -export -passout pass:password -in '%s' -inkey '%s' -out '%s'"
                        .formatted(ca.resolveSibling("server.crt"), ca.resolveSibling("server.key"), file))
                .orFail();
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD);
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, PASSWORD);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return tls;
    }

    private void pass(HttpExchange exchange) throws IOException {
        connections.add(exchange.getRemoteAddress());
        if (faults.intercept(exchange)) {
            return;
        }
        String method = exchange.getRequestMethod();
        byte[] body = exchange.getRequestBody().readAllBytes();
        HttpResponse<byte[]> answer = ask(exchange, body);
        Request request = new Request(
                method,
                header(exchange, "Stator-Write-Id"),
                header(exchange, "Stator-Context"),
                header(exchange, "Authorization"),
                new String(body, UTF_8),
                answer.statusCode());
        boolean isLost = request.isAcknowledged() && requests.stream().noneMatch(Request::isAcknowledged);
        requests.add(request);
        if (isLost) {
            throw new IOException("the answer is lost"); // the server then closes the connection
        }
        answer.headers().map().forEach(exchange.getResponseHeaders()::put);
        exchange.sendResponseHeaders(answer.statusCode(), answer.body().length == 0 ? -1 : answer.body().length);
        if (answer.body().length > 0) {
            exchange.getResponseBody().write(answer.body());
        }
        exchange.close();
    }

    private HttpResponse<byte[]> ask(HttpExchange exchange, byte[] body) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node + exchange.getRequestURI()))
                .timeout(Duration.ofSeconds(60))
                .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body));
        exchange.getRequestHeaders().forEach((name, values) -> {
            if (name.toLowerCase(Locale.ROOT).matches("stator-.*|accept|content-type")) {
                request.header(name, values.get(0));
            }
        });
        try {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static String header(HttpExchange exchange, String name) {
        return Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst(name), "");
    }
}
