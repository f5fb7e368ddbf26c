package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.Eventually;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A small node on a host with many processors. Its memory alone limits how many requests it accepts at once. */
@Tag("ci")
class ManyProcessorsIT {
    private static final String ONE = """
            apiVersion: stator.dev/v1alpha1
            kind: KeyValueStore
            metadata: {name: cart}
            spec:
              replication: {factor: 1, readQuorum: 1, writeQuorum: 1}
              partitions: 64
              nodePools:
              - {name: std, replicas: 1, storage: {size: 1Gi}}
            """;

    private static final String PROCESSORS = "-XX:ActiveProcessorCount=32";
    private static final int READERS = 12;
    private static final int ROUNDS = 10;

    @TempDir
    private Path directory;

    @Test
    void readersOfOneLargeValueAreNotRefused() throws Exception {
        Map<String, String> variables = Map.of(
                "STATOR_NODE_JAVA_OPTS",
                PROCESSORS + " -Xmx256m -XX:TieredStopAtLevel=1",
                "STATOR_SUPERVISOR_JAVA_OPTS",
                PROCESSORS);
        try (Cluster cluster = Cluster.upWith(variables, directory, ONE)) {
            HttpClient http = HttpClient.newBuilder()
                    .sslContext(Flood.trusting(cluster))
                    .version(HttpClient.Version.HTTP_1_1)
                    .build();
            URI key = URI.create(cluster.node(0).url() + "/v1/keys/large");
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(key).timeout(Duration.ofSeconds(Eventually.GUARD_SECONDS));
            HttpRequest put = request.copy()
                    .PUT(HttpRequest.BodyPublishers.ofByteArray(new byte[900_000]))
                    .build();
            assertThat(http.send(put, HttpResponse.BodyHandlers.discarding()).statusCode())
                    .isEqualTo(204);

            List<Integer> statuses = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++) {
                List<CompletableFuture<HttpResponse<byte[]>>> readers = new ArrayList<>();
                for (int reader = 0; reader < READERS; reader++) {
                    readers.add(http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray()));
                }
                for (CompletableFuture<HttpResponse<byte[]>> reader : readers) {
                    statuses.add(reader.get().statusCode());
                }
            }

            assertThat(statuses).hasSize(READERS * ROUNDS).containsOnly(200);
        }
    }
}
