package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.delete;
import static dev.stator.node.kernel.Story.on;
import static dev.stator.node.kernel.Story.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.Condition;
import dev.stator.node.message.Request;
import dev.stator.node.message.WriteOutcome;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A write is decided without the owners' answers only where that keeps it writable (PROTOCOL rule 44). */
class SilentOwnersStoriesTest {
    @ParameterizedTest
    @EnumSource(StoreSettings.QuorumMode.class)
    void deleteAtAStaleOwnerWaitsForTheOnlyNodesThatCanAcknowledgeIt(StoreSettings.QuorumMode mode) {
        Story story = staleAtA(Story.of(mode, 3, 2, 2, "a", "b", "c"));
        silence(story, "b", "c");

        List<WriteOutcome> outcomes = story.node("a").start(delete("first"));
        story.pass(4_500);
        story.release();

        assertThat(outcomes).singleElement().isInstanceOf(WriteOutcome.Written.class);
        assertThat(story.node("b").values()).isEmpty();
    }

    @Test
    void putWaitsForTheOwnersWhileTheFallbackIsSilentToo() {
        Story story = staleAtA(Story.of(3, 2, 2, "a", "b", "c", "d"));
        silence(story, "b", "c", "d");

        List<WriteOutcome> outcomes = story.node("a").start(put("tea"));
        story.pass(3_000);
        story.loseHeldAndRelease();
        story.pass(1_000);

        assertThat(outcomes).singleElement().isInstanceOf(WriteOutcome.Written.class);
        assertThat(story.node("b").values()).containsExactly("tea");
    }

    @Test
    void putIsAcknowledgedByAFallbackThatAnswers() {
        Story story = staleAtA(Story.of(3, 2, 2, "a", "b", "c", "d"));
        silence(story, "b", "c");

        WriteOutcome.Written written = story.node("a").written(put("tea"));

        assertThat(written.owners()).isEqualTo(1);
        assertThat(written.hinted()).isEqualTo(1);
    }

    @Test
    void writeThatNoOwnerAnswersIsRefusedAndNotApplied() {
        Story story = staleAtA(Story.of(StoreSettings.QuorumMode.STRICT, 3, 2, 2, "a", "b", "c", "d"));
        silence(story, "b", "c");

        WriteOutcome outcome = story.node("a").write(delete("first"));
        story.release();

        assertThat(outcome).isEqualTo(new WriteOutcome.Rejected(WriteOutcome.Why.TOO_FEW_STORES, 1, 2));
        assertThat(story.node("a").values()).containsExactly("milk");
    }

    @Test
    void forwardedDeleteWaitsForTheOwnersBeyondItsFirstTurn() {
        Story story = staleAtA(Story.of(StoreSettings.QuorumMode.STRICT, 3, 2, 2, "a", "b", "c", "d"));
        silence(story, "b", "c");
        story.hold("d", "b");
        story.hold("d", "c");

        List<WriteOutcome> outcomes = story.node("d").start(delete("first"));
        story.pass(3_500);
        story.release();
        story.pass(1_000);

        assertThat(outcomes).singleElement().isInstanceOf(WriteOutcome.Written.class);
        assertThat(story.node("b").values()).isEmpty();
    }

    @Test
    void forwardedDeleteGivesSilentOwnersAsMuchTimeAsAnyOtherBeforeHintsAcknowledgeIt() {
        Story story = staleAtA(Story.of(3, 2, 2, "a", "b", "c", "d"));
        silence(story, "b", "c");

        List<WriteOutcome> outcomes = story.node("d").start(delete("first"));
        story.pass(2_000);
        story.release();

        assertThat(outcomes).singleElement().isInstanceOf(WriteOutcome.Written.class);
        assertThat(story.node("b").values()).isEmpty();
    }

    @Test
    void forwardedPutIsAcknowledgedByHintsWhileTwoOwnersStaySilent() {
        Story story = staleAtA(Story.of(3, 2, 2, "a", "b", "c", "d"));
        silence(story, "b", "c");
        story.hold("d", "b");
        story.hold("d", "c");

        assertThat(story.node("d").written(put("tea")).hinted()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void forwardedPutIsAcknowledgedThoughItsFirstOwnerHangs(boolean isSecondOwnerStopped) {
        Story story = Story.of(3, 2, 2, "a", "b", "c", "d");
        for (String living : List.of("c", "d")) {
            story.hold(living, "a");
            story.hold(living, "b");
            story.node(living).cannotReach(isSecondOwnerStopped ? new String[] {"b"} : new String[0]);
        }

        List<WriteOutcome> outcomes = story.node("d").start(put("tea"));
        story.pass(2_000);
        story.node("c").cannotReach("a", "b");
        story.node("d").cannotReach("a", "b");
        story.pass(2_000);

        assertThat(outcomes).singleElement().isInstanceOf(WriteOutcome.Written.class);
        assertThat(Story.valuesOf(story.node("c").stored())).containsExactly("tea");
    }

    @Test
    void conditionWithAReadQuorumOfOneWaitsForAnOwnerThatMustAcknowledgeTheWrite() {
        Story story = staleAtA(Story.of(3, 1, 2, "a", "b", "c"));
        silence(story, "b", "c");

        List<WriteOutcome> outcomes =
                story.node("a").start(on(new Condition(Condition.Test.NONE_MATCH, List.of()), put("tea")));
        story.pass(4_000);
        story.release();

        assertThat(outcomes).containsExactly(new WriteOutcome.ConditionFailed());
    }

    @Test
    void putThatOneOwnerAcknowledgesDoesNotNeedTheOthers() {
        Story story = Story.of(StoreSettings.QuorumMode.STRICT, 3, 1, 1, "a", "b", "c");
        silence(story, "b", "c");

        assertThat(story.node("a").write(put("tea"))).isInstanceOf(WriteOutcome.Written.class);
    }

    /** The owners b and c have a value that a has missed. No hint has it. */
    private static Story staleAtA(Story story) {
        story.hold("b", "a");
        story.hold(Request.Hint.class);
        story.node("b").written(put("milk"));
        story.loseHeldAndRelease();
        assertThat(story.node("a").stored().isAbsent()).isTrue();
        return story;
    }

    private static void silence(Story story, String... nodes) {
        for (String node : nodes) {
            story.hold("a", node);
        }
    }
}
