package dev.stator.node.system;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedBudgetTest {
    @ParameterizedTest(name = "{1} more, of {0} held {2} own, of 100: {3}")
    @CsvSource({
        "0, 100, 0, true",
        "0, 500, 0, true", // the only holder
        "60, 500, 60, true", // still the only holder
        "60, 40, 0, true",
        "60, 41, 0, false",
        "60, 41, 59, false",
    })
    void budgetLimitsAllHoldersTogetherButNotASingleOne(long held, long more, long own, boolean isTaken) {
        SharedBudget budget = new SharedBudget(100);
        budget.take(held, 0);

        assertThat(budget.take(more, own)).isEqualTo(isTaken);

        budget.give(isTaken ? held + more : held);
        assertThat(budget.take(100, 0)).isTrue();
        assertThat(budget.take(1, 0)).isFalse();
    }
}
