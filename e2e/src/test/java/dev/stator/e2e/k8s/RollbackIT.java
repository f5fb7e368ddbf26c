package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.Eventually;
import java.util.Collections;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A node's disk loses the last writes, and a human accepts the loss (FAILURES 5, PROTOCOL rule 20). */
@Tag("long")
@OnKubernetes
@ResourceLock(Installation.SMALL_STORE)
class RollbackIT {
    private static final String ANNOTATION = "stator.dev/accept-rollback";
    private static final String POD = "cart-std-1";
    private static final int KEYS = 5;

    @Test
    void quarantinedNodeIsReportedAndServesAgainAfterAHumanAcceptsTheLoss(Installation installed) {
        KubernetesStore cart = installed.smallStore();
        Kubectl kubectl = cart.kubectl();
        putAll(cart, "first");

        acceptRollback(cart);
        cart.awaitEvent("RollbackNotAccepted", POD + " is not quarantined");
        assertThat(cart.isReady(POD)).isTrue();

        kubectl.run("exec", POD, "--", "sh", "-c", "rm /data/db/*.log");
        kubectl.run("delete", "pod", POD, "--force", "--grace-period=0");
        assertThat(cart.awaitMessage("Degraded", "StoreInDoubt", "kubectl delete pvc data-" + POD))
                .contains(POD + " is quarantined");
        assertThat(cart.isReady(POD)).isFalse();
        cart.awaitEvent("StoreInDoubt", POD + " is quarantined");
        putAll(cart, "second");
        KubernetesStore.Start quarantined = cart.start(POD); // the container may have started more than once

        acceptRollback(cart);
        Eventually.inKubernetes("readiness of the node").until(() -> cart.isReady(POD));
        cart.awaitCondition("Degraded", "status", "False");

        cart.awaitEvent("RollbackAccepted", POD);
        assertThat(cart.start(POD))
                .as(() -> "one more restart; the log before it: " + kubectl.run("logs", POD, "--previous", "--tail=8"))
                .isEqualTo(quarantined.next());
        assertThat(kubectl.run("exec", POD, "--", "ls", "/data"))
                .contains("synced")
                .doesNotContain("accept-rollback");
        cart.awaitReady();
        cart.awaitCondition("FullyReplicated", "status", "True");
        assertThat(cart.client().getAll("rolled-[1-" + KEYS + "]"))
                .isEqualTo(Collections.nCopies(KEYS, new ClientPod.Answer(200, "second")));
    }

    private static void putAll(KubernetesStore cart, String value) {
        cart.client()
                .putAll(IntStream.rangeClosed(1, KEYS)
                        .boxed()
                        .collect(Collectors.toMap(key -> "rolled-" + key, key -> value)));
    }

    /** Sets the annotation, and waits until the operator has removed it. */
    private static void acceptRollback(KubernetesStore cart) {
        cart.kubectl().run("annotate", "kvs/cart", ANNOTATION + "=" + POD);
        cart.await(
                "removal of the annotation",
                resource -> !resource.at("/metadata/annotations").has(ANNOTATION));
    }
}
