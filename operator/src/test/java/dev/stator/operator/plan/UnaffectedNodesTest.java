package dev.stator.operator.plan;

import static dev.stator.operator.plan.Scene.diskOf;
import static dev.stator.operator.plan.Scene.node;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UnaffectedNodesTest {
    private static final List<DiskId> OWNERS = List.of(diskOf(0), diskOf(1), diskOf(2));
    private static final Placement STABLE = Placement.stable(1, OWNERS);
    private static final Placement MOVING =
            new Placement(2, Placement.Phase.JOINT, OWNERS, Optional.of(new Placement.Move(diskOf(0), diskOf(3))));

    private final Scene scene = new Scene();
    private final Set<String> ready = new HashSet<>();

    @Test
    void allNodesOfAWholeStoreAreAsked() {
        assertThat(asked(reported(30, STABLE))).hasSize(30);
    }

    @Test
    void allNodesOfASmallStoreAreAsked() {
        assertThat(asked(reported(12, MOVING))).hasSize(12);
    }

    @Test
    void ownersOfAMovingPartitionAreAsked() {
        assertThat(asked(reported(30, MOVING))).containsExactly(node(0), node(1), node(2), node(3));
    }

    @Test
    void noReportStandsInUnderAnotherRing() {
        RingState ring = reported(30, MOVING);

        assertThat(asked(Scene.next(ring))).hasSize(30);
        assertThat(asked(Scene.twin(ring))).hasSize(30);
    }

    @Test
    void nodesInTroubleAreAsked() {
        RingState ring = reported(30, STABLE);

        ready.remove(node(5));
        scene.silent(6).quarantine(7).report(8, diskOf(99), Scene.CLUSTER, Optional.of(ring));

        assertThat(asked(ring)).containsExactly(node(5), node(6), node(7), node(8));
    }

    /** Returns a ring of one partition that all of its ready nodes have reported. */
    private RingState reported(int nodes, Placement placement) {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            members.add(new Member(diskOf(i), node(i), "z", 100, Member.State.ACTIVE, new Endpoint(node(i), 1, 2)));
            ready.add(node(i));
        }
        RingState ring = new RingState(Scene.CLUSTER, new RingEpoch(2), 3, members, List.of(placement), Set.of());
        for (int i = 0; i < nodes; i++) {
            scene.report(i, Optional.of(ring));
        }
        return ring;
    }

    private List<String> asked(RingState ring) {
        Set<String> unaffected = UnaffectedNodes.of(ring, ready, scene.seen().reports());
        return ring.members().values().stream()
                .map(Member::name)
                .filter(name -> !unaffected.contains(name))
                .toList();
    }
}
