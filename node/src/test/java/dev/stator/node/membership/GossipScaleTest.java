package dev.stator.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.view.SweepSeen;
import dev.stator.node.wire.FrameBytes;
import dev.stator.node.wire.WireSettings;
import dev.stator.ring.DiskId;
import dev.stator.testkit.TestProfile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;

/**
 * How gossip behaves as clusters grow: rounds until all members have a new epoch, false accusations, and bytes. {@code
 * -Dgossip.members=10000} measures a large cluster, and needs {@code -Dtest.jvm=-Xmx12g -Dtest.seconds=20000
 * -Dtest.compiler=4}.
 */
class GossipScaleTest {
    private static final int MEMBERS = Integer.getInteger("gossip.members", TestProfile.size(40, 100));
    private static final long SEED = Long.getLong("gossip.seed", 8131);
    private static final int EPOCHS = Integer.getInteger("gossip.epochs", 5);
    private static final int ROUNDS_MAX = 20;
    private static final int SWEEP_SECONDS = Integer.getInteger("gossip.sweep.seconds", 60);
    private static final int CALM_SWEEPS = Integer.getInteger("gossip.sweep.calm", 2);

    @Test
    void newEpochReachesAllMembersInTwentyRounds() {
        assertThat(roundsToAgree(0)).isLessThanOrEqualTo(ROUNDS_MAX);
    }

    @Test
    void newEpochReachesAllMembersThoughAFifthOfAllMessagesIsLost() {
        assertThat(roundsToAgree(0.2)).isLessThanOrEqualTo(ROUNDS_MAX);
    }

    /**
     * A member dials its neighbours, and the members that it has addressed within the idle time of a connection. It
     * pings each connection twice in that time.
     */
    @Test
    void memberAtRestNeedsFewConnectionsBesideItsNeighbours() {
        int partitions = Integer.getInteger("gossip.partitions", 256);
        int millis = WireSettings.DEFAULTS.idleMillisMax();
        GossipCluster cluster =
                new GossipCluster(MEMBERS, SEED).place(partitions).start();

        cluster.run(millis);

        LongSummaryStatistics dialled = new LongSummaryStatistics();
        LongSummaryStatistics bytes = new LongSummaryStatistics();
        long pingAndPong = 2L * new FrameBytes().ofPing();
        for (GossipCluster.Node node : cluster.nodes()) {
            node.addressed.removeAll(node.neighbours);
            assertThat(node.addressed).hasSizeLessThanOrEqualTo(32);
            int connections = node.addressed.size() + node.neighbours.size();
            dialled.accept(connections);
            bytes.accept((node.bytesSent + pingAndPong * 2 * connections) * 1_000 / millis);
        }
        System.out.printf(
                "gossip members=%d partitions=%d: connections dialled per member, mean=%.0f most=%d;"
                        + " bytes sent per member and second with pings, mean=%.0f most=%d%n",
                MEMBERS, partitions, dialled.getAverage(), dialled.getMax(), bytes.getAverage(), bytes.getMax());
    }

    @Test
    void lastMemberFindsAllOthersDeadThoughFewAreItsContacts() {
        GossipCluster cluster = new GossipCluster(100, SEED).start();
        cluster.run(5_000);

        cluster.nodes().stream().skip(1).forEach(GossipCluster.Node::kill);
        cluster.run(1_800_000);

        assertThat(cluster.node(0).everDead).hasSize(99);
    }

    @Test
    void olderDiskIsNoticedThoughOnlyContactsKnowItsWrites() {
        GossipCluster cluster = new GossipCluster(300, SEED).start();
        GossipCluster.Node node = cluster.node(150);
        node.restartAsking(2, 10);
        cluster.run(15_000);
        node.groups = 500;
        cluster.run(10_000);

        node.restartAsking(3, 10);
        cluster.run(1_000);

        assertThat(node.quarantine).isEqualTo("500 of which 10");
        assertThat(node.isCleared).isFalse();
    }

    /** The slowest of some epochs, each given to one member. A round is a probe period. */
    private static double roundsToAgree(double loss) {
        GossipCluster cluster = new GossipCluster(MEMBERS, SEED).start();
        cluster.loseMessages(loss);
        cluster.run(30_000);
        long[] before = cluster.bytesSent();
        long begun = cluster.nowMillis();
        List<Double> rounds = new ArrayList<>();
        for (int epoch = 2; epoch < 2 + EPOCHS; epoch++) {
            long published = cluster.nowMillis();
            cluster.node((int) cluster.between(0, MEMBERS - 1)).publish(epoch);
            while (cluster.at(epoch) < MEMBERS && cluster.nowMillis() - published < 100_000) {
                cluster.run(100);
            }
            rounds.add((cluster.nowMillis() - published) / 1000.0);
            cluster.run(5_000);
        }
        Collections.sort(rounds);
        long[] bytes = cluster.bytesPerSecond(before, cluster.nowMillis() - begun);
        System.out.printf(
                "gossip members=%d loss=%.0f%% seed=%d: a new epoch everywhere in %s rounds;"
                        + " bytes sent per member and second, median=%d most=%d%n",
                MEMBERS, loss * 100, SEED, rounds, bytes[0], bytes[1]);
        return rounds.get(EPOCHS - 1);
    }

    /**
     * A purge waits for two sweep numbers after the owners' agreement, and needs no messages but gossip (FAILURES 90).
     */
    @Test
    void sweepContinuesThoughAFifthOfAllMembersIsDownInTurn() {
        GossipCluster cluster = new GossipCluster(MEMBERS, SEED).start();
        cluster.sweep(SWEEP_SECONDS * 1_000L);
        cluster.run(5_000);
        double calm = secondsUntilDrained(cluster, CALM_SWEEPS);

        int groups = 4;
        int down = Math.max(1, MEMBERS / 5 / groups);
        long agreed = cluster.node(MEMBERS - 1).sweepSeen.adopted();
        long[] before = cluster.bytesSent();
        long begun = cluster.nowMillis();
        for (int group = 0; group < groups; group++) {
            int first = group * down;
            for (int index = first; index < first + down; index++) {
                cluster.node(index).kill();
            }
            run(cluster, 60);
            for (int index = first; index < first + down; index++) {
                cluster.node(index).restart();
            }
            run(cluster, 60);
        }
        double rough = (cluster.nowMillis() - begun) / 1000.0 + secondsUntilDrained(cluster, agreed + 2);

        long[] bytes = cluster.bytesPerSecond(before, cluster.nowMillis() - begun);
        System.out.printf(
                "gossip members=%d down=%d of them, %d at a time, for a minute each; seed=%d; a sweep every %d s: "
                        + "number %d was"
                        + " drained after %.0f s when calm, the second after the agreement at most %.0f s after it; "
                        + "bytes sent per member and second,"
                        + " median=%d most=%d%n",
                MEMBERS, groups * down, down, SEED, SWEEP_SECONDS, CALM_SWEEPS, calm, rough, bytes[0], bytes[1]);
        assertThat(calm).isLessThan(5.0 * SWEEP_SECONDS);
        assertThat(cluster.nodes()).allMatch(node -> node.sweepSeen.drained() >= agreed + 2);
    }

    private static double secondsUntilDrained(GossipCluster cluster, long number) {
        long begun = cluster.nowMillis();
        while (cluster.nodes().stream().anyMatch(node -> node.sweepSeen.drained() < number)
                && cluster.nowMillis() - begun < 15_000L * SWEEP_SECONDS) {
            run(cluster, 1);
        }
        return (cluster.nowMillis() - begun) / 1000.0;
    }

    /** Prints the state from time to time, since a large cluster takes hours. */
    private static void run(GossipCluster cluster, int seconds) {
        for (int second = 0; second < seconds; second++) {
            cluster.run(1_000);
            if (MEMBERS > 1_000 && cluster.nowMillis() / 1_000 % 20 == 0) {
                LongSummaryStatistics adopted = of(cluster, SweepSeen::adopted);
                LongSummaryStatistics drained = of(cluster, SweepSeen::drained);
                System.out.printf(
                        "%tT gossip at %d s: members have adopted %d to %d, and seen %d to %d drained by all%n",
                        System.currentTimeMillis(),
                        cluster.nowMillis() / 1_000,
                        adopted.getMin(),
                        adopted.getMax(),
                        drained.getMin(),
                        drained.getMax());
            }
        }
    }

    private static LongSummaryStatistics of(GossipCluster cluster, ToLongFunction<SweepSeen> number) {
        return cluster.nodes().stream()
                .mapToLong(node -> number.applyAsLong(node.sweepSeen))
                .summaryStatistics();
    }

    @Test
    void healthyMembersAreNotCalledDeadBecauseOthersAreSlow() {
        GossipCluster cluster = new GossipCluster(MEMBERS, SEED).start();
        int slow = Math.max(1, MEMBERS / 20);
        cluster.run(5_000);
        long[] before = cluster.bytesSent();
        int seconds = 60;
        for (int second = 0; second < seconds; second++) {
            for (int index = 0; index < slow; index++) { // stands still about half of the time, for up to three seconds
                if (cluster.between(0, 3) == 0) {
                    cluster.node(index).pause(cluster.between(500, 3_000));
                }
            }
            cluster.run(1_000);
        }

        Set<DiskId> suspected = new TreeSet<>();
        Set<DiskId> dead = new TreeSet<>();
        for (GossipCluster.Node node : cluster.nodes()) {
            suspected.addAll(node.everSuspected);
            dead.addAll(node.everDead);
        }
        long[] bytes = cluster.bytesPerSecond(before, seconds * 1_000L);
        System.out.printf(
                "gossip members=%d slow=%d seed=%d seconds=%d: healthy suspected=%d dead=%d, slow suspected=%d dead=%d;"
                        + " bytes sent per member and second, median=%d most=%d%n",
                MEMBERS,
                slow,
                SEED,
                seconds,
                healthy(cluster, slow, suspected),
                healthy(cluster, slow, dead),
                suspected.size() - healthy(cluster, slow, suspected),
                dead.size() - healthy(cluster, slow, dead),
                bytes[0],
                bytes[1]);
        assertThat(healthy(cluster, slow, dead)).isZero();
    }

    private static int healthy(GossipCluster cluster, int slow, Set<DiskId> among) {
        int healthy = 0;
        for (int index = slow; index < cluster.size(); index++) {
            healthy += among.contains(cluster.node(index).diskId) ? 1 : 0;
        }
        return healthy;
    }
}
