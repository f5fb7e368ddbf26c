package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.testkit.Eventually;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies the production manifest under the {@link CompanyPolicies}. {@link PlatformIT} is the long form. */
@OnKubernetes
class ProductionIT {
    @Test
    void storeServesBesideAWebhookAndOpensEachPortOnlyAsTheManualSays(Installation installed, @TempDir Path directory) {
        CompanyPolicies company = CompanyPolicies.start(installed, installed.operatorImage(), directory);
        try {
            Kubectl kubectl = company.openNamespace("production");
            Output unchanged =
                    kubectl.attemptWith("apply", Production.manifest(), "--dry-run=server", "--validate=strict");
            assertThat(unchanged.orFail()).contains("created");

            KubernetesStore store =
                    KubernetesStore.ready(kubectl, Production.forOneSmallHost(), installed.clientImage());

            store.client().put("breakfast", "milk");
            assertThat(store.client().get("breakfast")).isEqualTo("milk");
            assertThat(kubectl.list("pod", spreadSelector(kubectl))).hasSize(6);
            assertThat(kubectl.json("pod/cart-std-0")
                            .at("/spec/containers/1/resources/limits/memory")
                            .asText())
                    .isEqualTo("24Gi");
            assertThat(kubectl.json("pvc/data-cart-std-0")
                            .at("/spec/resources/requests/storage")
                            .asText())
                    .isEqualTo("4Gi");
            kubectl.run("get", "cronjob/cart-backup");
            portsAreOpenAsTheManualSays(installed, kubectl);
            passAtRestWritesNothing(company, store);
            refusedEditDeletesNothing(store);
        } finally {
            installed.deleteNamespaces("production", "stranger");
            company.remove();
        }
    }

    private static void portsAreOpenAsTheManualSays(Installation installed, Kubectl kubectl) {
        Kubectl stranger = installed.openNamespace("stranger");
        stranger.apply(Manual.clientManifest(installed.clientImage()).replace("cart-ca}", "cart-ca, optional: true}"));
        stranger.run("wait", "pod/client", "--for=condition=Ready", Kubectl.TIMEOUT);
        String node = kubectl.json("pod/cart-std-0").at("/status/podIP").asText();
        String webhook = new Kubectl(installed.machine(), "company")
                .json("pod/webhook")
                .at("/status/podIP")
                .asText();

        Eventually.byKubectl("the ports of the manual").untilAsserted(() -> {
            assertThat(openPorts(kubectl, "client", node)).containsExactly(8443, 9090);
            assertThat(openPorts(stranger, "client", node)).containsExactly(9090);
            assertThat(openPorts(kubectl, "cart-std-1", node)).contains(7000);
            assertThat(openPorts(stranger, "client", webhook)).containsExactly(8443);
            assertThat(openPorts(kubectl, "cart-std-1", webhook))
                    .as("egress of a node with a patch")
                    .isEmpty();
        });
    }

    /** The client and the injected sidecar have curl. Its exit codes 7 and 28 mean that it has no connection. */
    private static List<Integer> openPorts(Kubectl kubectl, String pod, String address) {
        String script = "for port in 7000 7001 8443 9090; do curl -sk -o /dev/null -m 5 https://" + address
                + ":$port; case $? in 7 | 28) ;; *) echo $port ;; esac; done";
        return kubectl.run("exec", pod, "-c", pod.equals("client") ? "curl" : "mesh", "--", "sh", "-c", script)
                .lines()
                .map(Integer::valueOf)
                .toList();
    }

    private static void passAtRestWritesNothing(CompanyPolicies company, KubernetesStore store) {
        Kubectl kubectl = store.kubectl();
        store.awaitCondition("Progressing", "reason", "AtRest");
        List<String> writes = company.writesOfTheOperator(kubectl);

        store.patch("{replaceLostDisksAfter: 2m}"); // no object depends on it, and the status shows the pass
        store.awaitCondition("Progressing", "reason", "AtRest");
        assertThat(company.writesOfTheOperator(kubectl)).isNotEmpty().isEqualTo(writes);

        company.setDown(kubectl, true);
        store.patch("{replaceLostDisksAfter: 3m}");
        store.awaitCondition("Degraded", "status", "False");
        company.setDown(kubectl, false);
    }

    private static void refusedEditDeletesNothing(KubernetesStore store) {
        Kubectl kubectl = store.kubectl();
        JsonNode set = kubectl.json("statefulset/cart-std").at("/metadata/uid");
        Map<String, KubernetesStore.Start> starts = store.starts();

        kubectl.apply(Production.forOneSmallHost()
                .replace("size: 1Gi", "size: 8Gi")
                .replace("    template:\n", "    template:\n      metadata: {labels: {forbidden: 'yes'}}\n"));
        store.awaitMessage("Degraded", "RefusedByKubernetes", "the label forbidden");

        assertThat(kubectl.json("statefulset/cart-std").at("/metadata/uid")).isEqualTo(set);
        assertThat(store.starts()).isEqualTo(starts);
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
