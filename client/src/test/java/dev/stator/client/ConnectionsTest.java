package dev.stator.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
import dev.stator.testkit.Relay;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.timeout.IdleStateEvent;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Connections to nodes that vanish, and to names with several addresses. */
@Timeout(60)
class ConnectionsTest {
    private static final Key KEY = Key.of("cart");

    @AutoClose
    private final Opened opened = new Opened();

    private BlockingClient client(HostNames.Lookup lookup, Address... endpoints) {
        ClientConfig config =
                ClientConfig.of(List.of(endpoints), FakeNode.caPem()).withoutRing();
        return opened.client(config, lookup).blocking();
    }

    @Test
    void unusedConnectionsToALostNodeAreClosed() throws Exception {
        Address node = new Address("127.0.0.1", 8443);
        EmbeddedChannel first = new EmbeddedChannel(new Exchange());
        EmbeddedChannel second = new EmbeddedChannel(new Exchange());
        ConnectionAttempt.ConnectionSetup setup = new ConnectionAttempt.ConnectionSetup(
                first.eventLoop(),
                new Bootstrap(),
                new HostNames(host -> addresses("127.0.0.1"), Runnable::run),
                new ClientTls(ClientConfig.of(List.of(node), FakeNode.caPem())),
                opened.clock());
        Nodes nodes = new Nodes(new Routing(List.of(node)), setup, 4);
        for (EmbeddedChannel channel : List.of(first, second)) {
            Exchange exchange = channel.pipeline().get(Exchange.class);
            nodes.to(node)
                    .release(new NodeConnections.Connection(
                            channel, channel.pipeline().context(exchange), exchange));
        }

        nodes.lost(node, "no answer");

        assertThat(first.isOpen()).isFalse();
        assertThat(second.isOpen()).isFalse();
    }

    @Test
    void nodeThatVanishesCostsOneRequestOneAttempt() throws Exception {
        int pooled = 4;
        CountDownLatch arrived = new CountDownLatch(pooled);
        FakeNode node = opened.add(FakeNode.answering((exchange, asked) -> {
            arrived.countDown();
            FakeNode.awaiting(arrived); // so that each request has a connection of its own
            FakeNode.value("milk").answer(exchange, asked);
        }));
        Relay relay = opened.add(Relay.before(node.address().port()));
        FakeNode other = opened.add(FakeNode.answering(FakeNode.value("milk")));
        StatorClient client = opened.client(ClientConfig.of(
                        List.of(new Address("127.0.0.1", relay.port()), other.address()), FakeNode.caPem())
                .withoutRing()
                .withTimeout(Duration.ofSeconds(8)));
        List<CompletableFuture<ReadResult>> reads = new ArrayList<>();
        for (int i = 0; i < 2 * pooled; i++) { // the two endpoints take turns
            reads.add(client.get(KEY));
        }
        assertThat(reads).allSatisfy(read -> assertThat(read.get()).isInstanceOf(ReadResult.Found.class));

        relay.hold();
        List<CompletableFuture<ReadResult>> next = List.of(client.get(KEY), client.get(KEY));
        CompletableFuture.anyOf(next.get(0), next.get(1)).get();
        Eventually.await("the other request, whose timer begins when it is sent")
                .until(() -> relay.heldMessages() > 0);
        opened.clock().advance(Duration.ofSeconds(2));
        assertThat(next).allSatisfy(read -> assertThat(read.get()).isInstanceOf(ReadResult.Found.class));
        opened.clock().advance(Duration.ofSeconds(1)); // the probe must not take an old connection for a sign of life
        for (int i = 0; i < 2 * pooled; i++) {
            assertThat(client.blocking().get(KEY)).isInstanceOf(ReadResult.Found.class);
        }

        assertThat(relay.heldMessages()).isLessThan(2);
    }

    @Test
    void deadConnectionsToAllNodesCostOneAttempt() throws Exception {
        Semaphore unanswered = new Semaphore(0);
        List<Address> nodes = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            Set<InetSocketAddress> used = ConcurrentHashMap.newKeySet();
            FakeNode.Script oncePerConnection = (exchange, asked) -> (used.add(exchange.getRemoteAddress())
                            ? FakeNode.value("milk")
                            : FakeNode.silent(unanswered))
                    .answer(exchange, asked);
            nodes.add(opened.add(FakeNode.answering(oncePerConnection)).address());
        }
        StatorClient client =
                opened.client(ClientConfig.of(nodes, FakeNode.caPem()).withoutRing());
        for (int i = 0; i < nodes.size(); i++) { // the endpoints take turns
            assertThat(client.blocking().get(KEY)).isInstanceOf(ReadResult.Found.class);
        }

        CompletableFuture<ReadResult> read = client.get(KEY);
        unanswered.acquire();
        opened.clock().advance(Duration.ofSeconds(2));

        assertThat(read.get()).isInstanceOf(ReadResult.Found.class);
        assertThat(unanswered.availablePermits()).isZero();
    }

    @Test
    void waitForAConnectionIsNoFailureOfTheNodeAndEndsAtTheDeadline() throws Exception {
        Semaphore begun = new Semaphore(0);
        Semaphore arrived = new Semaphore(0);
        Semaphore answers = new Semaphore(0);
        opened.add(() -> answers.release(100));
        FakeNode node = opened.add(FakeNode.answering((exchange, asked) -> {
            arrived.release();
            answers.acquireUninterruptibly();
            FakeNode.value("milk").answer(exchange, asked);
        }));
        StatorClient client = opened.client(ClientConfig.of(List.of(node.address()), FakeNode.caPem())
                .withConnectionsPerNode(1)
                .withBearerToken(() -> {
                    begun.release(); // each attempt asks for the token
                    return "token";
                }));
        var reads = Stream.generate(() -> client.get(KEY)).limit(6).toList();
        begun.acquire(6);

        for (int i = 0; i < 5; i++) { // five answers of 1 s each use up the timeout of 5 s
            arrived.acquire();
            opened.clock().advance(Duration.ofSeconds(1));
            answers.release();
            assertThat(reads.get(i).get()).isInstanceOf(ReadResult.Found.class);
        }

        assertThat(reads.get(5).get()).isInstanceOf(ReadResult.Failed.class);
        assertThat(node.asked()).hasSize(5);
    }

    @Test
    void nextAddressOfANameIsTriedWhenOneRefuses() throws Exception {
        FakeNode node = opened.add(FakeNode.answering(FakeNode.value("milk")));

        BlockingClient client = client(
                host -> addresses("127.0.0.2", "127.0.0.1"),
                new Address("localhost", node.address().port()));

        assertThat(client.get(KEY)).isInstanceOf(ReadResult.Found.class);
    }

    @Test
    void nextAddressOfANameIsTriedWhenOneIsSilent() throws Exception {
        FakeNode node = opened.add(FakeNode.answering(FakeNode.value("milk")));
        int port = node.address().port();
        opened.add(new ServerSocket(port, 0, InetAddress.getByName("127.0.0.2")));

        BlockingClient client = client(host -> addresses("127.0.0.2", "127.0.0.1"), new Address("localhost", port));

        assertThat(client.get(KEY)).isInstanceOf(ReadResult.Found.class);
    }

    @Test
    void nameIsLookedUpAgainForEachConnection() throws Exception {
        FakeNode node = opened.add(FakeNode.answering(FakeNode.value("milk")));
        AtomicInteger lookups = new AtomicInteger();

        BlockingClient client = client(
                host -> addresses(lookups.getAndIncrement() == 0 ? "127.0.0.2" : "127.0.0.1"),
                new Address("localhost", node.address().port()));

        assertThat(client.get(KEY)).isInstanceOf(ReadResult.Found.class);
        assertThat(lookups).hasValueGreaterThan(1);
    }

    @Test
    void serverWithTheCertificateOfAnotherNameGetsNoRequest() throws Exception {
        FakeNode node = opened.add(FakeNode.answering(FakeNode.value("milk")));
        int port = node.address().port();
        HostNames.Lookup loopback = host -> addresses("127.0.0.1");

        ReadResult result = client(loopback, new Address("other.example", port)).get(KEY);

        assertThat(result)
                .isInstanceOfSatisfying(
                        ReadResult.Failed.class,
                        failed -> assertThat(failed.reason())
                                .contains("its certificate is not trusted: No subject alternative DNS name"
                                        + " matching other.example"));
        assertThat(node.all()).isEmpty();
        assertThat(client(loopback, new Address("localhost", port)).get(KEY))
                .as("the same server under a name of its certificate")
                .isInstanceOf(ReadResult.Found.class);
    }

    @Test
    void closingTheClientEndsItsRequests() throws Exception {
        CountDownLatch end = new CountDownLatch(1);
        opened.add(end::countDown);
        CountDownLatch arrived = new CountDownLatch(1);
        FakeNode hung = opened.add(FakeNode.answering((exchange, asked) -> {
            arrived.countDown();
            FakeNode.awaiting(end);
        }));
        ClientConfig config = ClientConfig.of(List.of(hung.address()), FakeNode.caPem())
                .withoutRing()
                .withConnectionsPerNode(1);
        StatorClient client = opened.client(config);
        CompletableFuture<WriteResult> sent = client.put(KEY, new byte[1]);
        CompletableFuture<ReadResult> waiting = client.get(KEY);
        arrived.await();

        client.close();

        assertThat(sent.get()).isInstanceOf(WriteResult.Unknown.class);
        assertThat(waiting.get()).isInstanceOf(ReadResult.Failed.class);
    }

    @Test
    void nodeThatClosesEachConnectionServesAllRequests() throws Exception {
        FakeNode node = opened.add(FakeNode.answering((exchange, asked) -> {
            exchange.getResponseHeaders().set("Connection", "close");
            FakeNode.value("milk").answer(exchange, asked);
        }));
        ClientConfig config = ClientConfig.of(List.of(node.address()), FakeNode.caPem())
                .withoutRing()
                .withConnectionsPerNode(1);
        StatorClient client = opened.client(config);

        List<CompletableFuture<ReadResult>> reads = List.of(client.get(KEY), client.get(KEY), client.get(KEY));

        assertThat(reads).allSatisfy(read -> assertThat(read.get()).isInstanceOf(ReadResult.Found.class));
    }

    @Test
    void burstOfRequestsOpensOneConnectionAfterAnother() throws Exception {
        int requests = 12;
        Semaphore arrived = new Semaphore(0);
        FakeNode node = opened.add(FakeNode.answering(FakeNode.silent(arrived)));
        StatorClient client = opened.client(
                ClientConfig.of(List.of(node.address()), FakeNode.caPem()).withoutRing());
        var first = client.get(KEY); // the first handshake of a process is slow
        arrived.acquire();

        long begun = System.nanoTime();
        var burst = Stream.generate(() -> client.get(KEY)).limit(requests).toList();
        arrived.acquire(requests);

        assertThat(Duration.ofNanos(System.nanoTime() - begun))
                .isGreaterThanOrEqualTo(Duration.ofMillis((requests - 1) * NodeConnections.GROWTH_MILLIS));
        assertThat(first).isNotDone();
        assertThat(burst).noneMatch(CompletableFuture::isDone);
    }

    @Test
    void addressesOfBothFamiliesTakeTurns() throws Exception {
        InetAddress[] found = addresses("::1", "::2", "::3", "127.0.0.1", "127.0.0.2");

        assertThat(HostNames.inTurns(found)).containsExactly(found[0], found[3], found[1], found[4], found[2]);
        assertThat(HostNames.inTurns(found[3], found[0], found[1])).containsExactly(found[3], found[0], found[1]);
    }

    @Test
    void connectionIsClosedWhenNoRequestUsesIt() {
        Exchange exchange = new Exchange();
        EmbeddedChannel busy = new EmbeddedChannel(exchange);
        exchange.send(
                busy.pipeline().context(exchange),
                new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/"),
                new Exchange.Listener() {
                    @Override
                    public void answered(Answer answer, boolean isReusable) {}

                    @Override
                    public void broken(String reason) {}
                });
        EmbeddedChannel idle = new EmbeddedChannel(new Exchange());

        busy.pipeline().fireUserEventTriggered(IdleStateEvent.FIRST_ALL_IDLE_STATE_EVENT);
        idle.pipeline().fireUserEventTriggered(IdleStateEvent.FIRST_ALL_IDLE_STATE_EVENT);

        assertThat(busy.isOpen()).isTrue();
        assertThat(idle.isOpen()).isFalse();
        busy.finishAndReleaseAll();
    }

    private static InetAddress[] addresses(String... literals) throws UnknownHostException {
        InetAddress[] addresses = new InetAddress[literals.length];
        for (int i = 0; i < literals.length; i++) {
            addresses[i] = InetAddress.getByName(literals[i]);
        }
        return addresses;
    }
}
