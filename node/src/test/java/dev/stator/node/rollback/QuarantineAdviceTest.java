package dev.stator.node.rollback;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.DiskState;
import dev.stator.node.message.Generation;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.message.Profile;
import dev.stator.node.message.RingVersion;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.Liveness;
import dev.stator.node.view.MemberSeen;
import dev.stator.node.view.Standing;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * A new node may take its place only if at most W-1 owners of each of its partitions are quarantined or dead (PROTOCOL
 * rule 20).
 */
class QuarantineAdviceTest {
    private static final Standing QUARANTINE = new Standing(Liveness.ALIVE, true, false, DiskState.IN_DOUBT);
    private static final Standing DEAD = Standing.GONE;
    private static final Standing SUSPECT = new Standing(Liveness.SUSPECT, true, false, DiskState.OK);
    private static final Set<DiskId> ALL = Set.of(diskId(1), diskId(2), diskId(3), diskId(4), diskId(5));
    private static final Standing CUT = new Standing(Liveness.ALIVE, false, false, DiskState.FULL);

    /**
     * Node 1 is quarantined. Partition 0 has the owners 1, 2, 3; partition 1 has 1, 4, 5; partition 2 has 3, 4, 5;
     * partition 3 has 2, 3, 4.
     */
    private record Row(int writeQuorum, List<Integer> in, Standing standing, QuarantineAdvice advice) {}

    private static QuarantineAdvice make(int missing) {
        return new QuarantineAdvice(QuarantineAdvice.Action.MAKE_NEW, missing);
    }

    private static QuarantineAdvice await(int missing) {
        return new QuarantineAdvice(QuarantineAdvice.Action.WAIT_FOR_HUMAN, missing);
    }

    @Test
    void newNodeMayReplaceAtMostWMinusOneOwners() {
        List<Row> rows = List.of(
                new Row(2, List.of(), QUARANTINE, make(1)),
                new Row(1, List.of(), QUARANTINE, await(1)),
                new Row(2, List.of(2), QUARANTINE, await(2)),
                new Row(2, List.of(4), DEAD, await(2)),
                new Row(3, List.of(2), QUARANTINE, make(2)),
                new Row(3, List.of(2, 4), DEAD, make(2)), // no partition has both
                new Row(3, List.of(2, 3), DEAD, await(3)),
                new Row(2, List.of(2, 3, 4, 5), SUSPECT, make(1)),
                new Row(2, List.of(2, 3, 4, 5), CUT, make(1)),
                new Row(2, List.of(2, 3, 4, 5), QUARANTINE, await(3)));

        for (Row row : rows) {
            assertThat(QuarantineAdvice.of(view(row.in(), row.standing()), ALL, row.writeQuorum()))
                    .as(row.toString())
                    .isEqualTo(row.advice());
        }
    }

    @Test
    void partitionsOfOtherOwnersDoNotMatter() {
        ClusterView view = view(List.of(3, 4), DEAD);

        assertThat(QuarantineAdvice.of(view, ALL, 3)).isEqualTo(make(2));
    }

    @Test
    void unheardOwnersMayBeInQuarantineToo() {
        ClusterView view = view(List.of(), QUARANTINE);

        assertThat(QuarantineAdvice.of(view, Set.of(), 2).then()).isEqualTo(QuarantineAdvice.Action.LOOK_AGAIN);
        assertThat(QuarantineAdvice.of(view, Set.of(diskId(2), diskId(3), diskId(4)), 2)
                        .then())
                .isEqualTo(QuarantineAdvice.Action.LOOK_AGAIN);
        assertThat(QuarantineAdvice.of(view, Set.of(diskId(2), diskId(3), diskId(4)), 3)
                        .then())
                .isEqualTo(QuarantineAdvice.Action.MAKE_NEW);
        assertThat(QuarantineAdvice.of(view, Set.of(), 1).then()).isEqualTo(QuarantineAdvice.Action.WAIT_FOR_HUMAN);
    }

    @Test
    void newsOfAMemberCountsOnlyAfterAWhile() {
        List<MemberSeen> members = List.of(
                seen(2, new Generation(1, 1), OptionalLong.empty()),
                seen(3, new Generation(2, 1), OptionalLong.of(160_000)),
                seen(4, Generation.UNKNOWN, OptionalLong.empty()));

        assertThat(QuarantineAdvice.settled(members.subList(0, 1), 100_000, 105_000))
                .isEmpty();
        assertThat(QuarantineAdvice.settled(members, 100_000, 165_000)).containsOnly(diskId(2));
        assertThat(QuarantineAdvice.settled(members, 100_000, 175_000)).containsOnly(diskId(2), diskId(3));
    }

    private static MemberSeen seen(int node, Generation generation, OptionalLong sinceMillis) {
        Profile profile = new Profile(new Endpoint("localhost", 1, 2), DiskState.OK);
        return new MemberSeen(MemberRecord.born(diskId(node), generation, profile, RingVersion.NONE), sinceMillis);
    }

    private static ClusterView view(List<Integer> disks, Standing standing) {
        List<Member> members = new ArrayList<>();
        for (int i = 1; i <= 5; i++) {
            members.add(new Member(diskId(i), "n" + i, "z", 100, Member.State.ACTIVE, new Endpoint("localhost", 1, 2)));
        }
        RingState ring = new RingState(
                "test",
                new RingEpoch(1),
                3,
                members,
                List.of(owners(1, 2, 3), owners(1, 4, 5), owners(3, 4, 5), owners(2, 3, 4)),
                Set.of());
        ClusterView view = ClusterView.of(diskId(1), ring);
        for (int diskId : disks) {
            view = view.with(diskId(diskId), standing);
        }
        return view;
    }

    private static Placement owners(int... disks) {
        List<DiskId> owners = new ArrayList<>();
        for (int diskId : disks) {
            owners.add(diskId(diskId));
        }
        return Placement.stable(1, owners);
    }

    private static DiskId diskId(int number) {
        return new DiskId(0, number);
    }
}
