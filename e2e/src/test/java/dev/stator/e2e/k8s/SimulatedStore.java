package dev.stator.e2e.k8s;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.operator.desired.DisruptionBudget;
import dev.stator.operator.desired.RingDocument;
import dev.stator.ring.RingState;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/** The store {@code cart} in a namespace of its own, with {@link SimulatedPods} and about 100 partitions for each. */
final class SimulatedStore implements AutoCloseable {
    private static final Duration STEP_MAX = Duration.ofMinutes(20);

    private final KubernetesClient client;
    private final Kubectl kubectl;
    private final SimulatedPods pods;
    private final SharedIndexInformer<ConfigMap> ringHead;
    private final SharedIndexInformer<PodDisruptionBudget> budget;
    private @Nullable RingState ring;

    SimulatedStore(Machine machine, KubernetesClient client, SimulatedHosts hosts, int size) throws IOException {
        this.client = client;
        kubectl = new Kubectl(machine, "pods-" + size);
        kubectl.run("create", "namespace", kubectl.namespace());
        kubectl.awaitObject("serviceaccount/default");
        kubectl.apply("""
                apiVersion: stator.dev/v1alpha1
                kind: KeyValueStore
                metadata: {name: cart}
                spec:
                  partitions: %d
                  replaceLostDisksAfter: 10s
                  nodePools: [{name: std, replicas: %d, %s}]
                """.formatted(2 * Integer.highestOneBit(100 * size), size, SimulatedHosts.POOL));
        kubectl.awaitObject("statefulset/cart-std");
        pods = new SimulatedPods(client, hosts, kubectl.namespace());
        ringHead = client.configMaps()
                .inNamespace(kubectl.namespace())
                .withName("cart-ring")
                .inform();
        budget = client.policy()
                .v1()
                .podDisruptionBudget()
                .inNamespace(kubectl.namespace())
                .inform();
    }

    SimulatedPods pods() {
        return pods;
    }

    static Resource<GenericKubernetesResource> resource(KubernetesClient client, String namespace) {
        return client.genericKubernetesResources("stator.dev/v1alpha1", "KeyValueStore")
                .inNamespace(namespace)
                .withName("cart");
    }

    void annotate(String name, Object value) {
        resource(client, kubectl.namespace())
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"%s\": \"%s\"}}}".formatted(name, value));
    }

    void scale(int size) {
        resource(client, kubectl.namespace())
                .patch(
                        PatchContext.of(PatchType.JSON),
                        "[{\"op\": \"add\", \"path\": \"/spec/nodePools/0/replicas\", \"value\": %d}]".formatted(size));
    }

    JsonNode condition(String type) {
        return KubernetesStore.condition(kubectl.json("kvs/cart"), type);
    }

    boolean is(String type) {
        return condition(type).path("status").asText().equals("True");
    }

    /** Returns the recorded ring. */
    synchronized RingState ring() {
        ConfigMap head = ringHead.getStore().list().get(0);
        if (ring == null || !ring.hash().toString().equals(head.getData().get("hash"))) {
            List<ConfigMap> parts = RingDocument.partsOf(head).stream()
                    .map(part -> client.configMaps()
                            .inNamespace(kubectl.namespace())
                            .withName(part)
                            .get())
                    .toList();
            if (parts.stream().allMatch(Objects::nonNull)) { // else the next ring has replaced this one
                ring = RingDocument.read(head, parts);
            }
        }
        return Objects.requireNonNull(ring);
    }

    /** Asks for the eviction of a pod, as a drain does, and returns whether it was allowed. */
    boolean evict(Pod pod) {
        try {
            return client.pods()
                    .inNamespace(kubectl.namespace())
                    .withName(SimulatedPods.name(pod))
                    .evict();
        } catch (KubernetesClientException e) {
            if (e.getCode() != 404 && e.getCode() != 409) {
                throw e;
            }
            return false;
        }
    }

    /** Waits for the end of a step, and prints how long it took. */
    void await(String step, Callable<Boolean> isDone) {
        long begun = System.nanoTime();
        try {
            Awaitility.await(step)
                    .pollInterval(Duration.ofSeconds(2))
                    .atMost(STEP_MAX)
                    .until(isDone);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    step + ": "
                            + kubectl.json("kvs/cart").at("/status/conditions").toPrettyString(),
                    e);
        }
        System.out.printf("measured: %s: %s in %.0f s%n", kubectl.namespace(), step, (System.nanoTime() - begun) / 1e9);
    }

    /** Removes the store and its nodes, so that the next store can use their ports. */
    void delete() {
        close();
        kubectl.run("delete", "namespace", kubectl.namespace(), Kubectl.TIMEOUT);
    }

    /** Returns the pods that the budget does not select. */
    Set<String> exemptPods() {
        return DisruptionBudget.read(budget.getStore().list().get(0)).budget().exempt();
    }

    @Override
    public void close() {
        pods.close();
        ringHead.close();
        budget.close();
    }
}
