package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.client.BlockingClient;
import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteResult;
import dev.stator.e2e.large.FileTrees;
import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Disks of processes are replaced by older copies: the disk of one node (FAILURES 5), and all disks of a cluster
 * (FAILURES 94).
 */
@Tag("ci")
class RollbackIT {
    private static final int BACK = 1;
    private static final int KEYS = 60;

    @TempDir
    private Path directory;

    @Test
    void nodeWithAnOlderDiskServesNothingUntilItsDiskReturnsOrAHumanAcceptsTheLoss() throws Exception {
        try (Cluster cluster = Cluster.up(directory, Cluster.FIVE);
                StatorClient client = cluster.patientClient()) {
            BlockingClient user = client.blocking();
            Cluster.Node back = cluster.node(BACK);
            Path disk = Path.of(back.data());
            Path older = directory.resolve("older");
            Path newer = directory.resolve("newer");
            putAll(user, "first");
            cluster.stop(BACK);
            FileTrees.copy(disk, older);
            cluster.start(BACK);
            putAll(user, "second");
            cluster.awaitFullReplication();
            cluster.awaitGossipOf(BACK);
            cluster.stop(BACK);
            FileTrees.copy(disk, newer);

            replace(disk, older);
            int logged = cluster.logOf(back).length();
            Shell.Result start = cluster.inProcess("start", back.name());
            if (start.exit() == 0) { // on a busy machine, no peer may answer before the node serves alone
                awaitRestartInQuarantine(cluster, logged);
                start = cluster.inProcess("start", back.name());
            }

            assertThat(start.exit()).isNotZero();
            assertThat(start.err()).contains("in doubt").contains("docs/OPERATIONS.md");
            assertIsQuarantined(cluster);
            Eventually.await("the advice of the node, which depends on the other owners")
                    .until(() -> advice(cluster, BACK).contains("the other owners have every acknowledged write"));
            try (StatorClient alone = cluster.clientOf(cluster.node(BACK))) {
                assertThat(alone.blocking().get(key(0))).isInstanceOf(ReadResult.Failed.class);
                assertThat(alone.blocking().put(key(0), bytes("lost"))).isInstanceOf(WriteResult.NotApplied.class);
            }
            assertAll(user, "second");
            putAll(user, "third");
            assertAll(user, "third");
            cluster.signal(BACK, "KILL"); // the node has stored the quarantine on its disk
            Eventually.await("the restart of the node, still in doubt")
                    .ignoreExceptions()
                    .until(() -> cluster.statusOf(BACK).has("inDoubt"));

            cluster.stop(BACK);
            replace(disk, newer);
            cluster.start(BACK);
            assertThat(cluster.isReady(BACK)).isTrue();
            cluster.awaitFullReplication();
            assertAll(user, "third");

            cluster.stop(BACK);
            replace(disk, older);
            startWhileNoPeerAnswers(cluster);
            assertIsQuarantined(cluster);
            assertAll(user, "third");

            cluster.stop(BACK);
            replace(disk, older);
            cluster.inProcess("start", back.name(), "--accept-rollback").orFail();
            assertThat(cluster.isReady(BACK)).isTrue();
            cluster.awaitFullReplication();
            assertAll(user, "third");
            try (StatorClient accepted = cluster.patientClientOf(cluster.node(BACK))) {
                assertAll(accepted.blocking(), "third");
            }
        }
    }

    /** FAILURES 8. The store is stopped, so its start must also get past the damaged node. */
    @Test
    void nodeWithADamagedTableNamesItAndIsRefilledAfterAWipe() throws Exception {
        try (Cluster cluster = Cluster.up(directory, "");
                StatorClient client = cluster.patientClient()) {
            String name = cluster.node(BACK).name();
            putAll(client.blocking(), "first");
            cluster.awaitFullReplication();
            cluster.stop(BACK);
            cluster.start(BACK); // replays the log into tables
            Path database = Path.of(cluster.node(BACK).data(), "db");
            cluster.inProcess("down").orFail();
            Path table;
            try (Stream<Path> files = Files.list(database)) {
                table = files.filter(file -> file.toString().endsWith(".sst"))
                        .findAny()
                        .orElseThrow();
            }
            byte[] bytes = Files.readAllBytes(table);
            bytes[bytes.length - 1] ^= 1;
            Files.write(table, bytes);

            cluster.upAgain().orFail();

            assertThat(cluster.inProcess("status").orFail().out())
                    .contains("its disk is damaged", table.getFileName().toString(), "start " + name + " --wipe");
            assertThat(cluster.isReady(BACK)).isFalse();
            cluster.stop(BACK);
            cluster.inProcess("start", name, "--wipe").orFail();
            cluster.awaitFullReplication();
            try (StatorClient refilled = cluster.patientClientOf(cluster.node(BACK))) {
                assertAll(refilled.blocking(), "first");
            }
        }
    }

    /** The node with the newest disk is not quarantined: no other node remembers later writes of it. */
    @Tag("long")
    @Tag("alone")
    @Test
    void nodesWithOlderDisksKeepTheirDataUntilAHumanAcceptsTheLoss() throws Exception {
        try (Cluster cluster = Cluster.up(directory, "");
                StatorClient client = cluster.client()) {
            BlockingClient user = client.blocking();
            putAll(user, "first");
            for (Cluster.Node node : cluster.nodes()) {
                Thread.sleep(22_000); // until the other nodes have stored the node's progress
                cluster.inProcess("stop", node.name()).orFail();
                FileTrees.copy(Path.of(node.data()), directory.resolve("copy-" + node.name()));
                cluster.inProcess("start", node.name()).orFail();
                putAll(user, "then " + node.name());
            }
            cluster.inProcess("down").orFail();
            for (Cluster.Node node : cluster.nodes()) {
                replace(Path.of(node.data()), directory.resolve("copy-" + node.name()));
            }
            String last = cluster.node(2).name();

            Shell.Result up = cluster.upAgain();

            assertThat(up.exit()).as(up.err()).isZero();
            for (JsonNode node : cluster.status()) {
                boolean isLast = node.path("name").asText().equals(last);
                assertThat(node.path("state").asText()).isEqualTo(isLast ? "ready" : "in doubt");
            }
            List<String> allAdvice = new CopyOnWriteArrayList<>();
            Eventually.await("the advice of both quarantined nodes").until(() -> {
                List<String> advice = List.of(advice(cluster, 0), advice(cluster, 1));
                allAdvice.addAll(advice);
                return advice.stream().allMatch(text -> text.contains("accept that writes are lost"));
            });
            assertThat(allAdvice).noneMatch(text -> text.contains("empty disk"));
            try (StatorClient again = cluster.client()) {
                assertThat(again.blocking().get(key(0))).isInstanceOf(ReadResult.Failed.class);
                for (Cluster.Node node : cluster.nodes()) {
                    if (!node.name().equals(last)) {
                        cluster.inProcess("stop", node.name()).orFail();
                        cluster.inProcess("start", node.name(), "--accept-rollback");
                    }
                }
                cluster.awaitFullReplication();
                for (int i = 0; i < KEYS; i++) {
                    assertThat(again.blocking().get(key(i))).isInstanceOf(ReadResult.Found.class);
                }
                putAll(again.blocking(), "again");
                assertAll(again.blocking(), "again");
            }
        }
    }

    /** The node becomes ready alone, returns no old value, and is quarantined when its peers answer again. */
    private static void startWhileNoPeerAnswers(Cluster cluster) throws Exception {
        int logged = cluster.logOf(cluster.node(BACK)).length();
        signalPeers(cluster, "STOP");
        try (StatorClient alone = cluster.clientOf(cluster.node(BACK))) {
            cluster.start(BACK);
            assertThat(alone.blocking().get(key(0))).isInstanceOf(ReadResult.Failed.class);
        } finally {
            signalPeers(cluster, "CONT");
        }
        awaitRestartInQuarantine(cluster, logged);
    }

    private static void signalPeers(Cluster cluster, String signal) {
        for (int node = 0; node < cluster.nodes().size(); node++) {
            if (node != BACK) {
                cluster.signal(node, signal);
            }
        }
    }

    /**
     * Waits until a node that has served alone detects the rollback and restarts (PROTOCOL rule 20).
     *
     * @param logged the length of the node's log before its start
     */
    private static void awaitRestartInQuarantine(Cluster cluster, int logged) {
        Cluster.Node node = cluster.node(BACK);
        Eventually.await("the restart of the node in quarantine")
                .untilAsserted(() -> assertThat(cluster.logOf(node).substring(logged))
                        .containsSubsequence("detected a disk rollback after it served requests", "node started"));
        Eventually.await("the quarantine").until(() -> cluster.statusOf(BACK).has("inDoubt"));
    }

    private static String advice(Cluster cluster, int node) throws IOException {
        return cluster.statusOf(node).path("inDoubtAdvice").asText();
    }

    private static void assertIsQuarantined(Cluster cluster) throws IOException {
        Cluster.Node node = cluster.node(BACK);
        assertThat(cluster.isReady(BACK)).isFalse();
        assertThat(cluster.bash("curl -sS " + node.admin() + "/readyz").out())
                .contains("the node is quarantined: peers have seen");
        assertThat(cluster.bash("curl -sS " + node.admin() + "/metrics").out()).contains("stator_in_doubt 1.0");
        Eventually.await("the other nodes report the node as in doubt")
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> {
                    for (JsonNode member : cluster.statusOf(0).path("members")) {
                        if (member.path("name").asText().equals(node.name())) {
                            assertThat(member.path("disk").asText()).isEqualTo("in_doubt");
                        }
                    }
                });
        assertThat(cluster.inProcess("status").orFail().out())
                .contains(node.name() + " is quarantined (in doubt) and serves no requests");
    }

    private static void putAll(BlockingClient client, String value) throws InterruptedException {
        for (int i = 0; i < KEYS; i++) {
            assertThat(client.put(key(i), bytes(value))).isInstanceOf(WriteResult.Written.class);
        }
    }

    private static void assertAll(BlockingClient client, String value) throws InterruptedException {
        for (int i = 0; i < KEYS; i++) {
            assertThat(ChaosUser.bytesIn(client.get(key(i)))).as("key " + i).containsOnly(bytes(value));
        }
    }

    private static Key key(int i) {
        return Key.of("back/" + i);
    }

    private static byte[] bytes(String value) {
        return value.getBytes(StandardCharsets.UTF_8);
    }

    private static void replace(Path disk, Path with) throws IOException {
        FileTrees.delete(disk);
        FileTrees.copy(with, disk);
    }
}
