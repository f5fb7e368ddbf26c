package dev.stator.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.Fence;
import dev.stator.node.message.Generation;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.tls.TestAuthority;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.RingState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nodes end sessions with a process if they know a later generation of its node, and tell it why (PROTOCOL §4). Real
 * sockets on loopback.
 */
final class LaterGenerationTest {
    private static final String CLUSTER = "c1";
    private static final Generation EARLIER = new Generation(4, 1);
    private static final Generation LATER = new Generation(5, 2);
    private static final WireSettings D = WireSettings.DEFAULTS;

    private static final WireSettings FREQUENT_PINGS = new WireSettings(
            D.frameBytesMax(),
            D.queueBytesMax(),
            D.ringBytesMax(),
            100,
            D.dialMillis(),
            D.ageMillisMax(),
            D.redialMillisMin(),
            D.redialMillisMax(),
            D.idleMillisMax());

    private final Path directory;
    private final TestAuthority authority = new TestAuthority("internode");
    private final List<TestNode> nodes = new ArrayList<>();
    private TestNode process; // one of several processes that ran, or run, on copies of one disk
    private TestNode peer;

    LaterGenerationTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeEach
    void start() {
        process = start(1);
        peer = start(2);
    }

    @AfterEach
    void stop() {
        for (TestNode local : nodes) {
            local.close();
            assertThat(local.bugs).isEmpty();
        }
    }

    @Test
    void callerWithAnEarlierGenerationIsRefusedAndLearnsTheLaterOne() throws Exception {
        process.generation = EARLIER;
        peer.generations.put(process.id, LATER);

        process.knows(ring());
        process.send(0, peer.id, read(1));

        assertThat(heardOfOwn(process)).isEqualTo(LATER);
        process.awaitReach(peer.id, false);
        assertThat(process.internode.counts().of(WireEvent.CONNECTED)).isZero();
        assertThat(peer.arrivals).isEmpty();
    }

    @Test
    void calledProcessWithAnEarlierGenerationLearnsTheLaterOne() throws Exception {
        process.generation = EARLIER;
        peer.generations.put(process.id, LATER);

        peer.knows(ring());

        assertThat(heardOfOwn(process)).isEqualTo(LATER);
        peer.awaitCount(WireEvent.REFUSED_LIFE, 1);
        assertThat(peer.internode.counts().of(WireEvent.CONNECTED)).isZero();
    }

    @Test
    void inboundSessionEndsOnceALaterGenerationIsKnown() throws Exception {
        process.generation = EARLIER;
        peer.generations.put(process.id, EARLIER);
        process.knows(ring());
        process.awaitReach(peer.id, true);

        peer.generations.put(process.id, LATER);

        process.send(0, peer.id, read(1));
        process.awaitReach(peer.id, false);
        assertThat(heardOfOwn(process)).isEqualTo(LATER);
    }

    @Test
    void outboundSessionEndsOnceALaterGenerationIsKnown() throws Exception {
        process.generation = EARLIER;
        peer.knows(ring());
        peer.awaitReach(process.id, true);
        assertThat(process.heardOfOwn).isEmpty();

        peer.generations.put(process.id, LATER);

        peer.send(0, process.id, read(1));
        peer.awaitReach(process.id, false);
        assertThat(heardOfOwn(process)).isEqualTo(LATER);
    }

    @Test
    void restartedProcessKeepsItsSessionsWhenItClaimsAGeneration() throws Exception { // a restart
        peer.generations.put(process.id, EARLIER);
        process.knows(ring());
        peer.knows(ring());
        process.awaitReach(peer.id, true);
        peer.awaitReach(process.id, true);

        process.generation = LATER; // the peer has not yet learned it by gossip
        awaitPings();
        peer.generations.put(process.id, LATER);
        awaitPings();

        assertThat(process.internode.counts().of(WireEvent.REFUSED_LIFE)).isZero();
        assertThat(peer.internode.counts().of(WireEvent.REFUSED_LIFE)).isZero();
        assertThat(process.heardOfOwn).isEmpty();
    }

    @Test
    void sessionEndsWhenItsProcessClaimsAnEarlierGeneration() throws Exception { // a copy that started a little earlier
        peer.generations.put(process.id, LATER);
        process.knows(ring());
        process.awaitReach(peer.id, true);

        process.generation = EARLIER;

        process.send(0, peer.id, read(1));
        process.awaitReach(peer.id, false);
        assertThat(heardOfOwn(process)).isEqualTo(LATER);
    }

    @Test
    void processWithANewGenerationIsAcceptedAgain() throws Exception { // a disk that went back, PROTOCOL rule 20
        process.generation = EARLIER;
        peer.generations.put(process.id, LATER);
        process.knows(ring());
        assertThat(heardOfOwn(process)).isEqualTo(LATER);

        process.generation = new Generation(LATER.counter() + 1, 0);

        process.awaitReach(peer.id, true);
    }

    private void awaitPings() throws InterruptedException {
        process.send(0, peer.id, read(1)); // quiet connections are not pinged
        peer.send(0, process.id, read(1));
        long sent = peer.internode.counts().of(WireEvent.BYTES_SENT);
        long bytes = 5 * 60; // some pings' worth
        long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (peer.internode.counts().of(WireEvent.BYTES_SENT) < sent + bytes) {
            assertThat(System.nanoTime()).as("time until the pings are sent").isLessThan(until);
            Thread.onSpinWait();
        }
    }

    private static Generation heardOfOwn(TestNode local) throws InterruptedException {
        Generation heard = local.heardOfOwn.poll(60, TimeUnit.SECONDS);
        assertThat(heard).as("a later life that a peer reported").isNotNull();
        return heard;
    }

    private RingState ring() {
        return TestNode.ring(CLUSTER, 1, List.of(process.member(), peer.member()), Set.of());
    }

    private TestNode start(int number) {
        TestNode local = new TestNode(
                CLUSTER,
                new DiskId(9, number),
                authority.issue(directory.resolve("n" + number), "stator://" + CLUSTER + "/node"),
                1,
                FREQUENT_PINGS,
                0);
        nodes.add(local);
        return local;
    }

    private static Request.Read read(int number) {
        return new Request.Read(new RequestId(number), new Fence(1, 1), Key.of("k" + number), 60_000, 0);
    }
}
