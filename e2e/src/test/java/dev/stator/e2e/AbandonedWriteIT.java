package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.StatorClient;
import dev.stator.client.WriteResult;
import dev.stator.e2e.large.Authority;
import dev.stator.ring.Key;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plain HTTP clients give up writes that wait at a suspended node, and write later values at another one. The suspended
 * node owns some of the keys, and would forward the others; further writes were forwarded to it.
 */
@Tag("ci")
class AbandonedWriteIT {
    private static final int KEYS_PER_CLIENT = 6;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"Siblings", "LastWriteWins"})
    void writeThatWasGivenUpUndoesNoLaterOne(String conflicts) throws Exception {
        String store = Cluster.FIVE
                .replace("replicas: 5", "replicas: 4")
                .replace("spec:", "spec:\n  conflictResolution: " + conflicts);
        try (Cluster cluster = Cluster.up(directory, store);
                StatorClient other = cluster.clientOf(cluster.node(2))) {
            List<Attempt> attempts = attempts(cluster);
            cluster.awaitFullReplication(120);

            cluster.signal(0, "STOP");
            try {
                attempts.stream().map(Attempt::sendAndGiveUp).toList().forEach(CompletableFuture::join);
                Nemesis.pause(200); // as long as nodes may go without a sign of the client
                for (Attempt attempt : attempts) {
                    Eventually.of(
                            "the later put",
                            () -> other.blocking().put(attempt.key(), "later".getBytes(StandardCharsets.UTF_8)),
                            WriteResult.Written.class);
                }
            } finally {
                cluster.signal(0, "CONT");
            }
            Eventually.within(60, "dropped writes").until(() -> cluster.metric(0, "stator_write_abandoned_total") > 0);
            cluster.awaitFullReplication(120);

            for (Attempt attempt : attempts) {
                assertThat(ChaosUser.bytesIn(other.blocking().get(attempt.key())))
                        .map(value -> new String(value, StandardCharsets.UTF_8))
                        .as("%s", attempt.request())
                        .contains("later");
            }
        }
    }

    /** As Python's httpx does after a timeout. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void http2ClientThatOnlyStopsReadingHasGivenUpToo() throws Exception {
        try (Cluster cluster = Cluster.up(directory, "");
                StatorClient other = cluster.clientOf(cluster.node(1));
                Socket silent = http2(cluster, cluster.node(0))) {
            Key key = Key.of("a");
            cluster.signal(0, "STOP");
            try {
                silent.getOutputStream().write(deleteFrame("/v1/keys/a"));
                Nemesis.pause(200);
                Eventually.of("the later put", () -> other.blocking().put(key, key.bytes()), WriteResult.Written.class);
            } finally {
                cluster.signal(0, "CONT");
            }

            Eventually.within(60, "the dropped delete")
                    .until(() -> cluster.metric(0, "stator_write_abandoned_total") > 0);
            assertThat(ChaosUser.bytesIn(other.blocking().get(key))).containsExactly(key.bytes());
        }
    }

    /** Sends the preface and empty settings, and waits until the node has begun HTTP/2. */
    private static Socket http2(Cluster cluster, Cluster.Node node) throws Exception {
        URI url = URI.create(node.url());
        SSLSocket socket = (SSLSocket)
                Authority.trusting(cluster.ca()).getSocketFactory().createSocket(url.getHost(), url.getPort());
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        socket.setSoTimeout(30_000);
        socket.getOutputStream()
                .write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(StandardCharsets.US_ASCII));
        assertThat(socket.getInputStream().read()).isNotNegative();
        return socket;
    }

    /** A HEADERS frame that ends stream 1. Its fields are :method, :scheme, :path and :authority (RFC 7541). */
    private static byte[] deleteFrame(String path) {
        String fields = "\2\6DELETE\207\4" + (char) path.length() + path + "\1\4cart";
        return ("\0\0" + (char) fields.length() + "\1\5\0\0\0\1" + fields).getBytes(StandardCharsets.ISO_8859_1);
    }

    private record Attempt(Key key, HttpClient client, HttpRequest request) {
        CompletableFuture<Boolean> sendAndGiveUp() {
            return client.sendAsync(request, BodyHandlers.discarding()).handle((answer, timeout) -> true);
        }
    }

    /** Puts and deletes at the first two nodes, in both versions of HTTP, each with an open connection. */
    private static List<Attempt> attempts(Cluster cluster) throws Exception {
        SSLContext tls = Authority.trusting(cluster.ca());
        List<Attempt> attempts = new ArrayList<>();
        for (Cluster.Node node : cluster.nodes().subList(0, 2)) {
            for (HttpClient.Version version : HttpClient.Version.values()) {
                for (int i = 0; i < KEYS_PER_CLIENT; i++) {
                    String key = version + "-" + attempts.size();
                    HttpClient client = HttpClient.newBuilder()
                            .version(version)
                            .sslContext(tls)
                            .build();
                    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node.url() + "/v1/keys/" + key));
                    client.send(request.timeout(Duration.ofSeconds(30)).build(), BodyHandlers.discarding());
                    switch (i % 3) {
                        case 0 -> request.DELETE();
                        case 1 -> request.PUT(BodyPublishers.ofString("old"));
                        default -> request.PUT(BodyPublishers.ofString("old".repeat(300_000)));
                    }
                    attempts.add(new Attempt(
                            Key.of(key),
                            client,
                            request.timeout(Duration.ofMillis(500)).build()));
                }
            }
        }
        return attempts;
    }
}
