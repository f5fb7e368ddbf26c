package dev.stator.e2e.k8s;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.e2e.Release;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Upgrades a store that the operator and the nodes of the first release made. */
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

    private static boolean isReleased(JsonNode pod) {
        return pod.at("/spec/containers/0/image").asText().endsWith(":released");
    }
}
