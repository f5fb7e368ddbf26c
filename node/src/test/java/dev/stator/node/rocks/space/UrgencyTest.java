package dev.stator.node.rocks.space;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.port.BackgroundBudget;
import dev.stator.node.port.ManualTime;
import dev.stator.node.system.AdaptiveBudget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UrgencyTest {
    @ParameterizedTest
    @CsvSource(useHeadersInDisplayName = true, textBlock = """
            urgency,  requests, slow, rested, yields
            CAN_WAIT,        0,    0,      0, false
            CAN_WAIT,      100,    0,    899, true
            CAN_WAIT,      100,    0,    900, false
            CAN_WAIT,      100,  100,   9000, true
            NOT_DUE,       100,    0,    899, true
            URGENT,        100,  100,      0, false
            """)
    void onlyUrgentCollectionRunsWithoutRestBesideUsers(
            Urgency urgency, int requests, int slow, long restedNanos, boolean yields) {
        ManualTime time = new ManualTime();
        BackgroundBudget users = new AdaptiveBudget(time, 1, 50);
        time.passMillis(1_000);
        if (requests > 0) {
            users.observed(requests, slow, 0);
        }

        assertThat(urgency.yieldsTo(users, 100, restedNanos)).isEqualTo(yields);
    }

    @Test
    void fewFastRequestsDuringAnOverloadStartNoCollection() {
        ManualTime time = new ManualTime();
        BackgroundBudget users = new AdaptiveBudget(time, 1, 50);
        time.passMillis(250);
        users.observed(5, 5, 5);
        time.passMillis(250);
        users.observed(5, 0, 0);

        assertThat(Urgency.CAN_WAIT.yieldsTo(users, 0, 0)).isTrue();
        assertThat(Urgency.URGENT.yieldsTo(users, 0, 0)).isFalse();
    }
}
