package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.e2e.ReleaseFiles;
import dev.stator.e2e.Shell;
import dev.stator.testkit.Eventually;
import dev.stator.testkit.ManualPage;
import dev.stator.testkit.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/operate/INSTALL.md with the files of {@code ./release}, in a cluster that has no image of Stator. Its
 * registry runs on the loopback of the cluster's host, so the first step runs there too. The first commands of the
 * pages on monitoring, upgrades and scaling follow.
 */
@Tag("long")
@OnKubernetes
class InstallIT {
    private static final ManualPage PAGE = ManualPage.of("operate/INSTALL.md");
    private static final String REGISTRY = "127.0.0.1:5000";

    /** Stands in for a CRD of the Prometheus Operator. */
    private static final String DEFINITION = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: %2$s.monitoring.coreos.com}
            spec:
              group: monitoring.coreos.com
              scope: Namespaced
              names: {kind: %1$s, plural: %2$s}
              versions:
              - name: v1
                served: true
                storage: true
                schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
            """;

    @Test
    void pageLeadsToAStoreWithAlertsAndABackup(@TempDir Path directory) throws IOException {
        ReleaseFiles release = ReleaseFiles.built();
        try (Installation cluster = Installation.withoutImages(K3sMachine.start())) {
            Kubectl shop = cluster.openNamespace("shop");
            shop.apply(DEFINITION.formatted("PodMonitor", "podmonitors"));
            shop.apply(DEFINITION.formatted("PrometheusRule", "prometheusrules"));
            Shell shell = shellWithFiles(directory, cluster.machine(), release);

            pushImages(cluster.machine(), release);
            follow(shell, PAGE.section("2. Install the operator"));
            Bucket.start(cluster, "bucket").writeSecret(shop, Bucket.SECRET_KEY);
            ManualPage creation = PAGE.section("3. Create a store");
            Files.writeString(directory.resolve("cart.yaml"), creation.block("yaml"));
            String table = run(shell, creation.blocks("bash").get(1));
            follow(shell, PAGE.section("4. Write a key"));
            follow(shell, PAGE.section("5. Check the backups and the alerts"));
            run(shell, ManualPage.of("operate/MONITORING.md").section("Alerts").block("bash"));
            follow(shell, ManualPage.of("operate/UPGRADES.md").section("Upgrade")); // must keep the chart's values
            Files.writeString(
                    directory.resolve("cart.yaml"), creation.block("yaml").replace("replicas: 3", "replicas: 4"));
            ManualPage scaling = Manual.SCALING.section("Change the size or the weights");
            String scaled = run(shell, scaling.block("bash"));

            assertThat(creation.block("bash"))
                    .as("the command with which the test has created the Secret")
                    .isEqualTo(Manual.BACKUP.section("Set up backups").block("bash"));
            assertThat(withoutAge(table)).endsWith(withoutAge(creation.block("text")));
            assertThat(withoutAge(scaled)).endsWith(withoutAge(scaling.block("text")));
            assertThat(cluster.operator()
                            .run("get", "podmonitors,prometheusrules", "-l", "release=prometheus", "-oyaml"))
                    .contains("kind: PodMonitor", "StatorNodeDown", "runbook_url");
        }
    }

    private static Shell shellWithFiles(Path directory, Machine machine, ReleaseFiles release) throws IOException {
        Path chart = release.file("stator-VERSION.tgz");
        Files.copy(chart, directory.resolve(chart.getFileName()));
        Files.copy(chart, directory.resolve("stator-VERSION.tgz")); // so the upgrade is to the same version
        Shell shell = RealHelm.shell(machine, directory);
        shell.set("REGISTRY", REGISTRY);
        run(shell, "kubectl config set-context --current --namespace=shop");
        return shell;
    }

    private static void pushImages(Machine machine, ReleaseFiles release) {
        machine.copy(ReleaseFiles.CRANE);
        for (String name : List.of("operator", "node", "cli")) {
            machine.copy(release.file("stator-" + name + "-VERSION-amd64.image.tar"));
        }
        String registry = """
                PATH=$PWD:$PATH
                crane registry serve --address %s >/dev/null 2>&1 </dev/null &
                for attempt in $(seq 60); do crane catalog %1$s && break; sleep 1; done
                """.formatted(REGISTRY);
        String push = PAGE.section("1. Push the images").block("bash").replaceFirst("=\\S+", "=" + REGISTRY);
        machine.run(List.of("sh", "-ec", registry + push)).orFail();
    }

    /** Runs the commands of a step, which must print the lines that it shows. */
    private static void follow(Shell shell, ManualPage step) {
        String commands = step.block("bash")
                .replace("cart 8443", "cart PORT:8443")
                .replace("localhost:8443", "localhost:PORT")
                .replace("PORT", String.valueOf(TestPorts.free()));

        assertThat(run(shell, commands).lines())
                .containsSubsequence(step.block("text").lines().toList());
    }

    private static String run(Shell shell, String commands) {
        String guarded = commands.replaceAll("--timeout=\\w+", Kubectl.TIMEOUT);
        String printed = shell.run(List.of("bash", "-ec", guarded), 2 * Eventually.KUBERNETES_GUARD_SECONDS)
                .orFail()
                .out();
        System.out.println(commands + printed);
        return printed;
    }

    private static String withoutAge(String table) {
        return table.replaceAll(" [0-9ms]+s *\n", "\n").replaceAll(" +", " ").replace(" \n", "\n");
    }
}
