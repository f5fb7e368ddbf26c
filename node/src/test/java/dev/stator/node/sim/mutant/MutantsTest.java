package dev.stator.node.sim.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.mutant.Mutant;
import dev.stator.testkit.mutant.MutantCompiler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that the simulator notices mistakes that no unit test notices. Each mutant must fit the source code, and be
 * found by its seed or by a later one, since seeds run differently whenever the code changes. The test prints the seeds
 * that found them.
 *
 * <p>{@code -Dmutants.only=PATTERN} chooses mutants by name; {@code -Dmutants.kills=N} and {@code -Dmutants.seeds=N}
 * limit each mutant; {@code -Dmutants.threads=N} sets the threads; {@code -Dmutants.swarms=PATTERN} runs only seeds
 * whose swarm matches, such as {@code read-errors}.
 */
class MutantsTest {
    private static final int THREADS = Integer.getInteger("mutants.threads", 2);
    private static final int KILLS = Integer.getInteger("mutants.kills", 1);
    private static final int SEEDS_MAX = Integer.getInteger("mutants.seeds", 2000);

    @Test
    void everyMutantAppliesToTheSourceAsItIs() {
        MutantCompiler compiler = new MutantCompiler(Mutants.MODULE);
        List<String> stale = new ArrayList<>();

        for (Mutant mutant : Mutants.ALL) {
            try {
                assertThat(compiler.changed(mutant)).as(mutant.name()).isNotEmpty();
            } catch (MutantCompiler.StaleMutantException e) {
                stale.add(String.valueOf(e.getMessage()));
            }
        }

        assertThat(stale).isEmpty();
    }

    @Test
    @Tag("ci")
    void everyMutantCompiles() {
        MutantCompiler compiler = new MutantCompiler(Mutants.MODULE);

        for (Mutant mutant : Mutants.ALL) {
            assertThat(compiler.compile(mutant)).as(mutant.name()).isNotEmpty();
        }
    }

    @Test
    @Tag("long")
    void everyMutantIsFound() throws InterruptedException, ExecutionException {
        List<Mutant> mutants = Mutants.ALL.stream()
                .filter(mutant -> mutant.name().matches(System.getProperty("mutants.only", ".*")))
                .toList();
        Hunt hunt = new Hunt(THREADS, KILLS, SEEDS_MAX, System.getProperty("mutants.swarms", ""));

        List<Hunt.Result> results = hunt.run(mutants);

        assertThat(results).isNotEmpty().allMatch(Hunt.Result::isKilled, "found by a seed");
    }
}
