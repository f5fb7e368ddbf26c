package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Follows docs/BACKUP-KUBERNETES.md: backs up a store under writes, under a quota and beside a sidecar, loses its
 * namespace, and restores it. Meanwhile the running nodes get other rebalance settings.
 */
@OnKubernetes
class BackupDrillIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String SET_UP = "Set up backups";
    private static final String RESTORE = "Restore into a new store";
    private static final String COMMAND = "List and verify backups";
    private static final String CONTAINERS = "/spec/jobTemplate/spec/template/spec/containers";

    /** A schedule with a rare date, so that only the test begins backups. */
    private static final String BACKUP = Readme.ofBackups(SET_UP).get(1).replace("0 3 * * *", "0 3 29 2 *");

    /** A container that runs until its pod is deleted, as the proxy of a mesh does. */
    private static final String SIDECAR = """
            {"spec": {"backup": {"template": {"patch": {"spec": {"terminationGracePeriodSeconds": 1, "containers": [{
              "name": "proxy", "image": "%s", "command": ["sleep", "3600"], "resources": {"limits": {"cpu": "50m"}},
              "securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}}}]}}}}}}
            """;

    private static final String ORIGINAL = manifest(3, 3, 32, BACKUP);
    private static final String OTHER_SHAPE =
            manifest(2, 1, 16, Readme.ofBackups(RESTORE).get(0) + BACKUP);

    @AfterEach
    void removeNamespaces(Installation installed) {
        installed
                .shop()
                .run("delete", "namespace", "lost", "rescue", Bucket.NAMESPACE, "--ignore-not-found", "--wait=false");
    }

    @Test
    void everyAcknowledgedKeyReturnsInAStoreOfAnotherShapeAndAShortPartKeepsReadyFalse(Installation installed) {
        Kubectl lost = installed.openNamespace("lost");
        lost.apply(ORIGINAL);
        installed.machine().load(Images.command());
        Bucket bucket = Bucket.start(installed);
        Store original = Store.applied(lost, "cart", ORIGINAL, installed.clientImage());
        original.client().put("orders/1", "tea");
        Map<String, String> lives = original.restarts();
        follow(lost, Readme.recipe("Background work"));
        lost.run("create", "quota", "processors", "--hard=limits.cpu=20");
        lost.run("patch", "kvs/cart", "--type=merge", "-p", SIDECAR.formatted(installed.clientImage()));
        await(lost, "cronjob/cart-backup", CONTAINERS + "/1/name", "proxy");
        wrongCredentialsShowInTheStatus(lost, bucket);
        String unfinished = jobThatIsEndedLeavesItsBackupToTheNext(lost);

        writeSecret(lost, bucket, Bucket.SECRET_KEY);
        Load load = Load.start(original.client(), "drill");
        load.awaitMore(100);
        Load.Result acknowledged = load.soFar();
        follow(lost, Readme.ofBackups("Back up now").get(0));
        assertThat(load.stop().failed()).isZero();
        String name = await(lost, "/status/backup/lastSuccess/name", unfinished);
        assertThat(original.condition("BackedUp", "status")).isEqualTo("True");
        assertThat(lost.run("get", "events")).contains("SidecarStopped");
        lost.run("patch", "kvs/cart", "--type=merge", "-p", "{\"spec\": {\"backup\": {\"template\": null}}}");
        Awaitility.await("the CronJob without a sidecar")
                .atMost(PATIENCE)
                .until(() -> lost.json("cronjob/cart-backup").at(CONTAINERS).size() == 1);
        assertThat(follow(lost, String.join("", Readme.ofBackups(COMMAND)))).contains(name, "checksums");
        Awaitility.await("the rebalance settings").atMost(PATIENCE).until(() -> lost.run("logs", "cart-std-0")
                .contains("maxConcurrentTransfers=8 targetP99Millis=500"));
        assertThat(original.restarts()).containsAllEntriesOf(lives);
        lost.run("delete", "namespace", "lost", "--wait=false");

        Kubectl rescue = installed.openNamespace("rescue");
        writeSecret(rescue, bucket, Bucket.SECRET_KEY);
        shortPartKeepsReadyFalseUntilItIsRepaired(rescue, bucket, "cart/" + name);
        Store restored = Store.applied(rescue, "cart", OTHER_SHAPE, installed.clientImage());
        assertThat(load.keysReadBack(acknowledged, restored.client())).isEqualTo(acknowledged.puts());
        assertThat(rescue.run("logs", "job/cart-restore")).contains("restoring " + name);
        deletedKeyReturnsByItsPrefix(rescue, restored.client());
    }

    private static void wrongCredentialsShowInTheStatus(Kubectl kubectl, Bucket bucket) {
        kubectl.run("create", "job", "--from=cronjob/cart-backup", "refused");
        await(kubectl, "/status/backup/lastFailure/message", "secret \"s3\" not found");

        writeSecret(kubectl, bucket, "wrong");
        await(kubectl, "/status/backup/lastFailure/message", "refuses the credentials");

        assertThat(Store.condition(kubectl.json("kvs/cart"), "Ready")
                        .path("status")
                        .asText())
                .isEqualTo("True");
        await(kubectl, "job/refused", "/metadata/annotations/stator.dev~1retried", "refuses the credentials");
        Awaitility.await("a counted attempt")
                .atMost(PATIENCE)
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
        client.curl("-fsS", "-X", "DELETE", client.url("orders/1")).orFail();

        follow(
                kubectl,
                Readme.ofBackups(COMMAND).get(0)
                        + Readme.ofBackups("Restore a prefix into a running store")
                                .get(0));

        assertThat(client.get("orders/1")).isEqualTo("tea");
    }

    private static void shortPartKeepsReadyFalseUntilItIsRepaired(Kubectl kubectl, Bucket bucket, String folder) {
        String part = bucket.cutPartShort(folder);

        kubectl.apply(OTHER_SHAPE);
        await(kubectl, "/status/restore/message", part);

        JsonNode ready = Store.condition(kubectl.json("kvs/cart"), "Ready");
        assertThat(ready.path("status").asText()).isEqualTo("False");
        assertThat(ready.path("reason").asText()).isEqualTo("RestoreFailed");
        assertThat(ready.path("message").asText()).contains(part).doesNotContain("--share");

        bucket.repair(folder, part);
        kubectl.run("delete", "job/cart-restore");

        assertThat(follow(kubectl, Readme.ofBackups(RESTORE).get(1))).contains("Succeeded");
    }

    private static String manifest(int nodes, int factor, int partitions, String fields) {
        return """
                apiVersion: stator.dev/v1alpha1
                kind: KeyValueStore
                metadata: {name: cart}
                spec:
                  nodePools: [{name: std, replicas: %d, resources: {limits: {cpu: 2}, requests: {cpu: 100m}}}]
                  replication: {factor: %d, readQuorum: %3$d, writeQuorum: %3$d}
                  partitions: %4$d
                  networkPolicy:
                    clients: [{podSelector: {matchExpressions: [{key: job-name, operator: DoesNotExist}]}}]
                """.formatted(nodes, factor, factor / 2 + 1, partitions) + fields.indent(2);
    }

    private static void writeSecret(Kubectl kubectl, Bucket bucket, String secretKey) {
        String create = Readme.ofBackups(SET_UP).get(0).strip();
        kubectl.script(bucket.variables(secretKey) + create + " --from-literal=AWS_EC2_METADATA_DISABLED=true");
    }

    /** Runs commands of the page, with less patience than they have there. */
    private static String follow(Kubectl kubectl, String script) {
        try {
            return kubectl.script(script.replaceAll("--timeout=\\w+", "--timeout=" + PATIENCE.toSeconds() + "s"));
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
        Awaitility.await(field).atMost(PATIENCE).untilAsserted(() -> {
            JsonNode found = kubectl.json(object);
            assertThat(found.at(field).asText()).as("%s", found.path("status")).contains(words);
        });
        return kubectl.json(object).at(field).asText();
    }
}
