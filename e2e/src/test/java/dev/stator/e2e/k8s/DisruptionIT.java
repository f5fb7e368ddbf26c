package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Pods of stores and operators end while users put and get. */
@OnKubernetes
class DisruptionIT {
    private static final Duration BACK_MAX = Duration.ofMinutes(2);

    @Test
    void deletingEachPodInTurnFailsNoRequest(Installation installed) {
        Store cart = installed.cart();

        Load load = Load.start(cart.client(), "rolling");
        for (String pod : cart.pods()) {
            String before = cart.life(pod);
            installed.shop().run("delete", "pod", pod);
            awaitAnother(cart, pod, before);
            load.awaitMore(20);
        }
        Load.Result result = load.stop();

        System.out.println("measured: each pod deleted under load, " + result);
        assertThat(result.failed()).as(result.toString()).isZero();
        assertThat(load.keysReadBack(result)).isEqualTo(result.puts());
        cart.awaitReady();
    }

    @Test
    void killedPodFailsNoRequestAfterRetries(Installation installed) {
        Store cart = installed.cart();
        String pod = cart.pods().get(1);
        String before = cart.life(pod);

        Load load = Load.start(cart.client(), "killed");
        installed.shop().run("delete", "pod", pod, "--force", "--grace-period=0");
        awaitAnother(cart, pod, before);
        load.awaitMore(20);
        Load.Result result = load.stop();

        assertThat(result.failed()).as(result.toString()).isZero();
        assertThat(load.keysReadBack(result)).isEqualTo(result.puts());
        cart.awaitReady();
    }

    /** The operator evicts the pods with its own rights. */
    @Test
    void rolloutRestartByKubectlReplacesEachPod(Installation installed) {
        Store cart = installed.cart();
        Map<String, String> before = new HashMap<>();
        cart.pods().forEach(pod -> before.put(pod, cart.life(pod)));

        installed.shop().run("rollout", "restart", "statefulset/cart-std");
        before.forEach((pod, life) -> awaitAnother(cart, pod, life));

        cart.awaitReady();
    }

    @Test
    void recipeForARestartEndsWhenAllPodsAreNewAndReady(Installation installed) {
        Store cart = installed.cart();
        Map<String, String> before = cart.restarts();

        installed.shop().script(Readme.recipe("Restart and upgrade"));

        assertThat(cart.restarts().values()).doesNotContainAnyElementsOf(before.values());
        assertThat(before.keySet()).allMatch(cart::isReady);
    }

    @Test
    void storeServesWithoutItsOperatorAndANewOperatorRestartsNoPod(Installation installed) {
        Store cart = installed.cart();
        Map<String, String> before = cart.restarts();

        installed.operator().run("scale", "deployment/stator-operator", "--replicas=0");
        installed
                .operator()
                .run("wait", "pods", "-l", "app.kubernetes.io/component=operator", "--for=delete", "--timeout=60s");
        cart.client().put("alone", "still here");
        String alone = cart.client().get("alone");
        installed.operator().run("scale", "deployment/stator-operator", "--replicas=1");
        installed.operator().run("rollout", "status", "deployment/stator-operator", "--timeout=120s");
        String operator = leader(installed);
        Awaitility.await("a new leading operator")
                .atMost(BACK_MAX)
                .until(() -> !leader(installed).equals(operator) || isLeading(installed));

        assertThat(alone).isEqualTo("still here");
        cart.awaitReady();
        assertThat(cart.restarts()).isEqualTo(before);
    }

    private static String leader(Installation installed) {
        return installed
                .operator()
                .jsonIfThere("lease/stator-operator")
                .map(lease -> lease.at("/spec/holderIdentity").asText())
                .orElse("");
    }

    private static boolean isLeading(Installation installed) {
        return installed.operator().list("pods", "-l", "app.kubernetes.io/component=operator").stream()
                .anyMatch(pod ->
                        leader(installed).contains(pod.at("/metadata/name").asText()));
    }

    private static void awaitAnother(Store store, String pod, String before) {
        Awaitility.await("replacement of " + pod)
                .atMost(BACK_MAX)
                .until(() -> store.isReady(pod) && !store.life(pod).equals(before));
    }
}
