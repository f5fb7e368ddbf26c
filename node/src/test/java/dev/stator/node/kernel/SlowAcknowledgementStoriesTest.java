package dev.stator.node.kernel;

import static dev.stator.node.kernel.Story.delete;
import static dev.stator.node.kernel.Story.put;
import static dev.stator.node.kernel.Story.touch;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.Request;
import dev.stator.node.message.WriteOutcome;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An answer counts until the deadline, also if its request has been sent again (PROTOCOL rule 9, FAILURES 179). */
class SlowAcknowledgementStoriesTest {
    /** A, B and C own the key. */
    private static final String[] NODES = {"A", "B", "C", "D", "E"};

    private final Story story = Story.of(3, 2, 2, NODES);

    @ParameterizedTest
    @CsvSource({"A,500", "A,2500", "A,4500", "D,500", "D,2500", "D,4500"})
    void writesAreAcknowledgedWhileAllDisksAreSlow(String node, int fsyncMillis) {
        slowDownFsyncs(fsyncMillis);

        assertThat(story.node(node).write(put("milk"))).isInstanceOf(WriteOutcome.Written.class);
        assertThat(story.node(node).write(touch(3_600_000))).isInstanceOf(WriteOutcome.Written.class);
        assertThat(story.node(node).values()).containsExactly("milk");
        assertThat(story.node(node).write(delete("id"))).isInstanceOf(WriteOutcome.Written.class);
        assertThat(story.node(node).values()).isEmpty();
    }

    @Test
    void slowFallbacksCountAndDeliverTheirHintsToSlowOwners() {
        slowDownFsyncs(1_500);
        story.hold("A", "B");
        story.hold("A", "C");
        story.node("A").cannotReach("B", "C");

        assertThat(story.node("A").write(put("milk"))).isInstanceOf(WriteOutcome.Written.class);

        story.pass(60_000);
        assertThat(Story.valuesOf(story.node("B").stored())).containsExactly("milk");
        assertThat(story.node("D").hint().isAbsent()).isTrue();
    }

    @Test
    void readsOfSlowDisksCount() {
        story.node("A").written(put("milk"));
        for (String name : NODES) {
            story.node(name).readMillis = 600;
        }

        assertThat(story.node("A").write(put("tea"))).isInstanceOf(WriteOutcome.Written.class);
        assertThat(story.node("D").values()).containsExactly("tea");
    }

    @Test
    void ownerThatAnswersSeveralRequestsCountsOnce() {
        Story all = Story.of(3, 1, 3, "A", "B", "C");
        all.node("B").fsyncMillis = 1_500;
        all.node("C").holdDisk();

        assertThat(all.node("A").write(put("milk"))).isInstanceOf(WriteOutcome.Indeterminate.class);
    }

    @Test
    void largeValueIsSentAgainLaterThanASmallOne() {
        Story three = Story.of(3, 2, 2, "A", "B", "C");
        AtomicInteger sent = new AtomicInteger();
        three.onTheWay(message -> {
            sent.addAndGet(message instanceof Request.Write ? 1 : 0);
            return message;
        });
        three.hold(Request.Write.class);

        List<WriteOutcome> outcomes = three.node("A").start(put("x".repeat(15 << 20), "large"));
        three.pass(1_500);
        assertThat(sent).hasValue(2);

        three.loseHeldAndRelease();
        three.pass(1_000);
        assertThat(outcomes).singleElement().isInstanceOf(WriteOutcome.Written.class);
    }

    private void slowDownFsyncs(int millis) {
        for (String name : NODES) {
            story.node(name).fsyncMillis = millis;
        }
    }
}
