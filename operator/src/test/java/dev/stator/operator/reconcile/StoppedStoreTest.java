package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.fake.EndState;
import dev.stator.operator.fake.FakeCluster;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A running store is stopped by {@code spec.stopped}, and starts again. */
class StoppedStoreTest {
    private static final String STOPPED = "spec:\n  stopped: true";

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void serve() {
        cluster.applyAndRest(CART);
    }

    @Test
    void stoppedStoreLosesOnlyItsPodsAndStartsAgainUnchanged() {
        List<KeyValueStoreStatus.Member> members = cluster.status().members();

        cluster.applyAndRest(CART.replace("spec:", STOPPED));

        assertThat(cluster.pods()).isEmpty();
        assertThat(EndState.of(cluster))
                .containsKeys(
                        "PersistentVolumeClaim/data-cart-std-2",
                        "Secret/cart-ca-key",
                        "ConfigMap/cart-ring",
                        "StatefulSet/cart-std");
        assertThat(EndState.of(cluster)).doesNotContainKey("PodDisruptionBudget/cart");
        assertThat(cluster.writesOfAPass()).isEmpty();
        assertThat(cluster.condition("Ready")).isEqualTo("False Stopped");
        assertThat(cluster.condition("Progressing")).isEqualTo("False Stopped");
        assertThat(cluster.condition("Degraded")).isEqualTo("False Stopped");
        assertThat(cluster.condition("QuorumAvailable")).isEqualTo("False Stopped");
        assertThat(cluster.condition("RingStable")).isEqualTo("True Stable");
        assertThat(cluster.status().operation()).isNull();

        cluster.apply(CART);
        cluster.operator().reconcile(cluster.store());
        assertThat(cluster.condition("Ready")).isEqualTo("False Starting");
        assertThat(cluster.condition("Degraded")).isEqualTo("False Starting");
        cluster.rest();

        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.status().members()).isEqualTo(members);
        assertThat(cluster.epoch()).isEqualTo(1);
        assertThat(cluster.events())
                .contains("Normal Stopping", "Normal Stopped", "Normal Starting")
                .noneMatch(event -> event.startsWith("Warning"));
    }

    @Test
    void budgetOfAStoppedStoreStaysWhileItRecordsAHolderOfHints() {
        cluster.nodes().holdsNeededHints(cluster.nodes().diskOf("cart-std-1").orElseThrow(), true);

        cluster.applyAndRest(CART.replace("spec:", STOPPED));

        assertThat(EndState.of(cluster).get("PodDisruptionBudget/cart")).contains("hint-holders", "cart-std-1");
    }

    @Test
    void changeOfTheRingContinuesAfterAStop() {
        String five = CART.replace("replicas: 3", "replicas: 5");
        cluster.apply(five);
        cluster.work(4);
        String ring = EndState.of(cluster).get("ConfigMap/cart-ring");

        cluster.applyAndRest(five.replace("spec:", STOPPED));
        assertThat(cluster.pods()).isEmpty();
        assertThat(EndState.of(cluster)).containsEntry("ConfigMap/cart-ring", ring);
        assertThat(cluster.condition("RingStable")).isEqualTo("False Moving");

        cluster.applyAndRest(five);
        assertThat(cluster.status().members()).hasSize(5);
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    @Test
    void poolThatIsRemovedFromAStoppedStoreMovesItsDataOnceTheStoreRuns() {
        String pools = CART + "  - {name: big, replicas: 1}\n";
        cluster.applyAndRest(pools);

        cluster.applyAndRest(CART.replace("spec:", STOPPED));
        assertThat(EndState.of(cluster)).containsKey("StatefulSet/cart-big");

        cluster.applyAndRest(CART);
        assertThat(EndState.of(cluster)).doesNotContainKey("StatefulSet/cart-big");
        assertThat(cluster.status().members()).hasSize(3);
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    @Test
    void podStaysWhileItsVolumeIsBeingDeleted() {
        cluster.api().persistentVolumeClaims().withName("data-cart-std-0").delete();

        cluster.applyAndRest(CART.replace("spec:", STOPPED));

        assertThat(cluster.pods()).containsExactly("cart-std-0");
        assertThat(cluster.condition("Degraded")).isEqualTo("True VolumeLeaving");
    }
}
