package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.Eventually;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Pods end while a client writes. {@link PodAvailabilityIT} checks that a graceful end fails no request. */
@OnKubernetes
@ResourceLock(Installation.README_STORE)
class DisruptionIT {

    @Test
    void killedPodLosesNoAcknowledgedPut(Installation installed) {
        KubernetesStore cart = installed.cart();
        Map<String, KubernetesStore.Start> before = cart.starts();
        Load load = Load.paced(cart.client(), "killed");

        cart.kubectl().run("delete", "pod", "cart-std-1", "--force", "--grace-period=0");
        cart.awaitReplacement("cart-std-1", before);
        load.awaitMore();

        load.assertReadable(load.stop(), cart.client());
    }

    @Test
    @SuppressWarnings("try")
    void podThatIsCutOffLeavesTheServiceAndNoOtherMayBeEvictedUntilItIsBack(Installation installed) {
        KubernetesStore cart = installed.cart();

        try (NetworkCut cut = new NetworkCut(installed.machine(), cart, "cart-std-1")) {
            cart.awaitOutOfService("cart-std-1");

            cart.awaitMessage("Degraded", "NodesCutOff", "cart-std-1");
            assertThat(cart.mayEvict("cart-std-0")).isFalse();
            cart.client().put("beside-a-cut", "tea");
        }

        cart.awaitAllInService();
        Eventually.byKubectl("an allowed eviction").until(() -> cart.mayEvict("cart-std-0"));
        assertThat(cart.client().getFrom("cart-std-1", "beside-a-cut")).containsExactly("tea");
    }

    /** The operator evicts the pods with its own rights, and begins with the last. */
    @Test
    void restartsByKubectlAndByTheRecipeReplaceEachPodAndLoseNoAcknowledgedPut(Installation installed) {
        KubernetesStore cart = installed.cart();
        Map<String, KubernetesStore.Start> first = cart.starts();
        Load load = Load.paced(cart.client(), "rolling");

        cart.kubectl().run("rollout", "restart", "statefulset/cart-std");
        first.keySet().forEach(pod -> cart.awaitReplacement(pod, first));
        Map<String, KubernetesStore.Start> second = cart.starts();
        cart.kubectl().script(Manual.PODS.section("Rolling restarts").block("bash"));

        assertThat(cart.starts().values()).doesNotContainAnyElementsOf(second.values());
        assertThat(first.keySet()).allMatch(cart::isReady);
        assertThat(cart.objects("pod"))
                .allMatch(pod -> pod.at("/metadata/annotations").has("kubectl.kubernetes.io/restartedAt"));
        load.assertReadable(load.stop(), cart.client());
    }
}
