package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Restarts a store that is large enough for groups, under the requests of a Java client with its default settings. */
@Tag("long")
@Tag("alone")
@OnKubernetes
@Isolated
class ManyPodsIT {
    @Test
    void podsRestartInGroupsAndNoRequestFails(Installation installed) {
        Kubectl kubectl = installed.openNamespace("many");
        KubernetesStore store =
                KubernetesStore.ready(kubectl, """
                apiVersion: stator.dev/v1alpha1
                kind: KeyValueStore
                metadata: {name: cart}
                spec:
                  partitions: 64
                  nodePools: [{name: std, replicas: 24, %s}]
                """.formatted(KubernetesStore.SMALL_PODS), installed.clientImage());
        Map<String, KubernetesStore.Start> before = store.starts();
        JavaLoad load = JavaLoad.start(installed, store, 1);
        long begun = System.nanoTime();

        kubectl.run("rollout", "restart", "statefulset/cart-std");
        before.keySet().forEach(pod -> store.awaitReplacement(pod, before));
        store.awaitReady();

        System.out.printf("measured: %d pods in %.0f s%n", before.size(), (System.nanoTime() - begun) / 1e9);
        load.stopAndAssertNothingFailed();
        assertThat(kubectl.events("cart"))
                .map(event -> event.path("message").asText())
                .anyMatch(message -> message.contains(" are replaced by ones"));
        installed.deleteNamespaces("many");
    }
}
