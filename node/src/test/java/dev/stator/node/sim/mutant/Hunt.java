package dev.stator.node.sim.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.sim.FarStores;
import dev.stator.node.sim.RunRaces;
import dev.stator.node.sim.Simulation;
import dev.stator.testkit.mutant.Mutant;
import dev.stator.testkit.mutant.MutantCompiler;
import dev.stator.testkit.mutant.MutantLoader;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

/** Runs seeds on mutants, several mutants at once, each in a simulator of its own. */
final class Hunt {
    /**
     * The result for one mutant.
     *
     * @param tried how many seeds were run or left out for their swarm
     * @param violations the violations by seed, in the order of the runs
     */
    record Result(Mutant mutant, int tried, Map<Long, String> violations) {
        boolean isKilled() {
            return !violations.isEmpty();
        }

        /** One line: the seeds that found the mutant, how many were run, and the first violated promise. */
        @Override
        public String toString() {
            String found = violations.isEmpty()
                    ? "-"
                    : violations.values().iterator().next().split(":", 2)[0];
            return mutant + " | " + violations.keySet() + " of " + tried + " | " + found;
        }
    }

    private final MutantCompiler compiler = new MutantCompiler(Mutants.MODULE);
    private final Map<String, String> unmutated = new ConcurrentHashMap<>(); // violations by simulator and seed
    private final int threads;
    private final int kills;
    private final int seedsMax;
    private final Pattern swarms;

    /**
     * @param kills how many violations are enough for one mutant
     * @param seedsMax the most seeds for one mutant
     * @param swarms runs only seeds whose swarm matches this pattern
     */
    Hunt(int threads, int kills, int seedsMax, String swarms) {
        this.threads = threads;
        this.kills = kills;
        this.seedsMax = seedsMax;
        this.swarms = Pattern.compile(swarms);
    }

    List<Result> run(List<Mutant> mutants) throws InterruptedException, ExecutionException {
        List<Callable<Result>> hunts = new ArrayList<>();
        for (Mutant mutant : mutants) {
            hunts.add(() -> hunt(mutant));
        }
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            List<Result> results = new ArrayList<>();
            for (Future<Result> done : pool.invokeAll(hunts)) {
                results.add(done.get());
            }
            return results;
        } finally {
            pool.shutdownNow();
        }
    }

    Result hunt(Mutant mutant) throws ReflectiveOperationException {
        MutantLoader loader = new MutantLoader(Mutants.MODULE, compiler.compile(mutant));
        Class<?> simulator = simulatorOf(mutant);
        Class<?> mutated = loader.loadClass(simulator.getName());
        Map<Long, String> violations = new LinkedHashMap<>();
        Pattern likely = Pattern.compile(mutant.swarms());
        int tried = 0;
        while (tried < seedsMax && violations.size() < kills) {
            long seed = mutant.seed() + tried++;
            String swarm = Simulation.described(seed);
            if (!swarms.matcher(swarm).find() || !likely.matcher(swarm).find()) {
                continue;
            }
            String violation = violationOf(mutant, mutated, seed);
            if (!violation.isEmpty()) {
                assertThat(unmutated(mutant, simulator, seed))
                        .as("seed %d without the mutant \"%s\"", seed, mutant)
                        .isEmpty();
                violations.put(seed, violation);
            }
        }
        Result result = new Result(mutant, tried, violations);
        System.out.println(result);
        return result;
    }

    private static Class<?> simulatorOf(Mutant mutant) {
        if (LinkMutants.ALL.contains(mutant)) {
            return FarStores.class;
        }
        return RunMutants.ALL.contains(mutant) ? RunRaces.class : Simulation.class;
    }

    private String unmutated(Mutant mutant, Class<?> simulator, long seed) throws ReflectiveOperationException {
        String run = simulator.getName() + seed;
        String violation = unmutated.get(run);
        if (violation == null) {
            violation = violationOf(mutant, simulator, seed);
            unmutated.put(run, violation);
        }
        return violation;
    }

    private static String violationOf(Mutant mutant, Class<?> simulator, long seed)
            throws ReflectiveOperationException {
        try {
            return (String) simulator
                    .getMethod("firstViolation", long.class, String.class)
                    .invoke(null, seed, "");
        } catch (InvocationTargetException e) {
            throw new IllegalStateException("the simulator has failed: " + mutant + ", seed " + seed, e);
        }
    }
}
