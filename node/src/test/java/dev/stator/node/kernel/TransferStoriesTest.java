package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.Condition;
import dev.stator.node.message.Reply;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Table;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.Spelled;
import dev.stator.ring.Key;
import dev.stator.ring.Member;
import dev.stator.ring.Placement.Phase;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replica moves from X to Y while users write (PROTOCOL §3). */
class TransferStoriesTest {
    private static final List<String> OLD = List.of("1", "2", "X");
    private static final List<String> NEW = List.of("1", "2", "Y");
    private static final List<String> ALL = List.of("1", "2", "X", "Y");

    private final Story story = Story.of(3, 2, 2, "1", "2", "X", "Y");

    private void see(Phase phase, long epoch, String... names) {
        for (String name : names) {
            story.node(name).see(story.moving(epoch, (int) epoch, phase, OLD, "X", "Y"));
        }
    }

    private void see(Phase phase, long epoch) {
        see(phase, epoch, "1", "2", "X", "Y");
    }

    private void end(long epoch, List<String> owners) {
        ALL.forEach(name -> story.node(name).see(story.ring(epoch, (int) epoch, owners)));
        story.run();
    }

    private void move() {
        see(Phase.JOINT, 2);
        story.pass(2_000);
        assertThat(story.node("Y").isFilled()).isTrue();
        see(Phase.READ_NEW, 3);
        story.pass(1_000);
        end(4, NEW);
    }

    @Test
    void joiningOwnerCopiesAllRecords() {
        story.node("X").written(put("v"));
        story.pass(1_000);

        move();

        assertThat(story.node("Y").stored()).isEqualTo(story.node("X").stored());
        story.hold("1", "2");
        assertThat(story.node("2").values()).containsExactly("v");
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 7"})
    void joiningOwnerMergesALargePageInSmallStepsBesideUsers(boolean hasClients, int recordsOfFirstStep) {
        List<Key> keys = IntStream.range(0, 7).mapToObj(n -> Key.of("key-" + n)).toList();
        byte[] value = new byte[128 << 10];
        for (Key key : keys) {
            story.node("X").written(Spelled.write(key, "text/plain", value, "id", Optional.empty(), Condition.NONE));
        }
        Story.Node joining = story.node("Y");
        Predicate<Key> isCopied =
                key -> joining.disk.record(Table.RECORDS, key).state().valueBytes() > 0;
        story.hold(Reply.Page.class);
        see(Phase.JOINT, 2);
        story.pass(2_000);
        if (hasClients) {
            joining.startGet(Story.KEY);
        }

        story.release();
        assertThat(keys).filteredOn(isCopied).hasSize(recordsOfFirstStep);

        story.pass(2_000);
        assertThat(keys).allMatch(isCopied);
        assertThat(joining.isFilled()).isTrue();
    }

    @Test
    void copyWaitsUntilTheOldOwnerHasSettledTheMove() {
        story.node("X").holdDisk();
        story.node("2").holdDisk();
        var outcomes = story.node("1").start(put("v")); // waits in the queue of X's disk

        see(Phase.JOINT, 2, "X", "Y");
        story.pass(2_000);
        assertThat(story.node("X").settled).isLessThan(2);
        assertThat(story.node("Y").isFilled()).isFalse();

        story.node("X").releaseDisk();
        see(Phase.JOINT, 2, "1", "2");
        story.pass(2_000);
        assertThat(outcomes).hasSize(1);
        assertThat(story.node("Y").isFilled()).isTrue();
        assertThat(story.node("Y").stored().values()).hasSize(1);
    }

    @Test
    void oldOwnerRefusesAWriteWhoseRecordWasReadTooLate() {
        story.node("X").readsWait = true;
        story.hold("1", "Y"); // or Y would tell 1 about the move
        story.node("2").holdDisk();
        var outcomes = story.node("1").start(put("v", CausalContext.EMPTY)); // X has accepted it, and reads its record

        see(Phase.JOINT, 2, "X", "Y");
        story.pass(100);
        assertThat(story.node("Y").isFilled()).as("X had nothing to copy").isTrue();
        story.node("X").releaseDisk();
        assertThat(outcomes).as("Y does not have the write").isEmpty();

        story.release();
        see(Phase.JOINT, 2, "1", "2");
        story.pass(2_000);
        assertThat(outcomes).hasSize(1).allMatch(outcome -> outcome instanceof WriteOutcome.Written);
        assertThat(story.node("Y").stored().values()).hasSize(1);
    }

    @Test
    void putDuringTheBeginningOfAMoveReachesTheJoiningOwner() {
        story.hold("1", "X");
        var outcomes = story.node("X").start(put("v")); // asks 1, whose answer waits
        see(Phase.JOINT, 2, "X", "Y");
        story.pass(300);
        story.node("2").holdDisk();

        story.release();
        see(Phase.JOINT, 2, "1", "2");
        story.pass(2_000);

        assertThat(outcomes).hasSize(1).allMatch(outcome -> outcome instanceof WriteOutcome.Written);
        assertThat(story.node("Y").stored().values()).hasSize(1);
    }

    @Test
    void putAtTheOldOwnerSucceedsThoughThePhaseChanges() {
        see(Phase.JOINT, 2);
        story.pass(2_000);
        story.hold("X", "1");
        story.hold("X", "2");
        story.hold("X", "Y");
        var outcomes = story.node("X").start(put("v"));
        story.pass(50);
        see(Phase.READ_NEW, 3);

        story.release();
        story.pass(2_000);

        assertThat(outcomes).hasSize(1).allMatch(outcome -> outcome instanceof WriteOutcome.Written);
    }

    @Test
    void lateRetryIsRecognisedAfterAMove() {
        story.hold("1", "2");
        story.node("1").write(put("u"));
        story.node("1").write(put("y", CausalContext.of(story.node("1").stored())));
        CausalContext seen = CausalContext.of(story.node("1").got());
        story.loseHeldAndRelease();
        see(Phase.JOINT, 2);
        story.node("2").write(put("z", seen)); // Y has z, and does not know u from there

        story.pass(2_000);
        assertThat(story.node("Y").isFilled()).isTrue();
        see(Phase.READ_NEW, 3);
        story.pass(1_000);
        end(4, NEW);
        story.node("2").isDisconnectedFrom("1"); // so it asks Y
        story.node("2").write(put("u")); // the first client's retry
        story.node("2").reaches("1");
        story.pass(60_000);

        assertThat(story.node("1").values()).containsExactly("z");
    }

    @Test
    void oldTombstoneMovesToo() {
        story.shorten(new Lifetimes(3_600_000, 3_600_000, 1_000, 24));
        story.node("1").written(put("v"));
        story.hold("1", "2");
        story.hold("X", "2");
        story.node("1").write(Story.delete("d", CausalContext.of(story.node("1").stored())));
        story.loseHeld();
        story.pass(7_200_000);
        story.release();

        move();

        story.hold("1", "2");
        assertThat(story.node("2").values()).isEmpty();
    }

    @Test
    void joiningOwnerDropsItsOlderDataFirst() {
        story.node("X").written(put("v"));
        move();
        story.node("1")
                .written(Story.delete("d", CausalContext.of(story.node("1").stored())));
        story.pass(1_000);
        assertThat(story.node("X").stored().values()).as("X keeps old data").hasSize(1);

        List.of("1", "2", "Y").forEach(name -> story.node(name).see(story.moving(5, 5, Phase.JOINT, NEW, "Y", "X")));
        story.hold(Reply.Page.class);
        story.node("X").see(story.moving(5, 5, Phase.JOINT, NEW, "Y", "X"));
        story.pass(100);

        assertThat(story.node("X").stored().isAbsent()).isTrue();
    }

    @Test
    void copyContinuesAfterACrashOfBothOwners() {
        story.node("X").written(put("v"));
        story.hold(Reply.Page.class);
        see(Phase.JOINT, 2);
        story.pass(100);
        story.loseHeld();
        story.node("Y").restart();
        story.node("X").restart();
        story.release();

        story.pass(30_000);

        assertThat(story.node("Y").isFilled()).isTrue();
        assertThat(story.node("Y").stored().values()).hasSize(1);
        story.node("Y").restart();
        story.run();
        assertThat(story.node("Y").isFilled()).as("the stored state of Y").isTrue();
    }

    @Test
    void damagedRecordIsRepairedBeforeItIsCopied() {
        story.node("X").written(put("v"));
        story.pass(1_000);
        story.node("X").damaged.add(Story.KEY);
        story.hold("1", "X");
        story.hold("2", "X");
        see(Phase.JOINT, 2);
        story.pass(5_000);
        assertThat(story.node("Y").isFilled()).isFalse();

        story.release();
        story.pass(20_000);

        assertThat(story.node("Y").isFilled()).isTrue();
        assertThat(story.node("Y").stored().values()).hasSize(1);
    }

    @Test
    void remainingOwnersReplaceARemovedSource() {
        story.hold("1", "2");
        story.node("1").written(put("v")); // 1 and X have it
        story.loseHeldAndRelease();
        story.remove("X");

        see(Phase.JOINT, 2);
        story.pass(2_000);

        assertThat(story.node("Y").isFilled()).isTrue();
        assertThat(story.node("Y").stored().values()).hasSize(1);
    }

    @Test
    void copyGoesOnAfterADamagedPageOfASourceThatIsUnreachableByThen() {
        story.node("1").written(put("v"));
        story.remove("X");
        List<Reply.KeyRecord> damaged = List.of(new Reply.KeyRecord(
                Story.KEY, DamagedOnTheWayTest.damaged(story.node("1").stored())));
        story.onTheWay(
                message -> message instanceof Reply.Page page ? new Reply.Page(page.id(), damaged, true) : message);
        story.hold(Reply.Page.class);
        see(Phase.JOINT, 2);
        story.pass(1_000);
        story.onTheWay(message -> message);
        story.node("Y").cannotReach("1");

        story.release();
        story.node("Y").reaches("1");
        story.pass(5_000);

        assertThat(story.node("Y").isFilled()).isTrue();
        assertThat(story.node("Y").stored().values()).hasSize(1);
    }

    @Test
    void joiningOwnerStartsWithItsHintsIfAllOldOwnersAreForcedOut() {
        story.node("1").cannotReach("2", "X");
        story.node("Y").cannotReach("2", "X");
        story.node("1").written(put("v")); // 1 has it, and Y keeps a hint
        assertThat(story.node("Y").hint().isAbsent()).isFalse();
        story.remove("1", "2", "X");

        see(Phase.JOINT, 2, "Y");
        story.pass(5_000);

        assertThat(story.node("Y").isFilled()).isTrue();
        assertThat(story.node("Y").stored().values()).hasSize(1);
    }

    @Test
    void joiningOwnerIsNotFilledWhileAWriteRestsOnItsHint() {
        story.node("1").cannotReach("2", "X");
        story.node("Y").cannotReach("1", "2");
        story.node("1").written(put("v")); // 1 has it, and Y keeps a hint

        see(Phase.JOINT, 2);
        story.pass(30_000);
        assertThat(story.node("Y").isFilled())
                .as("Y has heard of no other owner's copy")
                .isFalse();

        story.node("Y").reaches("1");
        story.pass(30_000);
        assertThat(story.node("Y").isFilled()).isTrue();
    }

    @Test
    void abortedMoveLeavesNoData() {
        story.node("X").written(put("v"));
        see(Phase.JOINT, 2);
        story.pass(2_000);

        end(3, OLD);
        story.pass(3_000);

        assertThat(story.node("Y").stored().isAbsent()).isTrue();
        assertThat(story.node("X").stored().values()).hasSize(1);
    }

    @Test
    void oldOwnerDropsItsDataAfterADay() {
        story.node("X").written(put("v"));
        move();
        story.pass(3_600_000);
        assertThat(story.node("X").stored().isAbsent()).isFalse();

        story.pass(24 * 3_600_000);

        assertThat(story.node("X").stored().isAbsent()).isTrue();
    }

    @Test
    void leavingOwnerDropsItsDataAtOnceAndTakesNoHints() {
        story.node("X").written(put("v"));
        story.are(Member.State.LEAVING, "X");
        move();
        story.pass(3_000);
        assertThat(story.node("X").stored().isAbsent()).isTrue();
        assertThat(story.node("X").isSealed()).isTrue();

        assertThatXTakesNoHint("w");

        story.release();
        story.are(Member.State.LEFT, "X");
        story.node("X").see(story.ring(5, 4, NEW)); // 1 has not heard of it
        assertThatXTakesNoHint("x");
    }

    private void assertThatXTakesNoHint(String value) {
        story.node("1").cannotReach("2", "Y");
        story.hold("1", "2");
        story.hold("1", "Y");
        assertThat(story.node("1").write(put(value))).isNotInstanceOf(WriteOutcome.Written.class);
        assertThat(story.node("X").hint().isAbsent()).isTrue();
    }

    @Test
    void putsSucceedWhenTheFallbackBecomesTheJoiningOwner() {
        story.node("1").cannotReach("2", "X");
        story.node("Y").cannotReach("2", "X");
        story.hold("1", "2");
        story.hold("1", "X");
        assertThat(story.node("1").write(put("a"))).isInstanceOf(WriteOutcome.Written.class);

        see(Phase.JOINT, 2);

        assertThat(story.node("1").write(put("b"))).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    void anyTwoNodesAreEnoughForAPutDuringAMove() {
        for (String one : ALL) {
            for (String other : ALL) {
                if (one.compareTo(other) < 0) {
                    putWithTwoStores(one, other);
                }
            }
        }
    }

    private static void putWithTwoStores(String one, String other) {
        for (Phase phase : List.of(Phase.JOINT, Phase.READ_NEW)) {
            TransferStoriesTest test = new TransferStoriesTest();
            test.see(Phase.JOINT, 2);
            test.story.pass(2_000);
            test.see(phase, 3);
            for (String near : List.of(one, other)) {
                for (String far : ALL) {
                    if (!far.equals(one) && !far.equals(other)) {
                        test.story.node(near).cannotReach(far);
                        test.story.hold(near, far);
                    }
                }
            }
            for (String at : List.of(one, other)) {
                assertThat(test.story.node(at).write(put("v" + at)))
                        .as(phase + ": " + one + " and " + other + " are connected; put at " + at)
                        .isInstanceOf(WriteOutcome.Written.class);
            }
        }
    }
}
