package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.testkit.Eventually;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Changes that are refused. The API server names the field in its message; the operator sets a condition and writes an
 * event.
 */
@OnKubernetes
@ResourceLock(Installation.README_STORE)
class RefusedChangesIT {

    @Test
    void fixedFieldsCannotBeChanged(Installation installed) {
        installed.cart();
        Map<String, String> changes = new LinkedHashMap<>();
        changes.put("spec.replication.factor", json("{'spec': {'replication': {'factor': 2}}}"));
        changes.put("spec.replication.readQuorum", json("{'spec': {'replication': {'readQuorum': 1}}}"));
        changes.put("spec.replication.writeQuorum", json("{'spec': {'replication': {'writeQuorum': 3}}}"));
        changes.put("spec.replication.quorum", json("{'spec': {'replication': {'quorum': 'Strict'}}}"));
        changes.put("spec.partitions", json("{'spec': {'partitions': 2048}}"));
        changes.put("spec.conflictResolution", json("{'spec': {'conflictResolution': 'LastWriteWins'}}"));
        changes.put("spec.durability", json("{'spec': {'durability': 'Buffered'}}"));

        changes.forEach((field, change) -> {
            Output answer = installed.shop().attempt("patch", "kvs", "cart", "--type=merge", "-p", change);
            assertThat(answer.exit()).as(field).isNotZero();
            assertThat(answer.err()).contains(field + " is immutable");
        });
    }

    @Test
    void runningStoreGetsALabelThatANewPolicyDemandsOfAllUpdates(Installation installed) {
        Kubectl kubectl = installed.openNamespace("costs");
        KubernetesStore store = KubernetesStore.withoutClient(kubectl, KubernetesStore.ONE_NODE);
        store.awaitReady();
        Map<String, KubernetesStore.Start> before = store.starts();
        kubectl.apply("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata: {name: costs}
                spec:
                  matchConstraints:
                    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: costs}}
                    resourceRules:
                    - apiGroups: ['', apps]
                      apiVersions: [v1]
                      operations: [CREATE, UPDATE]
                      resources: [pods, statefulsets]
                  validations: [{expression: "'cost' in object.metadata.labels"}]
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicyBinding
                metadata: {name: costs}
                spec: {policyName: costs, validationActions: [Deny]}
                """);
        Eventually.byKubectl("the policy")
                .until(() -> kubectl.attempt("annotate", "--dry-run=server", "statefulset/cart-std", "try=1")
                        .err()
                        .contains("denied"));

        store.patch("{commonMetadata: {labels: {cost: shop}}}");

        store.awaitReplacement("cart-std-0", before);
        store.awaitReady();
        installed.deleteNamespaces("costs");
    }

    @Test
    void fewerNodesThanCopiesAreRefused(Installation installed) {
        installed.cart();

        Output answer = installed
                .shop()
                .attempt(
                        "patch",
                        "kvs",
                        "cart",
                        "--type=json",
                        "-p",
                        json("[{'op': 'replace', 'path': '/spec/nodePools/0/replicas', 'value': 2}]"));

        assertThat(answer.exit()).isNotZero();
        assertThat(answer.err()).contains("spec.nodePools").contains("spec.replication.factor");
    }

    @Test
    void manifestWithSeveralMistakesIsRefusedWithEachField(Installation installed) {
        Output answer = installed.shop().attemptWith("create", """
                        apiVersion: stator.dev/v1alpha1
                        kind: KeyValueStore
                        metadata: {name: wrong}
                        spec:
                          replication: {factor: 9, readQuorum: 0}
                          partitions: 8
                          durability: Sometimes
                          nodePools: [{name: std, replicas: 3, capacityWeight: 0}]
                        """);

        assertThat(answer.exit()).isNotZero();
        assertThat(answer.err())
                .contains("spec.replication.factor")
                .contains("spec.replication.readQuorum")
                .contains("spec.partitions")
                .contains("spec.durability")
                .contains("spec.nodePools[0].capacityWeight");
    }

    @Test
    void objectsOfOtherOwnersWithTheSameNameAreNotTouched(Installation installed) {
        Kubectl kubectl = installed.shop();
        kubectl.apply("{apiVersion: v1, kind: Service, metadata: {name: orders}, spec: {ports: [{port: 80}]}}");
        String before = version(kubectl);

        kubectl.apply("""
                apiVersion: stator.dev/v1alpha1
                kind: KeyValueStore
                metadata: {name: orders}
                spec:
                  replication: {factor: 1, readQuorum: 1, writeQuorum: 1}
                  partitions: 16
                  nodePools: [{name: std, replicas: 1}]
                """);

        try {
            Eventually.inKubernetes("Ready=False, NameTaken").untilAsserted(() -> {
                JsonNode ready = KubernetesStore.condition(kubectl.json("kvs/orders"), "Ready");
                assertThat(ready.path("status").asText()).isEqualTo("False");
                assertThat(ready.path("reason").asText()).isEqualTo("NameTaken");
                assertThat(ready.path("message").asText()).contains("Service", "orders");
                assertThat(kubectl.events("orders"))
                        .extracting(event -> event.get("reason").asText())
                        .contains("NameTaken");
            });
            assertThat(version(kubectl)).as("the Service is unchanged").isEqualTo(before);
        } finally {
            kubectl.run("delete", "kvs/orders", "service/orders");
            kubectl.run("delete", "pvc", "-l", "app.kubernetes.io/instance=orders");
        }
    }

    /** Returns JSON from text with single quotes, which need no escaping here. */
    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static String version(Kubectl kubectl) {
        return kubectl.json("service/orders").at("/metadata/resourceVersion").asText();
    }
}
