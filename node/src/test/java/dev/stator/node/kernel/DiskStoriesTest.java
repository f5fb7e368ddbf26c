package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.delete;
import static dev.stator.node.kernel.Story.put;
import static dev.stator.node.kernel.Story.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.Condition;
import dev.stator.node.message.DiskState;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.message.WriteOutcome.Why;
import dev.stator.node.port.Telemetry;
import dev.stator.ring.Placement.Phase;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What nodes take while their disks fill up (PROTOCOL §5, rule 8; FAILURES 92 and 96). */
class DiskStoriesTest {
    /** A, B and C own the key. D, E and F are the fallbacks, in this order. */
    private final Story story = Story.of(3, 2, 2, "A", "B", "C", "D", "E", "F");

    @Test
    void copyForAFullOwnerWaitsAtAFallback() { // FAILURES 92
        story.disk(DiskState.FULL, "C");

        WriteOutcome.Written written = story.node("A").written(put("v"));

        assertThat(written.owners()).isEqualTo(2);
        assertThat(story.node("C").stored().isAbsent()).isTrue();
        assertThat(valuesOf(story.node("D").hint())).containsExactly("v");
        assertThat(story.counted(Telemetry.Counter.DISK_FULL)).isEqualTo(1);

        story.disk(DiskState.OK, "C");
        story.pass(20_000);

        assertThat(valuesOf(story.node("C").stored())).containsExactly("v");
        assertThat(story.node("D").hint().isAbsent()).isTrue();
    }

    @Test
    void putsDoNotWaitForFullOwners() {
        story.disk(DiskState.FULL, "B", "C");

        WriteOutcome.Written written =
                (WriteOutcome.Written) story.node("A").start(put("v")).get(0);

        assertThat(written.owners()).isEqualTo(1);
        assertThat(written.hinted()).isEqualTo(1);
    }

    /** The user must not hear that all disks are full (507). */
    @Test
    void conditionThatCannotBeCheckedIsNotCalledAFullDisk() {
        Story three = Story.of(3, 3, 1, "A", "B", "C", "D");
        three.disk(DiskState.FULL, "B");
        List.of("A", "B", "D").forEach(name -> three.node(name).cannotReach("C"));
        List.of("A", "B", "D").forEach(name -> three.hold("C", name));

        WriteOutcome outcome =
                three.node("D").write(Story.on(new Condition(Condition.Test.NONE_MATCH, List.of()), put("v")));

        assertThat(outcome)
                .isInstanceOfSatisfying(
                        WriteOutcome.Rejected.class,
                        rejected -> assertThat(rejected.why()).isEqualTo(Why.CONDITION_UNCHECKED));
    }

    @Test
    void reluctantOwnersAreAskedBeforeUnreachableOnes() { // without this the write is unknown at the deadline
        Story five = Story.of(StoreSettings.QuorumMode.STRICT, 5, 3, 3, "A", "B", "C", "D", "E");
        five.disk(DiskState.SCARCE, "A", "B", "C");
        for (String up : List.of("A", "B", "C")) {
            five.node(up).isDisconnectedFrom("D", "E");
            five.hold(up, "D");
            five.hold(up, "E");
        }

        List<WriteOutcome> outcomes = five.node("A").start(put("v"));
        five.pass(500);

        assertThat(outcomes).singleElement().isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    void fullDiskServesReads() {
        story.node("A").written(put("v"));
        story.disk(DiskState.FULL, "A", "B", "C", "D", "E", "F");

        assertThat(story.node("A").values()).containsExactly("v");
        assertThat(story.node("F").values()).containsExactly("v");
    }

    @Test
    void fullDisksTakeDeletes() {
        story.node("A").written(put("v"));
        story.disk(DiskState.FULL, "A", "B", "C", "D", "E", "F");

        WriteOutcome.Written deleted = story.node("A").written(delete("d"));

        assertThat(deleted.owners()).isGreaterThanOrEqualTo(2);
        assertThat(story.node("A").values()).isEmpty();
        assertThat(story.node("C").stored().values()).isEmpty();
    }

    @Test
    void fullDiskTakesAMergeThatShrinks() {
        story.node("A").written(put("a long value, of which little is left"));
        story.disk(DiskState.FULL, "C");

        story.node("A").written(put("short"));

        assertThat(valuesOf(story.node("C").stored())).containsExactly("short");
    }

    @Test
    void scarceOwnerLeavesPutsToTheNextOne() {
        story.disk(DiskState.SCARCE, "A");

        WriteOutcome.Written written = story.node("A").written(put("v"));

        assertThat(written.owners()).isGreaterThanOrEqualTo(2);
        assertThat(story.counted(Telemetry.Counter.DISK_SCARCE)).isEqualTo(1);
        assertThat(valuesOf(story.node("A").stored())).containsExactly("v"); // it still takes copies
        assertThat(valuesOf(story.node("B").stored())).containsExactly("v");
    }

    @Test
    void firstOwnerCoordinatesIfAllDisksAreScarce() { // FAILURES 96
        story.disk(DiskState.SCARCE, "A", "B", "C", "D", "E", "F");

        assertThat(story.node("A").written(put("v1")).owners()).isGreaterThanOrEqualTo(2);
        assertThat(story.node("F").written(put("v2")).owners()).isGreaterThanOrEqualTo(2);
        assertThat(story.node("B").values()).containsExactly("v2");
    }

    @Test
    void scarceFallbacksTakePutsIfOwnersAreAway() { // FAILURES 96, sloppy
        story.disk(DiskState.SCARCE, "A", "B", "C", "D", "E", "F");
        for (String node : new String[] {"C", "D", "E", "F"}) {
            story.node(node).cannotReach("A", "B");
        }

        WriteOutcome.Written written = story.node("F").written(put("v"));

        assertThat(written.owners() + written.hinted()).isGreaterThanOrEqualTo(2);
    }

    @Test
    void scarceFallbacksReplaceFullOwners() {
        story.disk(DiskState.FULL, "A", "B", "C");
        story.disk(DiskState.SCARCE, "D", "E", "F");

        WriteOutcome.Written written = story.node("A").written(put("v"));

        assertThat(written.owners()).isZero();
        assertThat(written.hinted()).isEqualTo(2);
    }

    @Test
    void putIsRefusedOnlyIfFewerThanWDisksHaveRoom() {
        story.disk(DiskState.FULL, "A", "B", "C", "D", "E", "F");
        assertThat(rejected("A")).isEqualTo(Why.DISK_FULL);
        assertThat(rejected("F")).isEqualTo(Why.DISK_FULL);
        story.disk(DiskState.OK, "E");
        assertThat(rejected("A")).isEqualTo(Why.DISK_FULL);

        story.disk(DiskState.SCARCE, "F");

        assertThat(story.node("A").written(put("v")).hinted()).isEqualTo(2);
        assertThat(story.node("A").stored().isAbsent()).isTrue();
    }

    @Test
    void putIsRefusedIfAllOwnersAreFullAndTheFallbacksHaveReachedTheirHintLimit() {
        Story five = withFallbacksAtTheirHintLimit();

        for (String name : List.of("A", "D")) {
            assertThat(((WriteOutcome.Rejected) five.node(name).write(put("v"))).why())
                    .isEqualTo(Why.DISK_FULL);
        }
    }

    @Test
    void putIsUnknownIfOneOwnerStoresItAndTheFallbacksHaveReachedTheirHintLimit() {
        Story five = withFallbacksAtTheirHintLimit();
        five.disk(DiskState.OK, "A");

        assertThat(five.node("A").write(put("v"))).isInstanceOf(WriteOutcome.Indeterminate.class);
        assertThat(five.node("A").stored().isAbsent()).isFalse();
    }

    private static Story withFallbacksAtTheirHintLimit() {
        Story five = Story.of(3, 2, 2, "A", "B", "C", "D", "E");
        five.disk(DiskState.FULL, "A", "B", "C");
        five.node("A").written(put("x".repeat(1 << 20)));
        return five;
    }

    @Test
    void unreachableNodesDoNotCountAsFull() {
        Story three = Story.of(3, 2, 2, "A", "B", "C");
        three.disk(DiskState.FULL, "A");
        three.node("A").cannotReach("B", "C");

        assertThat(((WriteOutcome.Rejected) three.node("A").write(put("v"))).why())
                .isEqualTo(Why.TOO_FEW_STORES);
    }

    @Test
    void putIsWorthARetryIfAFallbackWithRoomIsOutOfReach() { // FAILURES 177
        story.disk(DiskState.FULL, "A", "B", "C", "D");
        List.of("A", "B", "C", "D", "E").forEach(name -> story.node(name).isDisconnectedFrom("F"));
        story.node("F").isDisconnectedFrom("E");

        for (String name : List.of("A", "D", "E", "F")) {
            assertThat(rejected(name)).as(name).isEqualTo(Why.TOO_FEW_STORES);
        }
    }

    @Test
    void putIsWorthARetryIfOnlyTheFallbacksWithRoomCannotReachEachOther() {
        story.disk(DiskState.FULL, "A", "B", "C", "D");
        story.node("E").isDisconnectedFrom("F");
        story.node("F").isDisconnectedFrom("E");

        assertThat(rejected("A")).isEqualTo(Why.TOO_FEW_STORES);
    }

    @ParameterizedTest
    @EnumSource(StoreSettings.QuorumMode.class)
    void putIsWorthARetryIfAnOwnerWithRoomIsDown(StoreSettings.QuorumMode mode) {
        Story three = Story.of(mode, 3, 2, 2, "A", "B", "C");
        three.disk(DiskState.FULL, "A");
        three.node("A").cannotReach("C");
        three.node("B").cannotReach("C");

        assertThat(three.node("A").write(put("v"))).isEqualTo(new WriteOutcome.Rejected(Why.TOO_FEW_STORES, 1, 2));
        assertThat(three.node("B").write(put("v"))).isEqualTo(new WriteOutcome.Rejected(Why.TOO_FEW_STORES, 1, 2));
    }

    @Test
    void putIsWorthARetryIfAFullOwnerHasLostItsConnectionsToThoseWithRoom() {
        Story three = Story.of(3, 2, 2, "A", "B", "C");
        three.disk(DiskState.FULL, "A");
        three.node("A").isDisconnectedFrom("B", "C");

        assertThat(three.node("A").write(put("v"))).isEqualTo(new WriteOutcome.Rejected(Why.TOO_FEW_STORES, 0, 2));
    }

    @Test
    void putIsWorthARetryIfTheOwnerWithRoomComesIntoReachWhileTheFullOnesAreAsked() {
        Story three = Story.of(3, 1, 1, "A", "B", "C");
        three.disk(DiskState.FULL, "A", "B");
        three.node("A").isDisconnectedFrom("C");
        three.hold("A", "B");
        List<WriteOutcome> outcomes = three.node("A").start(put("v"));

        three.node("A").reaches("C");
        three.release();
        three.run();

        assertThat(outcomes).containsExactly(new WriteOutcome.Rejected(Why.TOO_FEW_STORES, 0, 1));
    }

    @Test
    void strictQuorumCountsTheRoomOfOwnersAlone() {
        Story strict = Story.of(StoreSettings.QuorumMode.STRICT, 3, 2, 2, "A", "B", "C", "D", "E");
        strict.disk(DiskState.FULL, "B", "C");

        assertThat(((WriteOutcome.Rejected) strict.node("A").write(put("v"))).why())
                .isEqualTo(Why.DISK_FULL);

        strict.disk(DiskState.SCARCE, "A", "B");

        assertThat(strict.node("A").written(put("v")).owners()).isEqualTo(2);
    }

    @Test
    void loneScarceNodeTakesPutsUntilItIsFull() {
        Story lone = Story.of(1, 1, 1, "A");
        lone.disk(DiskState.SCARCE, "A");
        assertThat(lone.node("A").written(put("v")).owners()).isEqualTo(1);

        lone.disk(DiskState.FULL, "A");

        assertThat(((WriteOutcome.Rejected) lone.node("A").write(put("w"))).why())
                .isEqualTo(Why.DISK_FULL);
        assertThat(lone.node("A").values()).containsExactly("v");
    }

    @Test
    void putReachesAFallbackWithRoomIfTheDisksOfOthersHaveJustFilledUp() {
        Story four = Story.of(1, 1, 1, "A", "B", "C", "D");
        four.node("A").disk(DiskState.FULL);
        four.node("B").disk(DiskState.FULL);
        four.node("C").disk(DiskState.SCARCE);
        four.node("D").disk(DiskState.FULL);

        assertThat(four.node("D").written(put("v")).hinted()).isEqualTo(1);
        assertThat(valuesOf(four.node("C").hint())).containsExactly("v");
    }

    @Test
    void putReachesTheLastFallbacksIfAllOtherDisksHaveJustFilledUp() {
        Story eight = Story.of(2, 1, 2, "A", "B", "C", "D", "E", "F", "G", "H");
        List.of("A", "B", "C", "D", "E", "F").forEach(name -> eight.node(name).disk(DiskState.FULL));

        assertThat(eight.node("A").written(put("v")).hinted()).isEqualTo(2);
        assertThat(valuesOf(eight.node("H").hint())).containsExactly("v");
    }

    @Test
    void hintsGoToFillingDisksLast() {
        for (String node : new String[] {"A", "D", "E", "F"}) {
            story.node(node).cannotReach("C");
        }
        story.disk(DiskState.FILLING, "D", "E");
        story.node("A").written(put("v1"));
        assertThat(valuesOf(story.node("F").hint())).containsExactly("v1");
        assertThat(story.node("D").hint().isAbsent()).isTrue();

        story.disk(DiskState.FILLING, "F");
        story.node("A").written(put("v2"));

        assertThat(valuesOf(story.node("D").hint())).containsExactly("v2");
    }

    /** The new owner keeps hints for full ones, which cannot take them. The owner that leaves lacks them. */
    @Test
    void newNodesRelieveFullOnes() {
        assertThat(isRelieved(3, 2, 2, "B")).isTrue();
        assertThat(isRelieved(3, 2, 2, "B", "C")).isTrue();
        assertThat(isRelieved(3, 2, 2, "A", "B", "C")).isTrue();
        assertThat(isRelieved(3, 1, 3, "C")).isTrue();
        assertThat(isRelieved(1, 1, 1, "A")).isTrue();
    }

    /** Moves the replica of the last owner, which is among the full ones, to the first fallback. */
    private static boolean isRelieved(int factor, int readQuorum, int writeQuorum, String... full) {
        Story story = Story.of(factor, readQuorum, writeQuorum, "A", "B", "C", "D", "E");
        List<String> owners = List.of("A", "B", "C").subList(0, factor);
        String last = owners.get(factor - 1);
        String next = factor == 1 ? "B" : "D";
        story.node("A").written(put("before"));
        story.disk(DiskState.FULL, full);
        story.node("A").written(put("more bytes than before"));
        List<String> all = List.of("A", "B", "C", "D", "E");

        all.forEach(name -> story.node(name).see(story.moving(2, 2, Phase.JOINT, owners, last, next)));
        story.pass(30_000);

        return story.node(next).isFilled();
    }

    /** The owner that leaves has one of the two copies, and the new owner's hint is the other one. */
    @Test
    void moveWaitsWhereItWouldCostACopy() {
        Story four = Story.of(3, 2, 2, "A", "B", "C", "D");
        four.disk(DiskState.FULL, "A", "B");
        four.node("C").written(put("v"));
        List.of("A", "B", "C", "D")
                .forEach(name -> four.node(name).see(four.moving(2, 2, Phase.JOINT, List.of("A", "B", "C"), "C", "D")));
        four.pass(600_000);
        assertThat(four.node("D").isFilled()).isFalse();

        four.disk(DiskState.OK, "A", "B");
        four.pass(30_000);

        assertThat(four.node("D").isFilled()).isTrue();
    }

    private Why rejected(String node) {
        return ((WriteOutcome.Rejected) story.node(node).write(put("v"))).why();
    }
}
