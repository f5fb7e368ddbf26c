package dev.stator.node.message;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** When a session is refused, and what both ends learn of later generations (PROTOCOL §4). */
class SessionGenerationsTest {
    private static final Generation NONE = Generation.UNKNOWN;
    private static final Generation EARLIER = new Generation(4, 9);
    private static final Generation LATER = new Generation(5, 1);
    private static final Generation SAME_COUNTER = new Generation(5, -1); // unsigned: the larger random bits

    @Test
    void earlierGenerationIsRefusedWithTheLaterOne() {
        assertThat(refusal(NONE, NONE)).isEqualTo("no");
        assertThat(refusal(EARLIER, NONE)).as("no life is known").isEqualTo("no");
        assertThat(refusal(EARLIER, EARLIER)).isEqualTo("no");
        assertThat(refusal(LATER, EARLIER)).as("the later life is unknown").isEqualTo("no");
        assertThat(refusal(EARLIER, LATER)).isEqualTo("for 5.1");
    }

    @Test
    void largerRandomBitsMakeTheLaterGeneration() {
        assertThat(refusal(LATER, SAME_COUNTER)).isEqualTo("for 5.ffffffffffffffff");
        assertThat(refusal(SAME_COUNTER, LATER)).isEqualTo("no");
    }

    @Test
    void nodeWithoutAClaimedGenerationIsNotRefused() { // it is still asking its peers, or is quarantined (PROTOCOL rule
        // 20)
        assertThat(refusal(NONE, LATER)).isEqualTo("no");
        assertThat(news(NONE, LATER)).isEqualTo("none");
    }

    @Test
    void eachEndHearsOfItsOwnLaterGeneration() {
        assertThat(news(EARLIER, LATER)).isEqualTo("5.1");
        assertThat(news(LATER, SAME_COUNTER)).isEqualTo("5.ffffffffffffffff");
        assertThat(news(LATER, EARLIER)).isEqualTo("none");
        assertThat(news(LATER, LATER)).isEqualTo("none");
        assertThat(news(LATER, NONE)).isEqualTo("none");
    }

    @Test
    void refusedEndHearsTheLaterGenerationToo() {
        SessionGenerations knows = new SessionGenerations(LATER, LATER);
        SessionGenerations isOver = new SessionGenerations(EARLIER, NONE);

        assertThat(knows.refusal(isOver)).isEqualTo(isOver.news(knows)).contains(LATER);
        assertThat(isOver.refusal(knows)).isEmpty();
        assertThat(knows.news(isOver)).isEmpty();
    }

    private static String refusal(Generation theirs, Generation known) {
        return new SessionGenerations(new Generation(1, 1), known)
                .refusal(new SessionGenerations(theirs, NONE))
                .map(later -> "for " + later)
                .orElse("no");
    }

    private static String news(Generation own, Generation known) {
        return new SessionGenerations(own, NONE)
                .news(new SessionGenerations(new Generation(1, 1), known))
                .map(Generation::toString)
                .orElse("none");
    }
}
