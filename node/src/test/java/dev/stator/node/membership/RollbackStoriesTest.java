package dev.stator.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.DiskState;
import dev.stator.node.message.Generation;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.message.RingVersion;
import dev.stator.node.message.SyncedGroups;
import dev.stator.node.view.Standing;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a starting node does about the memories of its peers (PROTOCOL rule 20). */
class RollbackStoriesTest {
    private static final long SEED = 20;

    /** Five members that have run for a while, each with some groups of writes. */
    private static GossipCluster running() {
        GossipCluster cluster = new GossipCluster(5, SEED).start();
        cluster.run(5_000);
        cluster.nodes().forEach(node -> node.restartAsking(node.bootCounter + 1, 100));
        cluster.run(20_000);
        cluster.nodes().forEach(node -> node.groups = 150);
        cluster.run(20_000);
        return cluster;
    }

    private static MemberRecord seenBy(GossipCluster.Node node, GossipCluster.Node other) {
        return node.membership.members().stream()
                .filter(seen -> seen.record().diskId().equals(other.diskId))
                .findFirst()
                .orElseThrow()
                .record();
    }

    @Test
    void nodesThatStartTogetherServeAtOnce() {
        GossipCluster cluster = running();

        assertThat(cluster.nodes()).allSatisfy(node -> {
            assertThat(node.isCleared).isTrue();
            assertThat(node.quarantine).isEmpty();
        });
        assertThat(seenBy(cluster.node(0), cluster.node(3)).groups().synced()).isEqualTo(150);
        assertThat(seenBy(cluster.node(0), cluster.node(3)).groups().atStart()).isEqualTo(100);
    }

    @Test
    void intactNodeServesWithinASecondThoughSomePeersAreDown() {
        GossipCluster cluster = running();
        cluster.node(1).kill();
        cluster.node(2).kill();

        cluster.node(3).restartAsking(3, 150);
        cluster.run(1_000);

        assertThat(cluster.node(3).isCleared).isTrue();
        assertThat(cluster.node(3).quarantine).isEmpty();
    }

    @Test
    void restoredNodeIsQuarantinedBeforeItServes() {
        GossipCluster cluster = running();
        Generation before = seenBy(cluster.node(0), cluster.node(3)).generation();

        cluster.node(3).restartAsking(1, 120);
        cluster.run(60_000);

        assertThat(cluster.node(3).isCleared).isFalse();
        assertThat(cluster.node(3).quarantine).isEqualTo("150 of which 120");
        for (int i = 0; i < 3; i++) {
            MemberRecord seen = seenBy(cluster.node(i), cluster.node(3));
            assertThat(seen.profile().disk()).isEqualTo(DiskState.IN_DOUBT);
            assertThat(seen.generation().isAfter(before)).isTrue();
            assertThat(seen.groups().before()).isEqualTo(150);
        }
    }

    @Test
    void isolatedNodeServesAloneAndIsQuarantinedLater() {
        GossipCluster cluster = running();
        cluster.split(island -> island == 3);
        cluster.run(1_000);

        cluster.node(3).restartAsking(3, 120);
        cluster.run(2_900);
        assertThat(cluster.node(3).isCleared).isFalse();
        cluster.run(300);
        assertThat(cluster.node(3).isCleared).isTrue();
        cluster.node(3).groups = 170; // by now more than any peer has heard
        cluster.heal();
        cluster.run(60_000);

        assertThat(cluster.node(3).quarantine).isEqualTo("150 of which 120");
    }

    @Test
    void nodeWithoutAnyConnectionWaitsOneSecond() {
        GossipCluster cluster = running();
        cluster.nodes().forEach(GossipCluster.Node::kill);

        GossipCluster.Node first = cluster.node(3);
        first.restartAsking(3, 150);
        cluster.nodes().stream()
                .filter(other -> other != first)
                .forEach(other -> first.membership.connected(other.diskId, false));
        cluster.run(900);
        assertThat(first.isCleared).isFalse();
        cluster.run(300);

        assertThat(first.isCleared).isTrue();
    }

    @Test
    void nodesThatStartWithinASecondServeSoonAfterTheLast() {
        GossipCluster cluster = running();
        cluster.nodes().forEach(GossipCluster.Node::kill);

        for (GossipCluster.Node node : cluster.nodes()) {
            node.restartAsking(3, 150);
            cluster.run(200);
        }
        cluster.run(200);

        assertThat(cluster.nodes()).allMatch(node -> node.isCleared && node.quarantine.isEmpty());
    }

    @Test
    void startingNodeSeesItsOwnDiskState() {
        GossipCluster cluster = running();
        cluster.node(3).restartAsking(3, 150);
        cluster.node(3).membership.disk(DiskState.FULL);
        assertThat(ownDisk(cluster.node(3))).isEqualTo(DiskState.FULL);

        cluster.node(3).membership.disk(DiskState.OK);
        assertThat(ownDisk(cluster.node(3))).isEqualTo(DiskState.OK);
        assertThat(cluster.node(3).isCleared).isFalse();
        cluster.run(2_000);

        assertThat(cluster.node(3).isCleared).isTrue();
        assertThat(ownDisk(cluster.node(3))).isEqualTo(DiskState.OK);
    }

    @Test
    void copyOfAnOlderDiskIsQuarantinedAndSilent() {
        GossipCluster cluster = running();
        MemberRecord original = cluster.node(3).membership.own();
        RollbackCheck copy = new RollbackCheck(
                cluster.node(3), RollbackCheck.Phase.ASKING, 120, () -> 120, () -> {}, (heard, born) -> {});

        copy.heard(new Generation(2, 7), SyncedGroups.NONE, new SyncedGroups(original.generation(), 100, 150, 0));

        assertThat(copy.phase()).isEqualTo(RollbackCheck.Phase.QUARANTINED);
        assertThat(copy.isSilent()).isTrue();
        assertThat(copy.told(new Generation(2, 7), SyncedGroups.NONE)).isEqualTo(SyncedGroups.NONE);
    }

    @Test
    void rememberedGroupsOutliveTheRestartsOfPeers() {
        GossipCluster cluster = running();
        Map<DiskId, SyncedGroups> kept = cluster.node(0).membership.groups();
        cluster.node(3).kill();
        for (int i : new int[] {0, 1, 2, 4}) {
            cluster.node(i).restartAsking(3, 150);
        }
        cluster.node(0).membership.remember(kept);
        cluster.run(5_000);

        cluster.node(3).restartAsking(3, 120);
        cluster.run(5_000);

        assertThat(cluster.node(3).quarantine).isEqualTo("150 of which 120");
    }

    private static DiskState ownDisk(GossipCluster.Node node) {
        return node.standings.getOrDefault(node.diskId, Standing.GOOD).disk();
    }

    /** Stops a node, and lets the others see it leave. */
    private static GossipCluster.Node left(GossipCluster cluster) {
        GossipCluster.Node node = cluster.node(3);
        node.kill();
        see(cluster, Member.State.LEFT, 2);
        cluster.run(30_000);
        return node;
    }

    private static void see(GossipCluster cluster, Member.State stateOfThird, long epoch) {
        List<Member> members = new ArrayList<>();
        for (GossipCluster.Node node : cluster.nodes()) {
            Member.State state = node.index == 3 ? stateOfThird : Member.State.ACTIVE;
            members.add(new Member(node.diskId, "n" + node.index, "z", 100, state, new Endpoint("host", 8443, 7000)));
        }
        members.sort(Comparator.comparing(Member::id));
        Roster roster = Roster.of(members, Set.of());
        for (GossipCluster.Node node : cluster.nodes()) {
            if (node.index != 3) {
                node.membership.ringChanged(roster, Set.of(), new RingVersion(epoch, epoch));
            }
        }
    }

    @Test
    void nodeThatHasLeftIsQuarantinedOnAnOlderDiskAndNotOnItsLast() {
        for (long groups : new long[] {120, 150}) {
            GossipCluster cluster = running();
            GossipCluster.Node back = left(cluster);

            back.restartAsking(3, groups);
            cluster.run(5_000);

            assertThat(back.isCleared).isEqualTo(groups == 150);
            assertThat(back.quarantine.isEmpty()).isEqualTo(groups == 150);
        }
    }

    @Test
    void nodeThatIsAMemberAgainIsQuarantinedOnAnOlderDisk() {
        GossipCluster cluster = running();
        GossipCluster.Node back = left(cluster);
        see(cluster, Member.State.ACTIVE, 3);
        cluster.run(1_000);

        back.restartAsking(1, 120);
        cluster.run(5_000);

        assertThat(back.quarantine).isNotEmpty();
        SyncedGroups groups =
                Objects.requireNonNull(cluster.node(0).membership.groups().get(back.diskId));
        assertThat(groups.synced()).isEqualTo(150);
    }
}
