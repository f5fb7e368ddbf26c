package dev.stator.e2e.k8s;

import dev.stator.e2e.Shell;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs the program {@code helm} of this machine, with charts that it writes into a directory. */
final class RealHelm {
    private static final String CHART = "apiVersion: v2\nname: %s\nversion: 1.0.0\n";

    private final Path directory;
    private final Shell shell;

    RealHelm(Machine machine, Path directory) throws IOException {
        this.directory = directory;
        this.shell = shell(machine, directory);
    }

    /**
     * Returns a shell whose {@code helm} and {@code kubectl} use this cluster, and keep their files in the directory.
     */
    static Shell shell(Machine machine, Path directory) throws IOException {
        Shell shell = new Shell(directory);
        shell.set(
                "KUBECONFIG",
                Files.writeString(directory.resolve("kubeconfig"), machine.kubeConfig())
                        .toString());
        List.of("HELM_CACHE_HOME", "HELM_CONFIG_HOME", "HELM_DATA_HOME", "KUBECACHEDIR")
                .forEach(variable ->
                        shell.set(variable, directory.resolve("home").toString()));
        return shell;
    }

    /** Installs the operator as docs/operate/PLATFORM.md says, and waits for it. */
    void installAsDependency(String values) throws IOException {
        Path parent = Files.createDirectories(directory.resolve("platform"));
        Files.writeString(
                parent.resolve("Chart.yaml"),
                CHART.formatted("platform")
                        + Manual.PLATFORM
                                .section("Install the chart as a dependency")
                                .block("yaml"));
        Files.writeString(parent.resolve("values.yaml"), "stator: " + values);
        run("cp -r " + Path.of("..", "charts", "stator").toAbsolutePath() + " stator && helm dependency build platform")
                .orFail();
        install("platform", Installation.OPERATOR_NAMESPACE, Eventually.KUBERNETES_GUARD_SECONDS)
                .orFail();
    }

    /** Installs or upgrades a chart with this one manifest, and waits for it. */
    Shell.Result apply(Kubectl kubectl, String manifest, int seconds) throws IOException {
        Path templates = Files.createDirectories(directory.resolve("store/templates"));
        Files.writeString(templates.resolveSibling("Chart.yaml"), CHART.formatted("store"));
        Files.writeString(templates.resolve("store.yaml"), manifest);
        return install("store", kubectl.namespace(), seconds);
    }

    private Shell.Result install(String chart, String namespace, int seconds) {
        return run("helm upgrade --install %s %1$s -n %s --wait --timeout %ds".formatted(chart, namespace, seconds));
    }

    private Shell.Result run(String script) {
        return shell.run(List.of("sh", "-ec", script), 2 * Eventually.KUBERNETES_GUARD_SECONDS);
    }
}
