package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.fake.FakeCluster;
import dev.stator.ring.change.RebalanceSettings;
import io.fabric8.kubernetes.api.model.EnvVar;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The limits in {@code spec.rebalance} change in running nodes. */
class RebalanceSettingsTest {
    private static final String FASTER = "  rebalance: {maxConcurrentTransfers: 8, targetP99Millis: 500}\n";

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    @Test
    void changeReachesTheNodesFileAndRestartsNoPod() {
        cluster.applyAndRest(CART);
        List<String> lives = cluster.lives();

        cluster.applyAndRest(CART + FASTER);

        assertThat(mounted()).isEqualTo(new RebalanceSettings(8, 500));
        assertThat(variables("cart-std"))
                .as("for the next start of nodes of an older release")
                .contains(new EnvVar("STATOR_TARGET_P99MILLIS", "500", null));

        cluster.applyAndRest(CART);

        assertThat(mounted()).isEqualTo(new RebalanceSettings(2, 50));
        assertThat(variables("cart-std"))
                .noneMatch(variable -> variable.getName().contains("P99"));
        assertThat(cluster.lives()).isEqualTo(lives);
    }

    @Test
    void pausedStoreKeepsItsSettings() {
        cluster.applyAndRest(CART);

        cluster.applyAndRest(CART + FASTER + "  paused: true\n");

        assertThat(mounted()).isEqualTo(new RebalanceSettings(2, 50));
    }

    @Test
    void nodesOfAPoolThatLeavesDoNotRestartEither() {
        String manual = FASTER.replace("{", "{mode: Manual, ");
        cluster.applyAndRest(CART + "  - {name: old, replicas: 1}\n" + manual);
        List<String> lives = cluster.lives();

        cluster.applyAndRest(CART + manual.replace("500", "900"));

        assertThat(cluster.lives()).hasSize(4).isEqualTo(lives);
        assertThat(variables("cart-old")).contains(new EnvVar("STATOR_TARGET_P99MILLIS", "900", null));
    }

    private RebalanceSettings mounted() {
        String entry = cluster.api()
                .secrets()
                .withName("cart-internode")
                .get()
                .getData()
                .getOrDefault(RebalanceSettings.FILE_NAME, "");
        return RebalanceSettings.parse(new String(Base64.getDecoder().decode(entry), UTF_8));
    }

    private List<EnvVar> variables(String statefulSet) {
        return cluster.containers(statefulSet).get(0).getEnv();
    }
}
