package dev.stator.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import dev.stator.ring.text.Times;
import dev.stator.testkit.ManualPage;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the shopping carts of docs/develop/APPLICATIONS.md against one cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ExampleCases {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String JAVA =
            "java -XX:TieredStopAtLevel=1 -cp 'cli/target/lib/*' docs/examples/cart/Cart.java";
    private static final String PYTHON = "python3 docs/examples/cart/cart.py";
    private static final String GO = "go run docs/examples/cart/cart.go";
    private static final String NODE = "node docs/examples/cart/cart.mjs";
    private static final String BY_HAND = "python3 docs/examples/cart/merge_by_hand.py";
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
        assumeThat(shell.bash("python3 -c 'import requests' && type go node curl openssl", 60)
                        .exit())
                .as("Python with requests, Go, Node.js, curl and OpenSSL are installed")
                .isZero();
    }

    @AfterAll
    void closeTheClient() {
        client.close();
    }

    @Test
    void commandsOfThePagePrintWhatThePageShows() throws IOException {
        ManualPage page = ManualPage.of("develop/APPLICATIONS.md");

        Shell.Result result = shell.bash(page.consoleCommands().replace(UP, ""), 180);

        assertThat(result.orFail().out()).isEqualTo(page.consoleOutput());
    }

    @ParameterizedTest
    @ValueSource(strings = {JAVA, PYTHON, GO, NODE})
    void exampleRetriesAPatchUnderTheSameWriteId(String example) throws IOException, GeneralSecurityException {
        String key = "carts//ä +&" + example.hashCode();
        patch(key, "{\"milk\":2}");

        try (LossyProxy proxy = new LossyProxy(cluster, shell.directory())) {
            Shell.Result result = run(proxy.url(), example + " '" + key + "' add 'jam \"extra\"'");

            assertThat(result.orFail().out()).isEqualTo("{\"jam \\\"extra\\\"\":1,\"milk\":2}\n");
            assertRetriedTheSameWrite(proxy);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {JAVA, PYTHON, GO, NODE})
    void exampleRemovesAnItemAndRenewsTheOthers(String example) {
        String key = "carts/removed" + example.hashCode();
        patch(key, "{\"milk\":2,\"tea\":1}");

        Shell.Result result = run(cluster.node(0).url(), example + " " + key + " remove tea");

        assertThat(result.orFail().out()).isEqualTo("{\"milk\":2}\n");
        ReadResult.Found cart = (ReadResult.Found) client.get(Key.of(key)).join();
        assertThat(cart.expires().flatMap(Times::parse).orElseThrow())
                .isAfter(Instant.now().plus(Duration.ofDays(29)));
    }

    @ParameterizedTest
    @ValueSource(strings = {PYTHON, GO, NODE})
    void exampleDeletesThoughTheServerHasANewCaAndHangsAndFails(String example)
            throws IOException, GeneralSecurityException {
        String key = "carts/cleared" + example.hashCode();
        patch(key, "{\"milk\":2}");
        Path ca = shell.directory().resolve("changing-ca.crt");
        shell.bash("openssl req -x509 -newkey ed25519 -nodes -subj /CN=old -keyout /dev/null -out '" + ca + "'", 60)
                .orFail();
        FailingAttempts attempts = new FailingAttempts(ca, cluster.ca());

        try (LossyProxy proxy = new LossyProxy(cluster, shell.directory(), attempts)) {
            Shell.Result result = run(proxy.url(), "STORE_CA='" + ca + "' " + example + " " + key + " clear");

            assertThat(result.orFail().out()).isEqualTo("{}\n");
        }
        attempts.assertOneWriteWithDeadlinesAndPauses();
    }

    @ParameterizedTest
    @ValueSource(strings = {JAVA, PYTHON, GO, NODE})
    void exampleClearsAMissingCart(String example) {
        Shell.Result result = run(cluster.node(0).url(), example + " carts/never" + example.hashCode() + " clear");

        assertThat(result.orFail().out()).isEqualTo("{}\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {PYTHON, GO, NODE})
    void exampleShowsAMissingCartAsEmpty(String example) {
        Shell.Result result = run(cluster.node(0).url(), example + " carts/missing");

        assertThat(result.orFail().out()).isEqualTo("{}\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                PYTHON + " carts/wrong",
                GO + " carts/wrong",
                NODE + " carts/wrong",
                BY_HAND + " carts/wrong add tea"
            })
    void exampleDoesNotTakeAWrongUrlForAnEmptyCart(String command) {
        Shell.Result result = run(cluster.node(0).url() + "/wrong", command);

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains("GET carts/wrong is not confirmed: 404");
    }

    @Test
    void mergeByHandJoinsSiblingsAndRetriesUnderTheSameWriteId() throws IOException, GeneralSecurityException {
        String key = "carts//ä +&";
        // Each version has removed a line that the other one has, so a wrong merge fails in either order.
        putSiblings(key, "{'a':'milk','b':'','c':'salt','d':'rum'}", "{'a':'milk','b':'tea','c':'','e':'crème'}");

        try (LossyProxy proxy = new LossyProxy(cluster, shell.directory())) {
            Shell.Result result = run(proxy.url(), BY_HAND + " '" + key + "' add jam");

            assertThat(result.orFail().out()).matches("cr.+me, jam, milk, rum\n");
            assertThat(proxy.requests().get(0).status()).isEqualTo(300);
            assertRetriedTheSameWrite(proxy);
            assertThat(proxy.timelyWrites().get(0).context()).isNotEmpty();
        }
        assertThat(lines(key).values()).containsExactlyInAnyOrder("milk", "", "", "rum", "crème", "jam");
    }

    @Test
    void mergeByHandKeepsTheIdOfARemovedLine() throws IOException {
        String key = "carts/removed";
        putSiblings(key, "{'a':'milk','b':'tea'}");

        Shell.Result result = run(cluster.node(0).url(), BY_HAND + " " + key + " remove tea");

        assertThat(result.orFail().out()).isEqualTo("milk\n");
        assertThat(lines(key)).isEqualTo(Map.of("a", "milk", "b", ""));
    }

    private static void assertRetriedTheSameWrite(LossyProxy proxy) {
        List<LossyProxy.Request> writes = proxy.timelyWrites();
        assertThat(writes)
                .as("writes of %s", proxy.requests())
                .extracting(LossyProxy.Request::status)
                .startsWith(204, 204);
        assertThat(writes.get(0).writeId()).isNotEmpty();
        assertThat(writes).containsOnly(writes.get(0));
    }

    private Shell.Result run(String url, String command) {
        return shell.bash("export STORE_URL=" + url + " STORE_CA='" + cluster.ca() + "'; " + command, 120);
    }

    private void patch(String key, String json) {
        WriteOptions options = WriteOptions.PLAIN.withTtl(Duration.ofHours(1));
        assertThat(client.patch(Key.of(key), json, options).join()).isInstanceOf(WriteResult.Written.class);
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

    /** Returns the lines of a cart that has one version. A removed line has the empty item. */
    private Map<String, String> lines(String key) throws IOException {
        ReadResult result = client.get(Key.of(key)).join();
        assertThat(result).isInstanceOf(ReadResult.Found.class);
        return JSON.readValue(((ReadResult.Found) result).value(), new TypeReference<>() {});
    }
}
