package dev.stator.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.ring.Key;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Base64;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests getAll, putAll, deleteAll and the batching client. The JSON here has ' in place of ". */
@Timeout(60)
class BatchesTest {
    private static final byte[] MILK = "milk".getBytes(UTF_8);
    private static final String WRITTEN = "{'status':204,'context':'c','siblings':1}";

    @AutoClose
    private final Opened opened = new Opened();

    @Test
    void resultsAreThoseOfSingleRequests() throws Exception {
        String version = "{'version':'v','contentType':'text/plain','lastModified':'2026-01-01T00:00:00.500Z',"
                + "'expires':'2026-01-02T00:00:00.500Z','fields':true,'fieldExpires':{'value':'2026-01-02T00:00:00Z'},"
                + "'value':'bWlsaw=='}";
        Map<String, String> results = Map.of(
                "k0", "{'status':200,'context':'c0','etag':'e','versions':[" + version + "]}",
                "k1", "{'status':300,'context':'c1','versions':[" + version + "," + version + "]}",
                "k2", "{'status':404,'context':'c2','deleted':true}");
        FakeNode node = node(each(operation -> results.getOrDefault(keyOf(operation), "")));

        Map<Key, ReadResult> read = client(node).getAll(keys(3)).get();

        assertThat(read.keySet()).containsExactlyElementsOf(keys(3));
        assertThat(read.get(Key.of("k0")))
                .usingRecursiveComparison()
                .isEqualTo(new ReadResult.Found(
                        MILK,
                        "text/plain",
                        "e",
                        Optional.of("Thu, 01 Jan 2026 00:00:00 GMT"),
                        Optional.of("Fri, 02 Jan 2026 00:00:01 GMT"),
                        new Context("c0")));
        assertThat(read.get(Key.of("k1")))
                .isInstanceOfSatisfying(
                        ReadResult.Siblings.class,
                        siblings -> assertThat(siblings.versions())
                                .extracting(Sibling::value)
                                .containsExactly(MILK, MILK));
        assertThat(read.get(Key.of("k2"))).isEqualTo(new ReadResult.NotFound(new Context("c2"), true));
        assertThat(node.batches()).hasSize(1);
    }

    @Test
    void optionsOfWritesBecomeFields() throws Exception {
        FakeNode node = node(each(operation -> WRITTEN));
        WriteOptions options = WriteOptions.PLAIN
                .withContext(new Context("seen"))
                .withContentType("text/plain")
                .withTtl(Duration.ofSeconds(9))
                .withWriteId("w")
                .withIfAbsent();
        BatchingClient client = client(node).batching();

        client.put(Key.of("a"), MILK, options).get();
        client.patch(Key.of("a"), MILK, options).get();
        client.delete(Key.of("a"), options).get();

        String shared = "'keyBase64':'YQ==','writeId':'w','context':'seen','ifNoneMatch':'*'";
        assertThat(operations(node))
                .containsExactly(
                        json("{'op':'put','value':'bWlsaw==','contentType':'text/plain','ttl':'9000ms'," + shared
                                + "}"),
                        json("{'op':'patch','value':'bWlsaw==','contentType':'text/plain','ttl':'9000ms'," + shared
                                + "}"),
                        json("{'op':'delete','retry':true," + shared + "}"));
    }

    @Test
    void deleteOfAKeyAloneHasNoContextAndNoCondition() throws Exception {
        FakeNode node = node(each(operation -> WRITTEN));

        WriteResult result = client(node).batching().delete(Key.of("a")).get();

        assertThat(result).isInstanceOf(WriteResult.Written.class);
        assertThat(operations(node).get(0).get("op").asText()).isEqualTo("delete");
        assertThat(operations(node).get(0).fieldNames()).toIterable().containsOnly("op", "keyBase64", "writeId");
    }

    @Test
    void olderNodeRefusesOnlyThePatchOfABatch() throws Exception {
        String notAllowed = "{'detail':'any words','outcome':'not-applied'}";
        Map<String, FakeNode.Script> byMethod = Map.of("POST", FakeNode.status(400), "PATCH", (exchange, asked) -> {
            exchange.getResponseHeaders().set("Allow", "GET, HEAD, PUT, DELETE");
            FakeNode.problem(405, notAllowed.replace('\'', '"')).answer(exchange, asked);
        });
        FakeNode node = node((exchange, asked) ->
                byMethod.getOrDefault(asked.method(), FakeNode.status(204)).answer(exchange, asked));
        BatchingClient client = client(node).batching();

        CompletableFuture<WriteResult> patched = client.patch(Key.of("a"), "{}".getBytes(UTF_8));
        CompletableFuture<WriteResult> put = client.put(Key.of("b"), MILK, WriteOptions.PLAIN);

        assertThat(put.get()).isInstanceOf(WriteResult.Written.class);
        assertThat(patched.get())
                .isInstanceOfSatisfying(
                        WriteResult.Refused.class,
                        refused -> assertThat(refused.reason()).contains("upgrade the store"));
    }

    @Test
    void batchesAreBoundedInOperationsAndBytes() throws Exception {
        FakeNode node = node(
                (exchange, asked) -> (asked.method().equals("PUT") ? FakeNode.status(204) : each(operation -> WRITTEN))
                        .answer(exchange, asked));
        Map<Key, byte[]> values = new LinkedHashMap<>();
        keys(3_000).forEach(key -> values.put(key, new byte[values.size() < 50 ? 60_000 : 1]));
        values.put(Key.of("large"), new byte[200_000]);

        Map<Key, WriteResult> results = client(node).blocking().putAll(values);

        assertThat(results.values()).hasSize(3_001).hasOnlyElementsOfType(WriteResult.Written.class);
        assertThat(operations(node)).hasSize(3_000);
        assertThat(node.batches())
                .hasSizeBetween(30, 60)
                .allMatch(batch -> batch.body().length() < 1 << 20);
        assertThat(node.asked()).extracting(FakeNode.Asked::path).containsExactly("/v1/keys/large");
    }

    @ParameterizedTest
    @CsvSource({"8000, 2, 14", "1000000, 1, 1"})
    void nodeThatHasNotAnsweredYetGetsOnlyTheSmallestWindow(int valueBytes, int requests, int sent) throws Exception {
        Semaphore arrived = new Semaphore(0);
        StatorClient client = client(node(FakeNode.silent(arrived)));
        Map<Key, byte[]> values = new LinkedHashMap<>();
        keys(100).forEach(key -> values.put(key, new byte[valueBytes]));
        CompletableFuture<Map<Key, WriteResult>> all = client.putAll(values);
        arrived.acquire(requests);

        client.close();

        assertThat(all.get().values())
                .filteredOn(WriteResult.Unknown.class::isInstance)
                .hasSize(sent);
    }

    @Test
    void eachKeyGoesToItsOwner() throws Exception {
        FakeNode first = node(FakeNode.status(404));
        FakeNode second = node(each(operation -> WRITTEN));
        String ring = "{'members':[{'name':'a','address':'%s'},{'name':'b','address':'%s'}],'owners':[['a'],['b']]}"
                .formatted(first.address(), second.address());
        first.answersFromNowOn((exchange, asked) -> (asked.method().equals("GET")
                        ? FakeNode.value(ring.replace('\'', '"'))
                        : each(operation -> WRITTEN))
                .answer(exchange, asked));
        StatorClient client = open(ClientConfig.of(List.of(first.address()), FakeNode.caPem()));
        assertThat(client.ringKnown().get()).isTrue();

        client.deleteAll(keys(500)).get();

        assertThat(operations(first))
                .isNotEmpty()
                .allMatch(op -> Key.of(keyOf(op)).partition(2) == 0);
        assertThat(operations(second))
                .isNotEmpty()
                .allMatch(op -> Key.of(keyOf(op)).partition(2) == 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 403, 404, 405, 413})
    void refusedBatchIsSentAsSingleRequests(int status) throws Exception {
        FakeNode node = node((exchange, asked) ->
                FakeNode.status(asked.method().equals("POST") ? status : 204).answer(exchange, asked));

        Map<Key, WriteResult> results = client(node).blocking().deleteAll(keys(Batcher.OPERATIONS_MAX + 1));

        assertThat(results.values()).hasOnlyElementsOfType(WriteResult.Written.class);
        assertThat(node.asked()).hasSameSizeAs(results.keySet());
    }

    @Test
    void onlyFailedOperationsAreSentAgainAndKeepTheirWriteIds() throws Exception {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        Map<String, String> atFirst = Map.of(
                "k1", "{'status':504,'outcome':'unknown'}",
                "k2", "{'status':503,'type':'/not-run','outcome':'not-applied'}",
                "k3", "{'status':412,'outcome':'not-applied'}",
                "k4", "{'status':507,'outcome':'not-applied'}");
        FakeNode node = node(each(op -> seen.add(keyOf(op)) ? atFirst.getOrDefault(keyOf(op), WRITTEN) : WRITTEN));

        Map<Key, WriteResult> results = client(node).blocking().deleteAll(keys(5));

        assertThat(results.values())
                .extracting(result -> result.getClass().getSimpleName())
                .containsExactly("Written", "Written", "Written", "ConditionFalse", "NotApplied");
        assertThat(operations(node))
                .extracting(op -> keyOf(op) + (op.has("retry") ? " repeated" : ""))
                .containsExactlyInAnyOrder("k0", "k1", "k2", "k3", "k4", "k1 repeated", "k2");
        assertThat(operations(node).stream().map(op -> op.get("writeId")).distinct())
                .hasSize(5);
    }

    @Test
    void operationsThatAreNotRunUseUpNoAttempts() throws Exception {
        FakeNode node = node((exchange, asked) -> {
            AtomicInteger index = new AtomicInteger();
            each(op -> index.getAndIncrement() == 0
                            ? WRITTEN
                            : "{'status':503,'type':'/not-run','outcome':'not-applied'}")
                    .answer(exchange, asked);
        });

        assertThat(client(node)
                        .blocking()
                        .deleteAll(keys(2 * Attempts.ATTEMPTS_MAX))
                        .values())
                .hasOnlyElementsOfType(WriteResult.Written.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 401, 404})
    void writeOfALostBatchIsNeverCalledFailed(int status) throws Exception {
        AtomicBoolean isLost = new AtomicBoolean();
        FakeNode node = node((exchange, asked) -> (!isLost.getAndSet(true)
                        ? FakeNode.breaksOff()
                        : status == 200
                                ? each(op -> "{'status':507,'outcome':'not-applied'}")
                                : FakeNode.status(status))
                .answer(exchange, asked));

        Map<Key, WriteResult> results = client(node).blocking().deleteAll(keys(3));

        assertThat(results.values()).hasOnlyElementsOfType(WriteResult.Unknown.class);
        assertThat(node.batches().get(1).headers()).containsEntry("stator-retry", "true");
        assertThat(node.batches().get(1).body()).isEqualTo(node.batches().get(0).body());
    }

    @Test
    void writesOfOneKeyRunInTheirOrder() throws Exception {
        FakeNode node = node(each(operation -> WRITTEN));
        Iterator<Put> puts = Stream.of("a", "b", "c")
                .map(value -> new Put(Key.of("k"), value.getBytes(UTF_8)))
                .iterator();

        client(node).blocking().putAll(puts, (key, result) -> {});

        assertThat(node.batches()).hasSize(3);
        assertThat(operations(node)).extracting(op -> op.get("value").asText()).containsExactly("YQ==", "Yg==", "Yw==");
    }

    @Test
    void endlessSourceIsReadAsResultsArrive() throws Exception {
        FakeNode node = node(each(operation -> WRITTEN));
        AtomicInteger taken = new AtomicInteger();
        AtomicInteger ended = new AtomicInteger();
        Iterator<Key> keys =
                Stream.generate(() -> Key.of("k" + taken.incrementAndGet())).iterator();
        BlockingClient client = client(node).blocking();

        assertThatThrownBy(() -> client.deleteAll(keys, (key, result) -> {
                    assertThat(taken.get() - ended.get()).isLessThanOrEqualTo(Bulk.OPERATIONS_MAX);
                    if (ended.incrementAndGet() == 5_000) {
                        throw new IllegalStateException("enough");
                    }
                }))
                .hasMessage("enough");
    }

    @Test
    void storeThatIsDownFailsAllKeysWithoutATimeoutForEach() throws Exception {
        FakeNode node = node(FakeNode.problem(503, "{\"detail\":\"busy\",\"outcome\":\"not-applied\"}"));

        Map<Key, WriteResult> results = open(config(node).withTimeout(Duration.ofSeconds(2)))
                .deleteAll(keys(100_000))
                .get();

        assertThat(results.values()).hasSize(100_000).hasOnlyElementsOfType(WriteResult.NotApplied.class);
        assertThat(results.get(Key.of("k99999"))).asString().contains("not sent", "busy");
        assertThat(opened.clock().elapsed())
                .as("a few timeouts, by the test's clock")
                .isLessThan(Duration.ofSeconds(20));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void iteratorIsLeftAloneOnceTheStoreIsDownOrTheClientIsClosed(boolean closes) throws Exception {
        FakeNode node = node(closes ? each(operation -> WRITTEN) : FakeNode.status(507));
        StatorClient client = client(node);
        AtomicInteger taken = new AtomicInteger();
        AtomicInteger ended = new AtomicInteger();
        Iterator<Key> keys =
                Stream.generate(() -> Key.of("k" + taken.incrementAndGet())).iterator();

        assertThatThrownBy(() -> client.blocking().deleteAll(keys, (key, result) -> {
                    if (ended.incrementAndGet() == 10 && closes) {
                        client.close();
                    }
                }))
                .isInstanceOf(StoppedException.class);

        assertThat(ended).hasValue(taken.get()).hasValueLessThan(3 * Bulk.OPERATIONS_MAX);
    }

    @Test
    void largeValuesAreReadInSmallerBatches() throws Exception {
        String found = "{'status':200,'context':'c','versions':[{'contentType':'a/b',"
                + "'lastModified':'2026-01-01T00:00:00Z','value':'" + "A".repeat(40_000) + "'}]}";
        FakeNode node = node(each(operation -> found));

        assertThat(client(node).blocking().getAll(keys(300)).values()).hasOnlyElementsOfType(ReadResult.Found.class);

        assertThat(node.batches().stream().filter(batch -> operations(batch).count() > 20))
                .hasSize(Batcher.BATCHES_AT_ONCE);
    }

    @Test
    void cancelledWriteIsNotSentAgainWithTheRestOfItsBatch() throws Exception {
        Semaphore arrived = new Semaphore(0);
        CountDownLatch goOn = new CountDownLatch(1);
        FakeNode node = node((exchange, asked) -> {
            arrived.release();
            FakeNode.awaiting(goOn);
            each(operation -> WRITTEN).answer(exchange, asked);
        });
        StatorClient client = client(node);
        CompletableFuture<List<CompletableFuture<WriteResult>>> begun = new CompletableFuture<>();
        client.onLoop(() -> begun.complete(keys(2).stream()
                .map(key -> client.batching().put(key, MILK, WriteOptions.PLAIN))
                .toList()));
        arrived.acquire();

        begun.get().get(0).cancel(false);
        arrived.acquire();
        goOn.countDown();

        assertThat(begun.get().get(1).get())
                .isInstanceOfSatisfying(
                        WriteResult.Written.class,
                        written -> assertThat(written.attempts()).isEqualTo(2));
        assertThat(operations(node)).extracting(BatchesTest::keyOf).containsExactly("k0", "k1", "k1");
    }

    @Test
    void closingEndsAllOperations() throws Exception {
        Semaphore arrived = new Semaphore(0);
        StatorClient client = client(node(FakeNode.silent(arrived)));
        CompletableFuture<Map<Key, WriteResult>> all = client.deleteAll(keys(5_000));
        arrived.acquire(Batcher.BATCHES_AT_ONCE);

        client.close();

        int sent = Batcher.BATCHES_AT_ONCE * Batcher.OPERATIONS_MAX;
        List<WriteResult> results = List.copyOf(all.get().values());
        assertThat(results.subList(0, sent)).hasOnlyElementsOfType(WriteResult.Unknown.class);
        assertThat(results.subList(sent, 5_000)).hasOnlyElementsOfType(WriteResult.NotApplied.class);
        assertThatThrownBy(() -> client.getAll(keys(1))).isInstanceOf(IllegalStateException.class);
    }

    private static List<Key> keys(int count) {
        return IntStream.range(0, count).mapToObj(i -> Key.of("k" + i)).toList();
    }

    /** Answers a batch with a result for each operation. */
    private static FakeNode.Script each(Function<JsonNode, String> result) {
        return (exchange, asked) -> FakeNode.send(
                exchange,
                200,
                "application/json",
                operations(asked)
                        .map(result)
                        .collect(Collectors.joining(",", "{'results':[", "]}"))
                        .replace('\'', '"'));
    }

    private static List<JsonNode> operations(FakeNode node) {
        return node.batches().stream().flatMap(BatchesTest::operations).toList();
    }

    private static Stream<JsonNode> operations(FakeNode.Asked batch) {
        return StreamSupport.stream(json(batch.body()).get("operations").spliterator(), false);
    }

    private static String keyOf(JsonNode operation) {
        return new String(Base64.getDecoder().decode(operation.get("keyBase64").asText()), UTF_8);
    }

    private static JsonNode json(String text) {
        try {
            return Results.JSON.readTree(text.replace('\'', '"'));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private FakeNode node(FakeNode.Script script) throws Exception {
        FakeNode node = FakeNode.answering(script);
        opened.add(node);
        return node;
    }

    private static ClientConfig config(FakeNode node) {
        return ClientConfig.of(List.of(node.address()), FakeNode.caPem())
                .withoutRing()
                .withTimeout(ClientConfig.TIMEOUT_MAX);
    }

    private StatorClient client(FakeNode node) {
        return open(config(node));
    }

    private StatorClient open(ClientConfig config) {
        return opened.client(config);
    }
}
