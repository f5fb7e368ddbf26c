package dev.stator.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.ring.Key;
import dev.stator.testkit.TestPorts;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class StatorClientTest {
    private static final Key KEY = Key.of("cart");

    /** A quarter of the default timeout. */
    private static final Duration FIRST_WAIT = Duration.ofMillis(1_250);

    @AutoClose
    private final Opened opened = new Opened();

    @Test
    void aValueIsRead() throws Exception {
        FakeNode node = node(FakeNode.value("milk"));

        ReadResult result = client(node).get(KEY);

        assertThat(result).isInstanceOfSatisfying(ReadResult.Found.class, found -> {
            assertThat(found.value()).asString(StandardCharsets.UTF_8).isEqualTo("milk");
            assertThat(found.contentType()).isEqualTo("text/plain");
            assertThat(found.context()).isEqualTo(new Context("seen"));
        });
        assertThat(node.asked()).singleElement().satisfies(asked -> {
            assertThat(asked.method()).isEqualTo("GET");
            assertThat(asked.path()).isEqualTo("/v1/keys/cart");
        });
    }

    @Test
    void concurrentVersionsAreReadAsSiblings() throws Exception {
        FakeNode node = node((exchange, asked) -> FakeNode.send(exchange, 300, "application/json", """
                {"siblings":[{"version":"v1","contentType":"text/plain","lastModified":"2026-01-01T00:00:00Z",\
                "size":4,"value":"bWlsaw=="},
                             {"version":"v2","contentType":"text/plain","lastModified":"2026-01-01T00:00:01Z",\
                "size":4,"value":"YmVlcg=="}]}"""));

        ReadResult result = client(node).get(KEY);

        assertThat(result).isInstanceOfSatisfying(ReadResult.Siblings.class, siblings -> {
            assertThat(siblings.versions())
                    .extracting(sibling -> new String(sibling.value(), StandardCharsets.UTF_8))
                    .containsExactly("milk", "beer");
            assertThat(siblings.context()).isEqualTo(new Context("seen"));
        });
    }

    @Test
    void nodeOfAnEarlierReleaseIsAskedByPath() throws Exception {
        for (String unknown : List.of(
                "{\"type\":\"https://stator.dev/problems/bad-request\",\"detail\":\"unknown query parameter "
                        + "'key'\",\"outcome\":\"not-applied\"}",
                "{\"type\":\"https://stator.dev/problems/bad-request\",\"unknownParameter\":\"key\"}",
                "{\"type\":\"https://stator.dev/problems/unknown-path\",\"outcome\":\"not-applied\"}")) {
            FakeNode node = node((exchange, asked) -> {
                if (exchange.getRequestURI().getRawQuery() == null) {
                    FakeNode.status(204).answer(exchange, asked);
                } else {
                    FakeNode.problem(400, unknown).answer(exchange, asked);
                }
            });

            assertThat(client(node).put(Key.of("a//b"), bytes("milk")))
                    .isInstanceOfSatisfying(
                            WriteResult.Written.class,
                            written -> assertThat(written.attempts()).isEqualTo(1));

            assertThat(node.asked()).extracting(FakeNode.Asked::path).containsExactly("/v1/keys/a//b");
        }
    }

    @Test
    void halfASurrogatePairIsRefusedBeforeAnythingIsSent() throws Exception {
        FakeNode node = node(FakeNode.status(204));
        BlockingClient client = client(node);
        String half = "\ud83d";

        assertThatIllegalArgumentException()
                .isThrownBy(() -> client.patch(KEY, "{\"a\":\"" + half + "\"}"))
                .withMessage("the patch is not valid Unicode: it has an unpaired surrogate at index 6");
        assertThatIllegalArgumentException().isThrownBy(() -> client.keys(half));
        assertThatIllegalArgumentException().isThrownBy(() -> client.fetch("/v1/keys?prefix=" + half));
        assertThatIllegalArgumentException().isThrownBy(() -> WriteOptions.PLAIN.withWriteId(half));
        assertThatIllegalArgumentException().isThrownBy(() -> WriteOptions.PLAIN.withContentType(half));
        assertThat(node.asked()).isEmpty();
        assertThat(client.patch(KEY, "{\"a\":\"" + half + "\ude00\"}")).isInstanceOf(WriteResult.Written.class);
    }

    @Test
    void missingKeyIsAnAnswerWithAContext() throws Exception {
        FakeNode node = node(FakeNode.problem(404, "{\"title\":\"not found\",\"deleted\":true}"));

        assertThat(client(node).get(KEY)).isEqualTo(new ReadResult.NotFound(new Context("seen"), true));
    }

    @Test
    void aWriteCarriesItsBytesContextConditionAndAnId() throws Exception {
        FakeNode node = node(FakeNode.status(204));
        WriteOptions options = WriteOptions.PLAIN
                .withExpiry(Instant.parse("2030-01-31T14:00:00.250Z"))
                .withContext(new Context("before"))
                .withContentType("text/plain")
                .withTtl(Duration.ofHours(1))
                .withIfMatch("\"e\"");

        WriteResult result = client(node).put(KEY, bytes("milk"), options);

        assertThat(result).isInstanceOf(WriteResult.Written.class);
        assertThat(node.asked()).singleElement().satisfies(asked -> {
            assertThat(asked.method()).isEqualTo("PUT");
            assertThat(asked.body()).isEqualTo("milk");
            assertThat(asked.headers())
                    .containsEntry("stator-context", "before")
                    .containsEntry("content-type", "text/plain")
                    .containsEntry("stator-ttl", "3600000ms")
                    .containsEntry("stator-expires", "2030-01-31T14:00:00.250Z")
                    .containsEntry("if-match", "\"e\"");
            assertThat(asked.headers().get("stator-write-id")).hasSizeBetween(1, 64);
        });
    }

    @Test
    void patchIsRepeatedWithItsBodyAndWriteId() throws Exception {
        FakeNode node = node(FakeNode.inTurn(FakeNode.breaksOff(), FakeNode.status(204)));

        WriteResult result = client(node).patch(KEY, "{\"thé\":2}", WriteOptions.PLAIN.withTtl(Duration.ofHours(1)));

        assertThat(result).isInstanceOf(WriteResult.Written.class);
        assertThat(node.asked()).hasSize(2).allSatisfy(asked -> {
            assertThat(asked.method()).isEqualTo("PATCH");
            assertThat(asked.body()).isEqualTo("{\"thé\":2}");
            assertThat(asked.headers())
                    .containsEntry("content-type", "application/merge-patch+json")
                    .containsEntry("stator-ttl", "3600000ms")
                    .containsEntry(
                            "stator-write-id", node.asked().get(0).headers().get("stator-write-id"));
        });
    }

    @Test
    void patchOfAPlainValueOrOfTooManyFieldsIsRefused() throws Exception {
        for (int status : List.of(409, 413)) {
            FakeNode node = node(FakeNode.problem(status, "{\"detail\":\"why\",\"outcome\":\"not-applied\"}"));

            assertThat(client(node).patch(KEY, "{}")).isEqualTo(new WriteResult.Refused(status, "why"));
        }
    }

    @Test
    void anEmptyValueIsAValue() throws Exception {
        FakeNode node = node(FakeNode.status(204));

        assertThat(client(node).put(KEY, bytes(""))).isInstanceOf(WriteResult.Written.class);
        assertThat(node.asked())
                .singleElement()
                .satisfies(asked -> assertThat(asked.headers()).containsEntry("content-length", "0"));
    }

    @Test
    void refusedRequestIsNotRetried() throws Exception {
        FakeNode node = node(FakeNode.problem(413, "{\"detail\":\"too large\"}"));

        assertThat(client(node).put(KEY, bytes("milk"))).isEqualTo(new WriteResult.Refused(413, "too large"));
        assertThat(node.asked()).hasSize(1);
    }

    @Test
    void falseConditionIsReportedAndNotAnError() throws Exception {
        FakeNode node = node(FakeNode.problem(412, "{\"detail\":\"changed\"}"));

        assertThat(client(node).put(KEY, bytes("milk"))).isEqualTo(new WriteResult.ConditionFalse("changed"));
    }

    @Test
    void requestToAStoppedNodeGoesToAnother() throws Exception {
        Address gone = new Address("127.0.0.1", TestPorts.free());
        FakeNode other = node(FakeNode.value("milk"));

        StatorClient client = open(ClientConfig.of(List.of(gone, other.address()), FakeNode.caPem())
                .withoutRing());

        for (int i = 0; i < 4; i++) {
            assertThat(client.blocking().get(KEY)).isInstanceOf(ReadResult.Found.class);
        }
    }

    @Test
    void requestsWithoutARingTakeTurns() throws Exception {
        FakeNode a = node(FakeNode.value("a"));
        FakeNode b = node(FakeNode.value("b"));
        StatorClient client = open(ClientConfig.of(List.of(a.address(), b.address()), FakeNode.caPem())
                .withoutRing());

        for (int i = 0; i < 4; i++) {
            client.blocking().get(KEY);
        }

        assertThat(a.asked()).hasSize(2);
        assertThat(b.asked()).hasSize(2);
    }

    @Test
    void slowLookupOfANameDelaysNoRequestToOtherNodes() throws Exception {
        FakeNode node = node(FakeNode.value("milk"));
        CountDownLatch end = new CountDownLatch(1);
        opened.add(end::countDown);
        HostNames.Lookup lookup = host -> {
            if (host.equals("slow.example")) {
                FakeNode.awaiting(end);
            }
            return new InetAddress[] {InetAddress.getLoopbackAddress()};
        };
        List<Address> endpoints = List.of(new Address("slow.example", TestPorts.free()), node.address());
        StatorClient client =
                opened.client(ClientConfig.of(endpoints, FakeNode.caPem()).withoutRing(), lookup);

        List<CompletableFuture<ReadResult>> reads = List.of(client.get(KEY), client.get(KEY)); // one for each endpoint

        assertThat(CompletableFuture.anyOf(reads.get(0), reads.get(1)).get()).isInstanceOf(ReadResult.Found.class);
        opened.clock().advance(FIRST_WAIT);
        assertThat(reads).allSatisfy(read -> assertThat(read.get()).isInstanceOf(ReadResult.Found.class));
        for (int i = 0; i < 10; i++) {
            assertThat(client.blocking().get(KEY)).isInstanceOf(ReadResult.Found.class);
        }
        assertThat(node.asked()).hasSize(12);
    }

    @Test
    void unknownHostNameIsReported() throws Exception {
        ClientConfig config = ClientConfig.of(List.of(new Address("nowhere.example", 1)), FakeNode.caPem())
                .withoutRing();
        StatorClient client = opened.client(config, host -> {
            throw new UnknownHostException(host);
        });

        assertThat(client.blocking().get(KEY))
                .isInstanceOfSatisfying(
                        ReadResult.Failed.class,
                        failed -> assertThat(failed.reason()).contains("unknown host"));
    }

    @Test
    void keyWithTheMostPossibleVersionsIsRead() throws Exception {
        String version = "<?version=" + "v".repeat(64) + ">; rel=\"alternate\"";
        FakeNode node = node((exchange, asked) -> {
            for (int i = 0; i < 10_000; i++) {
                exchange.getResponseHeaders().add("Link", version);
            }
            FakeNode.send(exchange, 300, "application/json", "{\"siblings\":[]}");
        });

        assertThat(client(node).get(KEY)).isInstanceOf(ReadResult.Siblings.class);
    }

    @Test
    void writeWithABrokenConnectionIsSentToAnotherNodeUnderTheSameId() throws Exception {
        FakeNode broken = node(FakeNode.breaksOff());
        FakeNode other = node(FakeNode.status(204));
        StatorClient client = open(ClientConfig.of(List.of(broken.address(), other.address()), FakeNode.caPem())
                .withoutRing());

        assertThat(client.blocking().put(KEY, bytes("a"))).isInstanceOf(WriteResult.Written.class);
        assertThat(client.blocking().put(KEY, bytes("b"))).isInstanceOf(WriteResult.Written.class);

        assertThat(broken.asked()).as("requests to the broken node").isNotEmpty();
        FakeNode.Asked first = broken.asked().get(0);
        assertThat(other.asked())
                .filteredOn(asked -> asked.body().equals(first.body()))
                .singleElement()
                .satisfies(again -> assertThat(again.headers().get("stator-write-id"))
                        .isEqualTo(first.headers().get("stator-write-id")));
    }

    @Test
    void deleteSaysThatAnEarlierAttemptMayStillArrive() throws Exception {
        FakeNode node = node(FakeNode.status(504));

        assertThat(client(node).delete(KEY, WriteOptions.PLAIN)).isInstanceOf(WriteResult.Unknown.class);

        assertThat(node.asked().get(0).headers()).doesNotContainKey("stator-retry");
        assertThat(node.asked().get(1).headers()).containsEntry("stator-retry", "true");
    }

    @Test
    void writeThatMayBeAppliedIsNeverReportedAsFailed() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        FakeNode node = node((exchange, asked) -> {
            if (calls.getAndIncrement() == 0) {
                exchange.close(); // after the request was read: the write may have been applied
            } else {
                FakeNode.problem(507, "{\"outcome\":\"not-applied\",\"detail\":\"full\"}")
                        .answer(exchange, asked);
            }
        });

        assertThat(client(node).put(KEY, bytes("milk"))).isEqualTo(new WriteResult.Unknown(507, "full"));
        assertThat(calls.get()).isEqualTo(2);
    }

    @Test
    void writeThatEveryNodeRefusedIsNotApplied() throws Exception {
        FakeNode node = node(FakeNode.problem(503, "{\"outcome\":\"not-applied\",\"detail\":\"busy\"}"));
        StatorClient client = open(config(node));

        assertThat(client.blocking().put(KEY, bytes("milk"))).isEqualTo(new WriteResult.NotApplied(503, "busy"));
        assertThat(node.asked().size()).isGreaterThan(1);
    }

    @Test
    void hungNodeDelaysTheAnswerByAQuarterOfTheTimeout() throws Exception {
        Semaphore arrived = new Semaphore(0);
        FakeNode hung = node(FakeNode.silent(arrived));
        FakeNode other = node(FakeNode.value("milk"));
        StatorClient client = open(ClientConfig.of(List.of(hung.address(), other.address()), FakeNode.caPem())
                .withoutRing());
        List<CompletableFuture<ReadResult>> reads = List.of(client.get(KEY), client.get(KEY)); // one for each endpoint
        CompletableFuture.anyOf(reads.get(0), reads.get(1)).get();
        arrived.acquire();

        opened.clock().advance(FIRST_WAIT);

        assertThat(reads).allSatisfy(read -> assertThat(read.get()).isInstanceOf(ReadResult.Found.class));
        assertThat(opened.clock().elapsed()).isEqualTo(FIRST_WAIT);
        assertThat(hung.asked()).hasSize(1);
    }

    @Test
    void requestThatNeedsMoreThanAQuarterOfTheTimeoutSucceeds() throws Exception {
        Semaphore arrived = new Semaphore(0);
        CountDownLatch due = new CountDownLatch(1);
        FakeNode slow = node((exchange, asked) -> {
            arrived.release();
            FakeNode.awaiting(due);
            FakeNode.value("milk").answer(exchange, asked);
        });
        CompletableFuture<ReadResult> read = open(config(slow)).get(KEY);
        arrived.acquire();
        opened.clock().advance(FIRST_WAIT);
        arrived.acquire();

        opened.clock().advance(FIRST_WAIT.plusMillis(300));
        due.countDown();

        assertThat(read.get()).isInstanceOf(ReadResult.Found.class);
        assertThat(slow.asked()).as("the second attempt is not abandoned").hasSize(2);
    }

    @Test
    void requestWithoutAnAnswerEndsByTheClockOfTheSystem() throws Exception {
        FakeNode hung = node(FakeNode.silent(new Semaphore(0)));
        Duration timeout = Duration.ofMillis(200);
        StatorClient client = opened.add(StatorClient.open(config(hung).withTimeout(timeout)));
        long begun = System.nanoTime();

        assertThat(client.blocking().get(KEY)).isInstanceOf(ReadResult.Failed.class);

        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThanOrEqualTo(timeout);
    }

    @Test
    void aKeyGoesToItsFirstOwner() throws Exception {
        FakeNode a = node(FakeNode.value("a"));
        FakeNode b = node(FakeNode.value("b"));
        String ring = """
                {"epoch":1,"members":[{"name":"a","address":"https://%s","state":"ACTIVE"},{"name":"b",\
                "address":"https://%s","state":"ACTIVE"}],
                 "owners":[["b","a"]]}""".formatted(a.address(), b.address());
        a.answersFromNowOn((exchange, asked) -> {
            if (asked.path().equals("/v1/ring")) {
                FakeNode.send(exchange, 200, "application/json", ring);
            } else {
                FakeNode.send(exchange, 200, "text/plain", "a");
            }
        });
        StatorClient client = open(ClientConfig.of(List.of(a.address()), FakeNode.caPem()));

        assertThat(client.ringKnown().get()).isTrue();
        for (int i = 0; i < 5; i++) {
            assertThat(client.blocking().get(KEY)).isInstanceOf(ReadResult.Found.class);
        }

        assertThat(b.asked()).hasSize(5);
        assertThat(a.asked()).isEmpty();
    }

    @Test
    void connectionsAreReusedAndLimited() throws Exception {
        List<String> peers = Collections.synchronizedList(new ArrayList<>());
        FakeNode node = node((exchange, asked) -> {
            peers.add(exchange.getRemoteAddress().toString());
            FakeNode.value("milk").answer(exchange, asked);
        });
        StatorClient client = open(config(node).withConnectionsPerNode(3));

        List<CompletableFuture<ReadResult>> reads = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            reads.add(client.get(KEY));
        }

        assertThat(reads).allSatisfy(read -> assertThat(read.get()).isInstanceOf(ReadResult.Found.class));
        assertThat(peers.stream().collect(Collectors.toSet())).hasSizeBetween(1, 3);
    }

    @Test
    void returningNodeIsUsedAgain() throws Exception {
        int port = TestPorts.free();
        FakeNode first = opened.add(FakeNode.onPort(port, FakeNode.value("milk")));
        CountDownLatch connections = new CountDownLatch(5);
        CountDownLatch isBack = new CountDownLatch(1);
        ClientConfig config = ClientConfig.of(List.of(new Address("localhost", port)), FakeNode.caPem());
        StatorClient client = opened.client(config.withoutRing(), host -> {
            connections.countDown();
            if (connections.getCount() == 0) { // one has succeeded, and three were refused
                FakeNode.awaiting(isBack);
            }
            return new InetAddress[] {InetAddress.getLoopbackAddress()};
        });
        assertThat(client.blocking().get(KEY)).isInstanceOf(ReadResult.Found.class);
        first.close();

        CompletableFuture<ReadResult> meanwhile = client.get(KEY);
        connections.await();
        FakeNode again = opened.add(FakeNode.onPort(port, FakeNode.value("beer")));
        isBack.countDown();

        assertThat(meanwhile.get()).isInstanceOf(ReadResult.Found.class);
        assertThat(again.asked()).isNotEmpty();
    }

    @Test
    void serverWithAnUntrustedCertificateGetsNoRequest() throws Exception {
        FakeNode node = node(FakeNode.value("milk"));
        ClientConfig trustingOthers =
                new ClientConfig(List.of(node.address()), Optional.empty(), Duration.ofMillis(100), 1, false);

        assertThat(open(trustingOthers).blocking().get(KEY))
                .isInstanceOfSatisfying(
                        ReadResult.Failed.class,
                        failed -> assertThat(failed.reason()).contains("its certificate is not trusted"));
        assertThat(node.asked()).isEmpty();
    }

    @Test
    void invalidCaIsRefusedAtOnce() {
        assertThatThrownBy(() -> StatorClient.open(ClientConfig.of(List.of(new Address("localhost", 1)), "nonsense")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("CA");
    }

    private FakeNode node(FakeNode.Script script) throws Exception {
        FakeNode node = FakeNode.answering(script);
        opened.add(node);
        return node;
    }

    private BlockingClient client(FakeNode node) {
        return open(config(node)).blocking();
    }

    private static ClientConfig config(FakeNode node) {
        return ClientConfig.of(List.of(node.address()), FakeNode.caPem()).withoutRing();
    }

    private StatorClient open(ClientConfig config) {
        return opened.client(config);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
