package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.fake.FakeCluster;
import dev.stator.operator.fake.FakeOperator;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Volumes get the size in the resource. If that is impossible, the store serves with its current volumes. */
class GrowingVolumesTest {
    private static final String LARGER = CART.replace("replicas: 3", "replicas: 3, storage: {size: 20Gi}");

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void serve() {
        cluster.applyAndRest(CART);
    }

    @Test
    void volumesGetTheSizeInTheResource() {
        cluster.applyAndRest(LARGER);

        assertThat(size()).isEqualTo("20Gi");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.condition("Progressing")).isEqualTo("False AtRest");
    }

    @Test
    void volumeWithoutADiskGrowsOnceItHasOne() {
        phase("Pending");
        cluster.applyAndRest(LARGER);

        assertThat(size()).isEqualTo("10Gi");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");

        phase("Bound");
        cluster.rest();

        assertThat(size()).isEqualTo("20Gi");
    }

    @Test
    void impossibleGrowthIsAWarningAndStopsNoRollout() {
        cluster.forbidGrowth();
        cluster.applyAndRest(LARGER);

        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.condition("Degraded")).isEqualTo("True VolumesCannotGrow");
        assertThat(cluster.condition("Progressing")).isEqualTo("False VolumesCannotGrow");
        assertThat(cluster.events()).containsOnlyOnce("Warning VolumesCannotGrow");

        cluster.applyAndRest(LARGER.replace("spec:", "spec:\n  image: node:2"));

        assertThat(cluster.api().pods().list().getItems())
                .extracting(pod -> pod.getMetadata().getUid())
                .containsExactlyInAnyOrder("pod-cart-std-0-2", "pod-cart-std-1-2", "pod-cart-std-2-2");
    }

    @Test
    void volumeThatMayNotGrowStopsNoOther() {
        cluster.apply(LARGER);
        FakeOperator poor = cluster.operator((operator, request, write) -> {
            if (request.uri().getPath().endsWith("/data-cart-std-0")) {
                throw FakeOperator.refusal(403, "exceeded quota: requests.storage");
            }
        });
        cluster.rest(poor);

        assertThat(size()).isEqualTo("10Gi");
        assertThat(volume("data-cart-std-1").getStatus().getCapacity().get("storage"))
                .hasToString("20Gi");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.message("Degraded")).contains("data-cart-std-0: exceeded quota");
    }

    @Test
    void storeWithVolumesMadeByHandServes() {
        String byHand = CART.replace("replicas: 3", "replicas: 3, storage: {size: 10Gi, storageClassName: ''}");
        cluster.api().resource(cluster.store()).delete();
        cluster.settle();
        cluster.api().persistentVolumeClaims().delete();
        cluster.settle();
        cluster.applyAndRest(byHand);
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(volume("data-cart-std-0").getSpec().getStorageClassName()).isEmpty();

        cluster.applyAndRest(byHand.replace("10Gi", "20Gi"));

        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.condition("Degraded")).isEqualTo("True VolumesCannotGrow");
    }

    /** A local volume cannot grow, but the next one can be larger. */
    @Test
    void newVolumesHaveTheNewSizeWhereOldOnesCannotGrow() {
        cluster.forbidGrowth();
        cluster.applyAndRest(LARGER);

        cluster.applyAndRest(LARGER.replace("replicas: 3", "replicas: 4"));

        assertThat(volume("data-cart-std-3").getStatus().getCapacity().get("storage"))
                .hasToString("20Gi");
        assertThat(size()).isEqualTo("10Gi");
        assertThat(cluster.status().members()).hasSize(4);
        assertThat(cluster.api().pods().list().getItems())
                .extracting(pod -> pod.getMetadata().getUid())
                .as("no pod was replaced")
                .containsExactlyInAnyOrder(
                        "pod-cart-std-0-1", "pod-cart-std-1-1", "pod-cart-std-2-1", "pod-cart-std-3-1");
    }

    @Test
    void volumesOfAClassThatOnlySaysThatTheyCanGrowAreStuckAfterSomeMinutes() {
        cluster.api()
                .storage()
                .v1()
                .storageClasses()
                .withName("standard")
                .edit(standard -> new StorageClassBuilder(standard)
                        .withProvisioner("kubernetes.io/no-provisioner")
                        .build());
        cluster.applyAndRest(LARGER);
        assertThat(cluster.condition("Progressing")).startsWith("True");

        cluster.pass(Duration.ofMinutes(11));
        cluster.rest();

        assertThat(cluster.condition("Degraded")).isEqualTo("True VolumesCannotGrow");
        assertThat(cluster.message("Degraded"))
                .contains("the storage provider has not expanded it since 2026-01-01T00:00:00Z");
        assertThat(cluster.condition("Progressing")).startsWith("False");
    }

    @Test
    void volumesThatNeverHadADiskMakeWay() {
        cluster.api().resource(cluster.store()).delete();
        cluster.settle();
        cluster.api().persistentVolumeClaims().delete();
        cluster.settle();
        String misspelled = CART.replace("replicas: 3", "replicas: 3, storage: {storageClassName: standart}");
        cluster.applyAndRest(misspelled);
        assertThat(cluster.condition("Ready")).startsWith("False");
        assertThat(volume("data-cart-std-0").getStatus().getPhase()).isEqualTo("Pending");

        cluster.applyAndRest(misspelled.replace("{storage", "{size: 20Gi, storage"));
        assertThat(size()).as("another size, in place").isEqualTo("20Gi");

        cluster.api().resource(cluster.store()).delete();
        cluster.settle();
        cluster.applyAndRest(CART);
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.status().clusterId())
                .isEqualTo(cluster.store().getMetadata().getUid());
    }

    private PersistentVolumeClaim volume(String name) {
        return cluster.api().persistentVolumeClaims().withName(name).get();
    }

    private void phase(String phase) {
        var volume = cluster.api().persistentVolumeClaims().withName("data-cart-std-0");
        cluster.api()
                .resource(new PersistentVolumeClaimBuilder(volume.get())
                        .withNewStatus()
                        .withPhase(phase)
                        .endStatus()
                        .build())
                .updateStatus();
    }

    private String size() {
        PersistentVolumeClaim volume = cluster.api()
                .persistentVolumeClaims()
                .withName("data-cart-std-0")
                .get();
        return String.valueOf(volume.getSpec().getResources().getRequests().get("storage"));
    }
}
