package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.StatorClient;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Thirty nodes serve while one after the other is killed, suspended or stopped. A fault lasts until all nodes are
 * connected again: on two cores, the TLS handshakes of a node go on for seconds after it is ready.
 */
@Tag("long")
@Tag("alone")
class ManyNodesIT {
    private static final int FAULTS_PER_KIND = 4;

    @Test
    void faultsOfSingleNodesLoseAndRefuseNoWrite(@TempDir Path directory) throws Exception {
        SplittableRandom random = new SplittableRandom(1);
        Tally tally = new Tally();
        try (Cluster cluster = Cluster.upWithNodes(30, directory);
                StatorClient client = cluster.client();
                Crowd crowd = new Crowd(client, random)) {
            cluster.awaitFullReplication(600);

            crowd.start(tally);
            new Nemesis(cluster, Wires.none(), crowd, random.split(), 10).strikeWithEachKind(FAULTS_PER_KIND);
            crowd.stop();
            System.out.printf("30 nodes: %s, p99 %.0f ms%n", tally, tally.p99Millis());
            cluster.awaitFullReplication(600);

            assertThat(crowd.violations()).isEmpty();
            assertThat(crowd.atLastEverywhere(cluster)).isEmpty();
            assertThat(tally.notDone()).isEmpty();
        }
    }
}
