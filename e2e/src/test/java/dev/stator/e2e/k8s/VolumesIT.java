package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.testkit.Eventually;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The volumes of a deleted store stay, and a later store with the same settings uses them again. */
@Tag("long")
@OnKubernetes
@ResourceLock(Installation.README_STORE)
class VolumesIT {

    @Test
    void volumesOfADeletedStoreAreAdoptedOnlyByAStoreWithEqualSettings(Installation installed) {
        KubernetesStore cart = installed.cart();
        Kubectl kubectl = installed.shop();
        cart.client().put("kept", "for later");
        JsonNode before = cart.awaitReady();
        List<String> volumes = volumes(kubectl);

        kubectl.run("delete", "kvs", "cart", Kubectl.TIMEOUT);
        Eventually.inKubernetes("the end of all pods").until(() -> cart.pods().isEmpty());
        assertThat(volumes(kubectl)).as("volumes of the old store").hasSize(3).isEqualTo(volumes);

        kubectl.apply(Manual.manifest().replaceFirst("spec:\n", "spec:\n  partitions: 64\n"));
        JsonNode ready =
                KubernetesStore.condition(cart.awaitCondition("Ready", "reason", "RetainedVolumesMismatch"), "Ready");
        assertThat(ready.path("status").asText()).isEqualTo("False");
        assertThat(ready.path("message").asText()).contains("partitions");
        kubectl.run("delete", "kvs", "cart", Kubectl.TIMEOUT);
        assertThat(volumes(kubectl)).as("volumes of the old store").isEqualTo(volumes);

        cart.apply();
        JsonNode after = cart.awaitReady();

        assertThat(cart.client().get("kept"))
                .as("a read that trusts the old certificate authority")
                .isEqualTo("for later");
        assertThat(after.at("/metadata/uid")).isNotEqualTo(before.at("/metadata/uid"));
        assertThat(after.at("/status/clusterId")).isEqualTo(before.at("/status/clusterId"));
        assertThat(after.at("/status/ring/epoch").asLong())
                .isGreaterThan(before.at("/status/ring/epoch").asLong());
        assertThat(volumes(kubectl)).isEqualTo(volumes);
        assertThat(kubectl.list(
                        "pvc",
                        "stator.dev/cluster-id=" + after.at("/status/clusterId").asText()))
                .hasSize(3);
    }

    @Test
    void recipeForADeletedVolumeKeepsTheDiskAndStopsNoOtherNode(Installation installed) {
        KubernetesStore cart = installed.cart();
        Map<String, KubernetesStore.Start> others = cart.starts();
        others.remove("cart-std-0");
        List<String> disks = cart.awaitReady().findValuesAsText("storeId");
        installed.shop().run("delete", "pvc", "data-cart-std-0", "--wait=false");

        installed
                .shop()
                .script(Manual.RUNBOOK.section("A volume that is being deleted").block("bash"));
        JsonNode after = cart.awaitReady();

        assertThat(cart.starts()).containsAllEntriesOf(others);
        assertThat(after.findValuesAsText("storeId")).hasSize(3).isEqualTo(disks);
        cart.awaitCondition("Degraded", "status", "False");
    }

    private static List<String> volumes(Kubectl kubectl) {
        return kubectl.list("pvc", "app.kubernetes.io/instance=cart").stream()
                .map(claim -> claim.at("/metadata/name").asText() + " "
                        + claim.at("/metadata/uid").asText())
                .sorted()
                .toList();
    }
}
