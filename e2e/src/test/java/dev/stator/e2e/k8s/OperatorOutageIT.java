package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.Eventually;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Stops the operator, which all other tests need. */
@OnKubernetes
@Isolated
class OperatorOutageIT {

    @Test
    void storeServesWithoutItsOperatorAndANewOperatorRestartsNoPod(Installation installed) {
        KubernetesStore cart = installed.cart();
        Kubectl operator = installed.operator();
        Map<String, KubernetesStore.Start> before = cart.starts();

        operator.run("scale", "deployment/stator-operator", "--replicas=0");
        Eventually.inKubernetes("the end of the operator")
                .until(() -> installed.operatorPods().isEmpty());
        cart.client().put("alone", "still here");
        String alone = cart.client().get("alone");
        cart.kubectl().run("delete", "poddisruptionbudget/cart"); // its return shows that the new operator has acted
        operator.run("scale", "deployment/stator-operator", "--replicas=1");
        operator.run("rollout", "status", "deployment/stator-operator", Kubectl.TIMEOUT);
        String pod = installed.operatorPods().get(0).at("/metadata/name").asText();
        Eventually.inKubernetes("a new leading operator")
                .until(() -> operator.json("lease/stator-operator")
                        .at("/spec/holderIdentity")
                        .asText()
                        .contains(pod));
        cart.kubectl().awaitObject("poddisruptionbudget/cart");

        assertThat(alone).isEqualTo("still here");
        cart.awaitReady();
        assertThat(cart.starts()).isEqualTo(before);
    }
}
