package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * FAILURES 83: many clients read or write one hot key that has as many large versions as a key may have. The nodes'
 * memory must stay bounded.
 */
@Tag("long")
@Tag("alone")
class CrowdedKeyIT {
    private static final String THREE = Cluster.ofNodes(3);
    private static final Key HOT = Key.of("hot");
    private static final int VERSIONS = 16;
    private static final int CLIENTS = 48;
    private static final Duration LOAD = Duration.ofSeconds(10);

    @TempDir
    private Path directory;

    @Test
    void nodesServeOtherKeysWhileManyClientsReadTheLargestPossibleKey() throws Exception {
        try (Cluster cluster = Cluster.up(directory, THREE);
                StatorClient client = cluster.client()) {
            WriteOptions unseen = WriteOptions.PLAIN.withContext(
                    ((ReadResult.NotFound) client.blocking().get(HOT)).context());
            for (int i = 0; i < VERSIONS; i++) {
                assertThat(client.blocking().put(HOT, new byte[1 << 20], unseen))
                        .isInstanceOf(WriteResult.Written.class);
            }
            List<Long> before = cluster.nodes().stream().map(Cluster.Node::pid).toList();

            Map<String, Integer> answers = new ConcurrentHashMap<>();
            List<Thread> readers = clients(cluster, answers, HttpRequest.Builder::GET);
            int puts = 0;
            int done = 0;
            long end = System.nanoTime() + LOAD.toNanos();
            while (System.nanoTime() < end) {
                puts++;
                done += client.blocking().put(Key.of("other/" + puts), new byte[100]) instanceof WriteResult.Written
                        ? 1
                        : 0;
            }
            join(readers);
            System.out.println("hot key: reads " + answers + ", puts of other keys " + done + " of " + puts);

            assertThat(cluster.nodes()).extracting(Cluster.Node::pid).isEqualTo(before);
            assertThat(answers.keySet()).isSubsetOf("300", "503", "504");
            assertThat(answers).containsKey("300");
            assertThat(done).isPositive();
            assertThat(client.blocking().get(HOT))
                    .isInstanceOfSatisfying(
                            ReadResult.Siblings.class,
                            all -> assertThat(all.versions()).hasSize(VERSIONS));
        }
    }

    @Test
    void nodesSurviveManyWritersOfOneObjectThatShareAContext() throws Exception {
        try (Cluster cluster = Cluster.up(directory, THREE);
                StatorClient client = cluster.client()) {
            String unseen =
                    ((ReadResult.NotFound) client.blocking().get(HOT)).context().token();
            String object = "{\"value\":{\"text\":\"" + "x".repeat(900_000) + "\"}}";
            List<Long> before = cluster.nodes().stream().map(Cluster.Node::pid).toList();
            Map<String, Integer> ofObjects = new ConcurrentHashMap<>();
            Map<String, Integer> ofPatches = new ConcurrentHashMap<>();

            Eventually.await("the limit").until(() -> {
                join(clients(
                        cluster,
                        ofObjects,
                        request -> request.method("PATCH", BodyPublishers.ofString(object))
                                .header("Content-Type", "application/vnd.stator.fields+json")
                                .header("Stator-Context", unseen)));
                return ofObjects.containsKey("428");
            });
            join(clients(
                    cluster,
                    ofPatches,
                    request -> request.method("PATCH", BodyPublishers.ofString("{\"a\":1}"))
                            .header("Content-Type", "application/json")));
            System.out.println("hot object: whole objects " + ofObjects + ", patches " + ofPatches);

            assertThat(cluster.nodes()).extracting(Cluster.Node::pid).isEqualTo(before);
            assertThat(ofPatches.keySet()).isSubsetOf("204", "503", "504");
            Eventually.of("a patch", () -> client.blocking().patch(HOT, "{\"a\":2}"), WriteResult.Written.class);
        }
    }

    private static void join(List<Thread> threads) throws InterruptedException {
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private static List<Thread> clients(
            Cluster cluster, Map<String, Integer> answers, UnaryOperator<HttpRequest.Builder> request)
            throws Exception {
        HttpClient http = HttpClient.newBuilder()
                .sslContext(Flood.trusting(cluster))
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        List<String> urls = cluster.nodes().stream().map(Cluster.Node::url).toList();
        long end = System.nanoTime() + LOAD.toNanos();
        List<Thread> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            HttpRequest each = request.apply(
                            HttpRequest.newBuilder(URI.create(urls.get(i % urls.size()) + "/v1/keys/hot")))
                    .timeout(Duration.ofSeconds(60))
                    .build();
            Thread client = new Thread(() -> {
                while (System.nanoTime() < end) {
                    answers.merge(HotUsers.answerTo(http, each), 1, Integer::sum);
                }
            });
            client.start();
            clients.add(client);
        }
        return clients;
    }
}
