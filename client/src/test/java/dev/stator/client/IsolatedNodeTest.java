package dev.stator.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.Key;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The first owner of all keys is cut off from its store, but the client reaches it. */
@Timeout(60)
class IsolatedNodeTest {
    private static final Key KEY = Key.of("cart");
    private static final byte[] VALUE = {1};

    /** More than the retry budget allows at first. */
    private static final int REQUESTS = 100;

    private static final FakeNode.Script REFUSES = FakeNode.problem(503, """
            {"type":"https://stator.dev/problems/too-few-stores","outcome":"not-applied"}""");

    @AutoClose
    private final Opened opened = new Opened();

    @Test
    void refusedWriteSendsLaterOnesToAnotherOwnerForTenSeconds() throws Exception {
        FakeNode isolated = node(REFUSES);
        BlockingClient client = client(isolated, FakeNode.status(204)).blocking();

        for (int i = 0; i < REQUESTS; i++) {
            assertThat(client.put(KEY, VALUE)).isInstanceOf(WriteResult.Written.class);
        }
        assertThat(isolated.asked()).hasSize(1);

        isolated.answersFromNowOn(FakeNode.status(204));
        opened.clock().advance(Duration.ofSeconds(10));
        assertThat(client.put(KEY, VALUE)).isInstanceOf(WriteResult.Written.class);
        assertThat(isolated.asked()).hasSize(2);
    }

    @Test
    void unansweredReadSendsLaterOnesToAnotherOwnerThoughProbesSucceed() throws Exception {
        Semaphore arrived = new Semaphore(0);
        FakeNode isolated = node(FakeNode.silent(arrived));
        StatorClient client = client(isolated, FakeNode.value("milk"));
        CompletableFuture<ReadResult> first = client.get(KEY);
        arrived.acquire();
        opened.clock().advance(Duration.ofMillis(1_250));
        assertThat(first.get()).isInstanceOf(ReadResult.Found.class);
        isolated.answersFromNowOn(FakeNode.status(204));

        opened.clock().advance(Duration.ofSeconds(1));

        for (int i = 0; i < REQUESTS; i++) {
            assertThat(client.blocking().get(KEY)).isInstanceOf(ReadResult.Found.class);
        }
        assertThat(isolated.asked()).hasSize(1);
    }

    @Test
    void failedOperationOfABatchSendsLaterBatchesToAnotherOwner() throws Exception {
        FakeNode isolated = node(json("""
                {"results":[{"status":504,"type":"https://stator.dev/problems/quorum-not-met"}]}"""));
        StatorClient client = client(isolated, json("""
                {"results":[{"status":404,"context":"c"}]}"""));

        for (int i = 0; i < 3; i++) {
            assertThat(client.batching().get(KEY).get()).isInstanceOf(ReadResult.NotFound.class);
        }

        assertThat(isolated.batches()).hasSize(1);
    }

    /** Returns a client that knows a ring of two owners, of which the second answers by the script. */
    private StatorClient client(FakeNode first, FakeNode.Script script) throws Exception {
        FakeNode second = node(script);
        String ring = """
                {"epoch":1,"owners":[["a","b"]],"members":[{"name":"a","address":"https://%s","state":"ACTIVE"},
                {"name":"b","address":"https://%s","state":"ACTIVE"}]}""";
        second.answersFromNowOn(json(ring.formatted(first.address(), second.address())));
        StatorClient client = opened.client(ClientConfig.of(List.of(second.address()), FakeNode.caPem()));
        assertThat(client.ringKnown().get()).isTrue();
        second.answersFromNowOn(script);
        return client;
    }

    private static FakeNode.Script json(String body) {
        return (exchange, asked) -> FakeNode.send(exchange, 200, "application/json", body);
    }

    private FakeNode node(FakeNode.Script script) throws IOException {
        return opened.add(FakeNode.answering(script));
    }
}
