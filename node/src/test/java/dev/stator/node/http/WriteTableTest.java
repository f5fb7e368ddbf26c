package dev.stator.node.http;

import static dev.stator.node.http.ScriptedGateway.holding;
import static dev.stator.node.http.ScriptedGateway.siblings;
import static dev.stator.node.http.ScriptedGateway.written;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.ContextToken;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Spelled;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.Key;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what docs/reference/API.md says about writes, over HTTP/1.1 and HTTP/2. */
class WriteTableTest extends BothVersions {
    private static final Key KEY = Key.of("cart");

    @Test
    void putPassesOnItsValueAndReportsItsReplicas() throws Exception {
        HttpResponse<String> answer = put("milk", "Content-Type", "text/x; a=b");

        assertThat(answer.statusCode()).isEqualTo(204);
        assertThat(answer.body()).isEmpty();
        assertThat(header(answer, "etag")).isEqualTo('"' + written().identity().toString() + '"');
        assertThat(header(answer, "stator-siblings")).isEqualTo("1");
        assertThat(header(answer, "stator-write")).isEqualTo("owners=2; hinted=0; required=2");
        assertThat(servers.tokens().decode(KEY, header(answer, "stator-context")))
                .isEqualTo(written().context());
        ClientWrite write = onlyWrite();
        assertThat(write.key()).isEqualTo(KEY);
        assertThat(write.bytes()).asString().isEqualTo("milk");
        assertThat(Spelled.typeOf(write)).isEqualTo("text/x; a=b");
        assertThat(write.context()).as("a plain put has no context").isEmpty();
        assertThat(write.condition()).isEqualTo(Condition.NONE);
    }

    @Test
    void valueWithoutATypeIsAnOctetStream() throws Exception {
        put("milk");

        assertThat(Spelled.typeOf(onlyWrite())).isEqualTo("application/octet-stream");
    }

    @Test
    void valueMayBeEmptyOrAsLargeAsTheLimit() throws Exception {
        assertThat(put("").statusCode()).isEqualTo(204);
        assertThat(put("x".repeat(TestServers.MAX_VALUE_BYTES)).statusCode()).isEqualTo(204);

        assertThat(servers.gateway().writes())
                .extracting(written -> written.write().bytes().length)
                .containsExactly(0, TestServers.MAX_VALUE_BYTES);
    }

    @Test
    void tooLargeAValueIsRefused() throws Exception {
        HttpResponse<String> answer = put("x".repeat(TestServers.MAX_VALUE_BYTES + 1));

        assertNotApplied(answer, 413);
        assertThat(servers.gateway().writes()).isEmpty();
    }

    @Test
    void putThatExpectsContinueIsApplied() throws Exception {
        HttpRequest.Builder fits = servers.request("/v1/keys/cart").PUT(BodyPublishers.ofString("milk"));

        assertThat(send(fits.expectContinue(true)).statusCode()).isEqualTo(204);
        assertThat(send(fits).statusCode()).isEqualTo(204);
        assertThat(servers.gateway().writes())
                .extracting(written -> written.write().bytes().length)
                .containsExactly(4, 4);
    }

    @Test
    void contextIsPassedOnEvenIfEmpty() throws Exception {
        CausalContext seen = CausalContext.of(holding("milk", "text/plain"));

        put("a", "Stator-Context", servers.tokens().encode(KEY, seen));
        put("b", "Stator-Context", servers.tokens().encode(KEY, CausalContext.EMPTY));

        assertThat(servers.gateway().writes())
                .extracting(written -> written.write().context().orElseThrow())
                .containsExactly(seen, CausalContext.EMPTY);
    }

    @Test
    void foreignAndMalformedContextsAreRefused() throws Exception {
        CausalContext seen = CausalContext.of(holding("milk", "text/plain"));
        String token = servers.tokens().encode(KEY, seen);
        List<String> wrong = List.of(
                servers.tokens().encode(Key.of("other"), seen),
                new ContextToken("another-cluster").encode(KEY, seen),
                token.substring(0, token.length() - 2),
                token.substring(0, 12) + (token.charAt(12) == 'A' ? 'B' : 'A') + token.substring(13),
                "",
                "nonsense",
                "!");

        for (String context : wrong) {
            assertNotApplied(put("a", "Stator-Context", context), 400);
            assertNotApplied(delete("Stator-Context", context), 400);
        }
        assertThat(servers.gateway().writes()).isEmpty();
    }

    @Test
    void writeIdentityDependsOnWriteIdAndContent() throws Exception {
        put("milk", "Stator-Write-Id", "w1", "Content-Type", "text/plain");
        put("milk", "Stator-Write-Id", "w1", "Content-Type", "text/plain");
        put("milk", "Stator-Write-Id", "w1", "Content-Type", "text/html");
        put("beer", "Stator-Write-Id", "w1", "Content-Type", "text/plain");
        put("milk", "Stator-Write-Id", "w2", "Content-Type", "text/plain");
        delete("Stator-Write-Id", "w1");
        put("milk");
        put("milk");

        List<String> identities = servers.gateway().writes().stream()
                .map(written -> written.write().identity().toString())
                .toList();
        assertThat(identities.get(1)).isEqualTo(identities.get(0));
        assertThat(identities.subList(1, 8)).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({
        "1s, 1000",
        "1500ms, 1500",
        "3600s, 3600000",
        "90m, 5400000",
        "1h, 3600000",
        "3650d, 315360000000",
        "315360000s, 315360000000"
    })
    void lifetimeIsPartOfTheStoredTypeAndTheAnswerNamesItsEnd(String ttl, long millis) throws Exception {
        String type = Spelled.withTtl("text/plain", millis);
        KeyState state = holding("milk", type);
        WriteIdentity write = state.live().get(0).sibling().identity();
        servers.gateway().writes(new WriteOutcome.Written(CausalContext.of(state), write, 1, 2, 0, 2));

        HttpResponse<String> answer =
                put("milk", "Stator-Ttl", ttl, "Content-Type", "text/plain", "Stator-Write-Id", "milk");

        assertThat(answer.statusCode()).isEqualTo(204);
        assertThat(Spelled.typeOf(onlyWrite())).isEqualTo(type);
        Instant expires = Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(header(answer, "stator-expires")));
        assertThat(expires.toEpochMilli() - ScriptedGateway.TIME).isBetween(millis, millis + 999);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "0s",
                "999ms",
                "3651d",
                "315360001s",
                "99999999999999999999d",
                "3600",
                "-1s",
                "1.5h",
                "1w",
                "s"
            })
    void malformedLifetimeIsRefused(String ttl) throws Exception {
        assertNotApplied(put("milk", "Stator-Ttl", ttl), 400);
        assertThat(servers.gateway().writes()).isEmpty();
    }

    @Test
    void lifetimeInTheContentTypeIsRefused() throws Exception {
        assertNotApplied(put("milk", "Content-Type", "text/plain;Stator-TTL=5000"), 400);
        assertNotApplied(put("milk", "Content-Type", "a/" + "b".repeat(1_000), "Stator-Ttl", "1h"), 400);
        assertThat(put("milk", "Content-Type", "a/" + "b".repeat(1_000)).statusCode())
                .isEqualTo(204);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "two words"})
    void malformedWriteIdsAreRefused(String id) throws Exception {
        assertNotApplied(put("milk", "Stator-Write-Id", id), 400);
    }

    @Test
    void writeIdHasAtMost64Characters() throws Exception {
        assertThat(put("milk", "Stator-Write-Id", "x".repeat(64)).statusCode()).isEqualTo(204);
        assertNotApplied(put("milk", "Stator-Write-Id", "x".repeat(65)), 400);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Stator-Write-Id", "Stator-Context", "Stator-Timeout", "Stator-Ttl", "Content-Type"})
    void repeatedHeaderIsRefused(String name) throws Exception {
        HttpRequest.Builder request = servers.request("/v1/keys/cart").PUT(BodyPublishers.ofString("milk"));

        assertNotApplied(send(request.header(name, "1s").header(name, "2s")), 400);
        assertThat(servers.gateway().writes()).isEmpty();
    }

    @Test
    void conditionsArePassedOn() throws Exception {
        put("a", "If-Match", "\"x\", W/\"y\"");
        put("a", "If-Match", "*");
        put("a", "If-None-Match", "*");
        delete("If-None-Match", "\"x\"");

        assertThat(servers.gateway().writes())
                .extracting(written -> written.write().condition())
                .containsExactly(
                        new Condition(Condition.Test.MATCH, List.of("x", "W/y")), // a weak tag matches nothing here
                        new Condition(Condition.Test.MATCH, List.of()),
                        new Condition(Condition.Test.NONE_MATCH, List.of()),
                        new Condition(Condition.Test.NONE_MATCH, List.of("x")));
    }

    @Test
    void malformedConditionsAreRefused() throws Exception {
        assertNotApplied(put("a", "If-Match", "x"), 400);
        assertNotApplied(put("a", "If-Match", "\"x\"", "If-None-Match", "*"), 400);
        assertNotApplied(delete("If-None-Match", "\"x"), 400);
        for (String unknown : new String[] {"If-Modified-Since", "If-Unmodified-Since", "If-Range"}) {
            assertNotApplied(put("a", unknown, "Fri, 15 Jan 2027 08:00:00 GMT"), 400);
            assertNotApplied(delete(unknown, "Fri, 15 Jan 2027 08:00:00 GMT"), 400);
        }
        assertThat(servers.gateway().writes()).isEmpty();
    }

    @Test
    void weakTagNeverMatchesAndTheAnswerExplainsIt() throws Exception {
        servers.gateway().writes(new WriteOutcome.ConditionFailed());

        assertThat(put("a", "If-Match", "W/\"x\"").body())
                .contains("a weak ETag")
                .contains("never matches");
        assertThat(put("a", "If-Match", "\"x\"").body()).doesNotContain("weak");
    }

    @Test
    void deleteHasTheHeadersOfAPut() throws Exception {
        HttpResponse<String> answer = delete();

        assertThat(answer.statusCode()).isEqualTo(204);
        assertThat(header(answer, "stator-write")).isEqualTo("owners=2; hinted=0; required=2");
        assertThat(header(answer, "stator-context")).isNotEmpty();
        assertThat(onlyWrite().isDelete()).isTrue();
    }

    @Test
    void deleteOfAnAbsentKeySucceeds() throws Exception {
        servers.gateway().writes(new WriteOutcome.NothingToDelete(2));

        HttpResponse<String> answer = delete();

        assertThat(answer.statusCode()).isEqualTo(204);
        assertThat(servers.tokens().decode(KEY, header(answer, "stator-context")))
                .isEqualTo(CausalContext.EMPTY);
    }

    @Test
    void retriedDeleteOfAnAbsentKeyLeavesATombstone() throws Exception {
        servers.gateway().writes(new WriteOutcome.NothingToDelete(2));

        assertNotApplied(delete("Stator-Retry", "again"), 400);
        assertThat(delete("Stator-Retry", "True").statusCode()).isEqualTo(204);

        assertThat(servers.gateway().writes())
                .extracting(asked -> asked.write().isDeleteUnseen())
                .containsExactly(true, false);
    }

    @Test
    void writeWithAFalseConditionIsNotApplied() throws Exception {
        servers.gateway().writes(new WriteOutcome.ConditionFailed());

        assertNotApplied(put("a", "If-None-Match", "*"), 412);
        assertNotApplied(delete("If-Match", "\"x\""), 412);
    }

    @Test
    void tooManyVersionsAskForAMerge() throws Exception {
        servers.gateway().writes(new WriteOutcome.TooManySiblings(100, 4_000));

        assertNotApplied(put("a"), 428);
    }

    @ParameterizedTest
    @CsvSource({
        "TOO_FEW_STORES, 503",
        "CONDITION_UNCHECKED, 503",
        "OVERLOADED, 503",
        "LATE, 503",
        "NO_COORDINATOR, 503",
        "NOT_READY, 503",
        "DISK_FULL, 507"
    })
    void rejectedWriteIsReportedAsNotApplied(WriteOutcome.Why why, int status) throws Exception {
        servers.gateway().writes(new WriteOutcome.Rejected(why, 1, 2));

        for (HttpResponse<String> answer : List.of(put("a"), delete())) {
            assertNotApplied(answer, status);
            assertThat(answer.headers().firstValue("retry-after").isPresent()).isEqualTo(status == 503);
        }
    }

    @Test
    void indeterminateWriteIsReportedAsUnknown() throws Exception {
        servers.gateway().writes(new WriteOutcome.Indeterminate(1, 2));

        for (HttpResponse<String> answer : List.of(put("a"), delete())) {
            JsonNode problem = assertProblem(answer, 504);
            assertThat(problem.get("outcome").asText()).isEqualTo("unknown");
            assertThat(problem.get("acks").asInt()).isEqualTo(1);
            assertThat(problem.get("required").asInt()).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "return=representation",
                "respond-async, Return=\"representation\"",
                "return = representation; and=more, wait=1"
            })
    void putMayReturnTheRepresentation(String preference) throws Exception {
        servers.gateway().reads(siblings("milk", "beer"));

        HttpResponse<String> answer = put("beer", "Prefer", preference, "Accept", "multipart/mixed");

        assertThat(answer.statusCode()).isEqualTo(300);
        assertThat(header(answer, "content-type")).startsWith("multipart/mixed");
        assertThat(header(answer, "stator-siblings")).isEqualTo("2");
        assertThat(header(answer, "stator-write")).isEqualTo("owners=2; hinted=0; required=2");
        assertThat(header(answer, "preference-applied")).isEqualTo("return=representation");
    }

    @Test
    void appliedWriteSucceedsEvenIfTheRepresentationCannotBeRead() throws Exception {
        servers.gateway().reads(new ReadOutcome.QuorumNotMet(0, 1));
        assertThat(put("a", "Prefer", "return=representation").statusCode()).isEqualTo(204);

        servers.gateway().reads(holding("a", "text/plain"));
        assertThat(put("a", "Prefer", "return=representation", "Accept", "image/png")
                        .statusCode())
                .isEqualTo(204);
    }

    @Test
    void malformedAcceptIsRefusedBeforeTheWrite() throws Exception {
        assertNotApplied(put("a", "Prefer", "return=representation", "Accept", "nonsense"), 400);
        assertThat(servers.gateway().writes()).isEmpty();
    }

    @Test
    void headersOfAWriteHaveALimit() throws Exception {
        assertNotApplied(put("a", "X", "y".repeat(40_000)), 431);
        assertNotApplied(delete("X", "y".repeat(40_000)), 431);
        assertThat(servers.gateway().writes()).isEmpty();
    }

    @Test
    void conditionOfAPutDoesNotApplyToTheRepresentation() throws Exception {
        servers.gateway().reads(holding("a", "text/plain"));

        HttpResponse<String> answer = put("a", "Prefer", "return=representation", "If-None-Match", "\"old\"");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).isEqualTo("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/keys/cart?version=1", "/v1/keys/cart?version=", "/v1/keys?key=cart&version="})
    void writeWithAVersionParameterIsRefused(String target) throws Exception {
        HttpRequest.Builder request = servers.request(target);

        assertNotApplied(send(request.copy().DELETE()), 400);
        assertNotApplied(send(request.copy().PUT(BodyPublishers.noBody())), 400);
    }

    private HttpResponse<String> put(String value, String... headers) throws Exception {
        HttpRequest.Builder request = servers.request("/v1/keys/cart").PUT(BodyPublishers.ofString(value));
        return send(headers.length == 0 ? request : request.headers(headers));
    }

    private HttpResponse<String> delete(String... headers) throws Exception {
        HttpRequest.Builder request = servers.request("/v1/keys/cart").DELETE();
        return send(headers.length == 0 ? request : request.headers(headers));
    }

    private ClientWrite onlyWrite() {
        assertThat(servers.gateway().writes()).hasSize(1);
        return servers.gateway().writes().get(0).write();
    }

    private static void assertNotApplied(HttpResponse<String> answer, int status) throws Exception {
        assertThat(assertProblem(answer, status).get("outcome").asText()).isEqualTo("not-applied");
    }
}
