package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Checks the promises of the README's store that hold only on a machine that is not overloaded. */
@OnKubernetes
@Tag("alone")
@Isolated
class PodAvailabilityIT {

    @Test
    void storeIsReadyWithinAMinuteAndDeletingEachPodInTurnFailsNoRequest(Installation installed) {
        Kubectl kubectl = installed.openNamespace("available");
        long begun = System.nanoTime();
        KubernetesStore cart = KubernetesStore.ready(kubectl, Manual.manifest(), installed.clientImage());
        Duration readyAfter = Duration.ofNanos(System.nanoTime() - begun);
        System.out.println("measured: Ready " + readyAfter.toSeconds() + " s after kubectl apply");
        Map<String, KubernetesStore.Start> before = cart.starts();
        cart.client().put("first", "tea"); // the Service may get its endpoints after the store is Ready
        Load load = Load.unpaced(cart.client(), "deleted");

        for (String pod : before.keySet()) {
            kubectl.run("delete", "pod", pod);
            cart.awaitReplacement(pod, before);
            load.awaitMore();
            String log = kubectl.run("logs", pod);
            log.lines()
                    .filter(line -> line.contains("warm-up"))
                    .forEach(line -> System.out.println("measured: " + line));
            assertThat(log).contains("warm-up ends").doesNotContain("VM warning", "WARNING:");
        }
        Load.Result result = load.stop();

        assertThat(result.failedAttempts()).isEmpty();
        load.assertReadable(result, cart.client());
        cart.awaitReady();
        assertThat(readyAfter).isLessThanOrEqualTo(Duration.ofMinutes(1));
        installed.deleteNamespaces("available");
    }

    @Test
    @Tag("long")
    void growingToFourPodsAndShrinkingFailsNoRequest(Installation installed) {
        Kubectl kubectl = installed.openNamespace("scaled");
        KubernetesStore cart = KubernetesStore.ready(kubectl, Manual.manifest(), installed.clientImage());
        cart.client().put("first", "tea");
        Load load = Load.unpaced(cart.client(), "scaled");

        for (int pods : List.of(4, 3)) {
            cart.editPool("replicas", String.valueOf(pods));
            cart.awaitReady();
            assertThat(cart.pods()).hasSize(pods);
            load.awaitMore();
        }
        Load.Result result = load.stop();

        assertThat(result.failedAttempts()).isEmpty();
        load.assertReadable(result, cart.client());
        installed.deleteNamespaces("scaled");
    }
}
