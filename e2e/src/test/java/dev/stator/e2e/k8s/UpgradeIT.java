package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.e2e.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a store that the operator and the nodes of the first release made. */
@Tag("long")
@OnKubernetes
class UpgradeIT {
    private static final Duration UPGRADE_MAX = Duration.ofMinutes(5);

    @Test
    void storeOfTheFirstReleaseServesDuringItsUpgradeAndLosesNothing(@TempDir Path checkout)
            throws IOException, InterruptedException {
        Release.FIRST.checkOut(checkout);
        try (Installation installed = Installation.open(
                K3sMachine.start(), () -> Images.built(checkout), checkout.resolve("charts/stator"), "released")) {
            Store cart = installed.cart();
            Load load = Load.start(cart.client(), "upgrade");

            installed.upgrade();
            Awaitility.await("pods of the new version")
                    .atMost(UPGRADE_MAX)
                    .until(() -> installed.shop().list("pods", "-l", "app.kubernetes.io/instance=cart").stream()
                            .noneMatch(UpgradeIT::isReleased));
            cart.awaitReady(UPGRADE_MAX);
            load.awaitMore(20);
            Load.Result result = load.stop();

            System.out.println("measured: " + result + " during the upgrade from " + Release.FIRST.commit());
            assertThat(result.failed()).isZero();
            assertThat(load.keysReadBack(result)).isEqualTo(result.puts());
        }
    }

    private static boolean isReleased(JsonNode pod) {
        return pod.at("/spec/containers/0/image").asText().endsWith(":released");
    }
}
