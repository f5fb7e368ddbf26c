package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.client.StatorClient;
import dev.stator.e2e.large.Ballast;
import dev.stator.e2e.large.FileTrees;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;

/**
 * A store, a {@link Crowd} of its users, and the faults and changes that it goes through while they work.
 *
 * <p>Each such method checks that its fault took place, and returns with all nodes running and all users stopped. It
 * records the users' operations in a {@link Tally} and does not judge them: tests with the tag "alone" demand
 * that they succeed, and the other tests only {@link #assertNothingIsLost}, which is true under any load.
 */
final class StoreUnderLoad implements AutoCloseable {
    private static final int PHASE_OPERATIONS = 400;
    private static final int PUTS_OF_EACH_USER = 60;
    private static final int FLIPS = 20;
    private static final int AWAY = 4;
    private static final String FASTER = "  rebalance: {maxConcurrentTransfers: 8, targetP99Millis: 500}\n";

    private final Cluster cluster;
    private final Path directory;
    private final SplittableRandom random;
    private final StatorClient client;
    private final Crowd crowd;
    private Wires wires = Wires.none();

    /** @param cluster a store at (3,2,2) with 64 partitions; it stops with this object */
    StoreUnderLoad(Cluster cluster, Path directory, long seed) {
        this.cluster = cluster;
        this.directory = directory;
        this.random = new SplittableRandom(seed);
        this.client = cluster.client();
        this.crowd = new Crowd(client, random.split());
    }

    Cluster cluster() {
        return cluster;
    }

    /** Kills all nodes and restarts them behind relays. The nodes of the store cannot be changed afterwards. */
    void putBehindRelays() throws IOException {
        wires = Wires.before(cluster);
        cluster.awaitFullReplication();
    }

    /** Lets the users work without a fault. */
    void work(Tally tally) throws Exception {
        during(tally, () -> tally.awaitSuccesses(PHASE_OPERATIONS));
    }

    /** Adds a node, replaces a disk, halves the weight of a node, and removes the added node. */
    void changeNodes(Tally tally) throws Exception {
        List<Cluster.Node> running = cluster.nodes();
        int nodes = running.size() + 1;
        String added = "cart-std-" + running.size();
        during(tally, () -> {
            tally.awaitSuccesses(PHASE_OPERATIONS);
            assertThat(apply(nodes, "").out()).contains(added + " joins", 192 / nodes + " of 192 replicas move");
            assertThat(shares()).hasSize(nodes).containsOnly(1.0 / nodes);
            assertThat(cluster.nodes()).as("the same processes").containsAll(running);
            Eventually.await("the new settings of transfers")
                    .until(() ->
                            cluster.logOf(running.get(0)).contains("maxConcurrentTransfers=8 targetP99Millis=500"));

            String diskBefore = cluster.statusOf(1).path("storeId").asText();
            crowd.beginBurst();
            cluster.kill(1);
            cluster.inProcess("start", running.get(1).name(), "--wipe").orFail();
            apply(nodes, "");
            assertThat(cluster.statusOf(1).path("storeId").asText()).isNotEqualTo(diskBefore);
            assertThat(shares()).hasSize(nodes).containsOnly(1.0 / nodes);

            apply(nodes, ", nodeOverrides: [{ordinal: 0, capacityWeight: 50}]");
            double share = 0.5 / (nodes - 0.5);
            assertThat(shares().get(0)).isBetween(share - 0.01, share + 0.01);

            apply(nodes - 1, "");
            assertThat(cluster.nodes()).extracting(Cluster.Node::name).doesNotContain(added);
        });
    }

    private Shell.Result apply(int nodes, String pool) throws IOException {
        String manifest = Cluster.FIVE.replace("replicas: 5", "replicas: " + nodes + pool) + FASTER;
        Path file = Files.writeString(directory.resolve("next.yaml"), manifest);
        return cluster.inProcess("apply", "-f", file.toString()).orFail();
    }

    private List<Double> shares() throws IOException {
        List<Double> shares = new ArrayList<>();
        for (int node = 0; node < cluster.nodes().size(); node++) {
            JsonNode status = cluster.statusOf(node);
            for (JsonNode member : status.path("members")) {
                if (member.path("storeId").equals(status.path("storeId"))) {
                    shares.add(member.path("actualShare").asDouble());
                }
            }
        }
        return shares;
    }

    /**
     * Gives one node at a time each kind of {@link Trouble}. {@code -Dchaos.seconds=600} goes on for longer, and {@code
     * -Dchaos.trouble=30} allows faults of up to 30 s.
     */
    void troubleOneNodeAtATime(Tally tally) throws Exception {
        Nemesis nemesis = new Nemesis(cluster, wires, crowd, random.split(), Integer.getInteger("chaos.trouble", 3));
        during(tally, () -> {
            tally.awaitSuccesses(PHASE_OPERATIONS);
            nemesis.strikeFor(Long.getLong("chaos.seconds", 0));
        });
    }

    /** Starts a node on an older copy of its disk. It is quarantined for a while, and then the loss is accepted. */
    void rollBackADisk(Tally tally) throws Exception {
        Cluster.Node node = cluster.node(1);
        Path disk = Path.of(node.data());
        Path older = directory.resolve("older");
        during(tally, () -> {
            cluster.stop(1);
            FileTrees.copy(disk, older);
            cluster.start(1);
            tally.awaitSuccesses(PHASE_OPERATIONS);
        });
        cluster.awaitFullReplication();
        cluster.awaitGossipOf(1);
        during(tally, () -> {
            cluster.stop(1);
            FileTrees.delete(disk);
            Files.move(older, disk);
            assertThat(cluster.inProcess("start", node.name()).err()).contains("in doubt");
            tally.awaitSuccesses(PHASE_OPERATIONS);
            assertThat(cluster.statusOf(1).has("inDoubt")).as("quarantine").isTrue();

            cluster.stop(1);
            cluster.inProcess("start", node.name(), "--accept-rollback").orFail();
            tally.awaitSuccesses(PHASE_OPERATIONS);
        });
    }

    /** Kills the nodes 1, 2 and 3 of five, lets the users put, and starts the nodes again. */
    void putWithThreeNodesDown(Tally down, Tally returning) throws Exception {
        for (int node = 1; node <= 3; node++) {
            cluster.kill(node);
        }
        Eventually.await("acknowledged puts, and hints in the status").until(() -> {
            crowd.put(PUTS_OF_EACH_USER, down);
            return down.successes() >= PUTS_OF_EACH_USER && cluster.hintedBytes() > 0;
        });
        during(returning, () -> {
            for (int node = 1; node <= 3; node++) {
                cluster.start(node);
            }
        });
    }

    /**
     * Stops a node while the users write. They never pause from its start until it has got all hints.
     *
     * @return how long the delivery took
     */
    Duration letANodeMissWrites(Tally tally) throws Exception {
        cluster.stop(AWAY);
        work(tally);
        assertThat(cluster.hintedBytes())
                .as("bytes of hints for the stopped node")
                .isPositive();

        crowd.startAtFullPace(tally);
        try {
            cluster.start(AWAY);
            return timeUntil("delivery of all hints under load", () -> cluster.hintedBytes() == 0);
        } finally {
            crowd.stop();
            System.out.println(tally);
        }
    }

    /**
     * Flips bits on connections between nodes, and between nodes and users. Each such connection must end.
     *
     * @return how long the last one stayed after the users had stopped
     */
    Duration flipBits(Tally tally) throws Exception {
        assumeThat(wires.areThere()).as(Wires.WHY_NONE).isTrue();
        during(tally, () -> {
            for (int i = 0; i < FLIPS; i++) {
                tally.awaitSuccesses(random.nextInt(10, 60));
                wires.flipABit(i % cluster.nodes().size(), i % 4 == 3);
            }
            Eventually.await("flipped bits").until(() -> wires.flips() > FLIPS / 2);
        });
        return timeUntil("the end of each connection with a flipped bit", () -> wires.damagedThatStillStand() == 0);
    }

    private static Duration timeUntil(String what, Callable<Boolean> condition) {
        long begun = System.nanoTime();
        Eventually.await(what).until(condition);
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    /** Lets the users work while the disk of one node is full. All disks must have this capacity. */
    void fillOneDisk(long capacityBytes, Tally tally) throws Exception {
        Ballast ballast = new Ballast(Path.of(cluster.node(0).data()), capacityBytes);
        during(tally, () -> {
            ballast.fillTo(0.97);
            Eventually.await("a full disk").until(() -> cluster.disk(0).equals("full"));
            tally.awaitSuccesses(PHASE_OPERATIONS);
            assertThat(cluster.hintedBytes())
                    .as("bytes of hints for the full disk")
                    .isPositive();
            ballast.remove();
            Eventually.await("free space").until(() -> !cluster.disk(0).equals("full"));
        });
    }

    /** Lets one fsync of one node fail. The node must end, although a second fsync would succeed. */
    void failAnFsync(MachineFaults faults, Tally tally) throws Exception {
        faults.assumePossible();
        Cluster.Node node = cluster.node(1);
        during(tally, () -> {
            tally.awaitSuccesses(PHASE_OPERATIONS / 2);
            crowd.beginBurst();
            faults.fsyncsFail(node.name(), 1);
            cluster.awaitReturn(node, 1);
            tally.awaitSuccesses(PHASE_OPERATIONS / 2);
        });
        assertThat(faults.failedFsyncs(node.name())).isEqualTo(1);
        assertThat(cluster.logOf(node)).contains("Input/output error");
    }

    /**
     * Sets the wall clock of one node a day ahead and of one a day behind; one runs a tenth too fast, and one stands
     * still. These four keep hints for the fifth node, which is down at first.
     */
    void setWrongClocks(MachineFaults faults, Tally tally) throws Exception {
        faults.assumePossible();
        List<Cluster.Node> running = cluster.nodes().subList(0, AWAY);
        String away = cluster.statusOf(AWAY).path("storeId").asText();
        cluster.stop(AWAY);
        during(tally, () -> Eventually.await("hints in the metrics").until(() -> hintsFor(away) > 0));
        double hints = hintsFor(away);

        faults.wallClockIsAhead(running.get(0).name(), Duration.ofDays(1));
        faults.wallClockIsAhead(running.get(1).name(), Duration.ofDays(-1));
        faults.wallClockDrifts(running.get(2).name(), 0.1);
        faults.wallClockDrifts(running.get(3).name(), -1);
        work(tally);
        assertThat(dateOf(running.get(0))).isAfter(Instant.now().plus(Duration.ofHours(23)));
        assertThat(hintsFor(away)).as("hints with wrong clocks").isGreaterThanOrEqualTo(hints);
        cluster.start(AWAY);
        work(tally);

        for (Cluster.Node node : running) {
            faults.wallClockIsAhead(node.name(), Duration.ZERO);
            faults.wallClockDrifts(node.name(), 0);
        }
        work(tally);
        assertThat(cluster.nodes()).as("no node has restarted").containsAll(running);
    }

    private double hintsFor(String disk) {
        double all = 0;
        for (int node = 0; node < AWAY; node++) {
            all += cluster.metric(node, "stator_hints", disk);
        }
        return all;
    }

    private static Instant dateOf(Cluster.Node node) throws IOException {
        return Instant.ofEpochMilli(
                URI.create(node.admin() + "/healthz").toURL().openConnection().getDate());
    }

    /**
     * Lets another file take all space on the first node's disk, until the node has ended and tried to start again. The
     * kernel itself returns ENOSPC. A node that notices the full disk before a write meets it does not end; then the
     * space is freed and taken again. So it is if the write fails only after the disk has space again.
     */
    void takeAllSpace(SmallDisk disk, LargePuts large, Tally tally) throws Exception {
        disk.assumePossible();
        assertThat(cluster.statusOf(0).at("/disk/totalBytes").asLong()).isEqualTo(SmallDisk.BYTES);
        during(
                tally,
                () -> Eventually.await("a write that meets the full disk").until(() -> {
                    Cluster.Node node = cluster.node(0);
                    large.putAll();
                    SmallDisk.Hog hog = disk.hog(cluster);
                    try {
                        Eventually.await("a node that ends or reports a full disk")
                                .until(() -> {
                                    large.putAll();
                                    return !node.isAlive() || cluster.disk(0).equals("full");
                                });
                        if (!node.isAlive()) {
                            awaitStartWithoutSpace(node);
                            large.putAll();
                            tally.awaitSuccesses(PHASE_OPERATIONS);
                        }
                    } finally {
                        hog.release();
                    }
                    Eventually.await("a node that serves from a disk with free space")
                            .until(() -> cluster.isReady(0) && cluster.disk(0).equals("ok"));
                    return cluster.logOf(node).contains("the last process failed with a full disk");
                }));
        assertThat(cluster.logOf(cluster.node(0))).contains("No space left on device");
    }

    private void awaitStartWithoutSpace(Cluster.Node ended) {
        Cluster.Node next = Eventually.await("the process after " + ended.pid())
                .until(() -> cluster.node(0), Cluster.Node::isAlive);
        Eventually.await("the end or an answer of that process")
                .until(() -> !next.isAlive() || !cluster.disk(0).isEmpty());
    }

    /** Runs a fault while the users work. */
    private void during(Tally tally, Fault fault) throws Exception {
        crowd.start(tally);
        try {
            fault.run();
        } finally {
            crowd.stop();
            System.out.println(tally);
        }
    }

    private interface Fault {
        void run() throws Exception;
    }

    /** Checks all answers so far. A read that missed an acknowledged write or returned a replaced one was wrong. */
    void assertNoAnswerWasWrong() {
        assertThat(crowd.violations())
                .as("wrong answers of reads, and applied writes that were reported as refused")
                .isEmpty();
    }

    /** Checks all answers so far, waits for equal copies, and reads every key at every node. */
    void assertNothingIsLost() throws InterruptedException {
        cluster.awaitFullReplication();
        assertThat(crowd.atLastEverywhere(cluster)).isEmpty();
        assertNoAnswerWasWrong();
    }

    /** Kills a node, reads every key without it, and starts it again. All copies must be equal before. */
    void assertNothingIsLostWithout(int node) throws InterruptedException {
        cluster.kill(node);
        try (StatorClient others = cluster.patientClient()) {
            assertThat(crowd.atLast(Map.of("the other nodes", others))).isEmpty();
        }
        cluster.start(node);
    }

    @Override
    public void close() throws IOException {
        crowd.close();
        client.close();
        cluster.close();
        wires.close();
    }
}
