package dev.stator.node.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.kernel.StoreSettings;
import dev.stator.node.message.DiskState;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.Liveness;
import dev.stator.node.view.Standing;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** This node shares one partition with A and B. The other one belongs to B, C and D. */
class WarmUpDecisionTest {
    private static final DiskId SELF = new DiskId(0, 1);
    private static final DiskId A = new DiskId(0, 2);
    private static final DiskId B = new DiskId(0, 3);
    private static final DiskId C = new DiskId(0, 4);
    private static final DiskId D = new DiskId(0, 5);
    private static final String NONE_READY = "no other node is known to be ready";
    private static final String NEEDED = "a partition needs this node for its quorum";

    private final ClusterView view = ClusterView.of(SELF, ring());

    @Test
    void nodeOfAHealthyStoreWarmsUp() {
        assertThat(reasonToServe(view, 2, 2, Set.of(A))).isEmpty();
    }

    @Test
    void nodeServesAtOnceIfAllNodesStartTogether() {
        assertThat(reasonToServe(view, 2, 2, Set.of())).contains(NONE_READY);
    }

    @Test
    void nodeServesOnceTheLastReadyPeerHasFailed() {
        assertThat(reasonToServe(view.with(C, Standing.GONE), 2, 2, Set.of(C))).contains(NONE_READY);
    }

    @Test
    void nodeServesIfAnotherOwnerOfItsPartitionIsDown() {
        assertThat(reasonToServe(view.with(A, Standing.GONE), 2, 2, Set.of(B))).contains(NEEDED);
    }

    @Test
    void suspicionOfAConnectedPeerDoesNotEndTheWarmUp() {
        Standing suspect = new Standing(Liveness.SUSPECT, true, false, DiskState.OK);

        assertThat(reasonToServe(view.with(A, suspect), 2, 2, Set.of(B))).isEmpty();
        assertThat(reasonToServe(view.with(C, suspect), 2, 2, Set.of(C))).isEmpty();
    }

    @Test
    void nodeServesOnceASuspectHasLostItsConnectionOrIsDead() {
        Standing disconnected = new Standing(Liveness.SUSPECT, false, false, DiskState.OK);
        Standing dead = new Standing(Liveness.DEAD, true, false, DiskState.OK);

        assertThat(reasonToServe(view.with(A, disconnected), 2, 2, Set.of(B))).contains(NEEDED);
        assertThat(reasonToServe(view.with(A, dead), 2, 2, Set.of(B))).contains(NEEDED);
    }

    @Test
    void nodeServesIfReadsOrWritesNeedAllOwners() {
        assertThat(reasonToServe(view, 3, 1, Set.of(A))).contains(NEEDED);
        assertThat(reasonToServe(view, 1, 3, Set.of(A))).contains(NEEDED);
    }

    @Test
    void partitionOfOtherNodesDoesNotEndTheWarmUp() {
        ClusterView twoDown = view.with(C, Standing.GONE).with(D, Standing.GONE);

        assertThat(reasonToServe(twoDown, 2, 2, Set.of(A))).isEmpty();
    }

    private static Optional<String> reasonToServe(
            ClusterView view, int readQuorum, int writeQuorum, Set<DiskId> ready) {
        StoreSettings settings = new StoreSettings(
                "store",
                3,
                readQuorum,
                writeQuorum,
                StoreSettings.QuorumMode.SLOPPY,
                2,
                StoreSettings.ConflictResolution.SIBLINGS,
                StoreSettings.Durability.FSYNC);
        return WarmUpDecision.reasonToServe(view, settings, ready);
    }

    private static RingState ring() {
        Endpoint endpoint = new Endpoint("localhost", 1, 2);
        List<Member> members = Stream.of(SELF, A, B, C, D)
                .map(id -> new Member(id, "n" + id, "zone", 100, Member.State.ACTIVE, endpoint))
                .toList();
        List<Placement> placements =
                List.of(Placement.stable(1, List.of(SELF, A, B)), Placement.stable(1, List.of(B, C, D)));
        return new RingState("store", new RingEpoch(1), 3, members, placements, Set.of());
    }
}
