package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.e2e.Release;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Upgrades stores that the operator and the nodes of a release made. */
@Tag("long")
@Tag("alone")
@OnKubernetes
@Isolated
class UpgradeIT {
    @Test
    void upgradeOfTheFirstReleaseAcknowledgesEachPutWithinTenAttemptsAndLosesNothing(@TempDir Path checkout)
            throws IOException, InterruptedException {
        Release.FIRST.checkOut(checkout);
        try (Installation installed = Installation.open(
                K3sMachine.start(), () -> Images.built(checkout), checkout.resolve("charts/stator"), "released")) {
            KubernetesStore cart = installed.cart();
            Load load = Load.unpaced(cart.client(), "upgrade");

            installed.upgrade();
            Eventually.inKubernetes("pods of the new version")
                    .until(() -> cart.objects("pod").stream().noneMatch(UpgradeIT::isReleased));
            cart.awaitReady();
            load.awaitMore();
            Load.Result result = load.stop();

            load.assertReadable(result, cart.client());
        }
    }

    @Test
    void upgradeOfTheLastReleaseRestartsEachPodOnce(@TempDir Path checkout) {
        Release.LAST.checkOut(checkout);

        try (Installation installed = Installation.open(
                K3sMachine.start(), () -> Images.built(checkout), checkout.resolve("charts/stator"), "released")) {
            KubernetesStore cart = installed.smallStore();
            Set<String> pods = new HashSet<>();

            installed.upgrade();
            Eventually.inKubernetes("pods of the new version").until(() -> {
                List<JsonNode> now = cart.objects("pod");
                now.forEach(pod -> pods.add(pod.at("/metadata/uid").asText()));
                return now.size() == 3 && now.stream().noneMatch(UpgradeIT::isReleased);
            });
            cart.awaitReady();
            cart.starts().values().forEach(start -> pods.add(start.podUid()));

            assertThat(pods).as("three old pods and three new ones").hasSize(6);
            assertThat(cart.kubectl()
                            .run("get", "controllerrevisions", "-o", "name")
                            .lines())
                    .as("templates")
                    .hasSize(2);
        }
    }

    private static boolean isReleased(JsonNode pod) {
        return pod.at("/spec/containers/0/image").asText().endsWith(":released");
    }
}
