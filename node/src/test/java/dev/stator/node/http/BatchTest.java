package dev.stator.node.http;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.node.http.batch.BatchField;
import dev.stator.node.http.batch.BatchRun;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.Operation;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.ring.Key;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code POST /v1/batch} over HTTP/1.1 and HTTP/2. The JSON here has ' in place of ". */
class BatchTest extends BothVersions {
    private static final String PUT = "{'op':'put','key':'first','value':'bWlsaw=='}";

    private static HttpRequest.Builder post(String body) {
        return servers.request("/v1/batch").POST(BodyPublishers.ofString(body.replace('\'', '"')));
    }

    private static HttpRequest.Builder batch(String... operations) {
        return post("{'operations':[" + String.join(",", operations) + "]}");
    }

    /** Operations of the keys k0, k1 and so on. */
    private static String many(int count, String fields) {
        return IntStream.range(0, count)
                .mapToObj(i -> "{'key':'k" + i + "'," + fields + "}")
                .collect(Collectors.joining(","));
    }

    private JsonNode results(HttpRequest.Builder request) throws Exception {
        return results(send(request));
    }

    private static JsonNode results(HttpResponse<String> answer) throws Exception {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        assertThat(header(answer, "content-type")).isEqualTo("application/json");
        assertThat(header(answer, "stator-ignored")).isEmpty();
        return json(answer).get("results");
    }

    private CompletableFuture<HttpResponse<String>> begin(HttpRequest.Builder request) {
        return servers.client(version).sendAsync(request.build(), BodyHandlers.ofString());
    }

    private static List<JsonNode> notRun(JsonNode results) {
        return results.valueStream()
                .filter(result -> result.path("type").asText().endsWith("/not-run"))
                .toList();
    }

    @Test
    void resultsAreInTheOrderOfTheOperations() throws Exception {
        servers.gateway().reads(ScriptedGateway.siblings("milk", "bread"));

        JsonNode results = results(batch(PUT, "{'op':'get','keyBase64':'/3g='}", "{'op':'delete','key':'c'}"));

        assertThat(results.valueStream().map(result -> result.get("status").asInt()))
                .containsExactly(204, 300, 204);
        assertThat(results.get(1).get("versions").findValuesAsText("value"))
                .containsExactlyInAnyOrder("bWlsaw==", "YnJlYWQ=");
        assertThat(servers.gateway().gets())
                .extracting(ScriptedGateway.Asked::key)
                .containsExactly(Key.of(new byte[] {(byte) 0xff, 'x'}));
        assertThat(results(batch())).isEmpty();
    }

    @Test
    void spacesAroundAContentTypeAreDroppedAsInAHeader() throws Exception {
        results(batch("{'op':'put','key':'a','value':'','contentType':' text/plain; a=b '}"));

        assertThat(servers.gateway().writes())
                .extracting(asked -> asked.write().operation())
                .containsExactly(new Operation.Put("text/plain; a=b"));
    }

    @Test
    void fieldWithoutAnEffectIsNamed() throws Exception {
        String both = "'op':'put','value':'','ttl':'1h','expires':'" + (System.currentTimeMillis() + 60_000) + "'";

        JsonNode results = results(batch(
                PUT, "{'key':'a'," + both + "}", "{'key':'b'," + both + ",'writeId':'import-" + "0".repeat(32) + "'}"));

        assertThat(results.valueStream().map(result -> result.path("ignored").asText()))
                .containsExactly("", "expires", "ttl");
    }

    static Stream<ReadOutcome> reads() {
        return Stream.of(
                new ReadOutcome.Answer(KeyState.EMPTY),
                new ReadOutcome.Answer(ScriptedGateway.deleted()),
                new ReadOutcome.Answer(ScriptedGateway.holding("milk", "text/plain")),
                new ReadOutcome.Answer(ScriptedGateway.siblings("milk", "bread")),
                new ReadOutcome.QuorumNotMet(1, 2),
                new ReadOutcome.Unavailable(WriteOutcome.Why.OVERLOADED));
    }

    @ParameterizedTest
    @MethodSource("reads")
    void getEndsAsItsSingleRequest(ReadOutcome outcome) throws Exception {
        servers.gateway().reads(outcome);

        JsonNode results = results(batch("{'op':'get','key':'a'}", "{'op':'get','key':'a','ifNoneMatch':'*'}"));

        assertSame(results.get(0), send("GET", "/v1/keys/a"));
        assertSame(results.get(1), send(servers.request("/v1/keys/a").header("if-none-match", "*")));
    }

    static Stream<WriteOutcome> writes() {
        return Stream.of(
                ScriptedGateway.written(),
                new WriteOutcome.NothingToDelete(2),
                new WriteOutcome.ConditionFailed(),
                new WriteOutcome.TooManySiblings(100, 400),
                new WriteOutcome.Indeterminate(1, 2),
                new WriteOutcome.Rejected(WriteOutcome.Why.DISK_FULL, 1, 2),
                new WriteOutcome.Rejected(WriteOutcome.Why.TOO_FEW_STORES, 1, 2));
    }

    @ParameterizedTest
    @MethodSource("writes")
    void writeEndsAsItsSingleRequest(WriteOutcome outcome) throws Exception {
        servers.gateway().writes(outcome);

        JsonNode results = results(batch(PUT, "{'op':'delete','key':'a'}"));

        assertSame(results.get(0), send("PUT", "/v1/keys/first"));
        assertSame(results.get(1), send("DELETE", "/v1/keys/a"));
    }

    private static void assertSame(JsonNode result, HttpResponse<String> single) throws Exception {
        assertThat(result.get("status").asInt()).isEqualTo(single.statusCode());
        assertThat(result.path("context").asText()).isEqualTo(header(single, "stator-context"));
        assertThat(result.path("etag").asText()).isEqualTo(header(single, "etag"));
        assertThat(result.path("write").asText()).isEqualTo(header(single, "stator-write"));
        assertThat(result.has("versions")).isEqualTo(single.statusCode() == 200 || single.statusCode() == 300);
        if (single.statusCode() >= 400) {
            json(single)
                    .forEachEntry((name, value) ->
                            assertThat(result.path(name).asText()).isEqualTo(BatchField.translated(value.asText())));
        }
    }

    @Test
    void putIsTheSameWriteAsItsSingleRequest() throws Exception {
        String context = servers.tokens().of(Key.of("a"), ScriptedGateway.holding("tea", "text/plain"));

        results(batch("{'op':'put','key':'a','value':'bWlsaw==','contentType':'text/plain','ttl':'90s','writeId':'w1',"
                + "'ifMatch':'\\'abc\\'','context':'" + context + "'}"));
        send(servers.request("/v1/keys/a")
                .headers("content-type", "text/plain", "stator-ttl", "90s", "stator-write-id", "w1")
                .headers("if-match", "\"abc\"", "stator-context", context)
                .PUT(BodyPublishers.ofString("milk")));

        ClientWrite batched = servers.gateway().writes().get(0).write();
        assertThat(batched)
                .usingRecursiveComparison()
                .isEqualTo(servers.gateway().writes().get(1).write());
        assertThat(batched.ttlMillis()).isEqualTo(90_000);
        assertThat(batched.condition()).isNotEqualTo(Condition.NONE);
    }

    @Test
    void repeatedDeleteLeavesATombstone() throws Exception {
        servers.gateway().writes(new WriteOutcome.NothingToDelete(2));

        results(batch("{'op':'delete','key':'a','writeId':'w','retry':true}", "{'op':'delete','key':'b'}"));
        results(batch("{'op':'delete','key':'c','writeId':'w'}").header("stator-retry", "true"));

        assertThat(servers.gateway().writes())
                .map(ScriptedGateway.Written::write)
                .filteredOn(write -> write.context().equals(Optional.of(CausalContext.OF_NO_VERSION)))
                .map(ClientWrite::key)
                .containsExactly(Key.of("a"), Key.of("c"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"+/+/+w==", "+/+/+w", "-_-_-w", "+/+/\\n+w==\\n", "+/+/\\r\\n+w=="})
    void base64IsReadAsProgramsWriteIt(String value) throws Exception {
        results(batch("{'op':'PUT','key':'a','keyBase64':null,'context':null,'value':'" + value + "'}"));

        assertThat(servers.gateway().writes().get(0).write().bytes()).containsExactly(0xfb, 0xff, 0xbf, 0xfb);
    }

    @Test
    void bodyIsReadAsEditorsSaveIt() throws Exception {
        String text = "{\"operations\":[\r\n{\"op\":\"get\",\"key\":\"\u00e9\"}]}\r\n";

        for (byte[] body : List.of(("\ufeff" + text).getBytes(UTF_8), text.getBytes(UTF_16))) {
            results(servers.request("/v1/batch").POST(BodyPublishers.ofByteArray(body)));
        }

        assertThat(servers.gateway().gets())
                .extracting(ScriptedGateway.Asked::key)
                .containsExactly(Key.of("\u00e9"), Key.of("\u00e9"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            7                                                  | ` must be an object`
            {'key':'a'}                                        | .op must be get, put, patch, touch or delete
            {'op':'list','key':'a'}                            | .op must be get, put, patch, touch or delete, not
            {'op':'get'}                                       | .key is missing
            {'op':'get','key':''}                              | .key:
            {'op':'get','key':'\\ud800'}                       | .key:
            {'op':'get','key':7}                               | .key must be a string
            {'op':'get','key':'a','key':'b'}                   | .key is given more than once
            {'op':'get','key':'a','keyBase64':'YQ=='}          | .key and keyBase64
            {'op':'get','keyBase64':'?'}                       | .keyBase64 is not base64
            {'op':'get','key':'a','ifMatch':'abc'}             | .ifMatch must be * or a list of quoted ETags
            {'op':'put','key':'a'}                             | .value is missing
            {'op':'put','key':'a','value':'milk, tea'}         | .value is not base64
            {'op':'put','key':'a','value':{'a':1}}             | .value must be a string
            {'op':'put','key':'a','value':'','tll':'1h'}       | .tll is unknown
            {'op':'put','key':'a','value':'','ttl':'soon'}     | .ttl must be like 90s
            {'op':'put','key':'a','value':'','expires':'1'}    | .expires must be a time
            {'op':'put','key':'a','value':'','contentType':'a\\r\\nb: c'} | .contentType must have
            {'op':'patch','key':'a','value':'W10='}            | .value: the body of a patch must be a JSON object
            {'op':'patch','key':'a','value':'e30=','ttl':'x'}  | .ttl must be like 90s
            {'op':'patch','key':'a','value':'e30=','context':'x'} | .context is not for a patch
            {'op':'delete','key':'a','ttl':'1h'}               | .ttl is not for a delete
            {'op':'delete','key':'a','context':'x'}            | .context:
            {'op':'delete','key':'a','writeId':'a b'}          | .writeId must have
            {'op':'delete','key':'a','retry':'yes'}            | .retry must be true or false
            {'op':'delete','key':'first'}                      | ` writes the same key as operations[0]`
            {'op':'delete','keyBase64':'Zmlyc3Q='}             | ` writes the same key as operations[0]`
            {'op':'get' 'key':'a'}                             | ` is not JSON at line 1, column`
            """)
    void malformedOperationRefusesTheWholeBatch(String operation, String detail) throws Exception {
        JsonNode problem = assertRefused(batch(PUT, operation), 400);

        assertThat(problem.get("detail").asText()).startsWith("operations[1]" + detail);
        assertThat(problem.get("operation").asInt()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "milk",
                "{}",
                "[" + PUT + "]",
                "{'operations':null}",
                "{'ops':[" + PUT + "]}",
                "{'operations':[" + PUT,
                "{'operations':[" + PUT + ",]}",
                "{'operations':[" + PUT + "]",
                "{'operations':[" + PUT + "],'atomic':true}",
                "{'operations':[" + PUT + "]} {}"
            })
    void bodyThatIsNoBatchIsRefused(String body) throws Exception {
        assertRefused(post(body), 400);
    }

    @Test
    void batchAboveItsLimitsIsRefused() throws Exception {
        String megabyte = "'op':'put','value':'" + "A".repeat(1 << 20) + "'";

        assertThat(assertRefused(batch(many(1_001, "'op':'delete'")), 413)
                        .get("detail")
                        .asText())
                .startsWith("operations[1000]");
        assertThat(assertRefused(batch(many(8, megabyte)), 413).get("type").asText())
                .endsWith("/batch-too-large");
        assertThat(assertRefused(batch("{'op':'get','key':'" + "k".repeat(1025) + "'}"), 400)
                        .get("detail")
                        .asText())
                .startsWith("operations[0].key");
        assertThat(assertRefused(batch("{'" + "k".repeat(40_000) + "':1}"), 400)
                        .get("detail")
                        .asText())
                .hasSizeLessThan(400);
    }

    @ParameterizedTest
    @CsvSource({
        "stator-ttl, 1h, 400",
        "stator-tll, 1h, 400",
        "stator-write-id, w, 400",
        "if-none-match, *, 400",
        "content-md5, AAAA, 400",
        "accept, text/csv, 406",
        "content-encoding, gzip, 415",
        "origin, null, 415",
        "stator-deadline, 2020-01-01T00:00:00Z, 503"
    })
    void headerThatCannotBeHeededRefusesTheBatch(String name, String value, int status) throws Exception {
        assertRefused(batch(PUT).header(name, value), status);
    }

    private JsonNode assertRefused(HttpRequest.Builder request, int status) throws Exception {
        JsonNode problem = assertProblem(send(request), status);
        assertThat(problem.get("outcome").asText()).isEqualTo("not-applied");
        assertThat(servers.gateway().writes()).isEmpty();
        return problem;
    }

    @Test
    void batchIsPosted() throws Exception {
        assertThat(header(send("GET", "/v1/batch"), "allow")).isEqualTo("POST");
        assertThat(results(batch(PUT).headers("origin", "null", "content-type", "application/json; charset=utf-8")))
                .hasSize(1);
    }

    @Test
    void valueAboveTheLimitFailsAlone() throws Exception {
        String large = Base64.getEncoder().encodeToString(new byte[TestServers.MAX_VALUE_BYTES + 1]);

        JsonNode results = results(batch("{'op':'put','key':'a','value':'" + large + "'}", PUT));

        assertThat(results.findValuesAsText("status")).containsExactly("413", "204");
        assertThat(results.get(0).get("outcome").asText()).isEqualTo("not-applied");
        assertThat(servers.gateway().writes()).hasSize(1);
    }

    @Test
    @Tag("ci")
    void batchesGiveTheirMemoryBack() throws Exception {
        servers.gateway().reads(ScriptedGateway.holding("m".repeat(4_000), "text/plain"));

        for (int i = 0; i < 17; i++) { // each budget has room for 16 of them at most
            assertProblem(send(batch(many(999, "'op':'get'"), "{}")), 400);
            assertThat(results(batch(many(i == 0 ? 1_000 : 200, "'op':'get'"))).findValuesAsText("status"))
                    .containsOnly("200");
        }
    }

    @Test
    void getsThatDoNotFitIntoTheAnswerAreNotRun() throws Exception {
        servers.gateway().reads(ScriptedGateway.holding("m".repeat(1 << 20), "text/plain"));

        JsonNode results = results(batch(many(999, "'op':'get'"), PUT));

        assertThat(results.findValues("versions")).hasSize(5);
        assertThat(notRun(results))
                .hasSize(994)
                .allMatch(result -> result.get("status").asInt() == 503);
        assertThat(results.get(999).get("status").asInt()).isEqualTo(204);
        assertThat(servers.gateway().gets()).hasSize(BatchRun.AT_ONCE_MAX + 5);
    }

    @Test
    void oneKeyMayExceedTheLimitOfTheAnswer() throws Exception {
        servers.gateway().reads(ScriptedGateway.holding("m".repeat(7 << 20), "text/plain"));

        assertThat(results(batch(many(2, "'op':'get'"))).findValuesAsText("status"))
                .containsExactly("200", "503");
    }

    @Test
    void writeDoesNotOvertakeAGetOfItsKeyThatWasNotRun() throws Exception {
        servers.gateway().reads(ScriptedGateway.holding("m".repeat(4 << 20), "text/plain"));
        String get = "{'op':'get','key':'first'}";

        assertThat(notRun(results(batch(get, get, PUT)))).hasSize(2);
        assertThat(servers.gateway().writes()).isEmpty();
    }

    @Test
    void overloadEndsTheBatch() throws Exception {
        servers.gateway().writes(new WriteOutcome.Rejected(WriteOutcome.Why.OVERLOADED, 0, 2));

        JsonNode results = results(batch(many(100, "'op':'delete'")));

        assertThat(servers.gateway().writes()).hasSize(BatchRun.AT_ONCE_MAX);
        assertThat(notRun(results)).hasSize(100 - BatchRun.AT_ONCE_MAX);
        assertThat(results.findValuesAsText("outcome")).hasSize(100).containsOnly("not-applied");
    }

    @Test
    void operationsOnOneKeyRunInTheirOrder() throws Exception {
        servers.gateway().hold();
        var answer = begin(batch(PUT, "{'op':'get','key':'first'}", "{'op':'get','key':'other'}"));
        servers.gateway().awaitHeld();
        servers.settle();

        assertThat(servers.gateway().gets())
                .extracting(ScriptedGateway.Asked::key)
                .containsExactly(Key.of("other"));

        for (int i = 0; i < 3; i++) {
            servers.gateway().release();
        }
        assertThat(results(answer.get()).findValuesAsText("status")).containsExactly("204", "404", "404");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stator-timeout", "stator-deadline"})
    void noOperationBeginsAfterTheTimeOfTheBatch(String header) throws Exception {
        JsonNode results;
        int millis = 100;
        do { // On a busy machine, the time can end before the first operations have begun.
            millis *= 2;
            results = resultsAfterItsTime(header, millis);
        } while (servers.gateway().writes().size() < BatchRun.AT_ONCE_MAX && millis < 30_000);

        assertThat(notRun(results)).hasSize(100 - BatchRun.AT_ONCE_MAX);
        assertThat(servers.gateway().writes()).hasSize(BatchRun.AT_ONCE_MAX);
    }

    /** Sends 100 deletes, and answers those that begin only after the time of their batch has ended. */
    private JsonNode resultsAfterItsTime(String header, int millis) throws Exception {
        servers.forget();
        servers.gateway().hold();
        String time =
                header.equals("stator-timeout") ? millis + "ms" : Long.toString(System.currentTimeMillis() + millis);
        var answer = begin(batch(many(100, "'op':'delete'")).header(header, time));
        while (!answer.isDone() && servers.gateway().writes().isEmpty()) {
            servers.settle();
        }
        servers.settle();

        Thread.sleep(millis + 1);
        for (int i = 0; i < servers.gateway().writes().size(); i++) {
            servers.gateway().release();
        }
        return json(answer.get()).path("results");
    }
}
