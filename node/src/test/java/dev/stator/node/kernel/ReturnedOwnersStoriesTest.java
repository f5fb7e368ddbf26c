package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.delete;
import static dev.stator.node.kernel.Story.put;
import static dev.stator.node.kernel.Story.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.WriteOutcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The owners a and b return, and only the owner c and a hint at d have a write (PROTOCOL rule 48). */
class ReturnedOwnersStoriesTest {
    private final Story story = Story.of(3, 2, 2, "a", "b", "c", "d");

    @Test
    void deleteAtAReturnedOwnerDeletes() {
        writeWithoutTwoOwners();

        story.node("a").written(delete("first"));

        assertThat(valuesOf(story.node("c").stored())).isEmpty();
    }

    @Test
    void putAtAReturnedOwnerLeavesNoSibling() {
        writeWithoutTwoOwners();

        story.node("a").written(put("tea"));

        assertThat(valuesOf(story.node("c").stored())).containsExactly("tea");
    }

    @Test
    void deleteWaitsForTheOwnerThatHasTheWrite() {
        writeWithoutTwoOwners();
        story.hold("c", "a");

        List<WriteOutcome> outcomes = story.node("a").start(delete("first"));
        story.pass(1_000);
        story.release();

        assertThat(outcomes).singleElement().isInstanceOf(WriteOutcome.Written.class);
        assertThat(valuesOf(story.node("c").stored())).isEmpty();
    }

    @Test
    void putIsAcknowledgedIfThatOwnerStaysSilent() {
        writeWithoutTwoOwners();
        story.hold("c", "a");

        assertThat(story.node("a").write(put("tea"))).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    void writeWaitsForNoFurtherOwnerOnceThePartitionIsCompared() {
        writeWithoutTwoOwners();
        story.pass(5_000);
        story.hold("c", "a");

        assertThat(story.node("a").start(delete("first"))).singleElement().isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    void writeDoesNotWaitForAnOwnerThatWasTheOnlyDeadNode() {
        story.compareTrees();
        story.pass(10_000);
        story.node("a").cannotReach("c");
        story.node("a").reaches("c");
        story.hold("c", "a");

        assertThat(story.node("a").start(put("tea"))).singleElement().isInstanceOf(WriteOutcome.Written.class);
    }

    private void writeWithoutTwoOwners() {
        story.compareTrees();
        story.pass(10_000);
        for (String away : List.of("a", "b")) {
            story.node(away).cannotReach("c", "d");
            for (String other : List.of("c", "d")) {
                story.node(other).cannotReach(away);
                story.hold(other, away);
            }
        }
        assertThat(story.node("c").written(put("milk")).hinted()).isEqualTo(1);
        story.loseHeldAndRelease();
        story.node("a").reaches("c", "d");
    }
}
