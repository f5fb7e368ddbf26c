package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.client.StatorClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A running cluster changes its nodes under load: it grows, loses a disk, changes weights, and shrinks (FAILURES 4,
 * 56).
 */
class ScaleIT {
    private static final long LATE_NANOS = 7_000_000_000L;
    private static final String FASTER = "  rebalance: {maxConcurrentTransfers: 8, targetP99Millis: 500}\n";

    @TempDir
    private Path directory;

    @Test
    void addingReplacingAndRemovingNodesFailsNoRequestAndLosesNoWrite() throws Exception {
        Tally tally = new Tally(LATE_NANOS);
        try (Cluster cluster = Cluster.up(directory, manifest(3, ""));
                StatorClient client = cluster.client();
                Crowd crowd = new Crowd(client, new SplittableRandom(56))) {
            crowd.start(tally);

            List<Cluster.Node> running = cluster.nodes();
            Shell.Result grown = apply(cluster, manifest(4, "") + FASTER);
            assertThat(grown.out()).contains("cart-std-3 joins").contains("48 of 192 replicas move");
            assertThat(shares(cluster)).containsExactly(0.25, 0.25, 0.25, 0.25);
            assertThat(cluster.nodes()).as("the same processes").containsAll(running);
            Awaitility.await().untilAsserted(() -> assertThat(cluster.logOf(running.get(0)))
                    .contains("maxConcurrentTransfers=8 targetP99Millis=500"));

            String lost = cluster.node(1).name();
            String storeBefore = cluster.statusOf(1).path("storeId").asText();
            cluster.stator("stop", lost, "--kill").orFail();
            cluster.stator("start", lost, "--wipe").orFail();
            apply(cluster, manifest(4, ""));
            assertThat(cluster.statusOf(1).path("storeId").asText()).isNotEqualTo(storeBefore);
            assertThat(shares(cluster)).containsExactly(0.25, 0.25, 0.25, 0.25);

            apply(cluster, manifest(4, ", nodeOverrides: [{ordinal: 0, capacityWeight: 50}]"));
            assertThat(shares(cluster).get(0)).isBetween(0.13, 0.16);

            apply(cluster, manifest(3, ""));
            assertThat(cluster.nodes()).extracting(Cluster.Node::name).doesNotContain("cart-std-3");

            crowd.stop();
            System.out.println("during changes of the nodes: " + tally);
            assertThat(tally.notDone()).isEmpty();
            assertThat(tally.late()).isEmpty();
            assertThat(crowd.violations()).isEmpty();
            assertThat(crowd.atLastEverywhere(cluster)).isEmpty();
        }
    }

    private Shell.Result apply(Cluster cluster, String manifest) throws IOException {
        Path file = Files.writeString(directory.resolve("next.yaml"), manifest);
        return cluster.stator("apply", "-f", file.toString()).orFail();
    }

    private static List<Double> shares(Cluster cluster) throws IOException {
        List<Double> shares = new ArrayList<>();
        for (JsonNode node : cluster.status()) {
            shares.add(node.path("actualShare").asDouble());
        }
        return shares;
    }

    private static String manifest(int nodes, String more) {
        return """
                apiVersion: stator.dev/v1alpha1
                kind: KeyValueStore
                metadata: {name: cart}
                spec:
                  replication: {factor: 3, readQuorum: 2, writeQuorum: 2}
                  partitions: 64
                  nodePools:
                  - {name: std, replicas: %d, capacityWeight: 100, storage: {size: 1Gi}%s}
                """.formatted(nodes, more);
    }
}
