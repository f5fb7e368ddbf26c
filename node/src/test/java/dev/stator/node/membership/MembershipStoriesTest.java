package dev.stator.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.DiskState;
import dev.stator.node.message.Generation;
import dev.stator.node.message.Gossip;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.message.RingVersion;
import dev.stator.node.message.Sweep;
import dev.stator.node.view.Liveness;
import dev.stator.node.view.Standing;
import dev.stator.ring.DiskId;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests what members believe of each other after faults. The real code runs over a simulated network, in virtual time.
 */
class MembershipStoriesTest {
    private static final long SEED = 77;

    private static GossipCluster started(int members) {
        GossipCluster cluster = new GossipCluster(members, SEED).startCold();
        cluster.run(10_000);
        return cluster;
    }

    private static List<Liveness> seen(GossipCluster cluster, int whom) {
        return cluster.nodes().stream()
                .filter(node -> node.index != whom)
                .map(node -> node.seenAs(cluster.node(whom)))
                .toList();
    }

    private static MemberRecord believed(GossipCluster.Node by, GossipCluster.Node of) {
        return by.membership.members().get(of.index).record();
    }

    @Test
    void quietClusterSuspectsNoMember() {
        GossipCluster cluster = started(20);
        cluster.run(120_000);

        assertThat(cluster.nodes()).allSatisfy(node -> {
            assertThat(node.everSuspected).isEmpty();
            assertThat(node.standings.values()).allMatch(Standing.GOOD::equals);
        });
    }

    @Test
    void killedMemberBecomesSuspectAndThenDead() {
        GossipCluster cluster = started(20);
        cluster.node(3).kill();

        for (int turn = 0; turn < 20 && !seen(cluster, 3).contains(Liveness.SUSPECT); turn++) {
            cluster.run(500);
        }
        assertThat(seen(cluster, 3)).contains(Liveness.SUSPECT).doesNotContain(Liveness.DEAD);

        cluster.run(30_000);
        assertThat(seen(cluster, 3)).containsOnly(Liveness.DEAD);
    }

    @Test
    void twoMembersFindEachOtherDeadAndAliveAgain() {
        GossipCluster cluster = started(2);
        cluster.node(1).kill();
        cluster.run(30_000);
        assertThat(seen(cluster, 1)).containsOnly(Liveness.DEAD);

        cluster.node(1).restart();
        cluster.run(2_000);
        assertThat(seen(cluster, 1)).containsOnly(Liveness.ALIVE);
    }

    @Test
    void restartedMemberIsAliveForAllInItsNextGeneration() {
        GossipCluster cluster = started(20);
        cluster.node(3).kill();
        cluster.run(60_000);

        cluster.node(3).restart();
        cluster.run(10_000);

        assertThat(seen(cluster, 3)).containsOnly(Liveness.ALIVE);
        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(believed(node, cluster.node(3)).generation())
                        .isEqualTo(cluster.node(3).membership.own().generation()));
    }

    @Test
    void memberThatRestartsTwiceInASecondIsKnownInItsLastGeneration() {
        GossipCluster cluster = started(10);
        cluster.node(3).restart();
        cluster.run(500);
        cluster.node(3).restart();
        cluster.run(10_000);

        assertThat(cluster.nodes()).allSatisfy(node -> {
            assertThat(believed(node, cluster.node(3)).generation().counter()).isEqualTo(3);
            assertThat(node.isSuperseded).isFalse();
        });
    }

    @Test
    void probeOfAnEarlierGenerationDoesNotAccuseTheNext() {
        GossipCluster cluster = new GossipCluster(2, SEED).startCold();
        cluster.run(10_000);
        GossipCluster.Node node = cluster.node(0);
        for (int turn = 0; turn < 20; turn++) {
            cluster.node(1).kill();
            cluster.run(cluster.between(300, 900)); // less than a probe takes, so that some are under way
            cluster.node(1).restart();
            cluster.run(10_000);
        }

        assertThat(node.everSuspected).isEmpty();
    }

    @Test
    void memberThatStoodStillAccusesNoHealthyMember() {
        GossipCluster cluster = started(10);
        int pauses = 4;
        cluster.nodes().forEach(node -> node.recordsChanges = true);
        for (int turn = 0; turn < pauses; turn++) {
            cluster.node(3).pause(30_000);
            cluster.run(90_000);
            assertThat(seen(cluster, 3)).containsOnly(Liveness.ALIVE);
        }

        for (GossipCluster.Node node : cluster.nodes()) {
            assertThat(node.everSuspected).as("seen by member %d", node.index).isSubsetOf(cluster.node(3).diskId);
            assertThat(node.changes.stream().filter(line -> line.startsWith("ALIVE>")))
                    .as("seen by member %d", node.index)
                    .hasSizeLessThanOrEqualTo(pauses);
        }
    }

    @Test
    void memberThatStoodStillAndReconnectsAccusesNoMember() {
        GossipCluster cluster = started(10);
        GossipCluster.Node lagging = cluster.node(3);
        lagging.reconnectMillis = 600;
        for (int turn = 0; turn < 40; turn++) {
            lagging.pause(11_000);
            cluster.run(cluster.between(40_000, 41_000));
        }

        assertThat(lagging.everSuspected).isEmpty();
    }

    @Test
    void shortStandstillMakesNoMemberDead() {
        GossipCluster cluster = started(10);
        for (int turn = 0; turn < 20; turn++) {
            cluster.node(turn % 10).pause(3_000);
            cluster.run(10_000);
        }

        assertThat(cluster.nodes()).allSatisfy(node -> assertThat(node.everDead).isEmpty());
    }

    @Test
    void lossyNetworkMakesNoMemberDead() {
        GossipCluster cluster = started(20);
        cluster.loseMessages(0.1);
        cluster.run(300_000);

        assertThat(cluster.nodes()).allSatisfy(node -> assertThat(node.everDead).isEmpty());
    }

    @Test
    void twoHalvesOfAClusterMeetAgain() {
        GossipCluster cluster = started(20);
        cluster.split(index -> index < 10);
        cluster.run(60_000);
        assertThat(cluster.node(0).seenAs(cluster.node(15))).isEqualTo(Liveness.DEAD);

        cluster.heal();
        cluster.run(60_000);

        for (int index = 0; index < 20; index++) {
            assertThat(seen(cluster, index)).as("member %d", index).containsOnly(Liveness.ALIVE);
        }
    }

    @Test
    void isolatedMemberLearnsWhatItMissed() {
        GossipCluster cluster = started(20);
        cluster.split(index -> index == 0);
        cluster.run(2_000);
        for (int index = 5; index < 15; index++) {
            cluster.node(index).restart();
        }
        cluster.run(120_000); // by now the news is old and no longer sent

        cluster.heal();
        cluster.run(100_000);

        for (int index = 5; index < 15; index++) {
            assertThat(believed(cluster.node(0), cluster.node(index))
                            .generation()
                            .counter())
                    .isEqualTo(2);
        }
    }

    @Test
    void restoredDiskTakesTheGenerationAfterTheRememberedOne() {
        GossipCluster cluster = new GossipCluster(5, SEED).startCold();
        cluster.node(3).restartAs(9);
        cluster.run(10_000);

        cluster.node(3).restartAs(4);
        cluster.run(10_000);

        assertThat(cluster.node(3).isSuperseded).isFalse();
        assertThat(cluster.node(3).bootCounter).as("counter on disk").isEqualTo(10);
        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(
                                believed(node, cluster.node(3)).generation().counter())
                        .isEqualTo(10));
    }

    @Test
    void olderOfTwoProcessesOfOneNodeEnds() {
        GossipCluster cluster = started(5);
        GossipCluster.Node clone = cluster.node(3);
        Generation later = new Generation(clone.membership.own().generation().counter() + 1, 0);

        MemberRecord other = clone.membership.own().reborn(later);
        MemberRecord peer = cluster.node(0).membership.own();
        clone.membership.receive(peer.diskId(), new Gossip.News(1, peer, List.of(other)));

        assertThat(clone.isSuperseded).isTrue();
    }

    @Test
    void olderProcessEndsAfterAHandshakeWithNewsOfTheLaterOne() {
        GossipCluster cluster = started(5);
        cluster.run(10_000); // it is no longer starting
        GossipCluster.Node clone = cluster.node(3);
        Generation own = clone.membership.own().generation();

        clone.membership.generations().hearOf(new Generation(own.counter() - 1, 9));
        clone.membership.generations().hearOf(own);
        assertThat(clone.isSuperseded).isFalse();
        assertThat(clone.membership.own().generation()).isEqualTo(own);
        clone.membership.generations().hearOf(new Generation(own.counter() + 1, 0));

        assertThat(clone.isSuperseded).isTrue();
    }

    @Test
    void startingProcessTakesTheGenerationAfterTheOneInAHandshake() {
        GossipCluster cluster = started(5);
        GossipCluster.Node node = cluster.node(3);
        node.restartAsking(2, 0);
        assertThat(node.membership.generations().claimed()).isEqualTo(Generation.UNKNOWN);

        node.membership.generations().hearOf(new Generation(7, 1));
        cluster.run(5_000);

        assertThat(node.isSuperseded).isFalse();
        assertThat(node.isCleared).isTrue();
        assertThat(node.membership.generations().claimed().counter()).isEqualTo(8);
    }

    @Test
    void newerOfTwoProcessesOfOneNodeContinues() {
        GossipCluster cluster = started(5);
        GossipCluster.Node newer = cluster.node(3);
        MemberRecord own = newer.membership.own();
        MemberRecord earlier = MemberRecord.born(own.diskId(), new Generation(0, 5), own.profile(), RingVersion.NONE);

        MemberRecord peer = cluster.node(0).membership.own();
        newer.membership.receive(peer.diskId(), new Gossip.News(1, peer, List.of(earlier.suspected(peer.diskId()))));

        assertThat(newer.isSuperseded).isFalse();
    }

    @Test
    void lostConnectionIsSeenAtOnceAndMakesNoMemberDead() {
        GossipCluster cluster = started(5);
        GossipCluster.Node node = cluster.node(0);
        GossipCluster.Node peer = cluster.node(1);

        node.membership.connected(peer.diskId, false);
        assertThat(node.standings.get(peer.diskId)).isEqualTo(new Standing(Liveness.ALIVE, false, false, DiskState.OK));

        cluster.run(20_000);
        assertThat(node.everSuspected).as("other members reach the peer").isEmpty();
        node.membership.connected(peer.diskId, true);
        assertThat(node.standings.get(peer.diskId)).isEqualTo(Standing.GOOD);
    }

    @Test
    void allMembersSeeANodesDiskState() {
        GossipCluster cluster = started(10);

        cluster.node(3).membership.disk(DiskState.FULL);
        cluster.run(8_000);

        for (GossipCluster.Node node : cluster.nodes()) {
            assertThat(node.standings)
                    .containsEntry(cluster.node(3).diskId, new Standing(Liveness.ALIVE, true, false, DiskState.FULL));
        }
    }

    @Test
    void slowMemberStandsAsSlowAndAlive() {
        GossipCluster cluster = started(3);
        GossipCluster.Node node = cluster.node(0);
        GossipCluster.Node peer = cluster.node(1);

        node.membership.slow(peer.diskId, true);
        assertThat(node.standings.get(peer.diskId)).isEqualTo(new Standing(Liveness.ALIVE, true, true, DiskState.OK));

        node.membership.slow(peer.diskId, false);
        assertThat(node.standings.get(peer.diskId)).isEqualTo(Standing.GOOD);
    }

    @Test
    void unchangedStandingIsNotReported() {
        GossipCluster cluster = started(3);
        GossipCluster.Node node = cluster.node(0);
        node.standings.clear();

        cluster.node(1).membership.sweep(new Sweep(7, 0));
        cluster.run(5_000);

        assertThat(node.membership.sweepCensus().orElseThrow().largest()).isEqualTo(7);
        assertThat(node.standings).isEmpty();
    }

    @Test
    void recordOfANonMemberIsIgnored() {
        GossipCluster cluster = started(3);
        GossipCluster.Node node = cluster.node(0);
        MemberRecord stranger = MemberRecord.born(
                new DiskId(99, 99), new Generation(1, 1), node.membership.own().profile(), RingVersion.NONE);

        node.membership.receive(stranger.diskId(), new Gossip.News(1, stranger, List.of()));

        assertThat(node.membership.members()).hasSize(3);
        assertThat(node.standings).doesNotContainKey(stranger.diskId());
    }

    @Test
    void newsThatClaimsAnotherSenderIsDropped() {
        GossipCluster cluster = started(3);
        MemberRecord liar = cluster.node(2).membership.own().suspected(cluster.node(1).diskId);

        cluster.node(0).membership.receive(cluster.node(1).diskId, new Gossip.News(1, liar, List.of()));

        assertThat(seen(cluster, 2)).containsOnly(Liveness.ALIVE);
    }

    @Test
    void onlyTheNodeWithTheWrongClockFindsIt() { // FAILURES 32
        GossipCluster cluster = started(5);
        cluster.node(2).clockAheadMillis = -86_400_000;
        cluster.run(70_000);

        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(node.isClockOff).isEqualTo(node.index == 2));

        cluster.node(2).clockAheadMillis = 100;
        cluster.run(70_000);

        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(node.isClockOff).isFalse());
    }
}
