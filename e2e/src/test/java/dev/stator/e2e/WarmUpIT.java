package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Restarts nodes of an empty store with their warm-up. It has four nodes, so that some writes are forwarded. */
@Tag("ci")
@Tag("alone") // on a busy machine, a node may lose a connection and end its warm-up
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WarmUpIT {
    private static final List<String> METRICS_OF_CLIENTS = List.of(
            "stator_requests_total",
            "stator_request_seconds_count",
            "stator_quorum_shortfall_total",
            "stator_siblings_count",
            "stator_hedge_total",
            "stator_forward_total");

    private Cluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = Cluster.upWith(
                Map.of("STATOR_NODE_JAVA_OPTS", "-XX:TieredStopAtLevel=1"), directory, Cluster.ofNodes(4));
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void nodesOfANewStoreDoNotWarmUp() throws IOException {
        for (Cluster.Node node : cluster.nodes()) {
            assertThat(cluster.logOf(node).lines().filter(line -> line.contains("warm-up")))
                    .first()
                    .asString()
                    .endsWith("warm-up is left out: no other node is known to be ready");
        }
    }

    @Test
    void restartedNodeTakesNoClientsUntilItIsWarmAndLeavesNoTrace() throws IOException {
        Cluster.Node node = cluster.node(0);
        cluster.awaitFullReplication();
        double keptHints = sumOfOthers("stator_hint_kept_total");
        double requests = sumOfOthers("stator_requests_total");

        ProcessHandle.of(node.pid()).orElseThrow().destroyForcibly();
        Eventually.await("the warm-up").until(() -> cluster.logOf(node).contains("warm-up begins"));
        boolean wasListening = isListening(node);
        String readiness = cluster.bash("curl -s " + node.admin() + "/readyz").out();
        boolean hadEnded = cluster.logOf(node).contains("warm-up ends");
        cluster.awaitReturn(node, 0);

        assertThat(hadEnded).isFalse();
        assertThat(wasListening).isFalse();
        assertThat(readiness).startsWith("not ready: the node is warming up");
        assertThat(isListening(node)).isTrue();
        assertThat(cluster.logOf(node))
                .containsPattern("warm-up ends: .* requests=\\d{4}")
                .doesNotContain(" WARN ");
        assertThat(METRICS_OF_CLIENTS)
                .allSatisfy(name -> assertThat(cluster.metric(0, name)).as(name).isZero());
        assertThat(sumOfOthers("stator_requests_total")).isEqualTo(requests);
        assertThat(sumOfOthers("stator_hint_kept_total")).isEqualTo(keptHints);
        assertThat(cluster.metric(0, "stator_hint_kept_total")).isZero();
        for (int index = 0; index < 4; index++) {
            assertThat(cluster.metric(index, "stator_commit_writes_total"))
                    .as("each start of a node writes only its generation")
                    .isLessThan(30);
        }
    }

    @Test
    void nodeServesAtOnceWhileAnotherOwnerIsDown() throws IOException {
        cluster.stop(1);
        cluster.stop(2);

        cluster.start(2);
        String log = cluster.logOf(cluster.node(2));
        cluster.start(1);

        assertThat(log).contains("a partition needs this node for its quorum");
    }

    private double sumOfOthers(String metric) {
        return cluster.metric(1, metric) + cluster.metric(2, metric) + cluster.metric(3, metric);
    }

    private static boolean isListening(Cluster.Node node) throws IOException {
        URI url = URI.create(node.url());
        try (Socket connected = new Socket(url.getHost(), url.getPort())) {
            return connected.isConnected();
        } catch (ConnectException e) {
            return false;
        }
    }
}
