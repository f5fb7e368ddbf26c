package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.e2e.SeaweedFs;
import dev.stator.testkit.Eventually;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * Follows docs/operate/BACKUP.md: backs up a store under writes, loses its namespace, and restores it. The long
 * drill adds a quota, a sidecar, wrong credentials and a damaged part, and gives the running nodes other rebalance
 * settings.
 */
@OnKubernetes
@EnabledIf(value = SeaweedFs.IS_INSTALLED, disabledReason = SeaweedFs.MISSING)
class BackupDrillIT {
    private static final int ORDERS = 100;
    private static final String SET_UP = "Set up backups";
    private static final String RESTORE = "Restore into a new store";
    private static final String COMMAND = "List and verify backups";
    private static final String CONTAINERS = "/spec/jobTemplate/spec/template/spec/containers";

    /** A schedule with a rare date, so that only the test begins backups. */
    private static final String BACKUP =
            Manual.BACKUP.section(SET_UP).block("yaml").replace("0 3 * * *", "0 3 29 2 *");

    /** A container that runs until its pod is deleted, as the proxy of a mesh does. */
    private static final String SIDECAR = """
            {"spec": {"backup": {"template": {"patch": {"spec": {"terminationGracePeriodSeconds": 1, "containers": [{
              "name": "proxy", "image": "%s", "command": ["sleep", "3600"], "resources": {"limits": {"cpu": "50m"}},
              "securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}}}]}}}}}}
            """;

    private static final String ORIGINAL = manifest(3, 3, 32, BACKUP);
    private static final String OTHER_SHAPE =
            manifest(2, 1, 16, Manual.RESTORE.section(RESTORE).block("yaml") + BACKUP);

    @AfterEach
    void removeNamespaces(Installation installed) {
        installed.deleteNamespaces("before", "after", "bucket", "lost", "rescue", "objects");
    }

    @Test
    void everyAcknowledgedKeyReturnsInAStoreOfAnotherShape(Installation installed) {
        Kubectl before = installed.openNamespace("before");
        KubernetesStore original = KubernetesStore.applied(before, ORIGINAL, installed.clientImage());
        installed.machine().load(Images.command());
        Bucket bucket = Bucket.start(installed, "bucket");
        bucket.writeSecret(before, Bucket.SECRET_KEY);
        original.awaitReady();
        before.awaitObject("cronjob/cart-backup");

        Load load = Load.paced(original.client(), "drill");
        Load.Result acknowledged = load.awaitMore();
        follow(before, Manual.BACKUP.section("Back up now").block("bash"));
        load.stop();
        original.awaitCondition("BackedUp", "status", "True");
        installed.deleteNamespaces("before");

        Kubectl after = installed.openNamespace("after");
        bucket.writeSecret(after, Bucket.SECRET_KEY);
        KubernetesStore restored = KubernetesStore.applied(after, OTHER_SHAPE, installed.clientImage());
        assertThat(follow(after, Manual.RESTORE.section(RESTORE).block("bash"))).contains("Succeeded");
        restored.awaitReady();
        load.assertReadable(acknowledged, restored.client());
    }

    @Test
    @Tag("long")
    void everyAcknowledgedKeyReturnsInAStoreOfAnotherShapeAndAShortPartKeepsReadyFalse(Installation installed) {
        Kubectl lost = installed.openNamespace("lost");
        KubernetesStore original = KubernetesStore.applied(lost, ORIGINAL, installed.clientImage());
        installed.machine().load(Images.command());
        Bucket bucket = Bucket.start(installed, "objects");
        original.awaitReady();
        original.client().putAll(orders());
        Map<String, KubernetesStore.Start> starts = original.starts();
        follow(lost, Manual.SCALING.section("Background work").block("bash"));
        lost.run("create", "quota", "processors", "--hard=limits.cpu=20");
        lost.run("patch", "kvs/cart", "--type=merge", "-p", SIDECAR.formatted(installed.clientImage()));
        await(lost, "cronjob/cart-backup", CONTAINERS + "/1/name", "proxy");
        wrongCredentialsShowInTheStatus(original, bucket);
        String unfinished = jobThatIsEndedLeavesItsBackupToTheNext(lost);

        bucket.writeSecret(lost, Bucket.SECRET_KEY);
        Load load = Load.paced(original.client(), "drill");
        Load.Result acknowledged = load.awaitMore();
        follow(lost, Manual.BACKUP.section("Back up now").block("bash"));
        load.stop();
        String name = await(lost, "/status/backup/lastSuccess/name", unfinished);
        original.awaitCondition("BackedUp", "status", "True");
        original.awaitEvents("SidecarStopped");
        original.patch("{backup: {template: null}}");
        Eventually.inKubernetes("the CronJob without a sidecar")
                .until(() -> lost.json("cronjob/cart-backup").at(CONTAINERS).size() == 1);
        assertThat(follow(lost, String.join("", Manual.BACKUP.section(COMMAND).blocks("bash"))))
                .contains(name, "checksums");
        Eventually.byKubectl("the rebalance settings")
                .until(() -> lost.run("logs", "cart-std-0").contains("maxConcurrentTransfers=8 targetP99Millis=500"));
        assertThat(original.starts()).containsAllEntriesOf(starts);
        installed.deleteNamespaces("lost");

        Kubectl rescue = installed.openNamespace("rescue");
        bucket.writeSecret(rescue, Bucket.SECRET_KEY);
        shortPartKeepsReadyFalseUntilItIsRepaired(rescue, bucket, "cart/" + name);
        KubernetesStore restored = KubernetesStore.ready(rescue, OTHER_SHAPE, installed.clientImage());
        load.assertReadable(acknowledged, restored.client());
        assertThat(restored.client().getAll("orders/[1-" + ORDERS + "]"))
                .isEqualTo(Collections.nCopies(ORDERS, new ClientPod.Answer(200, "tea")));
        assertThat(rescue.run("logs", "job/cart-restore")).contains("restoring " + name);
        deletedKeyReturnsByItsPrefix(rescue, restored.client());
    }

    private static Map<String, String> orders() {
        return IntStream.rangeClosed(1, ORDERS).boxed().collect(Collectors.toMap(key -> "orders/" + key, key -> "tea"));
    }

    private static void wrongCredentialsShowInTheStatus(KubernetesStore store, Bucket bucket) {
        Kubectl kubectl = store.kubectl();
        kubectl.run("create", "job", "--from=cronjob/cart-backup", "refused");
        await(kubectl, "/status/backup/lastFailure/message", "secret \"s3\" not found");

        bucket.writeSecret(kubectl, "wrong");
        await(kubectl, "/status/backup/lastFailure/message", "refuses the credentials");

        store.awaitReady(); // failed backups do not change this condition
        await(kubectl, "job/refused", "/metadata/annotations/stator.dev~1retried", "refuses the credentials");
        Eventually.inKubernetes("a counted attempt")
                .until(() -> kubectl.json("job/refused").at("/status/failed").asInt() > 0);
    }

    /** Returns the name of the backup. */
    private static String jobThatIsEndedLeavesItsBackupToTheNext(Kubectl kubectl) {
        kubectl.run("patch", "job/refused", "-p", "{\"spec\": {\"activeDeadlineSeconds\": 1}}");
        String name = await(kubectl, "/status/backup/unfinished/name", "refused-");
        await(kubectl, "/status/backup/lastFailure/message", "DeadlineExceeded");
        kubectl.run("delete", "job/refused", "secret/s3");
        return await(kubectl, "cronjob/cart-backup", CONTAINERS + "/0/args/4", name);
    }

    private static void deletedKeyReturnsByItsPrefix(Kubectl kubectl, ClientPod client) {
        client.delete("orders/1");

        follow(
                kubectl,
                Manual.BACKUP.section(COMMAND).block("bash")
                        + Manual.RESTORE
                                .section("Restore a prefix into a running store")
                                .block("bash"));

        assertThat(client.get("orders/1")).isEqualTo("tea");
    }

    private static void shortPartKeepsReadyFalseUntilItIsRepaired(Kubectl kubectl, Bucket bucket, String folder) {
        String part = bucket.cutPartShort(folder);

        kubectl.apply(OTHER_SHAPE);
        await(kubectl, "/status/restore/message", part);

        JsonNode ready = KubernetesStore.condition(kubectl.json("kvs/cart"), "Ready");
        assertThat(ready.path("status").asText()).isEqualTo("False");
        assertThat(ready.path("reason").asText()).isEqualTo("RestoreFailed");
        assertThat(ready.path("message").asText()).contains(part).doesNotContain("--share");

        bucket.repair(folder, part);
        kubectl.run("delete", "job/cart-restore");

        assertThat(follow(kubectl, Manual.RESTORE.section(RESTORE).block("bash")))
                .contains("Succeeded");
    }

    private static String manifest(int nodes, int factor, int partitions, String fields) {
        int quorum = factor / 2 + 1;
        return """
                apiVersion: stator.dev/v1alpha1
                kind: KeyValueStore
                metadata: {name: cart}
                spec:
                  nodePools:
                  - {name: std, replicas: %d, resources: {limits: {cpu: 2}, requests: {cpu: 25m}}, template: {%5$s}}
                  replication: {factor: %d, readQuorum: %3$d, writeQuorum: %3$d}
                  partitions: %4$d
                  networkPolicy:
                    clients: [{podSelector: {matchExpressions: [{key: job-name, operator: DoesNotExist}]}}]
                """.formatted(nodes, factor, quorum, partitions, KubernetesStore.QUICK_START) + fields.indent(2);
    }

    /** Runs commands of the page. */
    private static String follow(Kubectl kubectl, String script) {
        try {
            return kubectl.script(script);
        } catch (AssertionError e) {
            throw new AssertionError(
                    kubectl.attempt("describe", "kvs,jobs,pods").out(), e);
        }
    }

    /** Waits until a field of the store has these words, and returns it. */
    private static String await(Kubectl kubectl, String field, String words) {
        return await(kubectl, "kvs/cart", field, words);
    }

    private static String await(Kubectl kubectl, String object, String field, String words) {
        JsonNode found = Eventually.inKubernetes(field + " with " + words)
                .until(
                        () -> kubectl.json(object),
                        json -> json.at(field).asText().contains(words));
        return found.at(field).asText();
    }
}
