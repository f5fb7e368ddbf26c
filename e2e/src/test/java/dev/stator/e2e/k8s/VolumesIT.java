package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** The volumes of a deleted store stay, and a later store with the same settings uses them again. */
@OnKubernetes
class VolumesIT {

    @Test
    void volumesOfADeletedStoreAreAdoptedOnlyByAStoreWithEqualSettings(Installation installed) {
        Store cart = installed.cart();
        Kubectl kubectl = installed.shop();
        cart.client().put("kept", "for later");
        JsonNode before = cart.resource();
        List<String> volumes = volumes(kubectl);

        kubectl.run("delete", "kvs", "cart", "--timeout=60s");
        kubectl.run("wait", "pods", "-l", "app.kubernetes.io/instance=cart", "--for=delete", "--timeout=120s");
        assertThat(volumes(kubectl)).as("volumes of the old store").hasSize(3).isEqualTo(volumes);

        kubectl.apply(Readme.manifest().replaceFirst("spec:\n", "spec:\n  partitions: 64\n"));
        Awaitility.await("Ready=False, RetainedVolumesMismatch")
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> {
                    JsonNode ready = Store.condition(cart.resource(), "Ready");
                    assertThat(ready.path("status").asText()).isEqualTo("False");
                    assertThat(ready.path("reason").asText()).isEqualTo("RetainedVolumesMismatch");
                    assertThat(ready.path("message").asText()).contains("partitions");
                });
        kubectl.run("delete", "kvs", "cart", "--timeout=60s");
        assertThat(volumes(kubectl)).as("volumes of the old store").isEqualTo(volumes);

        cart.apply();
        cart.awaitReady();

        JsonNode after = cart.resource();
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
                        "-l",
                        "stator.dev/cluster-id=" + after.at("/status/clusterId").asText()))
                .hasSize(3);
    }

    @Test
    void recipeForADeletedVolumeKeepsTheDiskAndStopsNoOtherNode(Installation installed) {
        Store cart = installed.cart();
        Map<String, String> others = cart.restarts();
        others.remove("cart-std-0");
        List<String> disks = cart.resource().findValuesAsText("storeId");
        installed.shop().run("delete", "pvc", "data-cart-std-0", "--wait=false");

        installed.shop().script(Readme.recipe("A volume that is being deleted"));
        cart.awaitReady();

        assertThat(cart.restarts()).containsAllEntriesOf(others);
        assertThat(cart.resource().findValuesAsText("storeId")).hasSize(3).isEqualTo(disks);
        assertThat(cart.condition("Degraded", "status")).isEqualTo("False");
    }

    private static List<String> volumes(Kubectl kubectl) {
        return kubectl.list("pvc", "-l", "app.kubernetes.io/instance=cart").stream()
                .map(claim -> claim.at("/metadata/name").asText() + " "
                        + claim.at("/metadata/uid").asText())
                .sorted()
                .toList();
    }
}
