package dev.stator.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.Message;
import dev.stator.node.message.Request;
import org.junit.jupiter.api.Test;

final class RequestAgeTest {
    @Test
    void onlyTheDeadlineShrinksByTheAge() {
        for (long seed = 0; seed < 100; seed++) {
            for (Message message : new RandomMessages(seed).oneOfEach()) {
                Message later = RequestAge.after(7, message);

                if (message instanceof Request request && request.timeoutMillis() > 7) {
                    assertThat(later).extracting("timeoutMillis").isEqualTo(request.timeoutMillis() - 7);
                    assertThat(later)
                            .usingRecursiveComparison()
                            .ignoringFields("timeoutMillis", "startByMillis", "waitedMillis")
                            .isEqualTo(message);
                } else if (message instanceof Request) {
                    assertThat(later).isNull();
                } else {
                    assertThat(later).isSameAs(message);
                }
            }
        }
    }

    @Test
    void startByShrinksToZeroAtLeast() {
        Request.Forward forward = (Request.Forward) new RandomMessages(1)
                .oneOfEach().stream()
                        .filter(Request.Forward.class::isInstance)
                        .findFirst()
                        .orElseThrow();
        Request.Forward timed = new Request.Forward(
                forward.id(), forward.epoch(), 500, 100, forward.askFirst(), forward.last(), false, forward.write());

        assertThat(RequestAge.after(30, timed)).extracting("startByMillis").isEqualTo(70);
        assertThat(RequestAge.after(30, timed)).extracting("waitedMillis").isEqualTo(30);
        assertThat(RequestAge.after(200, timed)).extracting("startByMillis").isEqualTo(0);
        assertThat(RequestAge.after(500, timed)).isNull();
    }

    @Test
    void messageWithoutAgeIsUnchanged() {
        for (Message message : new RandomMessages(1).oneOfEach()) {
            assertThat(RequestAge.after(0, message)).isSameAs(message);
        }
    }
}
