package dev.stator.node.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.Reply;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.Actor;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.FieldChange;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Spelled;
import dev.stator.ring.Key;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what docs/reference/API.md says about patches, over HTTP/1.1 and HTTP/2. The JSON here has ' in place of ". */
class PatchTableTest extends BothVersions {
    private static final String MERGE = "application/merge-patch+json";
    private static final String WHOLE = "application/vnd.stator.fields+json";
    private static final String IMPORT_ID = "import-0123456789abcdef0123456789abcdef";
    private static final String INCOMPLETE = ";stator-import=incomplete";

    @ParameterizedTest
    @ValueSource(strings = {MERGE, "application/json", "Application/Merge-Patch+JSON; charset=utf-8"})
    void patchPassesOnItsFieldsAndItsTtl(String type) throws Exception {
        HttpResponse<String> answer =
                send(patch(type, "{ 'tea': 2, 'jam': null }").header("Stator-Ttl", "1m"));

        assertThat(answer.statusCode()).isEqualTo(204);
        assertThat(header(answer, "stator-ignored")).isEmpty();
        assertThat(onlyWrite().bytes()).asString(UTF_8).isEqualTo(quoted("{'tea':2,'jam':null}"));
        assertThat(Spelled.typeOf(onlyWrite())).isEqualTo(Spelled.withTtl(Spelled.MERGE_PATCH, 60_000));
    }

    @ParameterizedTest
    @CsvSource({
        "application/json-patch+json, [], 415",
        "application/x-www-form-urlencoded, {}, 415",
        "application/json, [], 400",
        "application/json, null, 400",
        "application/json, '', 400",
        "application/vnd.stator.fields+json, {}, 400"
    })
    void otherBodiesAreRefused(String type, String body, int status) throws Exception {
        assertNotApplied(send(patch(type, body)), status);
        assertThat(servers.gateway().writes()).isEmpty();
    }

    @Test
    void onlyAWholeObjectTakesAContext() throws Exception {
        String context = servers.tokens().encode(Key.of("cart"), CausalContext.EMPTY);

        assertNotApplied(send(patch(MERGE, "{}").header("Stator-Context", context)), 400);
        send(patch(WHOLE, "{'value':{}}").header("Stator-Context", context));

        assertThat(Spelled.typeOf(onlyWrite())).isEqualTo(Spelled.WHOLE_OBJECT);
        assertThat(onlyWrite().context()).contains(CausalContext.EMPTY);
    }

    @Test
    void wholeObjectExceedsTheLimitOnValuesOnlyInAnImport() throws Exception {
        String largest = "{'a':'" + "x".repeat(TestServers.MAX_VALUE_BYTES - 8) + "'}";
        String tooLarge = largest.replace("'a'", "'ab'");

        assertNotApplied(send(patch(MERGE, tooLarge)), 413);
        assertNotApplied(send(patch(WHOLE, "{'value':" + tooLarge + "}")), 413);
        assertNotApplied(
                send(patch(WHOLE, "{'value':" + tooLarge + "}").header("Prefer", "return=representation")), 413);
        send(patch(WHOLE, "{'value':" + largest + "}"));
        send(patch(WHOLE, "{'value':" + tooLarge + "}").header("Stator-Write-Id", IMPORT_ID));

        assertThat(servers.gateway().writes()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "import-row-1",
                "import-",
                "import-1",
                IMPORT_ID + "0",
                "my-" + IMPORT_ID,
                "import-0123456789ABCDEF0123456789ABCDEF"
            })
    void writeIdThatResemblesThatOfAnImportLiftsNoLimit(String writeId) throws Exception {
        String body = "{'value':{'a':'" + "x".repeat(TestServers.MAX_VALUE_BYTES) + "'}}";
        String encoded = Base64.getEncoder().encodeToString(quoted(body).getBytes(UTF_8));

        HttpResponse<String> single = send(patch(WHOLE, body).header("Stator-Write-Id", writeId));
        HttpResponse<String> batch = batch("{'op':'patch','key':'cart','contentType':'%s','writeId':'%s','value':'%s'}"
                .formatted(WHOLE, writeId, encoded));

        assertNotApplied(single, 413);
        assertThat(json(batch).at("/results/0/status").asInt()).isEqualTo(413);
        assertThat(servers.gateway().writes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        IMPORT_ID + ", text/plain" + INCOMPLETE + ", text/plain" + INCOMPLETE,
        "import-row-1, text/plain" + INCOMPLETE + ", text/plain",
        "w, text/plain" + INCOMPLETE + INCOMPLETE + ", text/plain",
        "w, " + INCOMPLETE + ", application/octet-stream"
    })
    void onlyAnImportStoresTheMarkThatLiftsTheLimitsOnSiblings(String writeId, String sent, String stored)
            throws Exception {
        HttpRequest.Builder put = servers.request("/v1/keys/cart").PUT(BodyPublishers.ofString("a"));

        send(put.header("Content-Type", sent).header("Stator-Write-Id", writeId));
        batch("{'op':'put','key':'cart','contentType':'%s','writeId':'%s','value':'YQ=='}".formatted(sent, writeId));

        assertThat(servers.gateway().writes())
                .map(each -> Spelled.typeOf(each.write()))
                .containsExactly(stored, stored);
    }

    @Test
    void conditionThatAForwardedWriteCannotCarryIsRefused() throws Exception {
        assertNotApplied(send(patch(MERGE, "{}").header("If-Match", "\"\",".repeat(Condition.TAGS_MAX + 1))), 400);
        assertNotApplied(send(patch(MERGE, "{}").header("If-Match", '"' + "x".repeat(20_000) + '"')), 400);
    }

    static Stream<Arguments> refusals() {
        return Stream.of(
                Arguments.of(new WriteOutcome.PlainValue(), 409, "plain-value"),
                Arguments.of(new WriteOutcome.NoPatches(), 409, "last-write-wins"),
                Arguments.of(new WriteOutcome.ObjectTooLarge(1_001, 9_000, 1 << 20), 413, "object-too-large"),
                Arguments.of(new WriteOutcome.Rejected(WriteOutcome.Why.OLDER_RELEASE, 0, 2), 503, "older-release"));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void refusalHasItsTypeAloneAndInABatch(WriteOutcome outcome, int status, String type) throws Exception {
        servers.gateway().writes(outcome);

        JsonNode single = assertNotApplied(send(patch(MERGE, "{}")), status);
        JsonNode result =
                json(batch("{'op':'patch','key':'cart','value':'e30='}")).at("/results/0");

        assertThat(single.get("type").asText()).endsWith("/" + type);
        assertThat(result.get("type")).isEqualTo(single.get("type"));
    }

    @Test
    void batchNamesThePatchThatIsNoObject() throws Exception {
        HttpResponse<String> answer = batch("{'op':'patch','key':'cart','value':'W10='}");

        assertThat(assertNotApplied(answer, 400).get("detail").asText()).startsWith("operations[0].value");
    }

    @ParameterizedTest
    @ValueSource(strings = {Spelled.MERGE_PATCH, "stator/field;name=\"tea\"", "stator/removed;name=\"tea\""})
    void putCannotWriteAField(String type) throws Exception {
        HttpRequest.Builder put = servers.request("/v1/keys/cart").PUT(BodyPublishers.ofString("{"));

        assertNotApplied(send(put.header("Content-Type", type)), 400);
    }

    @Test
    void getsListsAndBatchesShowOneObject() throws Exception {
        KeyState state = patched(KeyState.EMPTY, Spelled.withTtl(Spelled.MERGE_PATCH, 1_000), "{'tea':2}");
        state = patched(state, Spelled.MERGE_PATCH, "{'jam':1}");
        Reply.KeyRecord listed = new Reply.KeyRecord(Key.of("cart"), state);
        servers.gateway().reads(state).lists(new KeysOutcome.Page(List.of(listed), Optional.empty()));

        HttpResponse<String> single = send("GET", "/v1/keys/cart");
        JsonNode inList = json(send("GET", "/v1/keys?values=true")).at("/versions/0");
        JsonNode inBatch = json(batch("{'op':'get','key':'cart'}")).at("/results/0/versions/0");

        assertThat(single.statusCode()).isEqualTo(200);
        assertThat(header(single, "content-type")).isEqualTo("application/json");
        assertThat(single.body()).isEqualTo(quoted("{'jam':1,'tea':2}"));
        assertThat(List.of(inList, inBatch)).allSatisfy(version -> {
            assertThat(version.get("fields").asBoolean()).isTrue();
            assertThat(version.get("fieldExpires")).hasToString(quoted("{'tea':'2027-01-15T08:00:01Z'}"));
            assertThat(Base64.getDecoder().decode(version.get("value").asText()))
                    .asString(UTF_8)
                    .isEqualTo(single.body());
        });
    }

    @Test
    void siblingsSayWhichOfThemIsTheObject() throws Exception {
        KeyState state = patched(KeyState.EMPTY, Spelled.MERGE_PATCH, "{'tea':2}")
                .put(CausalContext.EMPTY, ScriptedGateway.sibling("{}", "application/json"), new Actor(2, 1))
                .state();
        servers.gateway().reads(state);

        JsonNode siblings = json(send("GET", "/v1/keys/cart")).get("siblings");

        assertThat(siblings).extracting(one -> one.path("fields").asBoolean()).containsExactly(false, true);
    }

    private static KeyState patched(KeyState state, String type, String body) {
        FieldChange.Knowledge knowledge = new FieldChange.Knowledge(state, state.known(), List.of(), 0, 0);
        return FieldChange.merging(ScriptedGateway.sibling(quoted(body), type), knowledge)
                .applied(new Actor(1, 1))
                .state();
    }

    private static HttpRequest.Builder patch(String type, String body) {
        return servers.request("/v1/keys/cart")
                .method("PATCH", BodyPublishers.ofString(quoted(body)))
                .header("Content-Type", type);
    }

    private HttpResponse<String> batch(String operation) throws Exception {
        String body = quoted("{'operations':[" + operation + "]}");
        return send(servers.request("/v1/batch").POST(BodyPublishers.ofString(body)));
    }

    private static String quoted(String json) {
        return json.replace('\'', '"');
    }

    private static ClientWrite onlyWrite() {
        assertThat(servers.gateway().writes()).hasSize(1);
        return servers.gateway().writes().get(0).write();
    }

    private static JsonNode assertNotApplied(HttpResponse<String> answer, int status) throws Exception {
        JsonNode problem = assertProblem(answer, status);
        assertThat(problem.get("outcome").asText()).isEqualTo("not-applied");
        return problem;
    }
}
