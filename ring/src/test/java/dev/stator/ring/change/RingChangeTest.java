package dev.stator.ring.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single decisions. Nodes 1, 2 and x own the one partition; x leaves, and y takes its place. N=3, R=2, W=2. */
class RingChangeTest {
    private static final RingEpoch EPOCH = new RingEpoch(7);
    private static final Limits LIMITS = new Limits(2, 2);

    private List<String> names = List.of("1", "2", "x", "y"); // of all members
    private final Map<DiskId, DiskReport> reports = new HashMap<>();
    private final Set<DiskId> silent = new HashSet<>();
    private final Set<DiskId> removed = new HashSet<>();

    /** Lists the reports of the nodes and the resulting placement. A node without a report does not answer. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        STABLE   | x settled, y settled               | JOINT 1 2 x
        STABLE   | x settled                          | STABLE 1 2 x
        STABLE   | x settled, y behind                | STABLE 1 2 x
        STABLE   | x settled, y filling               | STABLE 1 2 x
        STABLE   | x settled, y doubted               | STABLE 1 2 x
        STABLE   | x doubted, y settled               | STABLE 1 2 x
        STABLE   | y settled                          | STABLE 1 2 x
        STABLE   | x removed, y settled               | STABLE 1 2 x
        STABLE   | x removed, y settled, 1 settled    | STABLE 1 2 x
        STABLE   | x removed, y settled, 1 settled, 2 settled | JOINT 1 2 x
        JOINT    | y settled                          | READ_NEW 1 2 x
        JOINT    | 1 settled, 2 settled, x settled    | JOINT 1 2 x
        JOINT    | y unfilled                         | JOINT 1 2 x
        JOINT    | y behind                           | JOINT 1 2 x
        JOINT    | y doubted                          | STABLE 1 2 x
        JOINT    | y silent                           | STABLE 1 2 x
        JOINT    | y removed                          | STABLE 1 2 x
        JOINT    | y unfilled, x silent               | STABLE 1 2 x
        JOINT    | y settled, x silent                | READ_NEW 1 2 x
        JOINT    | x removed, y silent                | STABLE 1 2 x
        JOINT    | x removed, 2 removed, y silent     | JOINT 1 2 x
        JOINT    | x removed, 2 removed, y settled    | READ_NEW 1 2 x
        READ_NEW | 1 settled, y settled               | READ_NEW 1 2 x
        READ_NEW | x settled                          | STABLE 1 2 y
        READ_NEW | x behind                           | READ_NEW 1 2 x
        READ_NEW | 1 settled, 2 settled               | STABLE 1 2 y
        READ_NEW | x removed                          | READ_NEW 1 2 x
        READ_NEW | x removed, 1 settled               | READ_NEW 1 2 x
        READ_NEW | x removed, 1 settled, 2 settled    | STABLE 1 2 y
        READ_NEW | x removed, 1 settled, 2 removed    | STABLE 1 2 y
        READ_NEW | y silent, x settled                | STABLE 1 2 y
        READ_NEW | y doubted, x settled               | READ_NEW 1 2 x
        READ_NEW | y removed                          | JOINT_BACK 1 2 x
        """)
    void movesTakeTheirNextPhaseOnProofOnly(Placement.Phase phase, String known, String expected) {
        learnAll(known);
        RingState ring = ring(phase, removed);

        Placement next = placementAfter(RingChange.next(ring, wanted("1", "2", "y"), reports, silent, LIMITS), ring);

        List<String> owners =
                next.owners().stream().map(RingChangeTest::name).sorted().toList();
        assertThat(next.phase() + " " + String.join(" ", owners)).isEqualTo(expected);
    }

    private void learnAll(String known) {
        for (String one : known.split(", ", -1)) {
            learn(id(one.substring(0, 1)), one.substring(2));
        }
    }

    private void learn(DiskId diskId, String what) {
        switch (what) {
            case "settled" -> reports.put(diskId, report(EPOCH, Set.of()));
            case "unfilled" -> reports.put(diskId, report(EPOCH, Set.of(0)));
            case "behind" -> reports.put(diskId, report(new RingEpoch(6), Set.of()));
            case "filling" ->
                reports.put(diskId, new DiskReport(EPOCH, Set.of(), false, 0, false, DiskReport.Disk.FILLING));
            case "doubted" ->
                reports.put(diskId, new DiskReport(EPOCH, Set.of(), false, 0, true, DiskReport.Disk.IN_DOUBT));
            case "silent" -> silent.add(diskId);
            case "removed" -> removed.add(diskId);
            default -> throw new IllegalArgumentException(what);
        }
    }

    @Test
    void newNodeJoinsBeforeItGetsReplicas() {
        RingState ring = ring(Placement.Phase.STABLE, Set.of());
        reportAll();

        RingChange.Publish next = publish(ring, wanted("1", "2", "x", "y", "z"));

        assertThat(next.story()).isEqualTo("x stays; z joins");
        assertThat(next.ring().member(id("z"))).map(Member::state).contains(Member.State.ACTIVE);
        assertThat(next.ring().placement(0)).isEqualTo(ring.placement(0));
    }

    /** The 768 replicas of a fourth node move in twelve rings of 64 moves, and a few rings begin and end the change. */
    @Test
    void sixtyFourMovesToOneNodeBeginInEachRing() {
        names = List.of("1", "2", "y");
        List<Placement> placements =
                Collections.nCopies(1_024, Placement.stable(1, List.of(id("1"), id("2"), id("y"))));
        RingState ring = new RingState("c", EPOCH, 3, members(), placements, Set.of());
        int rings = 0;

        for (boolean isDone = false; !isDone; rings++) {
            for (String name : List.of("1", "2", "y", "z")) {
                reports.put(id(name), report(ring.epoch(), Set.of()));
            }
            RingChange next = RingChange.next(ring, wanted("1", "2", "y", "z"), reports, silent, LIMITS);
            isDone = next instanceof RingChange.Done;
            ring = next instanceof RingChange.Publish publish ? publish.ring() : ring;
        }

        assertThat(ring.placements().stream().filter(now -> now.owners().contains(id("z"))))
                .hasSize(768);
        assertThat(rings).isBetween(12, 16);
    }

    /** In three zones or more, and in one, a fourth node gets a quarter of the replicas. */
    @ParameterizedTest
    @CsvSource({"zone of all", "zone of its own"})
    void nodeThatHasNotReportedYetIsExpectedToTakeItsShare(String zone) {
        names = List.of("1", "2", "y");
        List<Member> members = new ArrayList<>();
        members()
                .forEach(member -> members.add(new Member(
                        member.id(),
                        member.name(),
                        zone.equals("zone of all") ? zone : member.zone(),
                        100,
                        Member.State.ACTIVE,
                        member.endpoint())));
        RingState ring = new RingState(
                "c",
                EPOCH,
                3,
                members,
                Collections.nCopies(64, Placement.stable(1, List.of(id("1"), id("2"), id("y")))),
                Set.of());
        reportAll();
        List<Target.Node> nodes = new ArrayList<>();
        names.forEach(name -> nodes.add(new Target.Node(name, 100, Optional.empty())));
        nodes.add(new Target.Node("z", 100, Optional.empty()));

        RingChange.Hold next = hold(ring, new Target(nodes, Set.of(), Set.of()));

        assertThat(next.progress().left()).isEqualTo(48);
    }

    /** PROTOCOL §3 asks for max(N-R+1, W) other owners if the leaving one does not answer. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        3 | 2 | 1 settled                        | READ_NEW
        3 | 2 | 1 settled, 2 settled             | STABLE
        2 | 2 | 1 settled                        | READ_NEW
        2 | 2 | 1 settled, 2 settled             | STABLE
        1 | 3 | 1 settled, 2 settled             | READ_NEW
        1 | 3 | 1 settled, 2 settled, x settled  | STABLE
        1 | 3 | 1 settled, 2 settled, x removed  | STABLE
        3 | 1 | 1 settled                        | STABLE
        """)
    void enoughOtherOwnersReplaceALeavingOneThatIsSilent(int read, int write, String known, Placement.Phase expected) {
        learnAll(known);
        RingState ring = ring(Placement.Phase.READ_NEW, removed);

        RingChange next = RingChange.next(ring, wanted("1", "2", "y"), reports, silent, new Limits(read, write));

        assertThat(placementAfter(next, ring).phase()).isEqualTo(expected);
    }

    @Test
    void readsLeaveAForciblyRemovedNewOwnerBeforeItsMoveEnds() {
        RingState ring = ring(Placement.Phase.READ_NEW, Set.of());
        learnAll("1 settled, 2 settled, x settled, y settled");
        Target forced = new Target(wanted("1", "2", "x").nodes(), Set.of(), Set.of(id("y")));
        Target gone = new Target(wanted("1", "2", "x").nodes(), Set.of(id("y")), Set.of());

        RingState back = publish(ring, forced).ring();

        assertThat(back.placement(0).phase()).isEqualTo(Placement.Phase.JOINT_BACK);
        assertThat(publish(ring, gone).ring().placement(0).phase()).isEqualTo(Placement.Phase.STABLE);
        reports.clear();
        reports.put(id("1"), report(back.epoch(), Set.of()));
        assertThat(hold(back, forced).reason()).isEqualTo(Obstacle.Reason.STORE_SILENT);
        reports.put(id("2"), report(back.epoch(), Set.of()));
        assertThat(publish(back, forced).ring().placement(0).owners()).containsExactly(id("1"), id("2"), id("x"));
    }

    @Test
    void partitionWhoseOwnersAreAllForcedOutStartsEmpty() {
        names = List.of("1", "2", "x", "a", "b", "c");
        Target target = new Target(wanted("a", "b", "c").nodes(), Set.of(), Set.of(id("1"), id("2"), id("x")));
        RingState ring = at(Placement.stable(4, List.of(id("1"), id("2"), id("x"))), Set.of());

        for (int step = 0; step < 9; step++) {
            reports.clear();
            for (String name : List.of("a", "b", "c")) {
                reports.put(id(name), report(ring.epoch(), Set.of()));
            }
            ring = publish(ring, target).ring();
        }

        assertThat(ring.placement(0).phase()).isEqualTo(Placement.Phase.STABLE);
        assertThat(ring.placement(0).owners()).containsExactlyInAnyOrder(id("a"), id("b"), id("c"));
    }

    @Test
    void partitionThatCannotBeFilledDelaysNoOther() {
        RingState one = ring(Placement.Phase.JOINT, Set.of());
        RingState two = new RingState(
                "c",
                EPOCH,
                3,
                List.copyOf(one.members().values()),
                List.of(one.placement(0), one.placement(0)),
                Set.of());
        reportAll();
        reports.put(id("y"), report(EPOCH, Set.of(0)));

        RingState next = publish(two, wanted("1", "2", "y")).ring();

        assertThat(next.placements())
                .extracting(Placement::phase)
                .containsExactly(Placement.Phase.JOINT, Placement.Phase.READ_NEW);
    }

    @Test
    void nodeThatNeverReportsDelaysNoMovesToOthers() {
        reportAll();
        List<Target.Node> nodes = new ArrayList<>(wanted("1", "2", "y").nodes());
        nodes.add(new Target.Node("z", 1, Optional.empty()));

        RingChange.Publish next =
                publish(ring(Placement.Phase.STABLE, Set.of()), new Target(nodes, Set.of(), Set.of()));

        assertThat(next.ring().placement(0).move()).contains(new Placement.Move(id("x"), id("y")));
        assertThat(next.obstacles())
                .containsExactly(
                        new Obstacle(Obstacle.Reason.STORES_NOT_REPORTED, "waiting for z to report its disk ID"));
    }

    /** The owner x has to be replaced by y or by z. */
    @ParameterizedTest
    @CsvSource({"true, silent", "true, filling", "true, doubted", "false, silent", "false, filling", "false, doubted"})
    void anotherNodeTakesAReplicaWhoseReceiverIsOutOfReach(boolean isLost, String state) {
        names = List.of("1", "2", "x", "y", "z");
        if (isLost) {
            removed.add(id("x"));
        }
        reportAll();
        RingState ring = ring(Placement.Phase.STABLE, removed);
        Target target = wanted("1", "2", "y", "z");
        DiskId planned = movedTo(publish(ring, target));

        reports.remove(planned);
        learn(planned, state);

        DiskId other = planned.equals(id("y")) ? id("z") : id("y");
        assertThat(movedTo(publish(ring, target))).isEqualTo(other);
    }

    private static DiskId movedTo(RingChange.Publish next) {
        return next.ring().placement(0).move().orElseThrow().to();
    }

    @Test
    void emptyDiskReplacesTheLostDiskOfItsNode() {
        reportAll();
        DiskId fresh = new DiskId(5, 5);

        RingChange.Publish next = publish(ring(Placement.Phase.STABLE, Set.of()), with("1", fresh));

        assertThat(next.ring().removed()).containsExactly(id("1"));
        assertThat(next.ring().member(fresh)).map(Member::name).contains("1");
        assertThat(next.story()).startsWith("the lost disk of 1 is removed; 1 joins");
    }

    @Test
    void theLastOwnerOfAPartitionIsRemovedByForceOnly() {
        Set<DiskId> lost = Set.of(id("1"), id("2"), id("x"));
        RingState ring = ring(Placement.Phase.STABLE, Set.of());
        List<Target.Node> nodes = wanted("1", "2", "y").nodes();

        RingChange.Hold held = hold(ring, new Target(nodes, lost, Set.of()));
        RingChange.Publish forced = publish(ring, new Target(nodes, Set.of(), lost));

        assertThat(held.reason()).isEqualTo(Obstacle.Reason.DATA_LOST);
        assertThat(forced.ring().removed()).isEqualTo(lost);
    }

    @Test
    void aLeavingNodeHasLeftWhenItIsSealedAndHasDeliveredItsHints() {
        RingState ring = at(Placement.stable(4, List.of(id("1"), id("2"), id("y"))), Set.of());
        reportAll();

        reports.put(id("x"), new DiskReport(EPOCH, Set.of(), false, 0, false, DiskReport.Disk.OK));
        assertThat(hold(ring, wanted("1", "2", "y")).reason()).isEqualTo(Obstacle.Reason.STORE_LEAVING);
        reports.put(id("x"), new DiskReport(EPOCH, Set.of(), true, 12, false, DiskReport.Disk.OK));
        assertThat(hold(ring, wanted("1", "2", "y")).message()).contains("x", "12 hints");
        reports.put(id("x"), new DiskReport(new RingEpoch(6), Set.of(), true, 0, false, DiskReport.Disk.OK));
        assertThat(hold(ring, wanted("1", "2", "y")).reason()).isEqualTo(Obstacle.Reason.STORE_LEAVING);
        reports.remove(id("x"));
        assertThat(hold(ring, wanted("1", "2", "y")).message()).contains("x", "is unreachable");

        reports.put(id("x"), new DiskReport(EPOCH, Set.of(), true, 0, false, DiskReport.Disk.OK));
        assertThat(publish(ring, wanted("1", "2", "y")).ring().member(id("x")))
                .map(Member::state)
                .contains(Member.State.LEFT);
    }

    @Test
    void removedDiskLeavesByAnotherNameThanItsNode() {
        RingState ring = at(Placement.stable(4, List.of(id("1"), id("2"), id("y"))), Set.of(id("x")));
        reportAll();

        assertThat(publish(ring, wanted("1", "2", "y")).story()).isEqualTo("the lost disk of x has left");
    }

    @Test
    void nodesDoNotLeaveWhenTooFewWouldStay() {
        RingState ring = at(Placement.stable(4, List.of(id("1"), id("2"), id("y"))), Set.of());
        reportAll();

        RingChange.Hold next = hold(ring, wanted("1", "y"));

        assertThat(next.reason()).isEqualTo(Obstacle.Reason.TOO_FEW_STORES);
    }

    @Test
    void ringThatIsOlderThanTheNodesIsNotChanged() {
        reportAll();
        reports.put(id("1"), report(new RingEpoch(8), Set.of()));

        assertThat(hold(ring(Placement.Phase.JOINT, Set.of()), wanted("1", "2", "y"))
                        .reason())
                .isEqualTo(Obstacle.Reason.RING_IS_OLD);
    }

    @Test
    void nodeOnTheDiskOfAnotherIsNotChanged() {
        reportAll();

        RingChange.Hold next = hold(ring(Placement.Phase.STABLE, Set.of()), with("1", id("2")));

        assertThat(next.reason()).isEqualTo(Obstacle.Reason.STORE_TWICE);
    }

    private RingChange.Publish publish(RingState ring, Target target) {
        RingChange next = RingChange.next(ring, target, reports, silent, LIMITS);
        assertThat(next).isInstanceOf(RingChange.Publish.class);
        return (RingChange.Publish) next;
    }

    private RingChange.Hold hold(RingState ring, Target target) {
        RingChange next = RingChange.next(ring, target, reports, silent, LIMITS);
        assertThat(next).isInstanceOf(RingChange.Hold.class);
        return (RingChange.Hold) next;
    }

    private static Placement placementAfter(RingChange next, RingState ring) {
        return (next instanceof RingChange.Publish publish ? publish.ring() : ring).placement(0);
    }

    private void reportAll() {
        names.forEach(name -> reports.put(id(name), report(EPOCH, Set.of())));
    }

    private static DiskReport report(RingEpoch settled, Set<Integer> unfilled) {
        return new DiskReport(settled, unfilled, false, 0, false, DiskReport.Disk.OK);
    }

    private RingState ring(Placement.Phase phase, Set<DiskId> removed) {
        Optional<Placement.Move> move =
                phase == Placement.Phase.STABLE ? Optional.empty() : Optional.of(new Placement.Move(id("x"), id("y")));
        return at(new Placement(4, phase, List.of(id("1"), id("2"), id("x")), move), removed);
    }

    private RingState at(Placement placement, Set<DiskId> removed) {
        return new RingState("c", EPOCH, 3, members(), List.of(placement), removed);
    }

    private List<Member> members() {
        List<Member> members = new ArrayList<>();
        for (String name : names) {
            Member.State state = name.equals("x") ? Member.State.LEAVING : Member.State.ACTIVE;
            members.add(new Member(id(name), name, "z" + name, 100, state, endpoint(name)));
        }
        return members;
    }

    private Target wanted(String... names) {
        List<Target.Node> nodes = new ArrayList<>();
        for (String name : names) {
            Optional<Target.Disk> disk = Optional.of(new Target.Disk(id(name), "z" + name, endpoint(name)))
                    .filter(known -> !removed.contains(id(name)));
            nodes.add(new Target.Node(name, 100, disk));
        }
        return new Target(nodes, Set.of(), Set.of());
    }

    /** Nodes 1, 2 and y, one of them on this disk. */
    private Target with(String name, DiskId diskId) {
        List<Target.Node> nodes = new ArrayList<>(wanted("1", "2", "y").nodes());
        nodes.replaceAll(node -> node.name().equals(name)
                ? new Target.Node(name, 100, Optional.of(new Target.Disk(diskId, "z" + name, endpoint(name))))
                : node);
        return new Target(nodes, Set.of(), Set.of());
    }

    private static Endpoint endpoint(String name) {
        return new Endpoint(name, 8443, 7000);
    }

    private static DiskId id(String name) {
        return new DiskId(0, name.charAt(0));
    }

    private static String name(DiskId diskId) {
        return String.valueOf((char) diskId.low());
    }
}
