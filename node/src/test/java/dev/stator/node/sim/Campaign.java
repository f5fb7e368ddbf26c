package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.SECONDS;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs many seeds, one per processor at a time, and sums up their results. */
final class Campaign {
    private static final int FAILURES_MAX = 5;
    private static final int FIRST_MAX = 1000;
    private static final int SHRINK_RUNS_MAX = 200;

    private static final String REPLAY = "./mvnw -q -pl node -am test -Dtest=SimulationTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dsim.seed=";

    private final Pattern swarms;
    private final List<Simulation.Verdict> failures = new ArrayList<>();
    private final Map<String, Long> counts = new TreeMap<>();
    private @Nullable IllegalStateException broken;
    private long next;
    private long begun;
    private long seeds;
    private long virtualNanos;
    private long events;
    private long nanos;

    /**
     * @param from the first seed
     * @param swarms runs only seeds whose swarm matches this pattern
     */
    Campaign(long from, String swarms) {
        this.next = from;
        this.swarms = Pattern.compile(swarms);
    }

    /** Runs further seeds until {@code isEnough} holds for the number of begun ones, or until five have failed. */
    void runUntil(LongPredicate isEnough) throws InterruptedException {
        long begin = System.nanoTime();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
            Thread thread = new Thread(() -> work(isEnough), "simulation-" + i);
            thread.start();
            threads.add(thread);
        }
        for (Thread thread : threads) {
            thread.join();
        }
        nanos += System.nanoTime() - begin;
        if (broken != null) {
            throw broken;
        }
    }

    private void work(LongPredicate isEnough) {
        for (OptionalLong taken = take(isEnough); taken.isPresent(); taken = take(isEnough)) {
            long seed = taken.getAsLong();
            try {
                add(Simulation.run(seed, false, line -> {}));
            } catch (RuntimeException | Error e) { // a bug of the simulator itself
                fail(seed, e);
                return;
            }
        }
    }

    private synchronized OptionalLong take(LongPredicate isEnough) {
        while (failures.size() < FAILURES_MAX && broken == null && !isEnough.test(begun)) {
            long seed = next++;
            if (swarms.matcher(Simulation.described(seed)).find()) {
                begun++;
                return OptionalLong.of(seed);
            }
        }
        return OptionalLong.empty();
    }

    private synchronized void fail(long seed, Throwable bug) {
        if (broken == null) {
            broken = new IllegalStateException("the simulation of seed " + seed + " broke", bug);
        }
    }

    private synchronized void add(Simulation.Verdict verdict) {
        seeds++;
        virtualNanos += verdict.virtualNanos();
        events += verdict.events();
        verdict.counts().forEach((what, count) -> counts.merge(what, count[0], Long::sum));
        if (!verdict.violations().isEmpty()) {
            failures.add(verdict);
        }
    }

    synchronized List<Simulation.Verdict> failures() {
        return List.copyOf(failures);
    }

    synchronized long seeds() {
        return seeds;
    }

    synchronized long count(String what) {
        return counts.getOrDefault(what, 0L);
    }

    /** Describes each failed seed: its first violation, and the command that replays it. */
    static String describe(List<Simulation.Verdict> verdicts) {
        return verdicts.stream()
                .filter(verdict -> !verdict.violations().isEmpty())
                .map(Campaign::describe)
                .collect(Collectors.joining("\n"));
    }

    private static String describe(Simulation.Verdict verdict) {
        List<String> violations = verdict.violations();
        String first = violations.get(0);
        return "seed " + verdict.seed() + " broke a promise: " + verdict.swarm() + "\n  "
                + (first.length() > FIRST_MAX ? first.substring(0, FIRST_MAX) + " ..." : first)
                + (violations.size() > 1 ? "\n  and " + (violations.size() - 1) + " more" : "")
                + "\n  replay: " + REPLAY + verdict.seed() + " -Dsim.trace=true";
    }

    /** Shrinks the seed, and returns the command that replays the shorter run. */
    static String shrink(long seed) {
        String trim = Shrinker.shrink(seed, SHRINK_RUNS_MAX);
        return "shrunk: " + REPLAY + seed + " -Dsim.without=" + trim + " -Dsim.trace=true";
    }

    /** Returns the seeds, the virtual time, the speed, and how often each fault, outcome and rare path occurred. */
    synchronized String report() {
        String seen = counts.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(", "));
        return String.format(
                "%d seeds, %d virtual seconds each, %d events each, %.0f seeds an hour%n%s",
                seeds,
                virtualNanos / SECONDS / Math.max(1, seeds),
                events / Math.max(1, seeds),
                seeds * 3600e9 / Math.max(1, nanos),
                seen);
    }
}
