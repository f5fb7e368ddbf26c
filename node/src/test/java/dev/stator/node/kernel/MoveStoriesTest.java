package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.CausalContext;
import dev.stator.node.view.Liveness;
import dev.stator.ring.Placement.Phase;
import dev.stator.ring.RingState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What nodes do in the phases of a move (PROTOCOL §3). */
class MoveStoriesTest {
    private final Story story = Story.of(3, 2, 2, "1", "2", "X", "Y");

    @Test
    void notFoundOfTheJoiningOwnerCountsInTheReadNewPhase() {
        story.hold("1", "2"); // node 1 can only read from itself and Y
        story.hold("1", "X");

        see(Phase.JOINT, 2);
        assertThat(story.node("1").get()).isEqualTo(new ReadOutcome.QuorumNotMet(1, 2));

        see(Phase.READ_NEW, 3);
        assertThat(story.node("1").got().isAbsent()).isTrue();
    }

    @Test
    void oldOwnerAnswersReadsInTheJointPhase() {
        story.node("X").written(put("v"));
        see(Phase.JOINT, 2);
        story.hold("1", "2");

        assertThat(story.node("1").values()).containsExactly("v");
    }

    @Test
    void writeIsAcknowledgedOnceBothSetsHaveIt() {
        see(Phase.JOINT, 2);
        story.hold("1", "2");
        story.hold("1", "Y");
        var outcomes = story.node("1").start(put("v"));
        assertThat(outcomes).as("X is the only new owner with the write").isEmpty();

        story.release();

        assertThat(outcomes).hasSize(1);
        assertThat(story.node("Y").stored().values()).hasSize(1);
    }

    /** A second coordinator would make a second version, which may come back after the first one was replaced. */
    @Test
    void writeIsEndedByItsCoordinatorWhenReadsMoveAway() {
        see(Phase.JOINT, 2);
        List.of("1", "2", "Y").forEach(other -> story.hold("X", other));
        var outcomes = story.node("X").start(put("v", CausalContext.EMPTY));
        assertThat(outcomes).isEmpty();

        see(Phase.READ_NEW, 3);
        story.release();
        story.pass(1);

        assertThat(outcomes).singleElement().isInstanceOf(WriteOutcome.Written.class);
        for (String owner : List.of("1", "2", "X", "Y")) {
            assertThat(story.node(owner).stored().live()).as(owner).hasSize(1);
        }
    }

    @Test
    void writesDoNotWaitForARemovedOwner() {
        story.hold("1", "X");
        story.hold("2", "X");
        story.remove("X");
        see(Phase.JOINT, 2);

        var outcomes = story.node("1").start(put("v"));

        assertThat(story.node("1").sees("X")).isEqualTo(Liveness.DEAD);
        assertThat(outcomes).as("the write does not wait for X").hasSize(1);
    }

    /** Node X reads with its old ring while the others have moved on, and learns the new one between two answers. */
    @Test
    void readAsksTheOwnersOfOneRingAtATime() {
        CausalContext before = story.node("1").written(put("before")).context();
        see(Phase.JOINT, 2);
        story.pass(2_000);
        List<String> others = List.of("1", "2", "Y");
        others.forEach(name -> story.node(name).see(moving(Phase.READ_NEW, 3)));
        story.pass(500);
        RingState moved = story.ring(4, 4, others);
        others.forEach(name -> story.node(name).see(moved));
        story.hold("1", "2");
        story.node("1").written(put("v", before)); // nodes 1 and Y have it
        story.loseHeldAndRelease();

        story.hold("X", "1");
        var outcomes = story.node("X").startGet(Story.KEY);
        story.node("X").see(moved);
        story.pass(1_000);

        assertThat(outcomes)
                .singleElement()
                .isInstanceOfSatisfying(
                        ReadOutcome.Answer.class,
                        answer -> assertThat(Story.valuesOf(answer.state())).containsExactly("v"));
    }

    @Test
    void readThatBeginsAnewStillGoesAroundASilentOwner() {
        story.node("1").written(put("v"));
        story.hold("Y", "1");
        RingState next = story.ring(2, 2, List.of("2", "1", "X"));
        story.node("X").see(next);
        var outcomes = story.node("Y").startGet(Story.KEY);
        story.pass(300);
        assertThat(outcomes).as("X has a newer ring").isEmpty();

        List.of("1", "2", "Y").forEach(name -> story.node(name).see(next));
        story.pass(1_000);

        assertThat(outcomes).singleElement().isInstanceOf(ReadOutcome.Answer.class);
    }

    private RingState moving(Phase phase, int version) {
        return story.moving(version, version, phase, List.of("1", "2", "X"), "X", "Y");
    }

    private void see(Phase phase, int version) {
        RingState ring = moving(phase, version);
        List.of("1", "2", "X", "Y").forEach(name -> story.node(name).see(ring));
    }
}
