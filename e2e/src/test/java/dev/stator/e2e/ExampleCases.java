package dev.stator.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.client.ReadResult;
import dev.stator.client.Sibling;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the shopping carts of docs/APPLICATIONS.md against one cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ExampleCases {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String JAVA =
            "java -XX:TieredStopAtLevel=1 -cp 'cli/target/lib/*' docs/examples/cart/Cart.java";
    private static final String PYTHON = "python3 docs/examples/cart/cart.py";
    private static final String GO = "go run docs/examples/cart/cart.go";
    private static final String NODE = "node docs/examples/cart/cart.mjs";
    private static final String UP = "./stator up --detach\n";

    private final Shell shell;
    private final Cluster cluster;
    private final StatorClient client;

    ExampleCases(Shell shell, Cluster cluster) {
        this.shell = shell;
        this.cluster = cluster;
        client = cluster.patientClient();
    }

    @BeforeAll
    void requirePrograms() {
        assumeThat(shell.bash("python3 -c 'import requests' && type go node openssl", 60)
                        .exit())
                .as("Python with requests, Go, Node.js and OpenSSL are installed")
                .isZero();
    }

    @AfterAll
    void closeTheClient() {
        client.close();
    }

    @Test
    void commandsOfThePagePrintWhatThePageShows() throws IOException {
        Page page = Page.of("APPLICATIONS.md");

        Shell.Result result = shell.bash(page.commands().replace(UP, ""), 180);

        assertThat(result.orFail().out()).isEqualTo(page.output());
    }

    @ParameterizedTest
    @ValueSource(strings = {JAVA, PYTHON, GO, NODE})
    void exampleMergesSiblingsAndRetriesUnderTheSameWriteId(String example)
            throws IOException, GeneralSecurityException {
        String key = "carts//ä +&" + example.hashCode();
        // Each version has removed a line that the other one has, so a wrong merge fails in either order.
        putSiblings(key, "{'a':'milk','b':'','c':'salt','d':'rum'}", "{'a':'milk','b':'tea','c':'','e':'crème'}");

        try (LossyProxy proxy = new LossyProxy(cluster, shell.directory())) {
            Shell.Result result = run(proxy.url(), example + " '" + key + "' add jam");

            assertThat(result.orFail().out()).matches("cr.+me, jam, milk, rum\n");
            assertThat(proxy.requests().get(0).status()).isEqualTo(300);
            List<LossyProxy.Request> puts = proxy.timelyPuts();
            assertThat(puts)
                    .as("puts of %s", proxy.requests())
                    .extracting(LossyProxy.Request::status)
                    .startsWith(204, 204);
            assertThat(puts.get(0).writeId()).isNotEmpty();
            assertThat(puts.get(0).context()).isNotEmpty();
            assertThat(puts).containsOnly(puts.get(0));
        }
        assertThat(client.get(Key.of(key)).join()).isInstanceOf(ReadResult.Found.class);
        assertThat(lines(key).values()).containsExactlyInAnyOrder("milk", "", "", "rum", "crème", "jam");
    }

    @ParameterizedTest
    @ValueSource(strings = {PYTHON, GO, NODE})
    void exampleKeepsTheIdOfARemovedLine(String example) throws IOException {
        String key = "carts/removed" + example.hashCode();
        putSiblings(key, "{'a':'milk','b':'tea'}");

        Shell.Result result = run(cluster.node(0).url(), example + " " + key + " remove tea");

        assertThat(result.orFail().out()).isEqualTo("milk\n");
        assertThat(lines(key)).isEqualTo(Map.of("a", "milk", "b", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {PYTHON, GO, NODE})
    void exampleDoesNotTakeAWrongUrlForAnEmptyCart(String example) {
        Shell.Result result = run(cluster.node(0).url() + "/wrong", example + " carts/wrong add tea");

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains("GET carts/wrong is not confirmed: 404");
    }

    @Test
    void concurrentShoppersLoseNoItemWhileANodeIsKilled() throws IOException {
        String key = "carts/family";
        Cluster.Node node = cluster.node(0);
        CompletableFuture<Shell.Result> shoppers =
                CompletableFuture.supplyAsync(() -> run(node.url(), JAVA + " " + key + " shop 8"));
        Eventually.await("the first items")
                .until(() -> shoppers.isDone() || lines(key).size() >= 16);

        ProcessHandle process = ProcessHandle.of(node.pid()).orElseThrow();
        process.destroyForcibly();
        int linesAtTheKill = lines(key).size();
        Shell.Result result = shoppers.join();
        Eventually.await("the restart of the node")
                .until(() -> cluster.node(0).pid() != node.pid() && cluster.isReady(0));

        // Each round of a shopper leaves one line with an item and one removed line.
        Map<String, String> lines = lines(key);
        assertThat(result.orFail().out())
                .isEqualTo(
                        "The cart holds " + lines.size() / 2 + " items. None is lost, and no removed item is back.\n");
        assertThat(lines.values()).filteredOn(String::isEmpty).hasSize(lines.size() / 2);
        assertThat(lines).as("the shoppers go on after the kill").hasSizeGreaterThan(linesAtTheKill + 8);
    }

    private Shell.Result run(String url, String command) {
        return shell.bash("STORE_URL=" + url + " STORE_CA='" + cluster.ca() + "' " + command, 120);
    }

    private void putSiblings(String key, String... carts) {
        ReadResult.NotFound nothing =
                (ReadResult.NotFound) client.get(Key.of(key)).join();
        for (String cart : carts) {
            byte[] value = cart.replace('\'', '"').getBytes(UTF_8);
            assertThat(client.put(Key.of(key), value, WriteOptions.PLAIN.withContext(nothing.context()))
                            .join())
                    .isInstanceOf(WriteResult.Written.class);
        }
    }

    /** Returns the lines of all versions of a cart. A removed line has the empty item. */
    private Map<String, String> lines(String key) throws IOException {
        ReadResult result = Eventually.await("a read of " + key)
                .until(() -> client.get(Key.of(key)).join(), read -> !(read instanceof ReadResult.Failed));
        List<byte[]> versions = List.of();
        if (result instanceof ReadResult.Found found) {
            versions = List.of(found.value());
        } else if (result instanceof ReadResult.Siblings siblings) {
            versions = siblings.versions().stream().map(Sibling::value).toList();
        }
        Map<String, String> lines = new HashMap<>();
        for (byte[] version : versions) {
            for (var line : JSON.readTree(version).properties()) {
                lines.merge(line.getKey(), line.getValue().asText(), (one, other) -> one.isEmpty() ? one : other);
            }
        }
        return lines;
    }
}
