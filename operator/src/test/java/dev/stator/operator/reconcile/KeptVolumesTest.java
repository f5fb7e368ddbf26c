package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.fake.EndState;
import dev.stator.operator.fake.FakeCluster;
import dev.stator.ring.RingState;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The volumes of a deleted store. */
class KeptVolumesTest {
    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void serve() {
        cluster.applyAndRest(CART);
    }

    @Test
    void storeThatIsAppliedAgainServesItsDataInTheNextEpoch() {
        String first = cluster.store().getMetadata().getUid();
        Map<String, RingState> before = cluster.nodes().rings();

        cluster.delete();
        cluster.applyAndRest(CART);

        assertThat(cluster.store().getMetadata().getUid()).isNotEqualTo(first);
        assertThat(cluster.status().clusterId()).isEqualTo(first);
        assertThat(cluster.epoch()).isEqualTo(2);
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.events()).contains("Normal VolumesAdopted");
        assertThat(cluster.nodes().rings().keySet()).as("disks").isEqualTo(before.keySet());
        cluster.nodes()
                .rings()
                .forEach((disk, ring) -> assertThat(ring.placements())
                        .isEqualTo(Objects.requireNonNull(before.get(disk)).placements()));
    }

    @Test
    void manifestFromBeforeAMoveToAnotherPoolIsToldWhichPoolItLacks() {
        cluster.applyAndRest(CART.replace("std", "gen2"));
        cluster.delete();

        cluster.applyAndRest(CART);
        assertThat(cluster.condition("Progressing")).isEqualTo("False PoolMissing");
        assertThat(cluster.condition("Degraded")).startsWith("True");
        assertThat(cluster.message("Ready")).contains("pool gen2", "3 replicas");

        cluster.applyAndRest(CART + "  - {name: gen2, replicas: 3}\n");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    @Test
    void volumesOfAnotherStorageClassAreNamed() {
        cluster.delete();

        cluster.applyAndRest(CART.replace("replicas: 3", "replicas: 3, storage: {storageClassName: fast}"));

        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.condition("Progressing")).isEqualTo("False OtherStorageClass");
        assertThat(cluster.message("Progressing")).contains("data-cart-std-0 (standard)", "Move to a new pool");
    }

    @Test
    void otherSettingsAreRefusedAndNoObjectIsTouched() {
        cluster.delete();
        List<String> kept = volumes();
        String authority = authority();

        cluster.applyAndRest(CART.replace("partitions: 16", "partitions: 64"));

        assertThat(cluster.condition("Ready")).isEqualTo("False RetainedVolumesMismatch");
        assertThat(cluster.message("Ready")).contains("partitions=16", "partitions=64");
        assertThat(volumes()).isEqualTo(kept);
        assertThat(authority()).isEqualTo(authority);
        assertThat(EndState.of(cluster).keySet())
                .filteredOn(name -> name.matches("(Secret|Service|StatefulSet)/.*"))
                .containsExactly("Secret/cart-ca-key");
    }

    /** Clients keep a copy of {@code ca.crt}. */
    @Test
    void storeThatIsAppliedAgainKeepsItsAuthority() {
        String authority = authority();

        cluster.delete();
        cluster.applyAndRest(CART);

        assertThat(authority()).isEqualTo(authority);
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    @Test
    void authorityIsDeletedWithTheLastVolume() {
        cluster.delete();
        assertThat(EndState.of(cluster)).containsKey("Secret/cart-ca-key");

        cluster.api().persistentVolumeClaims().delete();
        cluster.settle();

        assertThat(EndState.of(cluster)).doesNotContainKey("Secret/cart-ca-key");
    }

    /** An empty ring beside the old one would hide all data, and would lose new writes once the old pool returns. */
    @Test
    void newRingWaitsForTheNodesOfAllKeptVolumes() {
        cluster.delete();
        cluster.applyAndRest(CART.replace("name: std", "name: big"));

        assertThat(cluster.condition("Ready")).isEqualTo("False RetainedVolumesMismatch");
        assertThat(cluster.message("Ready")).contains("data-cart-std-0", "pool std");
        assertThat(EndState.of(cluster)).doesNotContainKey("ConfigMap/cart-ring");

        cluster.applyAndRest(CART + "  - {name: big, replicas: 3}\n");

        assertThat(cluster.status().members())
                .extracting(member -> member.name())
                .containsExactly("cart-big-0", "cart-big-1", "cart-big-2", "cart-std-0", "cart-std-1", "cart-std-2");
    }

    @Test
    void smallerStoreStartsAllNodesOfItsOldRingAndLetsThemLeave() {
        cluster.delete();
        cluster.applyAndRest(CART.replace("replicas: 3", "replicas: 1") + "  - {name: big, replicas: 2}\n");

        assertThat(cluster.status().members())
                .extracting(member -> member.name())
                .containsExactly("cart-big-0", "cart-big-1", "cart-std-0");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    @Test
    void deletionPolicyDeleteRemovesTheVolumes() {
        cluster.applyAndRest(CART.replace("spec:", "spec:\n  deletionPolicy: Delete"));

        cluster.delete();

        assertThat(volumes()).isEmpty();
        assertThat(EndState.of(cluster).keySet()).noneMatch(name -> name.startsWith("Secret/"));
    }

    private String authority() {
        Secret secret = cluster.api().secrets().withName("cart-ca-key").get();
        return Objects.requireNonNull(secret.getData().get("ca.crt"));
    }

    private List<String> volumes() {
        return cluster.api().persistentVolumeClaims().list().getItems().stream()
                .map(volume -> volume.getMetadata().getUid())
                .toList();
    }
}
