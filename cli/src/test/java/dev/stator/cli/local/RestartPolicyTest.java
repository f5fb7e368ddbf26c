package dev.stator.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RestartPolicyTest {
    private static final Duration YOUNG = Duration.ofMillis(500);
    private static final Duration OLD = Duration.ofMinutes(1);

    @Test
    void nodeIsAlwaysStartedAgainWithinTwoSeconds() {
        int early = 0;
        Duration last = Duration.ZERO;
        for (int deaths = 1; deaths <= 100; deaths++) {
            early = Supervisor.earlyDeaths(early, YOUNG);
            Duration pause = Supervisor.restartPause(early);

            assertThat(pause).isPositive().isLessThan(Duration.ofSeconds(2)).isGreaterThanOrEqualTo(last);
            last = pause;
        }
    }

    @Test
    void nodeThatRanLongIsRestartedSoon() {
        int early = Supervisor.earlyDeaths(20, OLD);

        assertThat(Supervisor.restartPause(early))
                .isEqualTo(Supervisor.restartPause(1))
                .isLessThan(Supervisor.restartPause(20));
    }
}
