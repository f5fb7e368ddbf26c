package dev.stator.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.StatorClient;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only test of real processes that every build runs. Its store is that of a plain {@code stator up}. */
class KilledNodeIT {
    private static final Key BEFORE = Key.of("before");
    private static final Key MEANWHILE = Key.of("meanwhile");

    @TempDir
    private Path directory;

    @Test
    void valuesOutliveAKilledNodeAndReachItAfterItsRestart() throws Exception {
        try (Cluster cluster = Cluster.up(directory, "");
                StatorClient killed = cluster.patientClientOf(cluster.node(0));
                StatorClient other = cluster.patientClientOf(cluster.node(1))) {
            Cluster.Node node = cluster.node(0);
            put(killed, BEFORE, "milk");

            cluster.stator("stop", node.name(), "--kill").orFail();

            assertThat(cluster.isReady(0)).isFalse();
            assertThat(values(other, BEFORE)).containsOnly("milk");
            put(other, MEANWHILE, "bread");

            cluster.stator("start", node.name()).orFail();

            assertThat(cluster.node(0).pid()).isNotEqualTo(node.pid());
            assertThat(values(killed, BEFORE)).containsOnly("milk");
            assertThat(values(killed, MEANWHILE)).containsOnly("bread");
        }
    }

    private static void put(StatorClient client, Key key, String value) throws InterruptedException {
        assertThat(client.blocking().put(key, value.getBytes(UTF_8))).isInstanceOf(WriteResult.Written.class);
    }

    private static List<String> values(StatorClient client, Key key) throws InterruptedException {
        return ChaosUser.bytesIn(client.blocking().get(key)).stream()
                .map(value -> new String(value, UTF_8))
                .toList();
    }
}
