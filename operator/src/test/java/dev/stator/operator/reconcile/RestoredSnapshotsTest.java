package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static dev.stator.operator.fake.FakeCluster.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.fake.FakeCluster;
import dev.stator.ring.RingState;
import dev.stator.testkit.ManualPage;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Restores snapshots of volumes as "Back up and restore" in the manual says. */
class RestoredSnapshotsTest {
    private static final String STOPPED = CART.replace("spec:", "spec:\n  stopped: true");

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    @Test
    void storeGoesBackToTheRingAndTheDataOfTheSnapshots() throws IOException {
        serve(CART);
        serve(STOPPED);
        RingState before = cluster.nodes().rings().values().iterator().next();
        Map<PersistentVolumeClaim, Consumer<String>> snapshots = new LinkedHashMap<>();
        for (PersistentVolumeClaim claim :
                cluster.api().persistentVolumeClaims().list().getItems()) {
            snapshots.put(claim, cluster.nodes().snapshotOf(claim.getMetadata().getUid()));
        }
        serve(CART.replace("replicas: 3", "replicas: 4"));

        serve(STOPPED);
        cluster.api().persistentVolumeClaims().delete();
        cluster.api().configMaps().withName("cart-ring").delete();
        cluster.settle();
        for (Map.Entry<PersistentVolumeClaim, Consumer<String>> snapshot : snapshots.entrySet()) {
            snapshot.getValue().accept(created(snapshot.getKey()).getMetadata().getUid());
        }
        serve(CART);

        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.status().members()).hasSize(3);
        assertThat(cluster.nodes().rings().values())
                .filteredOn(ring -> ring.clusterId().equals(before.clusterId()))
                .anySatisfy(ring -> {
                    assertThat(ring.epoch()).isEqualTo(before.epoch().next());
                    assertThat(ring.placements()).isEqualTo(before.placements());
                });
    }

    /** Creates the claim that the manual shows, for one of the nodes. */
    private PersistentVolumeClaim created(PersistentVolumeClaim former) throws IOException {
        String manual = ManualPage.of("operate/RESTORE.md").text();
        int start = manual.indexOf("kind: PersistentVolumeClaim");
        String example = "apiVersion: v1\n" + manual.substring(start, manual.indexOf("\nEND\n", start));
        String name = former.getMetadata().getName();
        PersistentVolumeClaim claim = Serialization.unmarshal(
                example.replace("data-cart-std-0", name)
                        .replaceAll(
                                "\\$\\(kubectl get kvs [^)]*\\)",
                                cluster.status().clusterId()),
                PersistentVolumeClaim.class);
        return cluster.api()
                .resource(new PersistentVolumeClaimBuilder(claim)
                        .editMetadata()
                        .withNamespace(NAMESPACE)
                        .endMetadata()
                        .withStatus(former.getStatus())
                        .build())
                .create();
    }

    private void serve(String manifest) {
        cluster.applyAndRest(manifest);
    }
}
