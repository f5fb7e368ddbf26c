package dev.stator.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.Key;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests touches and patches that renew their object, also with older nodes. The JSON here has ' in place of ". */
@Timeout(60)
class RenewalsTest {
    private static final Key CART = Key.of("cart");
    private static final byte[] MILK = "milk".getBytes(UTF_8);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Instant END = Instant.parse("2030-01-01T00:00:00Z");
    private static final WriteOptions RENEWING = WriteOptions.PLAIN.withObjectTtl(MINUTE);

    private static final FakeNode.Script RENEWED = (exchange, asked) -> {
        exchange.getResponseHeaders().set("ETag", "e");
        exchange.getResponseHeaders().set("Stator-Siblings", "2");
        exchange.getResponseHeaders().set("Stator-Expires", "Tue, 01 Jan 2030 00:00:00 GMT");
        FakeNode.status(204).answer(exchange, asked);
    };

    /** Answers as the release c6b4fc2 does. */
    private static final FakeNode.Script OLDER = (exchange, asked) -> {
        FakeNode.Script answer = FakeNode.status(204);
        if (asked.path().equals("/v1/batch")) {
            answer = refusal(400, "operations[0].op must be get, put, patch or delete, not `touch`");
        } else if (asked.method().equals("POST")) {
            answer = refusal(405, "POST is not allowed on this path");
        } else if (asked.headers().containsKey("stator-ttl-scope")) {
            answer = refusal(400, "unknown header `stator-ttl-scope`: a write takes Stator-Context");
        }
        answer.answer(exchange, asked);
    };

    @AutoClose
    private final Opened opened = new Opened();

    @Test
    void touchIsAPostWithoutABodyAndReturnsTheExpiry() throws Exception {
        FakeNode node = node(RENEWED);
        StatorClient client = client(node);

        List<TouchResult> results =
                List.of(client.touch(CART, MINUTE).get(), client.blocking().touch(CART, END));

        assertThat(results).containsOnly(new TouchResult.Renewed("e", 2, Optional.of(END)));
        assertThat(node.asked()).allSatisfy(asked -> {
            assertThat(asked.method() + " " + asked.path()).isEqualTo("POST /v1/keys/cart");
            assertThat(asked.headers()).containsEntry("content-length", "0").doesNotContainKey("stator-write-id");
        });
        assertThat(node.asked().get(0).headers()).containsEntry("stator-ttl", "60000ms");
        assertThat(node.asked().get(1).headers()).containsEntry("stator-expires", END.toString());
    }

    @Test
    void touchIsSentAgainAfterALostAnswer() throws Exception {
        FakeNode node =
                node(FakeNode.inTurn(FakeNode.breaksOff(), RENEWED, FakeNode.breaksOff(), FakeNode.status(404)));
        BlockingClient client = client(node).blocking();

        assertThat(client.touch(CART, MINUTE)).isInstanceOf(TouchResult.Renewed.class);
        assertThat(client.touch(CART, MINUTE)).isEqualTo(new TouchResult.NotFound());
    }

    @ParameterizedTest
    @CsvSource({"204", "404", "405"})
    void answerOfAGatewayIsNeitherARenewalNorAMissingKeyNorAnOlderRelease(int status) throws Exception {
        TouchResult result =
                client(node(FakeNode.foreign(status, ""))).blocking().touch(CART, MINUTE);

        assertThat(result).isInstanceOfSatisfying(TouchResult.Failed.class, failed -> {
            assertThat(failed.status()).isEqualTo(status);
            assertThat(failed.reason()).contains("something other than a node answered");
        });
    }

    @Test
    void touchAllSendsOneBatchAndHasAResultForEachKey() throws Exception {
        FakeNode node = node(results(
                "{'status':204,'context':'c','etag':'e','siblings':1,'expires':'2030-01-01T00:00:00Z'}",
                "{'status':204,'context':'c','etag':'f','siblings':1}",
                "{'status':404,'context':'c'}"));
        List<Key> keys = List.of(Key.of("a"), Key.of("b"), Key.of("c"));

        Map<Key, TouchResult> results = client(node).touchAll(keys, MINUTE).get();

        assertThat(results.keySet()).containsExactlyElementsOf(keys);
        assertThat(results.values())
                .containsExactly(
                        new TouchResult.Renewed("e", 1, Optional.of(END)),
                        new TouchResult.Renewed("f", 1, Optional.empty()),
                        new TouchResult.NotFound());
        assertThat(bodies(node))
                .singleElement()
                .asString()
                .contains("{'op':'touch','keyBase64':'YQ==','ttl':'60000ms'}");
    }

    @Test
    void batchesCarryTheEndOfATouchAndTheScopeOfAPatchOnly() throws Exception {
        FakeNode node = node(results("{'status':204,'context':'c'}"));
        BatchingClient client = client(node).batching();

        client.touch(CART, END).get();
        client.patch(CART, MILK, RENEWING).get();
        client.put(CART, MILK, RENEWING).get();
        client.delete(CART, RENEWING).get();

        assertThat(bodies(node))
                .satisfiesExactly(
                        touch -> assertThat(touch).contains("'expires':'2030-01-01T00:00:00Z'"),
                        patch -> assertThat(patch).contains("'ttl':'60000ms','ttlScope':'object'"),
                        put -> assertThat(put).contains("'ttl':'60000ms'").doesNotContain("ttlScope"),
                        delete -> assertThat(delete).doesNotContain("ttl"));
    }

    @Test
    void objectTtlOfAnUpdateOrADeleteIsAPlainTtl() throws Exception {
        FakeNode node = node(FakeNode.inTurn(FakeNode.value("tea"), OLDER));
        BlockingClient client = client(node).blocking();

        assertThat(client.update(CART, versions -> MILK, value -> MILK, RENEWING))
                .isInstanceOf(WriteResult.Written.class);
        assertThat(client.delete(CART, RENEWING)).isInstanceOf(WriteResult.Written.class);

        assertThat(node.asked().get(1).headers()).containsEntry("stator-ttl", "60000ms");
    }

    @Test
    void laterTtlReplacesTheScopeOfAnEarlierOne() {
        assertThat(RENEWING.withTtl(MINUTE)).isEqualTo(WriteOptions.PLAIN.withTtl(MINUTE));
        assertThat(RENEWING.withWriteId("w").withIfAbsent().renewsObject()).isTrue();
    }

    @Test
    void olderNodeFailsRenewalsAsANewOneDoesDuringAnUpgrade() throws Exception {
        BlockingClient client = client(node(OLDER)).blocking();

        assertNamesTheOlderRelease(client.touch(CART, MINUTE));
        assertNamesTheOlderRelease(client.patch(CART, "{}", RENEWING));
    }

    @Test
    void renewalGoesOnToAnotherNodeAfterAnOlderOne() throws Exception {
        FakeNode.Script script = FakeNode.inTurn(OLDER, RENEWED);

        TouchResult result = client(node(script), node(script)).blocking().touch(CART, MINUTE);

        assertThat(result).isInstanceOf(TouchResult.Renewed.class);
    }

    @Test
    void otherMistakeOfARenewalStaysARefusal() throws Exception {
        BlockingClient client = client(node(refusal(400, "too short"))).blocking();

        assertThat(client.touch(CART, Duration.ZERO)).isEqualTo(new TouchResult.Failed(400, "too short"));
        assertThat(client.patch(CART, "{}", RENEWING)).isEqualTo(new WriteResult.Refused(400, "too short"));
    }

    @Test
    void renewalsThatAnOlderNodeRefusesFailNoOtherOperationOfTheirBatch() throws Exception {
        FakeNode node = node(OLDER);
        StatorClient client = client(node);
        BatchingClient batching = client.batching();
        CompletableFuture<Void> gathered = new CompletableFuture<>();
        client.onLoop(gathered::join);

        CompletableFuture<TouchResult> touch = batching.touch(Key.of("a"), MINUTE);
        CompletableFuture<WriteResult> patch = batching.patch(Key.of("b"), MILK, RENEWING);
        CompletableFuture<WriteResult> put = batching.put(Key.of("c"), MILK, WriteOptions.PLAIN);
        gathered.complete(null);

        assertThat(put.get()).isInstanceOf(WriteResult.Written.class);
        assertNamesTheOlderRelease(touch.get());
        assertNamesTheOlderRelease(patch.get());
        assertThat(bodies(node)).singleElement().asString().contains("'touch'", "'patch'", "'put'");
    }

    private static void assertNamesTheOlderRelease(TouchResult result) {
        assertThat(result).isInstanceOfSatisfying(TouchResult.Failed.class, failed -> {
            assertThat(failed.status()).isEqualTo(503);
            assertThat(failed.reason()).contains("older release");
        });
    }

    private static void assertNamesTheOlderRelease(WriteResult result) {
        assertThat(result).isInstanceOfSatisfying(WriteResult.NotApplied.class, failed -> {
            assertThat(failed.status()).isEqualTo(503);
            assertThat(failed.reason()).contains("older release");
        });
    }

    /** @param detail has ` in place of ' */
    private static FakeNode.Script refusal(int status, String detail) {
        String problem = "{'outcome':'not-applied','detail':'" + detail + "'}";
        return FakeNode.problem(status, problem.replace('\'', '"').replace('`', '\''));
    }

    private static FakeNode.Script results(String... results) {
        String body = "{'results':[" + String.join(",", results) + "]}";
        return (exchange, asked) -> FakeNode.send(exchange, 200, "application/json", body.replace('\'', '"'));
    }

    private static List<String> bodies(FakeNode node) {
        return node.batches().stream()
                .map(batch -> batch.body().replace('"', '\''))
                .toList();
    }

    private FakeNode node(FakeNode.Script script) throws IOException {
        return opened.add(FakeNode.answering(script));
    }

    private StatorClient client(FakeNode... nodes) {
        List<Address> addresses = List.of(nodes).stream().map(FakeNode::address).toList();
        return opened.client(
                ClientConfig.of(addresses, FakeNode.caPem()).withoutRing().withTimeout(ClientConfig.TIMEOUT_MAX));
    }
}
