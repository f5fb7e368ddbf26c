package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.Eventually;
import dev.stator.testkit.ManualPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Runs the tour's section on Kubernetes, command by command, in the namespace {@code shop}. */
@OnKubernetes
@ResourceLock(Installation.README_STORE)
class TourIT {
    private static final Path ROOT = Path.of("..");

    @Test
    void everyCommandOfTheTourWorks(Installation installed) throws IOException {
        installed.cart().client();
        String install = "operator/target/install.yaml";
        installed.machine().write(install, Files.readString(ROOT.resolve(install)));
        installed.machine().write("docs/examples/client.yaml", Manual.clientManifest(installed.clientImage()));
        installed.machine().write("cart.yaml", Manual.manifest());
        List<String> before = operatorPods(installed);
        StringBuilder script = new StringBuilder("set -eu\n")
                .append("kubectl config view --raw >readme.config; export KUBECONFIG=readme.config\n")
                .append("kubectl config set-context --current --namespace=shop\n");
        List<String> commands = ManualPage.of("start/TOUR.md")
                .section("On Kubernetes")
                .block("bash")
                .lines()
                .toList();
        for (String command : commands) {
            script.append(command).append('\n');
        }

        // The tour's curl does not repeat a request that an overloaded node refuses.
        Output output = Eventually.byKubectl("requests that are not refused")
                .until(
                        () -> installed.machine().run(List.of("sh", "-c", script.toString())),
                        result -> !result.out().contains("stator.dev/problems/"));

        assertThat(commands).hasSizeBetween(5, 7);
        assertThat(output.orFail()).contains("cart").endsWith("milk");
        assertThat(operatorPods(installed))
                .as("install.yaml replaces no operator pod")
                .isEqualTo(before);
    }

    private static List<String> operatorPods(Installation installed) {
        return installed.operatorPods().stream()
                .map(pod -> pod.at("/metadata/uid").asText())
                .toList();
    }
}
