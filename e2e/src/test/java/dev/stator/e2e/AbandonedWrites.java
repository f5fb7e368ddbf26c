package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.StatorClient;
import dev.stator.client.WriteResult;
import dev.stator.e2e.large.Authority;
import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;

/**
 * Plain HTTP clients give up writes that wait at a suspended node, and write later values at another one. The suspended
 * node owns some of the keys, and would forward the others; further writes were forwarded to it.
 */
final class AbandonedWrites {
    /** A store in which no node owns all keys. */
    static final String FOUR = Cluster.ofNodes(4);

    private static final int KEYS_PER_CLIENT = 6;

    private AbandonedWrites() {}

    static void assertUndoNoLaterWrite(Cluster cluster) throws Exception {
        try (StatorClient other = cluster.patientClientOf(cluster.node(2))) {
            List<Attempt> attempts = attempts(cluster);
            cluster.awaitFullReplication();
            double droppedBefore = cluster.metric(0, "stator_write_abandoned_total");

            cluster.signal(0, "STOP");
            try {
                attempts.stream().map(Attempt::sendAndGiveUp).toList().forEach(CompletableFuture::join);
                Thread.sleep(200); // as long as nodes may go without a sign of the client
                for (Attempt attempt : attempts) {
                    Eventually.of(
                            "the later put",
                            () -> other.blocking().put(attempt.key(), "later".getBytes(StandardCharsets.UTF_8)),
                            WriteResult.Written.class);
                }
            } finally {
                cluster.signal(0, "CONT");
            }
            Eventually.await("dropped writes")
                    .until(() -> cluster.metric(0, "stator_write_abandoned_total") > droppedBefore);
            cluster.awaitFullReplication();

            for (Attempt attempt : attempts) {
                assertThat(ChaosUser.bytesIn(other.blocking().get(attempt.key())))
                        .map(value -> new String(value, StandardCharsets.UTF_8))
                        .as("%s", attempt.request())
                        .contains("later");
            }
        }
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
                    client.send(
                            request.timeout(Duration.ofSeconds(Eventually.GUARD_SECONDS))
                                    .build(),
                            BodyHandlers.discarding());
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
