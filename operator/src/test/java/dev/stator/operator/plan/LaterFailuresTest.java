package dev.stator.operator.plan;

import static dev.stator.operator.plan.Scene.node;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.plan.absence.LaterFailures;
import dev.stator.operator.plan.model.Budget;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Nodes 0 to 2 own all partitions. Node 3 is silent, and held needed hints when it last answered. */
class LaterFailuresTest {
    private final LaterFailures failures = Scene.withMembers(5)
            .silent(3)
            .budget(new Budget.Live(new Budget(OptionalInt.empty(), Set.of(), Set.of(node(3))), true, Set.of()))
            .absences()
            .laterFailures();

    @Test
    void hintHolderIsNeededOnceAnyOwnerFails() {
        assertThat(failures.isNeeded(node(3), Set.of(node(0)))).isTrue();
        assertThat(failures.isNeeded(node(3), Set.of(node(4)))).isFalse();
    }

    @Test
    void nodeWithoutPartitionsOrHintsIsNotNeeded() {
        assertThat(failures.isNeeded(node(4), Set.of(node(0)))).isFalse();
    }

    @Test
    void failureThatTheDecisionKnewChangesNothing() {
        assertThat(failures.isNeeded(node(0), Set.of(node(3)))).isFalse();
        assertThat(failures.isNeeded(node(0), Set.of(node(1)))).isTrue();
    }
}
