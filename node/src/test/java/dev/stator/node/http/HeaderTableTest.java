package dev.stator.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.node.kernel.Story;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.port.Requester;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a request says in a header is heeded, refused, or named as ignored. */
class HeaderTableTest extends BothVersions {
    @ParameterizedTest
    @CsvSource({
        "PUT, Stator-Tll, 60s",
        "PUT, X-Stator-Ttl, 60s",
        "PUT, Stator_Ttl, 60s",
        "PUT, Stator-Tlt, 60s",
        "PUT, Stator-Ttl-Seconds, 60",
        "PUT, Stator-Expiry, 60s",
        "PUT, Stator-WriteId, a",
        "PUT, If_None_Match, *",
        "PUT, If-Not-Match, *",
        "DELETE, Stator-Contex, c",
        "DELETE, Stator-Conntext, c",
        "PUT, Range, bytes=0-1",
        "DELETE, Content-Range, bytes 0-1/4",
        "PUT, X-HTTP-Method-Override, DELETE",
        "PUT, Content-MD5, AAAA",
        "PUT, Content-Digest, sha-256=:AAAA:",
        "PUT, Digest, SHA-512",
        "PUT, Stator-Expires, 2020-01-01T00:00:00Z",
        "PUT, Stator-Expires, 2999-01-01T00:00:00Z",
        "DELETE, Stator-Deadline, 2s",
        "PUT, If-None-Match, '\"a\", \"*\"'"
    })
    void writeThatWouldDoSomethingElseIsRefused(String method, String name, String value) throws Exception {
        JsonNode problem = assertProblem(sendWith(method, name, value), 400);

        assertThat(problem.get("detail").asText()).containsIgnoringCase(name);
        assertThat(servers.gateway().writes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "GET, stator-ttl, 60s, 404",
        "GET, stator-timeuot, 1s, 404",
        "GET, range, bytes=0-1, 404",
        "DELETE, stator-ttl, 60s, 204",
        "PUT, stator-siblings, 1, 204",
        "PUT, x-stator-tenant, a, 204",
        "PUT, stator, a, 204",
        "PUT, statr-ttl, 60s, 204",
        "PUT, cache-control, max-age=60, 204",
        "PUT, content-transfer-encoding, base64, 204",
        "DELETE, stator-request-id, a, 204",
        "PUT, idempotency-key, a, 204",
        "PUT, content-digest, crc32c=:AAAA:, 204"
    })
    void headerWithoutAnEffectIsNamed(String method, String name, String value, int status) throws Exception {
        HttpResponse<String> answer = sendWith(method, name, value);

        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(header(answer, "stator-ignored")).isEqualTo(name);
    }

    @Test
    void bodyOfADeleteIsNamed() throws Exception {
        HttpResponse<String> answer =
                send(servers.request("/v1/keys/a").method("DELETE", BodyPublishers.ofString("{}")));

        assertThat(header(answer, "stator-ignored")).isEqualTo("body");
    }

    @ParameterizedTest
    @CsvSource({
        "Content-MD5, kAFQmDzST7DWlj99KOF/cg==",
        "Content-MD5, 900150983cd24fb0d6963f7d28e17f72",
        "Repr-Digest, 'crc32c=:AAAA:, sha-256=:ungWv48Bz+pBQUDeXa4iI7ADYaOWF3qctBD/YfIAFa0=:'",
        "Digest, SHA=qZk+NkcGgWq6PiVxeFDCbJzQ2J0=",
        "Stator-Retry, true",
        "Traceparent, 00"
    })
    void putIsDoneWithoutARemark(String name, String value) throws Exception {
        HttpResponse<String> answer = sendWith("PUT", name, value);

        assertThat(answer.statusCode()).isEqualTo(204);
        assertThat(header(answer, "stator-ignored")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"If-None-Match, NONE_MATCH", "If-Match, MATCH"})
    void quotedStarIsAStar(String name, Condition.Test test) throws Exception {
        sendWith("PUT", name, "\"*\"");

        assertThat(servers.gateway().writes().get(0).write().condition()).isEqualTo(new Condition(test, List.of()));
    }

    @Test
    void valueExpiresAtTheGivenTimeWheneverItIsDecided() throws Exception {
        long end = System.currentTimeMillis() + 3_600_000;

        sendWith("PUT", "Stator-Expires", Long.toString(end));

        assertThat(servers.gateway().writes().get(0).write().sibling(end - 5).expires())
                .isEqualTo(end);
    }

    @Test
    void lifetimeGoesBeforeAnEndThatWasCopiedFromAnAnswer() throws Exception {
        HttpResponse<String> answer = sendWith("PUT", "Stator-Expires", "2020-01-01T00:00:00Z", "Stator-Ttl", "1h");

        assertThat(header(answer, "stator-ignored")).isEqualTo("stator-expires");
        assertThat(servers.gateway().writes().get(0).write().sibling(5).expires())
                .isEqualTo(3_600_005);
    }

    @Test
    void importKeepsItsExpiryHoweverLateItArrives() throws Exception {
        long end = System.currentTimeMillis() + 3_600_000;

        importWith(end, "2h");
        importWith(end, "3h");

        ClientWrite first = servers.gateway().writes().get(0).write();
        ClientWrite repeated = servers.gateway().writes().get(1).write();
        assertThat(List.of(first.expires(0), repeated.expires(0))).containsOnly(end);
        assertThat(repeated.identity()).isEqualTo(first.identity());
    }

    @Test
    void importedValueThatHasExpiredOnItsWayIsWrittenAsExpired() throws Exception {
        importWith(System.currentTimeMillis() - 5_000, "2s");

        assertThat(servers.gateway().writes().get(0).write().expires(0))
                .isLessThanOrEqualTo(System.currentTimeMillis() + 1);
    }

    private void importWith(long end, String ttl) throws Exception {
        String id = "import-" + "0".repeat(32);
        HttpResponse<String> answer =
                sendWith("PUT", "Stator-Write-Id", id, "Stator-Expires", Long.toString(end), "Stator-Ttl", ttl);
        assertThat(header(answer, "stator-ignored")).isEqualTo("stator-ttl");
    }

    @Test
    void laterAttemptWithTheSameEndIsTheSameWrite() {
        ClientWrite put = Story.put("milk");

        assertThat(put.expiringAt(9_000, 1_000).identity())
                .isEqualTo(put.expiringAt(9_000, 2_000).identity())
                .isNotEqualTo(put.expiringAt(8_000, 1_000).identity());
    }

    @Test
    void writeAfterItsDeadlineIsNotApplied() throws Exception {
        String nodeTime = header(send("GET", "/v1/store"), "stator-time");

        JsonNode problem = assertProblem(sendWith("PUT", "Stator-Deadline", nodeTime), 503);

        assertThat(problem.get("outcome").asText()).isEqualTo("not-applied");
        assertThat(servers.gateway().writes()).isEmpty();
    }

    @Test
    void clientGivesUpAtItsDeadlineThoughItsConnectionIsOpen() throws Exception {
        sendWith("DELETE", "Stator-Deadline", "9999999999");

        assertThat(servers.gateway().writes().get(0).client())
                .extracting("deadline")
                .isEqualTo(9_999_999_999_000L);
        assertThat(servers.gateway().writes().get(0).unseenMillis()).isPresent();
        assertThat(new DeadlineClient(Requester.LOCAL, 1).unseenMillis()).isEmpty();
    }

    private HttpResponse<String> sendWith(String method, String... headers) throws Exception {
        return send(servers.request("/v1/keys/a")
                .method(method, BodyPublishers.ofString(method.equals("PUT") ? "abc" : ""))
                .headers(headers));
    }
}
