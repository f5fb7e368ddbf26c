package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.fake.FakeCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A store is applied again while its objects exist without an owner, as after a restore from a backup or an orphaning
 * deletion.
 */
class RestoredObjectsTest {
    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void serveAndLoseTheResource() {
        cluster.applyAndRest(CART);
        cluster.orphan();
    }

    @Test
    void objectsWithoutAnOwnerAreTakenOverAndNoPodRestarts() {
        List<String> lives = cluster.lives();

        cluster.applyAndRest(CART);

        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.events()).contains("Normal ObjectsAdopted").doesNotContain("Warning NameTaken");
        assertThat(cluster.lives()).isEqualTo(lives).hasSize(3);
        assertThat(cluster.epoch()).isEqualTo(1);
        String uid = cluster.store().getMetadata().getUid();
        assertThat(ownObjects())
                .hasSize(10)
                .allSatisfy(object -> assertThat(object.getMetadata().getOwnerReferences())
                        .as(object.getMetadata().getName())
                        .anyMatch(owner -> owner.getUid().equals(uid) && owner.getController()));
    }

    @Test
    void missingObjectsAreCreatedBesideRestoredOnes() {
        cluster.api().services().delete();
        cluster.api().secrets().withName("cart-tls").delete();
        cluster.api().configMaps().delete();

        cluster.applyAndRest(CART);

        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(ownObjects()).hasSize(10);
    }

    private List<? extends HasMetadata> ownObjects() {
        KubernetesClient api = cluster.api();
        return Stream.of(
                        api.services().list().getItems(),
                        api.secrets().list().getItems(),
                        api.configMaps().list().getItems(),
                        api.apps().statefulSets().list().getItems(),
                        api.policy().v1().podDisruptionBudget().list().getItems())
                .flatMap(List::stream)
                .toList();
    }
}
