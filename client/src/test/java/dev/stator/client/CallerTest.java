package dev.stator.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.ring.Key;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the client does for callers that block, give up, close it, or pass what it cannot send. */
@Timeout(60)
class CallerTest {
    private static final Key KEY = Key.of("cart");
    private static final byte[] VALUE = {1};

    private final Semaphore arrived = new Semaphore(0);
    private final CountDownLatch mayAnswer = new CountDownLatch(1);

    @AutoClose
    private final Opened opened = new Opened();

    private FakeNode node;
    private StatorClient client;

    @BeforeEach
    void open() throws Exception {
        node = opened.add(FakeNode.answering((exchange, asked) -> {
            if (asked.method().equals("PUT")) {
                arrived.release();
                FakeNode.awaiting(mayAnswer);
            }
            exchange.getResponseHeaders().set("Stator-Time", "1000000000000");
            FakeNode.value("milk").answer(exchange, asked);
        }));
        client = opened.client(config());
    }

    @Test
    void callbackMayWaitForOtherCalls() throws Exception {
        CompletableFuture<List<ReadResult>> reads = client.put(KEY, VALUE)
                .thenApply(
                        written -> List.of(blockingGet(client), client.get(KEY).join()));

        mayAnswer.countDown();

        assertThat(reads.get()).hasOnlyElementsOfType(ReadResult.Found.class);
    }

    @Test
    void blockingCallOnTheLoopIsRefused() {
        try (StatorClient direct = StatorClient.openWithCallbacksOnLoop(config())) {
            CompletableFuture<ReadResult> read = direct.put(KEY, VALUE).thenApply(written -> blockingGet(direct));

            mayAnswer.countDown();

            assertThatThrownBy(read::get).hasMessageContaining("must not block");
        }
    }

    @Test
    void cancelledWritesAreNotSentAnyMore() throws Exception {
        CompletableFuture<WriteResult> sent = client.put(KEY, VALUE);
        arrived.acquire();
        CompletableFuture<WriteResult> waiting = client.delete(KEY, WriteOptions.PLAIN);

        waiting.cancel(false);
        sent.cancel(false);

        assertThat(client.blocking().get(KEY)).isInstanceOf(ReadResult.Found.class);
        assertThat(node.asked()).extracting(FakeNode.Asked::method).containsExactly("PUT", "GET");
    }

    @Test
    void closeEndsPendingCallsAndRefusesLaterOnes() throws Exception {
        CompletableFuture<WriteResult> sent = client.put(KEY, VALUE);
        arrived.acquire();
        CompletableFuture<WriteResult> waiting = client.put(KEY, VALUE);

        client.close();

        assertThat(sent.get()).isEqualTo(new WriteResult.Unknown(0, "the client was closed"));
        assertThat(waiting.get()).isEqualTo(new WriteResult.NotApplied(0, "the client was closed"));
        assertThatThrownBy(() -> client.blocking().get(KEY)).hasMessage("the client is closed");
    }

    @Test
    void deadlineOfAWriteIsTheEndOfItsAttemptByTheNodesClock() throws Exception {
        client.blocking().get(KEY);
        opened.clock().advance(Duration.ofMillis(40));

        client.blocking().delete(KEY, WriteOptions.PLAIN);

        assertThat(node.asked().get(1).headers()).containsEntry("stator-deadline", "1000000002540");
    }

    @Test
    void deleteOfAKeyAloneHasAWriteIdAndNoContext() throws Exception {
        client.delete(KEY).get();
        client.blocking().delete(KEY);

        assertThat(node.asked()).hasSize(2).allSatisfy(asked -> {
            assertThat(asked.method()).isEqualTo("DELETE");
            assertThat(asked.headers()).containsKey("stator-write-id").doesNotContainKeys("stator-context", "if-match");
        });
    }

    @Test
    void inputThatCannotBeSentIsNamed() {
        assertThatThrownBy(() -> client.blocking().fetch("/v1/keys/a b")).hasMessageContaining("percent-encoded");
    }

    @Test
    void pathOfAUrlCountsUnlessItIsOfTheApi() {
        for (String path : List.of("", "/", "/v1", "/v1/", "/v1/keys", "/v1/keys/a", "/?a=b")) {
            assertThat(Address.parse("https://localhost" + path)).isEqualTo(new Address("localhost", 8443));
        }
        for (String path : List.of("/cart", "/v1/cart", "/api/v1", "/a%20b")) {
            assertThat(Address.parse("localhost" + path + "/")).isEqualTo(new Address("localhost", 8443, path));
        }
    }

    private ClientConfig config() {
        return ClientConfig.of(List.of(node.address()), FakeNode.caPem())
                .withoutRing()
                .withConnectionsPerNode(1)
                .withTimeout(ClientConfig.TIMEOUT_MAX);
    }

    private static ReadResult blockingGet(StatorClient client) {
        try {
            return client.blocking().get(KEY);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
