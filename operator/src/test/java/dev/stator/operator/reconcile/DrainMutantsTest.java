package dev.stator.operator.reconcile;

import static dev.stator.testkit.mutant.Mutant.breaking;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.mutant.Mutant;
import dev.stator.testkit.mutant.MutantCompiler;
import dev.stator.testkit.mutant.MutantLoader;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Shows that a {@link DrainStory} can fail. The search for each mutant begins at the seed that has found it before, and
 * the test prints the seeds that find them now.
 */
class DrainMutantsTest {
    private static final String MODULE = "dev.stator.operator";
    private static final int SEEDS_MAX = 300;
    private static final String ABSENCES = "plan/absence/Absences";
    private static final String SECOND_OWNER = "no eviction takes a second owner";
    private static final String LAST_COPY = "no eviction takes the last copy of a write";
    private static final String REFUSED = "a refused change leaves the store as it was";

    private static final List<Mutant> MUTANTS = List.of(
            breaking(SECOND_OWNER, "open budget allows two evictions")
                    .foundBy(0)
                    .in(ABSENCES, "(int) selected - 1", "(int) selected - 2"),
            breaking(SECOND_OWNER, "silent node counts as an owner")
                    .foundBy(20)
                    .in(ABSENCES, "impaired.put(node, Impairment.SILENT);", ""),
            breaking(SECOND_OWNER, "node that is cut off counts as an owner")
                    .foundBy(6)
                    .in(ABSENCES, "impaired.put(node, Impairment.CUT_OFF);", ""),
            breaking(SECOND_OWNER, "lost disk counts as an owner")
                    .foundBy(0)
                    .in(ABSENCES, "impaired.put(node, Impairment.REFILLING)", "{}"),
            breaking(SECOND_OWNER, "exemptions ignore the impaired pods")
                    .foundBy(0)
                    .in(ABSENCES, "owned.apart(absent, healthy,", "owned.apart(Set.of(), healthy,"),
            breaking(SECOND_OWNER, "failed pod ends no exemption")
                    .foundBy(2)
                    .in("reconcile/BudgetWriter", "!failed.add(pod) || last == null", "true"),
            breaking(LAST_COPY, "hints do not count").foundBy(1).in(ABSENCES, "hintHolders.add(node);", ""),
            breaking(REFUSED, "StatefulSet is deleted without a dry run")
                    .foundBy(0)
                    .in("reconcile/VolumeSizes", "api.dryRuns().requireAdmitted(set);", ""),
            breaking(REFUSED, "pod is evicted without a dry run")
                    .foundBy(17)
                    .in("reconcile/DisruptiveStep", "api.dryRuns()::requireSuccessorAdmitted", "pod -> {}"),
            breaking(REFUSED, "budget stays open without a StatefulSet")
                    .foundBy(0)
                    .in("reconcile/VolumeSizes", "beforeDeletion.run();", ""),
            breaking("a pass at rest writes nothing", "changes of a webhook count as drift")
                    .foundBy(0)
                    .in("dependent/StoreApi", "admitted.note(written, wanted);", ""),
            breaking("a pass at rest writes nothing", "rounded size counts as another one")
                    .foundBy(0)
                    .in("dependent/VolumeApi", "askedSize(template(one)) == askedSize", "size(template(one)) == size"));

    private final MutantCompiler compiler = new MutantCompiler(MODULE);

    @Test
    void everyMutantAppliesToTheSourceAsItIs() {
        assertThat(MUTANTS)
                .allSatisfy(mutant -> assertThat(compiler.changed(mutant)).isNotEmpty());
    }

    @ParameterizedTest
    @FieldSource("MUTANTS")
    @Tag("long")
    void someStoryFindsTheMutant(Mutant mutant) throws ReflectiveOperationException {
        Method play = new MutantLoader(MODULE, compiler.compile(mutant))
                .loadClass(DrainStory.class.getName())
                .getDeclaredMethod("play", int.class, int.class);
        play.setAccessible(true);

        for (int seed = (int) mutant.seed(); seed < mutant.seed() + SEEDS_MAX; seed++) {
            try {
                play.invoke(null, seed, 0);
            } catch (InvocationTargetException e) {
                assertThat(e.getCause()).isInstanceOf(AssertionError.class);
                System.out.println(mutant + ": seed " + seed);
                return;
            }
        }
        throw new AssertionError("no story has found the mutant, which breaks this rule: " + mutant.rule());
    }
}
