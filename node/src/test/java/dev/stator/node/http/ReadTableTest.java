package dev.stator.node.http;

import static dev.stator.node.http.ScriptedGateway.deleted;
import static dev.stator.node.http.ScriptedGateway.holding;
import static dev.stator.node.http.ScriptedGateway.sibling;
import static dev.stator.node.http.ScriptedGateway.siblings;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.Actor;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.EntityTag;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Spelled;
import dev.stator.ring.Key;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what docs/reference/API.md says about reads, over HTTP/1.1 and HTTP/2. */
class ReadTableTest extends BothVersions {
    private static final Key KEY = Key.of("cart");

    @Test
    void oneVersionIsReturnedRaw() throws Exception {
        KeyState state = holding("milk", "text/plain; charset=utf-8");
        servers.gateway().reads(state);

        HttpResponse<String> answer = get();

        assertThat(answer.version()).isEqualTo(version);
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).isEqualTo("milk");
        assertThat(header(answer, "content-type")).isEqualTo("text/plain; charset=utf-8");
        assertThat(header(answer, "etag"))
                .isEqualTo(EntityTag.of(state.values()).quoted());
        assertThat(header(answer, "last-modified")).isEqualTo("Fri, 15 Jan 2027 08:00:00 GMT");
        assertThat(header(answer, "stator-siblings")).isEqualTo("1");
        assertThat(header(answer, "vary")).isEqualTo("Accept");
        assertThat(seen(answer)).isEqualTo(seenBy(state));
    }

    @Test
    void valueWhoseStoredTypeHasSpacesAroundItIsReadable() throws Exception {
        servers.gateway().reads(holding("milk", " text/plain "));

        HttpResponse<String> answer = get();

        assertThat(answer.body()).isEqualTo("milk");
        assertThat(header(answer, "content-type")).isEqualTo("text/plain");
    }

    @Test
    void linksOfAKeyInTheQueryLeadToItsVersions() throws Exception {
        KeyState state = siblings("milk", "beer");
        servers.gateway().reads(state);

        HttpResponse<String> answer = send(servers.request("/v1/keys?key=a//b"));

        for (String link : answer.headers().allValues("link")) {
            String query = link.substring(1, link.indexOf('>'));
            assertThat(send(servers.request("/v1/keys" + query)).statusCode()).isEqualTo(200);
        }
        assertThat(answer.headers().allValues("link")).hasSize(2);
        assertThat(servers.gateway().gets())
                .extracting(ScriptedGateway.Asked::key)
                .containsOnly(Key.of("a//b"));
    }

    @Test
    void severalVersionsAreReturnedAsJsonWithLinks() throws Exception {
        KeyState state = siblings("milk", "beer");
        servers.gateway().reads(state);

        HttpResponse<String> answer = get();

        assertThat(answer.statusCode()).isEqualTo(300);
        assertThat(answer.headers().firstValue("location")).isEmpty();
        assertThat(header(answer, "content-type")).isEqualTo("application/json");
        assertThat(header(answer, "stator-siblings")).isEqualTo("2");
        assertThat(header(answer, "vary")).isEqualTo("Accept");
        assertThat(header(answer, "etag"))
                .isEqualTo(EntityTag.of(state.values()).quoted());
        assertThat(seen(answer)).isEqualTo(seenBy(state));
        assertThat(answer.headers().allValues("link"))
                .containsExactlyElementsOf(ids(state).stream()
                        .map(id -> "<?version=" + id + ">; rel=\"alternate\"")
                        .toList());
        JsonNode versions = json(answer).get("siblings");
        assertThat(versions).hasSize(2);
        assertThat(versions.get(0).get("version").asText()).isEqualTo(ids(state).get(0));
        assertThat(versions.get(0).get("contentType").asText()).isEqualTo("text/plain");
        assertThat(versions.get(0).get("lastModified").asText()).isEqualTo("2027-01-15T08:00:00Z");
        assertThat(versions.get(0).get("size").asInt()).isEqualTo(4);
        assertThat(Base64.getDecoder().decode(versions.get(0).get("value").asText()))
                .asString()
                .isEqualTo("milk");
    }

    @Test
    void expiringVersionNamesTheFirstSecondWithoutIt() throws Exception {
        KeyState state = holding("milk", Spelled.withTtl("text/plain", 1_500));
        servers.gateway().reads(state);

        HttpResponse<String> answer = get();
        HttpResponse<String> same =
                get("If-None-Match", EntityTag.of(state.values()).quoted());

        assertThat(header(answer, "content-type")).isEqualTo("text/plain");
        assertThat(header(answer, "stator-expires")).isEqualTo("Fri, 15 Jan 2027 08:00:02 GMT");
        assertThat(same.statusCode()).isEqualTo(304);
        assertThat(header(same, "stator-expires")).isEqualTo("Fri, 15 Jan 2027 08:00:02 GMT");
        servers.gateway().reads(holding("milk", "text/plain"));
        assertThat(get().headers().firstValue("stator-expires")).isEmpty();
    }

    @Test
    void expiredVersionIsNotFoundUnderAnyCondition() throws Exception {
        KeyState state = holding("milk", Spelled.withTtl("text/plain", 1_500));
        servers.gateway().reads(state.at(ScriptedGateway.TIME + 1_500));

        HttpResponse<String> answer =
                get("If-None-Match", EntityTag.of(state.values()).quoted());

        assertProblem(answer, 404);
        assertThat(json(answer).get("deleted").asBoolean()).isTrue();
        assertThat(json(answer).get("detail").asText()).isEqualTo("the key is expired or deleted");
        assertThat(seen(answer)).isEqualTo(seenBy(state));
        assertThat(answer.headers().firstValue("stator-expires")).isEmpty();
    }

    @Test
    void severalVersionsNameTheirMoments() throws Exception {
        KeyState state = siblings("beer")
                .put(CausalContext.EMPTY, sibling("milk", Spelled.withTtl("text/plain", 1_500)), new Actor(2, 1))
                .state();
        servers.gateway().reads(state);

        JsonNode versions = json(get()).get("siblings");
        String parts = get("Accept", "multipart/mixed").body();

        assertThat(versions.get(0).has("expires")).isFalse();
        assertThat(versions.get(1).get("expires").asText()).isEqualTo("2027-01-15T08:00:01.500Z");
        assertThat(versions.get(1).get("contentType").asText()).isEqualTo("text/plain");
        assertThat(parts).containsOnlyOnce("Stator-Expires: Fri, 15 Jan 2027 08:00:02 GMT\r\n");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 20, 48, 100, 400})
    void headersOfManyVersionsStayBelowFourKibibytes(int versions) throws Exception {
        KeyState state =
                siblings(IntStream.range(0, versions).mapToObj(i -> "v" + i).toArray(String[]::new));
        servers.gateway().reads(state);

        HttpResponse<String> answer = get();

        assertThat(headerBytes(answer)).isLessThan(4096);
        List<String> links = answer.headers().allValues("link");
        assertThat(links)
                .hasSizeGreaterThan(1)
                .containsExactlyElementsOf(ids(state).stream()
                        .limit(links.size())
                        .map(id -> "<?version=" + id + ">; rel=\"alternate\"")
                        .toList());
        assertThat(json(answer).get("siblings")).as("all versions in the body").hasSize(versions);
        if (versions <= 100) {
            assertThat(seen(answer).dots()).isEqualTo(state.known());
        }
    }

    @Test
    void headersStayBelowFourKibibytesForTheLongestContentType() throws Exception {
        KeyState many = siblings(IntStream.range(0, 400).mapToObj(i -> "v" + i).toArray(String[]::new));
        String type = "text/plain;a=" + "x".repeat(1011);
        KeyState state = many.put(CausalContext.EMPTY, ScriptedGateway.sibling("milk", type), new Actor(1_000, 1))
                .state();
        servers.gateway().reads(state);

        HttpResponse<String> answer =
                send(servers.request("/v1/keys/cart?version=" + ids(state).get(400)));

        assertThat(header(answer, "content-type")).isEqualTo(type);
        assertThat(headerBytes(answer)).isLessThan(4096);
    }

    /** Returns the size of the headers as HTTP/2 counts it (RFC 9113 §6.5.2). */
    private static int headerBytes(HttpResponse<?> answer) {
        return answer.headers().map().entrySet().stream()
                .flatMapToInt(header -> header.getValue().stream()
                        .mapToInt(value -> header.getKey().length() + value.length() + 32))
                .sum();
    }

    @Test
    void cachesMustRevalidateValuesAndNotStoreProblems() throws Exception {
        assertThat(header(get(), "cache-control")).as("404").isEqualTo("no-store");
        assertThat(header(get("If-None-Match", "x"), "cache-control")).as("400").isEqualTo("no-store");
        servers.gateway().reads(holding("milk", "text/plain"));
        assertThat(header(get(), "cache-control")).as("200").isEqualTo("no-cache");
        assertThat(header(get("If-None-Match", "*"), "cache-control")).as("304").isEqualTo("no-cache");
        servers.gateway().reads(siblings("milk", "beer"));
        assertThat(header(get(), "cache-control")).as("300").isEqualTo("no-cache");
        for (String path : List.of("/v1/store", "/v1/ring/locate/a")) {
            assertThat(header(send(servers.request(path)), "cache-control"))
                    .as(path)
                    .isEqualTo("no-cache");
        }
    }

    @Test
    void conditionOnAGetIsEvaluated() throws Exception {
        KeyState state = holding("milk", "text/plain");
        String tag = EntityTag.of(state.values()).quoted();
        servers.gateway().reads(state);

        assertThat(get("If-Match", tag).statusCode()).isEqualTo(200);
        assertThat(get("If-Match", "*").statusCode()).isEqualTo(200);
        assertProblem(get("If-Match", "\"other\""), 412);
        HttpResponse<String> weak = get("If-Match", "W/" + tag);
        assertProblem(weak, 412);
        assertThat(weak.body()).contains("a weak ETag").contains("never matches");
        servers.gateway().reads(siblings("milk", "beer"));
        assertProblem(get("If-Match", tag), 412);
    }

    @ParameterizedTest
    @CsvSource({
        "If-Modified-Since, 'Fri, 15 Jan 2100 08:00:00 GMT'",
        "If-Unmodified-Since, 'Thu, 01 Jan 1970 00:00:00 GMT'",
        "If-Range, '\"x\"'",
        "If-Range, 'Fri, 15 Jan 2027 08:00:00 GMT'"
    })
    void unsupportedConditionOnAReadIsIgnored(String name, String value) throws Exception {
        servers.gateway().reads(holding("milk", "text/plain"));

        HttpResponse<String> answer = get(name, value, "Range", "bytes=2-");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).isEqualTo("milk");
        for (String path : List.of("/v1/ring", "/v1/store", "/v1/ring/locate/cart")) {
            assertThat(send(servers.request(path).header(name, value)).statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void unchangedRingIsNotSentAgainAndNoCacheStoresIt() throws Exception {
        String path = "/v1/ring?owners=true";
        HttpResponse<String> first = send(servers.request(path));

        HttpResponse<String> again = send(servers.request(path).header("If-None-Match", header(first, "etag")));

        assertThat(header(first, "etag")).isEqualTo("W/\"" + TestServers.ring().hash() + "\"");
        assertThat(header(first, "cache-control")).isEqualTo("no-cache, no-store");
        assertThat(again.statusCode()).isEqualTo(304);
        assertThat(again.headers().firstValue("stator-slow")).contains("");
        assertThat(send(servers.request(path).header("If-None-Match", "W/\"older\""))
                        .body())
                .isEqualTo(first.body());
        assertProblem(send(servers.request(path).header("If-Match", "*")), 400);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/keys", "/v1/store", "/v1/ring/locate/cart"})
    void entityTagOfWhatHasNoneIsRefused(String path) throws Exception {
        assertProblem(send(servers.request(path).header("If-None-Match", "*")), 400);
    }

    @Test
    void severalVersionsAreReturnedAsMultipartIfPreferred() throws Exception {
        KeyState state = siblings("milk", "be\r\ner");
        servers.gateway().reads(state);

        HttpResponse<String> answer = get("Accept", "multipart/mixed, application/json;q=0.5");

        assertThat(answer.statusCode()).isEqualTo(300);
        String type = header(answer, "content-type");
        assertThat(type).startsWith("multipart/mixed; boundary=");
        String boundary = "--" + type.substring(type.indexOf('=') + 1);
        String[] parts = answer.body().split(boundary, -1);
        assertThat(parts).hasSize(4);
        assertThat(parts[0]).isEmpty();
        assertThat(parts[1]).contains("Content-Type: text/plain").endsWith("\r\n\r\nmilk\r\n");
        assertThat(parts[2]).endsWith("\r\n\r\nbe\r\ner\r\n");
        assertThat(parts[3]).isEqualTo("--\r\n");
    }

    @Test
    void requestedVersionIsReturnedRaw() throws Exception {
        KeyState state = siblings("milk", "beer");
        servers.gateway().reads(state);

        HttpResponse<String> answer =
                send(servers.request("/v1/keys/cart?version=" + ids(state).get(1)));

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).isEqualTo("beer");
        assertThat(header(answer, "etag")).isEqualTo('"' + ids(state).get(1) + '"');
        assertThat(header(answer, "stator-siblings")).isEqualTo("2");
    }

    @Test
    void versionParameterMayBePercentEncoded() throws Exception {
        KeyState state = siblings("milk", "beer");
        servers.gateway().reads(state);
        String id = ids(state).get(0);

        String encoded = "%" + Integer.toHexString(id.charAt(0)) + id.substring(1);

        assertThat(send(servers.request("/v1/keys/cart?version=" + encoded)).body())
                .isEqualTo("milk");
    }

    @Test
    void emptyVersionAsksForAllVersions() throws Exception {
        servers.gateway().reads(siblings("milk", "beer"));

        assertThat(send(servers.request("/v1/keys/cart?version=")).statusCode()).isEqualTo(300);
    }

    @Test
    void replacedVersionIsNotFound() throws Exception {
        servers.gateway().reads(siblings("milk", "beer"));

        HttpResponse<String> answer = send(servers.request("/v1/keys/cart?version=0123456789abcdef"));

        assertProblem(answer, 404);
        assertThat(header(answer, "stator-context")).isNotEmpty();
    }

    @Test
    void absentKeyIsNotFoundAndHasAnEmptyContext() throws Exception {
        HttpResponse<String> answer = get();

        assertProblem(answer, 404);
        assertThat(json(answer).has("deleted")).isFalse();
        assertThat(seen(answer)).isEqualTo(CausalContext.EMPTY);
    }

    @Test
    void deletedKeyIsNotFoundAndItsContextCoversTheDeletion() throws Exception {
        servers.gateway().reads(deleted());

        HttpResponse<String> answer = get();

        assertProblem(answer, 404);
        assertThat(json(answer).get("deleted").asBoolean()).isTrue();
        assertThat(seen(answer)).isEqualTo(seenBy(deleted()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "W/%s", "\"other\", %s", "\"other\" ,, W/%s,", "*"})
    void knownVersionIsNotModified(String condition) throws Exception {
        KeyState state = holding("milk", "text/plain");
        String tag = EntityTag.of(state.values()).quoted();
        servers.gateway().reads(state);

        HttpResponse<String> answer = get("If-None-Match", condition.formatted(tag));

        assertThat(answer.statusCode()).isEqualTo(304);
        assertThat(answer.body()).isEmpty();
        assertThat(header(answer, "etag")).isEqualTo(tag);
        assertThat(seen(answer)).isEqualTo(seenBy(state));
    }

    @Test
    void severalVersionsHaveATagOfTheirOwn() throws Exception {
        KeyState state = siblings("milk", "beer");
        servers.gateway().reads(state);

        assertThat(get("If-None-Match", EntityTag.of(state.values()).quoted()).statusCode())
                .isEqualTo(304);
        assertThat(get("If-None-Match", '"' + ids(state).get(0) + '"').statusCode())
                .as("the tag of one version")
                .isEqualTo(300);
    }

    @Test
    void absentKeyIsNotFoundUnderAnyCondition() throws Exception {
        assertThat(get("If-None-Match", "*").statusCode()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"milk", "x", "unclosed", "\"a\" \"b\"", "\"a", "", ","})
    void malformedTagsAreRefused(String condition) throws Exception {
        servers.gateway().reads(holding("milk", "text/plain"));

        assertProblem(get("If-None-Match", condition), 400);
    }

    @ParameterizedTest
    @CsvSource({"If-None-Match, unclosed", "Accept, nonsense", "Stator-Context, nonsense"})
    void malformedHeadersAreRefusedAlsoForAnAbsentKey(String header, String value) throws Exception {
        assertProblem(get(header, value), 400);
        assertThat(servers.gateway().gets()).isEmpty();
    }

    @Test
    void headersHaveALimit() throws Exception {
        assertThat(get("X", "y".repeat(30_000)).statusCode()).isEqualTo(404);
        assertProblem(get("X", "y".repeat(40_000)), 431);
        assertProblem(get("X", "y".repeat(60_000)), 431);
        assertThat(servers.gateway().gets()).hasSize(1);
    }

    @Test
    void targetsHaveALimit() throws Exception {
        assertProblem(send(servers.request("/v1/keys/" + "k".repeat(9_000))), 414);
        assertProblem(send(servers.request("/v1/store?" + "k".repeat(9_000))), 414);
        assertProblem(send(servers.request("/" + "k".repeat(8_192))), 414);
        assertProblem(send(servers.request("/" + "k".repeat(8_191))), 404);
    }

    @Test
    void headIsGetWithoutTheBody() throws Exception {
        for (KeyState state : List.of(holding("milk", "text/plain"), siblings("milk", "beer"), deleted())) {
            servers.gateway().reads(state);

            HttpResponse<String> whole = get();
            HttpResponse<String> head =
                    send(servers.request("/v1/keys/cart").method("HEAD", HttpRequest.BodyPublishers.noBody()));

            assertThat(head.statusCode()).isEqualTo(whole.statusCode());
            assertThat(head.body()).isEmpty();
            assertThat(head.headers().map())
                    .containsKey("date")
                    .usingRecursiveComparison()
                    .ignoringFields("date", "stator-time")
                    .isEqualTo(whole.headers().map());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*/*",
                "text/*",
                "text/plain",
                "image/png, text/plain;q=0.1",
                "application/json",
                "multipart/mixed"
            })
    void acceptHeaderMayNameTheTypeOfTheValueOrAFormatForSeveral(String accept) throws Exception {
        servers.gateway().reads(holding("milk", "text/plain; charset=utf-8"));

        assertThat(get("Accept", accept).statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"application/*", "text/plain;q=0, */*", "application/json;q=0, multipart/*"})
    void wildcardIsNotAFormatForSeveralVersions(String accept) throws Exception {
        servers.gateway().reads(holding("milk", "text/plain"));
        assertProblem(get("Accept", accept), 406);

        servers.gateway().reads(siblings("milk", "beer"));
        assertThat(get("Accept", accept).statusCode()).isEqualTo(300);
    }

    @ParameterizedTest
    @ValueSource(strings = {"image/png", "text/plain;q=0", "*/*;q=0", "text/html, image/*"})
    void valueOfAnUnacceptedTypeIsNotSent(String accept) throws Exception {
        servers.gateway().reads(holding("milk", "text/plain"));
        assertProblem(get("Accept", accept), 406);

        servers.gateway().reads(siblings("milk", "beer"));
        assertProblem(get("Accept", accept), 406);
    }

    @Test
    void severalAcceptHeadersAreOneList() throws Exception {
        servers.gateway().reads(holding("milk", "text/plain"));

        HttpResponse<String> answer = send(
                servers.request("/v1/keys/cart").header("Accept", "image/png").header("Accept", "text/plain"));

        assertThat(answer.statusCode()).isEqualTo(200);
    }

    @Test
    void missedReadQuorumHasTheNumberOfAnswers() throws Exception {
        servers.gateway().reads(new ReadOutcome.QuorumNotMet(1, 2));

        HttpResponse<String> answer = get();

        assertProblem(answer, 504);
        assertThat(json(answer).get("acks").asInt()).isEqualTo(1);
        assertThat(json(answer).get("required").asInt()).isEqualTo(2);
        assertThat(json(answer).has("outcome")).as("reads have no outcome").isFalse();
    }

    @ParameterizedTest
    @EnumSource(
            value = WriteOutcome.Why.class,
            names = {"OVERLOADED", "NOT_READY"})
    void unavailableReadHasARetryTime(WriteOutcome.Why why) throws Exception {
        servers.gateway().reads(new ReadOutcome.Unavailable(why));

        HttpResponse<String> answer = get();

        assertProblem(answer, 503);
        assertThat(header(answer, "retry-after")).matches("\\d+");
    }

    @Test
    void timeoutIsPassedOnAndLimited() throws Exception {
        get();
        get("Stator-Timeout", "500ms");
        get("Stator-Timeout", "2s");
        get("Stator-Timeout", "10001ms");
        get("Stator-Timeout", "99999999999s");
        get("Stator-Timeout", "00000000001s");

        assertThat(servers.gateway().gets())
                .extracting(ScriptedGateway.Asked::timeoutMillis)
                .containsExactly(5_000, 500, 2_000, 10_000, 10_000, 1_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0ms", "0s", "00000000000ms", "-1s", "5", "1.5s", "1m", "s", "ms", "1 s", "abc"})
    void malformedTimeoutIsRefused(String timeout) throws Exception {
        assertProblem(get("Stator-Timeout", timeout), 400);
        assertThat(servers.gateway().gets()).isEmpty();
    }

    private HttpResponse<String> get(String... headers) throws Exception {
        HttpRequest.Builder request = servers.request("/v1/keys/cart");
        return send(headers.length == 0 ? request : request.headers(headers));
    }

    private CausalContext seen(HttpResponse<String> answer) {
        return servers.tokens().decode(KEY, header(answer, "stator-context"));
    }

    /** Returns the context that an answer with this state gives its client, the newest write first. */
    private static CausalContext seenBy(KeyState state) {
        return CausalContext.of(state).union(CausalContext.EMPTY);
    }

    private static List<String> ids(KeyState state) {
        return state.values().stream()
                .map(version -> version.sibling().identity().toString())
                .toList();
    }
}
