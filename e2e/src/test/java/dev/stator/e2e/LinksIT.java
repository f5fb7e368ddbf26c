package dev.stator.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two linked stores of real processes (FAILURES 108), and a copy of the directory of one of them. */
@Tag("ci")
class LinksIT {
    private static final String THREE = Cluster.ofNodes(3);
    private static final String MEBIBYTE = "x".repeat(1 << 20);

    @TempDir
    private Path directory;

    private Shell shell;
    private Cluster eu;
    private Cluster us;
    private Cluster copy;

    @BeforeEach
    void start() throws IOException {
        shell = Shell.in(directory);
        eu = Cluster.in(shell, ".stator/cart-eu").withReservedPorts("cart");
        us = Cluster.in(shell, ".stator/cart-us").withReservedPorts("cart");
        copy = Cluster.in(shell, "drill");
        Files.writeString(directory.resolve("store.yaml"), THREE);
        shell.stator("up", "--links", "eu,us", "-f", "store.yaml", "--detach").orFail();
    }

    @AfterEach
    void stop() {
        List.of(copy, us, eu).forEach(Cluster::close);
    }

    /** The steps share their stores, since starting these takes most of the time. */
    @Test
    void linkedStoresConvergeAndACopyChangesNothingUntilItIsCalledTheOriginal() throws Exception {
        put(eu, "gone", "soon");
        put(eu, "order", "milk");
        await(us, "gone", "soon");
        await(us, "order", "milk");
        patch(eu, "basket", "{'rum':1,'salt':1}");
        await(us, "basket", json("{'rum':1,'salt':1}"));

        writeAndRefuseARestoreWhileUsIsDown();
        eu.inProcess("down").orFail();
        eu.bash("cp -a .stator/cart-eu drill").orFail();
        storesThatWereApartGetEachOthersWritesAndMergeThemUnderOneContext();
        copyChangesNoOtherStore();
        copyReplacesAStoppedOriginal();
        bothStoresSayWhyAWriteLacksItsQuorum();
    }

    private void writeAndRefuseARestoreWhileUsIsDown() throws InterruptedException {
        String backups = directory.resolve("backups").toString();
        us.inProcess("down").orFail();
        put(eu, "cart", "milk");
        put(eu, "large", MEBIBYTE);
        patch(eu, "basket", "{'milk':1,'rum':null}");
        eu.inProcess("delete", "gone", "--timeout", "10s").orFail();
        eu.awaitLink("Unreachable");

        eu.inProcess("backup", "--to", backups).orFail();

        assertThat(eu.inProcess("restore", "--from", backups).err())
                .contains("the link to us is Unreachable", "nothing was restored");
    }

    private void storesThatWereApartGetEachOthersWritesAndMergeThemUnderOneContext() throws InterruptedException {
        us.upAgain().orFail();
        put(us, "cart", "tea");
        patch(us, "basket", "{'tea':2}");
        eu.upAgain().orFail();

        await(us, "large", MEBIBYTE);
        await(us, "gone");
        await(eu, "basket", json("{'milk':1,'salt':1,'tea':2}"));
        await(us, "basket", json("{'milk':1,'salt':1,'tea':2}"));
        ReadResult.Siblings both = (ReadResult.Siblings) await(eu, "cart", "milk", "tea");
        put(us, "cart", "milk, tea", WriteOptions.PLAIN.withContext(both.context()));
        await(eu, "cart", "milk, tea");
        await(us, "cart", "milk, tea");
        eu.awaitLink("InStep");
        assertThat(eu.metric(0, "stator_link_sent_bytes_total")).isPositive();
    }

    private void copyChangesNoOtherStore() throws IOException, InterruptedException {
        // A copy of a running store also has these files.
        eu.bash("cp .stator/cart-eu/cluster.json .stator/cart-eu/supervisor.* drill")
                .orFail();
        List<Cluster.Node> nodes = eu.nodes();

        assertThat(copy.stator("delete", "order").err()).contains("no node of 'cart' runs");
        assertThat(copy.inProcess("down").out()).contains("nothing runs");
        copy.upAgain().orFail();
        assertThat(copy.statusOf(0).path("members").findValuesAsText("address"))
                .hasSize(3)
                .noneMatch(address -> nodes.stream().anyMatch(node -> node.url().endsWith(address)));
        copy.stator("put", "order", "drill").orFail();
        put(us, "later", "tea");
        await(eu, "later", "tea");

        assertThat(copy.inProcess("status").out()).contains("Link to us: Paused", "--original");
        assertThat(copy.stator("get", "later").err()).contains("has no value");
        assertThat(List.of(eu, us))
                .map(real -> real.stator("get", "order").out())
                .containsOnly("milk");
        assertThat(eu.nodes()).isEqualTo(nodes);
    }

    private void copyReplacesAStoppedOriginal() {
        String[] replace = {"up", "--links", "eu=drill,us", "--original", "--detach"};
        assertThat(shell.stator(replace).err()).contains("the original of eu still runs");

        eu.inProcess("down").orFail();
        shell.stator(replace).orFail();

        await(us, "order", "drill");
        await(copy, "later", "tea");
    }

    private void bothStoresSayWhyAWriteLacksItsQuorum() throws InterruptedException {
        us.inProcess("stop", "cart-std-1", "--kill").orFail();
        us.inProcess("stop", "cart-std-2", "--kill").orFail();

        put(copy, "gone", "on one disk");

        awaitCatchingUp(copy, "quorum");
        awaitCatchingUp(us, "cart-std-1, cart-std-2");
    }

    private static void put(Cluster cluster, String key, String value) throws InterruptedException {
        put(cluster, key, value, WriteOptions.PLAIN);
    }

    private static void put(Cluster cluster, String key, String value, WriteOptions options)
            throws InterruptedException {
        try (StatorClient client = cluster.patientClient()) {
            assertThat(client.blocking().put(Key.of(key), value.getBytes(UTF_8), options))
                    .isInstanceOf(WriteResult.Written.class);
        }
    }

    private static void patch(Cluster cluster, String key, String fields) throws InterruptedException {
        try (StatorClient client = cluster.patientClient()) {
            assertThat(client.blocking().patch(Key.of(key), json(fields))).isInstanceOf(WriteResult.Written.class);
        }
    }

    private static String json(String withSingleQuotes) {
        return withSingleQuotes.replace('\'', '"');
    }

    private static ReadResult await(Cluster cluster, String key, String... values) {
        try (StatorClient client = cluster.client()) {
            return Eventually.await("the values of " + key)
                    .until(
                            () -> client.blocking().get(Key.of(key)),
                            result -> !(result instanceof ReadResult.Failed)
                                    && ChaosUser.bytesIn(result).stream()
                                            .map(bytes -> new String(bytes, UTF_8))
                                            .sorted()
                                            .toList()
                                            .equals(List.of(values)));
        }
    }

    private static void awaitCatchingUp(Cluster cluster, String reason) {
        Eventually.await("the reason in the status")
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(cluster.inProcess("status").out())
                        .containsPattern("Link to .*CatchingUp.*" + reason));
    }
}
