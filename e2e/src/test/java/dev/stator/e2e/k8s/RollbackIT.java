package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** A node's disk loses the last writes, and a human accepts the loss (FAILURES 5, PROTOCOL rule 20). */
@OnKubernetes
class RollbackIT {
    private static final String ANNOTATION = "stator.dev/accept-rollback";
    private static final Duration SEEN_MAX = Duration.ofSeconds(60);
    private static final int KEYS = 5;

    @Test
    void nodeInQuarantineIsReportedAndServesAgainAfterAHumanAcceptsTheLoss(Installation installed) {
        Store cart = installed.cart();
        Kubectl kubectl = installed.shop();
        String pod = cart.pods().get(1);
        putAll(cart, "first");

        annotate(kubectl, pod);
        Awaitility.await("an event that the node is not quarantined")
                .atMost(SEEN_MAX)
                .until(() -> isAnnotationGone(cart)
                        && hasEvent(kubectl, "RollbackNotAccepted", pod + " is not quarantined"));
        assertThat(cart.isReady(pod)).isTrue();

        kubectl.run("exec", pod, "--", "sh", "-c", "rm /data/db/*.log");
        kubectl.run("delete", "pod", pod, "--force", "--grace-period=0");
        Awaitility.await("reason StoreInDoubt").atMost(SEEN_MAX).until(() -> cart.condition("Degraded", "reason")
                .equals("StoreInDoubt"));
        assertThat(cart.condition("Degraded", "message"))
                .contains(pod + " is quarantined", "kubectl delete pvc data-" + pod);
        assertThat(cart.isReady(pod)).isFalse();
        assertThat(hasEvent(kubectl, "StoreInDoubt", pod + " is quarantined")).isTrue();
        putAll(cart, "second");
        String quarantine = cart.life(pod); // the container may have started more than once

        annotate(kubectl, pod);
        Awaitility.await("readiness of the node")
                .atMost(SEEN_MAX)
                .until(() -> cart.isReady(pod)
                        && cart.condition("Degraded", "status").equals("False"));

        assertThat(isAnnotationGone(cart)).isTrue();
        assertThat(hasEvent(kubectl, "RollbackAccepted", pod)).isTrue();
        assertThat(cart.life(pod))
                .as("one more restart; the log before it: %s", kubectl.run("logs", pod, "--previous", "--tail=8"))
                .isEqualTo(Store.later(quarantine, 1));
        assertThat(kubectl.run("exec", pod, "--", "ls", "/data"))
                .contains("synced")
                .doesNotContain("accept-rollback");
        cart.awaitReady();
        Awaitility.await("equal copies").atMost(SEEN_MAX).until(() -> cart.condition("FullyReplicated", "status")
                .equals("True"));
        for (int i = 0; i < KEYS; i++) {
            assertThat(cart.client().get("rolled-" + i)).isEqualTo("second");
        }
    }

    private static void putAll(Store store, String value) {
        for (int i = 0; i < KEYS; i++) {
            store.client().put("rolled-" + i, value);
        }
    }

    private static void annotate(Kubectl kubectl, String pod) {
        kubectl.run("annotate", "kvs", "cart", ANNOTATION + "=" + pod);
    }

    private static boolean isAnnotationGone(Store store) {
        return !store.resource().at("/metadata/annotations").has(ANNOTATION);
    }

    private static boolean hasEvent(Kubectl kubectl, String reason, String part) {
        List<JsonNode> events = kubectl.list("events", "--field-selector", "reason=" + reason);
        return events.stream().anyMatch(event -> event.path("message").asText().contains(part));
    }
}
