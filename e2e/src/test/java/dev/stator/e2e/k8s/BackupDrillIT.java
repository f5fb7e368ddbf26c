package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Follows docs/BACKUP-KUBERNETES.md: backs up a store under writes, loses its namespace, and restores it. */
@OnKubernetes
class BackupDrillIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String SET_UP = "Set up backups";
    private static final String RESTORE = "Restore into a new store";
    private static final String COMMAND = "List and verify backups";

    /** A schedule with a rare date, so that only the test begins backups. */
    private static final String BACKUP = Readme.ofBackups(SET_UP).get(1).replace("0 3 * * *", "0 3 29 2 *");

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
        wrongCredentialsShowInTheStatus(lost, bucket);

        writeSecret(lost, bucket, Bucket.SECRET_KEY);
        Load load = Load.start(original.client(), "drill");
        load.awaitMore(100);
        Load.Result acknowledged = load.soFar();
        follow(lost, Readme.ofBackups("Back up now").get(0));
        assertThat(load.stop().failed()).isZero();
        String name = await(lost, "/status/backup/lastSuccess/name", "cart-now-");
        assertThat(original.condition("BackedUp", "status")).isEqualTo("True");
        assertThat(follow(lost, String.join("", Readme.ofBackups(COMMAND)))).contains(name, "checksums");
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
        kubectl.run("delete", "job/refused", "secret/s3");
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
        assertThat(ready.path("message").asText()).contains(part);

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
                  nodePools: [{name: std, replicas: %d}]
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
        Awaitility.await(field).atMost(PATIENCE).untilAsserted(() -> {
            JsonNode store = kubectl.json("kvs/cart");
            assertThat(store.at(field).asText()).as("%s", store.path("status")).contains(words);
        });
        return kubectl.json("kvs/cart").at(field).asText();
    }
}
