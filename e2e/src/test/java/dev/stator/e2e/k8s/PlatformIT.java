package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.e2e.Shell;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Follows docs/operate/PLATFORM.md in a cluster whose operator and stores are under the {@link CompanyPolicies}. */
@Tag("long")
@OnKubernetes
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
@SuppressWarnings("NullAway.Init")
class PlatformIT {
    private static final int WAIT_SECONDS = Eventually.KUBERNETES_GUARD_SECONDS;
    private static final String PRODUCTION =
            Production.forOneSmallHost().replace("replicas: 6", "replicas: 3").replace("1024", "64");
    private static final String ONE_NODE = PRODUCTION
            .replace("replicas: 3", "replicas: 1")
            .replace("factor: 3, readQuorum: 2, writeQuorum: 2", "factor: 1, readQuorum: 1, writeQuorum: 1");

    private Installation installed;
    private CompanyPolicies company;
    private RealHelm helm;

    @BeforeAll
    void installUnderThePolicies(@TempDir Path directory) throws IOException {
        installed = Installation.withoutOperator(K3sMachine.start());
        company = CompanyPolicies.start(installed, "stator-operator:" + Installation.FIRST_VERSION, directory);
        company.openNamespace(Installation.OPERATOR_NAMESPACE)
                .apply(Manual.PLATFORM
                        .section("Namespaces that deny all connections")
                        .block("yaml"));
        helm = new RealHelm(installed.machine(), directory);
        helm.installAsDependency("{enabled: true, commonLabels: {team: platform}}");
        installed.operator().script("""
                kubectl set env deployment/stator-operator -c operator HTTPS_PROXY=http://proxy.test \
                  'NO_PROXY=*.corp.test,10.0.0.0/8'
                kubectl rollout status deployment/stator-operator --timeout=0
                """);
    }

    @AfterEach
    void deleteStores() {
        installed.deleteNamespaces("eu", "rescue", "us", "bucket", "helm", "again", "refused", "user");
    }

    @AfterAll
    void stopCluster() {
        if (installed != null) {
            installed.close();
        }
    }

    @Test
    void storeIsScaledRestartedMovedBackedUpRestoredAndLinkedUnderLoad() throws IOException {
        installed.machine().load(Images.command());
        Bucket bucket = Bucket.start(installed, "bucket");
        Kubectl eu = company.openNamespace("eu");
        bucket.writeSecret(eu, Bucket.SECRET_KEY);
        helm.apply(eu, PRODUCTION, WAIT_SECONDS).orFail();
        assertThat(KubernetesStore.condition(eu.json("kvs/cart"), "Ready")
                        .path("status")
                        .asText())
                .isEqualTo("True");
        KubernetesStore store = KubernetesStore.applied(eu, "", installed.clientImage());
        Load load = Load.paced(store.client(), "company");

        Map<String, KubernetesStore.Start> starts = store.starts();
        helm.apply(eu, PRODUCTION.replace("replicas: 3", "replicas: 4"), WAIT_SECONDS)
                .orFail();
        assertThat(store.starts()).hasSize(4).containsAllEntriesOf(starts);

        eu.run("annotate", "kvs/cart", "stator.dev/restart=now");
        store.await(
                "the restart",
                resource -> resource.at("/status/restarted").asText().equals("now"));
        assertThat(store.starts().values()).doesNotContainAnyElementsOf(starts.values());

        leavingPoolKeepsItsPods(store);

        Load.Result backedUp = load.awaitMore();
        eu.script(Manual.BACKUP.section("Back up now").block("bash"));
        Kubectl rescue = company.openNamespace("rescue");
        bucket.writeSecret(rescue, Bucket.SECRET_KEY);
        KubernetesStore restored = KubernetesStore.ready(
                rescue,
                ONE_NODE + "  restoreFrom: {source: s3://backups/cart, secretName: s3}\n",
                installed.clientImage());
        load.assertReadable(backedUp, restored.client());
        installed.deleteNamespaces("rescue");

        String withoutBackup = ONE_NODE.replaceFirst("(?s)  backup:.*keep: 7\n", "");
        KubernetesStore linked =
                KubernetesStore.ready(company.openNamespace("us"), withoutBackup, installed.clientImage());
        RegionsIT.link(store, linked);
        Load.Result written = load.stop();
        load.assertReadable(written, store.client());
        Eventually.byKubectl("the writes in the linked store")
                .untilAsserted(() -> load.assertReadable(written, linked.client()));
    }

    private void leavingPoolKeepsItsPods(KubernetesStore store) throws IOException {
        Kubectl kubectl = store.kubectl();
        Map<String, KubernetesStore.Start> starts = store.starts();
        String moved = PRODUCTION.replace("name: std", "name: gen2");

        assertThat(helm.apply(kubectl, moved + "  rebalance: {mode: Manual}\n", 10)
                        .exit())
                .isNotZero();
        store.awaitCondition("Progressing", "reason", "ApprovalNeeded");
        assertThat(store.starts()).containsAllEntriesOf(starts);

        helm.apply(kubectl, moved, WAIT_SECONDS).orFail();
        assertThat(store.pods()).containsExactly("cart-gen2-0", "cart-gen2-1", "cart-gen2-2");
    }

    @Test
    void helmWaitsInVainForAStoreThatCannotStartAndTheStatusSaysWhy() throws IOException {
        Kubectl kubectl = company.openNamespace("helm");
        String failing = "patch: {spec: {initContainers: [{name: setup, image: '" + installed.clientImage()
                + "', command: [sh, -c, 'echo no iptables; exit 1'], terminationMessagePolicy: FallbackToLogsOnError,"
                + " securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}}";

        Shell.Result install = helm.apply(kubectl, ONE_NODE.replace(KubernetesStore.QUICK_START, failing), 20);

        assertThat(install.exit()).isNotZero();
        assertThat(install.err()).contains("KeyValueStore");
        awaitReadyMessage(kubectl, "its init container setup fails: Error: no iptables");
    }

    @Test
    void storeServesAgainAfterEachForcedReplacement() {
        Kubectl kubectl = company.openNamespace("again");
        KubernetesStore store = KubernetesStore.ready(kubectl, ONE_NODE, installed.clientImage());
        store.client().put("breakfast", "milk");

        for (int round = 0; round < 3; round++) {
            kubectl.attemptWith("replace", ONE_NODE, "--force").orFail();
            store.awaitReady();
        }

        assertThat(store.client().get("breakfast")).isEqualTo("milk");
    }

    @Test
    void podStaysIfPodSecurityWouldRefuseItsSuccessor() {
        Kubectl kubectl = company.openNamespace("refused");
        KubernetesStore store = KubernetesStore.withoutClient(kubectl, ONE_NODE);
        store.awaitReady();
        Map<String, KubernetesStore.Start> starts = store.starts();
        kubectl.script(Manual.PLATFORM.section("Check pods before a restart").block("bash"));

        store.editPool("template/patch", "{\"spec\": {\"hostPID\": true}}");
        store.awaitMessage("Degraded", "RefusedByKubernetes", "violates PodSecurity");
        assertThat(store.starts()).isEqualTo(starts);

        store.editPool("template/patch", "{\"spec\": {\"dnsPolicy\": \"ClusterFirst\"}}");
        store.awaitReplacement("cart-std-0", starts);
        kubectl.run("delete", "clusterrole,clusterrolebinding", "stator-dry-runs");
    }

    @Test
    void statusNamesAnotherUserAndAMissingDisk() {
        Kubectl kubectl = company.openNamespace("user");
        KubernetesStore store = KubernetesStore.withoutClient(kubectl, ONE_NODE);
        store.awaitReady();

        store.editPool("template/securityContext", "{\"runAsUser\": 2000, \"runAsGroup\": 2000}");
        awaitReadyMessage(kubectl, "may not write /data/lock, which belongs to user");

        store.patch("{stopped: true}");
        store.awaitCondition("Ready", "reason", "Stopped");
        assertThat(kubectl.jsonIfThere("poddisruptionbudget/cart")).isEmpty();
        kubectl.script("""
                disk=$(kubectl get pvc data-cart-std-0 -o jsonpath={.spec.volumeName})
                kubectl get pv $disk -o yaml | sed 's/hostPath:/local:/; /type: Directory/d
                  s#path: /.*#path: /reimaged#; /resourceVersion:/d; /^  uid:/d' > reimaged.yaml
                kubectl delete pv $disk --wait=false
                kubectl patch pv $disk -p '{"metadata": {"finalizers": null}}'
                kubectl create -f reimaged.yaml
                """);
        store.patch("{stopped: false}");
        awaitReadyMessage(kubectl, "FailedMount");
    }

    @Test
    void kustomizeChangesAllThreeImages(@TempDir Path directory) throws IOException {
        List<String> files =
                Manual.PLATFORM.section("Change the images with kustomize").blocks("yaml");
        Files.copy(Path.of("..", "operator", "target", "install.yaml"), directory.resolve("install.yaml"));
        Files.writeString(directory.resolve("kustomization.yaml"), files.get(0));
        Files.writeString(directory.resolve("images.yaml"), files.get(1));
        List.of("install.yaml", "kustomization.yaml", "images.yaml")
                .forEach(file -> installed.machine().copy(directory.resolve(file)));

        String manifest = installed.operator().run("kustomize", ".");

        assertThat(manifest)
                .contains("image: team/stator-operator:", "value: team/stator-node:", "value: team/stator-cli:");
    }

    private static void awaitReadyMessage(Kubectl kubectl, String words) {
        Eventually.inKubernetes("the message '" + words + "'").untilAsserted(() -> {
            JsonNode ready = KubernetesStore.condition(kubectl.json("kvs/cart"), "Ready");
            assertThat(ready.path("message").asText()).contains(words);
        });
    }
}
