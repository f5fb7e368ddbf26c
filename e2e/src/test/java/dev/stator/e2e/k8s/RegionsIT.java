package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.testkit.Eventually;
import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows docs/operate/REGIONS.md with two stores in two namespaces: links them, restores one, and removes the link.
 */
@Tag("long")
@OnKubernetes
class RegionsIT {
    private static final String MANIFEST = """
            apiVersion: stator.dev/v1alpha1
            kind: KeyValueStore
            metadata: {name: cart}
            spec:
              partitions: %1$d
              replication: {factor: %2$d, readQuorum: 1, writeQuorum: %2$d}
              nodePools: [{name: std, replicas: %2$d, %3$s}]
              networkPolicy: {}
            """;

    @AfterEach
    void deleteStores(Installation installed) {
        installed.deleteNamespaces("eu", "us");
    }

    @Test
    void linkMovesDataWithoutARestartAndARestoredStoreSendsNothingUntilAPersonSaysSo(Installation installed) {
        KubernetesStore eu = applied(installed, "eu", 16, 1);
        KubernetesStore us = applied(installed, "us", 1_024, 2);
        eu.awaitReady();
        us.awaitReady();
        Map<String, KubernetesStore.Start> ofEu = eu.starts();
        Map<String, KubernetesStore.Start> ofUs = us.starts();

        dataMovesToAStoreOfOtherPartitionsWhileAClientWrites(eu, us);
        assertThat(eu.starts()).isEqualTo(ofEu);

        restoredStoreSendsNothingBeforeOrAfterTheOperatorActs(eu, us);
        Map<String, KubernetesStore.Start> ofRestored = eu.starts();

        us.patch("{links: null}");
        us.await(
                "removed link",
                resource -> resource.at("/status/links/0/message").asText().contains("given up permanently at"));
        assertThat(eu.starts()).isEqualTo(ofRestored);
        assertThat(us.starts()).isEqualTo(ofUs);
    }

    private static KubernetesStore applied(Installation installed, String namespace, int partitions, int nodes) {
        String manifest = MANIFEST.formatted(partitions, nodes, KubernetesStore.SMALL_PODS);
        return KubernetesStore.applied(installed.openNamespace(namespace), manifest, installed.clientImage());
    }

    private static void dataMovesToAStoreOfOtherPartitionsWhileAClientWrites(
            KubernetesStore old, KubernetesStore fresh) {
        Load load = Load.paced(old.client(), "moved");

        link(old, fresh);
        assertThat(fresh.client().get("moved-1"))
                .as("a write from before the link")
                .isEqualTo("1");
        load.awaitMore();
        Load.Result written = load.stop();
        fresh.client().put("back", "tea");

        Eventually.byKubectl("the writes of the other store").untilAsserted(() -> {
            assertThat(old.client().get("back")).isEqualTo("tea");
            load.assertReadable(written, fresh.client());
        });
    }

    private static void restoredStoreSendsNothingBeforeOrAfterTheOperatorActs(
            KubernetesStore copy, KubernetesStore other) {
        Kubectl kubectl = copy.kubectl();

        // As after a restore: the same names, Secrets and disk, and new UIDs. Without a resource no operator acts.
        kubectl.script("""
                kubectl get kvs cart -o yaml | grep -v resourceVersion: > restored.yaml
                kubectl delete kvs cart --cascade=orphan
                kubectl delete serviceaccount default
                kubectl delete pod cart-std-0
                """);
        Eventually.inKubernetes("the new pod").until(() -> copy.isReady("cart-std-0"));
        copy.client().put("drill", "tea");
        assertThat(kubectl.run("logs", "cart-std-0")).contains("links are paused");
        kubectl.run("create", "-f", "restored.yaml");
        JsonNode paused = copy.await(
                "command for a person", resource -> links(resource, "message").contains("run: "));
        String message = links(paused, "message");
        copy.awaitReady();
        assertThat(other.client().getAll("drill").get(0).status()).isEqualTo(404);

        kubectl.script(message.substring(message.indexOf("kubectl")));
        awaitInStep(copy, other);

        Eventually.byKubectl("the write of the restored store")
                .untilAsserted(() -> assertThat(other.client().get("drill")).isEqualTo("tea"));
    }

    /** Links the stores of two namespaces, and waits until they are in step. */
    static void link(KubernetesStore one, KubernetesStore other) {
        name(one, other);
        name(other, one);
        copySecret(one.kubectl(), other.kubectl());
        copySecret(other.kubectl(), one.kubectl());
        awaitInStep(one, other);
    }

    private static void name(KubernetesStore in, KubernetesStore other) {
        in.patch("{links: {name: %s, stores: [{name: %2$s, secretName: cart-%2$s}]}}"
                .formatted(in.kubectl().namespace(), other.kubectl().namespace()));
    }

    private static void copySecret(Kubectl from, Kubectl to) {
        ObjectNode secret = (ObjectNode) from.awaitObject("secret/cart-link");
        secret.putObject("metadata").put("name", "cart-" + from.namespace());
        to.apply(secret.toString());
    }

    private static void awaitInStep(KubernetesStore... stores) {
        Predicate<KubernetesStore> isInStep =
                store -> links(store.resource(), "status").equals("True");
        Eventually.byKubectl("links in step")
                .pollInterval(Duration.ofSeconds(5))
                .until(() -> {
                    if (Stream.of(stores).allMatch(isInStep)) {
                        return true;
                    }
                    Stream.of(stores).forEach(KubernetesStore::refreshVolumes);
                    return false;
                });
    }

    private static String links(JsonNode resource, String field) {
        return KubernetesStore.condition(resource, "LinksInStep").path(field).asText();
    }
}
