package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Applies the production manifest of docs/SIZING.md. */
@OnKubernetes
class ProductionIT {
    private static final Path MANIFEST = Path.of("..", "docs", "examples", "production.yaml");
    private static final String NAMESPACE = "production";

    @AfterEach
    void removeNamespace(Installation installed) {
        installed.deleteNamespaces(NAMESPACE);
    }

    @Test
    void manifestIsValidAndItsStoreServesWithItsMemoryLimit(Installation installed) throws IOException {
        Kubectl kubectl = installed.openNamespace(NAMESPACE);
        String manifest = Files.readString(MANIFEST);

        Output unchanged = kubectl.attemptWith("apply", manifest, "--dry-run=server", "--validate=strict");
        KubernetesStore store = KubernetesStore.ready(kubectl, forOneSmallHost(manifest), installed.clientImage());
        store.client().put("breakfast", "milk");

        assertThat(unchanged.orFail()).contains("created");
        assertThat(store.client().get("breakfast")).isEqualTo("milk");
        assertThat(kubectl.list("pod", spreadSelector(kubectl))).hasSize(6);
        assertThat(kubectl.json("pod/cart-std-0")
                        .at("/spec/containers/0/resources/limits/memory")
                        .asText())
                .isEqualTo("24Gi");
        assertThat(kubectl.json("pvc/data-cart-std-0")
                        .at("/spec/resources/requests/storage")
                        .asText())
                .isEqualTo("500Gi");
        kubectl.run("get", "cronjob/cart-backup", "networkpolicy/cart");
    }

    /** Lets the pods fit a host without zones. No backup begins, since the test has no bucket. */
    private static String forOneSmallHost(String manifest) {
        return manifest.replace("requests: {cpu: 4, memory: 24Gi}", "requests: {cpu: 25m, memory: 256Mi}")
                .replaceFirst("storageClassName: .*", "")
                .replace("    template:\n", "    template:\n      " + KubernetesStore.QUICK_START + "\n")
                .replace("DoNotSchedule", "ScheduleAnyway")
                .replace("0 3 * * *", "0 3 29 2 *");
    }

    private static String spreadSelector(Kubectl kubectl) {
        JsonNode labels =
                kubectl.json("pod/cart-std-0").at("/spec/topologySpreadConstraints/0/labelSelector/matchLabels");
        assertThat(labels).isNotEmpty();
        return String.join(
                ",",
                labels.propertyStream()
                        .map(label -> label.getKey() + "=" + label.getValue().asText())
                        .toList());
    }
}
