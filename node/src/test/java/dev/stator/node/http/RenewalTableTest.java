package dev.stator.node.http;

import static java.time.format.DateTimeFormatter.RFC_1123_DATE_TIME;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.Operation;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.Actor;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.Key;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what docs/reference/API.md says about touches, the scope of a TTL, and the expiry that a write reports. The
 * JSON here has ' in place of ".
 */
class RenewalTableTest extends BothVersions {
    private static final String CART = "/v1/keys/cart";
    private static final String MERGE = "application/merge-patch+json";
    private static final long RENEWED_UNTIL =
            Instant.parse("2030-01-31T14:00:00.250Z").toEpochMilli();

    @ParameterizedTest
    @ValueSource(strings = {CART, "/v1/keys?key=cart"})
    void touchReportsTheExpiryThatTheKeyHasAndNotTheOneThatItAskedFor(String path) throws Exception {
        servers.gateway().writes(renewed(RENEWED_UNTIL));

        HttpResponse<String> answer =
                send(servers.request(path).POST(BodyPublishers.noBody()).header("Stator-Ttl", "1m"));

        assertThat(answer.statusCode()).isEqualTo(204);
        assertThat(header(answer, "stator-expires")).isEqualTo("Thu, 31 Jan 2030 14:00:01 GMT");
        assertThat(header(answer, "etag")).isEqualTo("\"0000000000000abc\"");
        assertThat(header(answer, "stator-siblings")).isEqualTo("2");
        assertThat(header(answer, "stator-ignored")).isEmpty();
        assertThat(onlyWrite().key()).isEqualTo(Key.of("cart"));
        assertThat(onlyWrite().operation()).isEqualTo(new Operation.Touch());
        assertThat(onlyWrite().ttlMillis()).isEqualTo(60_000);
    }

    @Test
    void touchTakesAnEndAndReportsNoneOfAKeyWithoutATtl() throws Exception {
        servers.gateway().writes(renewed(Sibling.NEVER));
        Instant end = Instant.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.MILLIS);

        HttpResponse<String> answer = send(post().header("Stator-Expires", end.toString()));

        assertThat(answer.statusCode()).isEqualTo(204);
        assertThat(header(answer, "stator-expires") + header(answer, "stator-ignored"))
                .isEmpty();
        assertThat(onlyWrite().expires(0)).isEqualTo(end.toEpochMilli());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST   | ''   | Accept=*/*                              | Stator-Ttl or Stator-Expires is missing
            POST   | ''   | Stator-Ttl=soon                         | Stator-Ttl must be like
            POST   | ''   | Stator-Ttl=60                           | Stator-Ttl must be like
            POST   | ''   | Stator-Ttl=999ms                        | Stator-Ttl must be from
            POST   | ''   | Stator-Ttl=3651d                        | Stator-Ttl must be from
            POST   | ''   | Stator-Ttl=1m Stator-Ttl=2m             | more than once
            POST   | ''   | Stator-Expires=2020-01-01T00:00:00Z     | Stator-Expires
            POST   | ''   | Stator-Tll=1m                           | unknown header
            POST   | milk | Stator-Ttl=1m                           | has no body
            POST   | ''   | Stator-Ttl=1m Stator-Context=c          | Stator-Context is not for a touch
            POST   | ''   | Stator-Ttl=1m Stator-Ttl-Scope=object   | only for a patch
            PUT    | milk | Stator-Ttl=1m Stator-Ttl-Scope=object   | only for a patch
            DELETE | ''   | Stator-Ttl-Scope=object                 | only for a patch
            PATCH  | {}   | Stator-Ttl-Scope=object                 | needs Stator-Ttl
            PATCH  | {}   | Stator-Ttl=1m Stator-Ttl-Scope=all      | must be object or fields
            """)
    void malformedRenewalIsRefused(String method, String body, String headers, String said) throws Exception {
        HttpRequest.Builder request = servers.request(CART).method(method, BodyPublishers.ofString(body));

        JsonNode problem =
                assertProblem(send(request.header("Content-Type", MERGE).headers(headers.split("[ =]"))), 400);

        assertThat(problem.get("detail").asText()).contains(said);
        assertThat(problem.get("outcome").asText()).isEqualTo("not-applied");
        assertThat(servers.gateway().writes()).isEmpty();
    }

    static Stream<Arguments> refusals() {
        return Stream.of(
                Arguments.of(new WriteOutcome.NothingToRenew(), 404, "not-found"),
                Arguments.of(new WriteOutcome.ConditionFailed(), 412, "condition-failed"),
                Arguments.of(new WriteOutcome.Rejected(WriteOutcome.Why.OLDER_RELEASE, 0, 2), 503, "older-release"));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void refusalHasItsTypeAloneAndInABatch(WriteOutcome outcome, int status, String type) throws Exception {
        servers.gateway().writes(outcome);

        HttpResponse<String> answer = send(touch().header("If-Match", "\"abc\""));
        JsonNode result = result("{'op':'touch','key':'cart','ttl':'1m','ifMatch':'*'}");

        assertThat(assertProblem(answer, status).get("type").asText()).endsWith("/" + type);
        assertThat(result.get("type").asText()).endsWith("/" + type);
        assertThat(result.get("outcome").asText()).isEqualTo("not-applied");
        assertThat(result.path("context").asText()).isEqualTo(header(answer, "stator-context"));
        assertThat(servers.gateway().writes())
                .hasSize(2)
                .noneMatch(written -> written.write().condition().equals(Condition.NONE));
    }

    @Test
    void touchReturnsTheValueIfItIsPreferred() throws Exception {
        servers.gateway().writes(renewed(RENEWED_UNTIL)).reads(ScriptedGateway.holding("milk", "text/plain"));

        HttpResponse<String> answer = send(touch().header("Prefer", "return=representation"));

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).isEqualTo("milk");
        assertThat(header(answer, "preference-applied")).isEqualTo("return=representation");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'a':1}    | Stator-Ttl=1m                         | false
            {'a':1}    | Stator-Ttl=1m Stator-Ttl-Scope=fields | false
            {}         | Stator-Ttl=1m Stator-Ttl-Scope=fields | false
            {'a':1}    | Stator-Ttl=1m Stator-Ttl-Scope=Object | true
            {'a':null} | Stator-Ttl=1m                         | false
            { }        | Stator-Ttl=1m                         | true
            {}         | Accept=*/*                            | false
            """)
    void scopeOrAnEmptyPatchWithATtlRenewsTheObject(String body, String headers, boolean renews) throws Exception {
        HttpResponse<String> answer = send(write("PATCH", MERGE, body).headers(headers.split("[ =]")));

        assertThat(header(answer, "stator-ignored")).isEmpty();
        assertThat(onlyWrite().operation()).isEqualTo(new Operation.MergePatch(renews));
    }

    @ParameterizedTest
    @ValueSource(strings = {"'op':'touch'", "'op':'patch','value':'eyJhIjoxfQ==','ttlScope':'object'"})
    void renewalInABatchReportsTheExpiryOfTheKey(String fields) throws Exception {
        servers.gateway().writes(renewed(RENEWED_UNTIL));

        JsonNode result = result("{'key':'cart','ttl':'1m'," + fields + "}");

        assertThat(result.get("status").asInt()).isEqualTo(204);
        assertThat(result.get("expires").asText()).isEqualTo("2030-01-31T14:00:01Z");
        assertThat(onlyWrite().operation().renews()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'op':'touch'                                            | ttl or expires is missing
            'op':'touch','ttl':'soon'                               | ttl must be like
            'op':'touch','ttl':'1m','value':''                      | value
            'op':'touch','ttl':'1m','context':'c'                   | context
            'op':'touch','ttl':'1m','ttlScope':'object'             | ttlScope
            'op':'patch','value':'e30=','ttlScope':'object'         | ttlScope needs ttl or expires
            'op':'patch','value':'e30=','ttl':'1m','ttlScope':'all' | ttlScope must be object or fields
            """)
    void malformedRenewalFailsItsBatch(String fields, String said) throws Exception {
        JsonNode problem = assertProblem(batch("{'key':'cart'," + fields + "}"), 400);

        assertThat(problem.get("detail").asText()).contains("operations[0]." + said);
        assertThat(servers.gateway().writes()).isEmpty();
    }

    /** The request asks for two days, in which the field of a whole object expires by itself. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            PUT   | text/plain                         | milk                                               | 2
            PATCH | application/merge-patch+json       | {'a':1,'b':null}                                   | 2
            PATCH | application/merge-patch+json       | {'b':null}                                         | 0
            PATCH | application/vnd.stator.fields+json | {'value':{'a':1},'fieldExpires':{'a':'DAY'}}       | 1
            PATCH | application/vnd.stator.fields+json | {'value':{'a':1,'b':1},'fieldExpires':{'a':'DAY'}} | 2
            """)
    void otherWriteReportsWhenTheLastOfItsDataExpires(String method, String type, String body, int days)
            throws Exception {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        HttpRequest.Builder request = write(
                        method,
                        type,
                        body.replace("DAY", now.plus(Duration.ofDays(1)).toString()))
                .header("Stator-Write-Id", "w")
                .header("Stator-Expires", now.plus(Duration.ofDays(2)).toString());
        send(request);
        servers.gateway().writes(acknowledged(onlyWrite()));

        String reported = header(send(request), "stator-expires");

        assertThat(reported.isEmpty() ? now : RFC_1123_DATE_TIME.parse(reported, Instant::from))
                .isEqualTo(now.plus(Duration.ofDays(days)));
    }

    private static WriteOutcome renewed(long until) {
        return new WriteOutcome.Written(CausalContext.EMPTY, new WriteIdentity(0xabc), 2, 2, 0, 2, until);
    }

    private static WriteOutcome acknowledged(ClientWrite write) {
        CausalContext context = KeyState.EMPTY
                .put(CausalContext.EMPTY, write.sibling(0), new Actor(1, 1))
                .ack();
        return new WriteOutcome.Written(context, write.identity(), 1, 2, 0, 2);
    }

    private static HttpRequest.Builder post() {
        return servers.request(CART).POST(BodyPublishers.noBody());
    }

    private static HttpRequest.Builder touch() {
        return post().header("Stator-Ttl", "1m");
    }

    private static HttpRequest.Builder write(String method, String type, String body) {
        return servers.request(CART)
                .method(method, BodyPublishers.ofString(body.replace('\'', '"')))
                .header("Content-Type", type);
    }

    private HttpResponse<String> batch(String operation) throws Exception {
        String body = ("{'operations':[" + operation + "]}").replace('\'', '"');
        return send(servers.request("/v1/batch").POST(BodyPublishers.ofString(body)));
    }

    private JsonNode result(String operation) throws Exception {
        return json(batch(operation)).at("/results/0");
    }

    private static ClientWrite onlyWrite() {
        assertThat(servers.gateway().writes()).hasSize(1);
        return servers.gateway().writes().get(0).write();
    }
}
