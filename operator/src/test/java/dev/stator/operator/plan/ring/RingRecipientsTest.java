package dev.stator.operator.plan.ring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.plan.Scene;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RingRecipientsTest {
    @Test
    void allNodesWithoutARingAndAFewOthersAreRecipients() {
        Scene scene = Scene.serving();
        for (int ordinal = 3; ordinal < 20; ordinal++) {
            scene.report(ordinal, ordinal < 10 ? Optional.empty() : Optional.of(scene.ring()));
        }

        assertThat(RingRecipients.of(scene.seen(), scene.seen().reports().keySet()))
                .hasSize(10)
                .contains(Scene.node(3), Scene.node(9));
    }

    @Test
    void nodesThatDoNotAnswerAreLeftOut() {
        Scene scene = Scene.serving().silent(1);

        assertThat(RingRecipients.of(scene.seen(), scene.ring())).containsExactly(Scene.node(0), Scene.node(2));
    }
}
