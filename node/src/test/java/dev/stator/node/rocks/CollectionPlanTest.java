package dev.stator.node.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CollectionPlanTest {
    private static final int BASE_LEVEL = 5;

    @Test
    void upperLevelsMoveDownBeforeTheRestOfTheLastLevelIsRewritten() {
        List<TableFile> tables = List.of(
                table(9, 0, 0, 99), table(8, 0, 0, 99), table(5, 5, 0, 40), table(1, 6, 0, 49), table(2, 6, 50, 99));

        assertThat(steps(new CollectionPlan(tables, 100), tables))
                .containsExactly("9 8 to 5", "5 to 6", "1 to 6", "2 to 6");
    }

    @Test
    void lastLevelLeavesOutTheTablesThatTheCollectionHasWritten() {
        CollectionPlan plan = new CollectionPlan(List.of(table(1, 6, 0, 49), table(2, 6, 50, 99)), 100);

        assertThat(steps(plan, List.of(table(3, 6, 0, 49), table(2, 6, 50, 99))))
                .containsExactly("2 to 6");
    }

    @Test
    void upperLevelGoesOnBehindItsLastStepWhenRocksDbHasRewrittenIt() {
        List<TableFile> before = List.of(table(1, 5, 0, 49), table(2, 5, 50, 99));
        CollectionPlan plan = new CollectionPlan(before, 100);

        plan.ran(plan.next(before, BASE_LEVEL).orElseThrow());

        assertThat(steps(plan, List.of(table(7, 5, 0, 30), table(8, 5, 31, 99))))
                .containsExactly("8 to 6");
    }

    @Test
    void tableThatOverlapsTooMuchOfTheNextLevelStaysInItsOwn() {
        List<TableFile> tables = List.of(table(3, 5, 0, 99), table(1, 6, 0, 49), table(2, 6, 50, 99));

        assertThat(steps(new CollectionPlan(tables, 25), tables)).containsExactly("3 to 5", "1 to 6", "2 to 6");
    }

    @Test
    void stepTakesAnEighthOfItsLevelWithinTheLimit() {
        List<TableFile> tables = new ArrayList<>();
        for (int number = 1; number <= 24; number++) {
            tables.add(table(number, 6, number, number));
        }

        assertThat(steps(new CollectionPlan(tables, 100), tables)).hasSize(8).startsWith("1 2 3 to 6");
        assertThat(steps(new CollectionPlan(tables, 20), tables)).hasSize(12).startsWith("1 2 to 6");
    }

    @Test
    void stepThatHasNotRunIsChosenAgain() {
        List<TableFile> tables = List.of(table(1, 6, 0, 49), table(2, 6, 50, 99));
        CollectionPlan plan = new CollectionPlan(tables, 100);

        assertThat(plan.next(tables, BASE_LEVEL)).isPresent();

        assertThat(steps(plan, tables)).containsExactly("1 to 6", "2 to 6");
    }

    private static List<String> steps(CollectionPlan plan, List<TableFile> tables) {
        List<String> steps = new ArrayList<>();
        for (var step = plan.next(tables, BASE_LEVEL); step.isPresent(); step = plan.next(tables, BASE_LEVEL)) {
            StringBuilder text = new StringBuilder();
            step.get().tables().forEach(table -> text.append(table.number()).append(' '));
            steps.add(text + "to " + step.get().level());
            plan.ran(step.get());
        }
        return steps;
    }

    /** Each table has ten bytes. */
    private static TableFile table(long number, int level, int first, int last) {
        return new TableFile(number, level, 10, new byte[] {(byte) first}, new byte[] {(byte) last});
    }
}
