package dev.stator.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.ring.Key;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the client makes of the answers that a gateway gives by itself. */
@Timeout(60)
class GatewayAnswersTest {
    private static final Key KEY = Key.of("cart");
    private static final byte[] MILK = "milk".getBytes(UTF_8);
    private static final String NO_NODE = "something other than a node answered";
    private static final String LINES = "application/x-ndjson";
    private static final String LINE = "{\"key\":\"a\",\"size\":1,\"lastModified\":\"2026-01-01T00:00:00Z\"}\n";

    @AutoClose
    private final Opened opened = new Opened();

    private FakeNode gateway;

    @BeforeEach
    void open() throws Exception {
        gateway = opened.add(FakeNode.answering(FakeNode.status(204)));
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 201, 204, 300, 302, 304, 404, 405, 412, 428})
    void answerOfNoNodeIsNoResult(int status) throws Exception {
        gateway.answersFromNowOn(FakeNode.foreign(status, "<html>Welcome</html>", "Content-Type", "text/html"));
        BlockingClient client = client(config());
        String said = NO_NODE + " (status " + status + ", text/html)";

        assertThat(List.of(
                        client.put(KEY, MILK),
                        client.delete(KEY, WriteOptions.PLAIN),
                        client.putAll(Map.of(KEY, MILK)).values().iterator().next(),
                        client.deleteAll(List.of(KEY)).values().iterator().next()))
                .hasOnlyElementsOfType(WriteResult.Unknown.class)
                .allMatch(result -> result.toString().contains(said));
        assertThat(client.get(KEY)).isInstanceOf(ReadResult.Failed.class);
        assertThat(client.getAll(List.of(KEY)).values()).hasOnlyElementsOfType(ReadResult.Failed.class);
        assertThatThrownBy(client.keys("")::hasNext).hasMessageContaining(said);
        for (String path : List.of("/v1/store", "/v1/ring", "/v1/ring/locate/a", "/v1/openapi.yaml")) {
            assertThat(client.fetch(path)).isInstanceOf(StatorClient.Nothing.class);
        }
    }

    @Test
    void resultOfAGetDoesNotAcknowledgeAPut() throws Exception {
        gateway.answersFromNowOn(FakeNode.value("tea"));

        assertThat(client(config()).put(KEY, MILK)).isInstanceOf(WriteResult.Unknown.class);
    }

    @Test
    void reasonHasNeitherTheBodyOfAPageNorTheQueryOfARedirect() throws Exception {
        gateway.answersFromNowOn(FakeNode.foreign(302, "Bearer secret", "Location", "/login?token=secret"));

        assertThat(client(config()).get(KEY).toString())
                .contains("a redirect to /login")
                .doesNotContain("secret");
    }

    @Test
    void pageThatIsCutOffOrHasNoKeysIsNoPage() throws Exception {
        for (FakeNode.Script page : List.of(
                FakeNode.foreign(200, "", "Content-Type", "text/plain"),
                FakeNode.foreign(200, "", "Content-Type", LINES),
                FakeNode.foreign(200, LINE + "{\"key\":\"b", "Content-Type", LINES),
                FakeNode.foreign(200, LINE.strip(), "Content-Type", LINES),
                FakeNode.foreign(200, LINE, "Content-Type", LINES, "Stator-Page-Bytes", "99"),
                FakeNode.foreign(200, "{\"status\":\"maintenance\"}\n", "Content-Type", LINES),
                FakeNode.foreign(200, "{\"after\":\"c\"}\n" + LINE, "Content-Type", LINES))) {
            gateway.answersFromNowOn(page);

            assertThatThrownBy(client(config()).keys("")::hasNext).hasMessageStartingWith(NO_NODE);
        }
    }

    @Test
    void answersOfTheFirstReleasesAreResults() throws Exception {
        gateway.answersFromNowOn(FakeNode.inTurn(
                FakeNode.foreign(200, "", "Content-Type", LINES, "Cache-Control", "no-cache"),
                FakeNode.foreign(200, LINE, "CONTENT-TYPE", LINES + "; charset=utf-8"),
                FakeNode.foreign(
                        412,
                        "{\"type\":\"https://stator.dev/problems/condition-failed\"}",
                        "Content-Type",
                        "application/problem+json")));
        BlockingClient client = client(config());

        assertThat(client.keys("")).isExhausted();
        assertThat(client.keys("")).hasNext();
        assertThat(client.put(KEY, MILK)).isInstanceOf(WriteResult.ConditionFalse.class);
    }

    @Test
    void compressedValueIsDecodedUnlessItIsCutOff() throws Exception {
        ByteArrayOutputStream coded = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(coded)) {
            gzip.write(MILK);
        }
        String[] headers = {"Stator-Context", "seen", "Content-Encoding", "gzip"};
        gateway.answersFromNowOn(FakeNode.inTurn(
                FakeNode.foreign(200, coded.toByteArray(), headers),
                FakeNode.foreign(200, Arrays.copyOf(coded.toByteArray(), coded.size() - 4), headers)));

        assertThat(((ReadResult.Found) client(config()).get(KEY)).value()).isEqualTo(MILK);
        assertThat(client(config()).get(KEY)).isInstanceOf(ReadResult.Failed.class);
    }

    @Test
    void pathOfAnEndpointIsInEveryRequest() throws Exception {
        Address address = Address.parse("https://" + gateway.address() + "/eu/cart/");
        StatorClient client = opened.client(ClientConfig.of(List.of(address), FakeNode.caPem()));
        client.ringKnown().get();

        client.blocking().deleteAll(List.of(KEY));

        assertThat(gateway.all())
                .extracting(FakeNode.Asked::path)
                .containsOnly("/eu/cart/v1/ring", "/eu/cart/v1/batch", "/eu/cart/v1/keys/cart");
        assertThat(gateway.all().get(0).headers())
                .containsEntry("host", gateway.address().toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"30", "Fri, 01 Jan 2100 00:00:00 GMT", "99999999999999999999999"})
    void pauseBeyondTheTimeoutEndsAllRequestsUnsent(String pause) throws Exception {
        gateway.answersFromNowOn(FakeNode.foreign(429, "", "Retry-After", pause));
        BlockingClient client = client(config());

        assertThat(client.put(KEY, MILK)).isInstanceOf(WriteResult.NotApplied.class);
        assertThat(client.get(KEY)).asString().contains("status 429", "retry after");
        assertThat(client.deleteAll(keys(500)).values()).hasOnlyElementsOfType(WriteResult.NotApplied.class);
        assertThat(gateway.all()).hasSize(1);
    }

    @Test
    void requestWaitsAsTold() throws Exception {
        gateway.answersFromNowOn(FakeNode.inTurn(FakeNode.foreign(503, "", "Retry-After", "1"), FakeNode.status(204)));

        assertThat(client(config()).put(KEY, MILK)).isInstanceOf(WriteResult.Written.class);

        assertThat(opened.clock().elapsed()).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void patientClientOutlastsFullDisksAndKeepsTheEndOfAValue() throws Exception {
        gateway.answersFromNowOn(FakeNode.inTurn(
                FakeNode.problem(507, "{\"outcome\":\"not-applied\"}"),
                FakeNode.foreign(404, "", "Content-Type", "text/html"),
                FakeNode.problem(507, "{\"outcome\":\"unknown\"}"),
                FakeNode.foreign(200, "maintenance"),
                FakeNode.status(204)));
        BatchingClient client = opened.client(config().withPatience(new Patience(Duration.ofMinutes(1), line -> {})))
                .batching();

        WriteResult result = client.put(KEY, MILK, WriteOptions.PLAIN.withTtl(Duration.ofHours(1)))
                .get();

        assertThat(result).isInstanceOf(WriteResult.Written.class);
        assertThat(gateway.asked().stream()
                        .map(asked -> asked.headers().get("stator-ttl"))
                        .distinct())
                .as("the TTL of all attempts that may have been applied")
                .singleElement()
                .isNotEqualTo("3600000ms");
    }

    @Test
    void batchIsSentAgainAsABatchAfterAMaintenancePage() throws Exception {
        FakeNode.Script results = FakeNode.value("{\"results\":[{\"status\":204,\"context\":\"c\"}]}");
        gateway.answersFromNowOn(FakeNode.inTurn(results, FakeNode.foreign(200, "maintenance"), results));
        BatchingClient client = opened.client(config()).batching();
        client.put(KEY, MILK, WriteOptions.PLAIN).get();

        assertThat(client.put(KEY, MILK, WriteOptions.PLAIN).get()).isInstanceOf(WriteResult.Written.class);
        assertThat(gateway.asked()).isEmpty();
    }

    @Test
    void batchThatTimesOutDoesNotFailTheQueue() throws Exception {
        Semaphore arrived = new Semaphore(0);
        gateway.answersFromNowOn((exchange, asked) -> {
            if (asked.body().contains("\"azA=\"") || asked.body().contains("\"azEwMA==\"")) { // k0 and k100
                FakeNode.silent(arrived).answer(exchange, asked);
            }
            String result = ",{\"status\":204,\"context\":\"c\"}";
            String results = result.repeat(asked.body().split("\"op\"", -1).length - 1);
            FakeNode.send(exchange, 200, "application/json", "{\"results\":[" + results.substring(1) + "]}");
        });

        CompletableFuture<Map<Key, WriteResult>> all = opened.client(config()).deleteAll(keys(500));
        arrived.acquire(2);
        opened.clock().advance(ClientConfig.TIMEOUT_MAX.dividedBy(2));
        arrived.acquire(2); // both batches are sent again
        opened.clock().advance(ClientConfig.TIMEOUT_MAX);

        Map<Key, WriteResult> results = all.get();
        assertThat(List.copyOf(results.values()).subList(200, 500)).hasOnlyElementsOfType(WriteResult.Written.class);
        assertThat(results.get(Key.of("k0"))).isNotInstanceOf(WriteResult.Written.class);
    }

    private static List<Key> keys(int count) {
        return IntStream.range(0, count).mapToObj(i -> Key.of("k" + i)).toList();
    }

    private ClientConfig config() {
        return new ClientConfig(
                List.of(gateway.address()), Optional.of(FakeNode.caPem()), ClientConfig.TIMEOUT_MAX, 64, false);
    }

    private BlockingClient client(ClientConfig config) {
        return opened.client(config).blocking();
    }
}
