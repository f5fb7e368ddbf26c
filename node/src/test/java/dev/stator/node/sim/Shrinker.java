package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.SECONDS;

/**
 * Shortens the run of a seed that violates a promise, as long as the same promise is violated first:
 *
 * <ol>
 *   <li>Chaos ends earlier.
 *   <li>One fault, user, key or kind of request after another is left out.
 *   <li>Both steps repeat until nothing more can be left out, or the runs are used up.
 * </ol>
 */
public final class Shrinker {
    private final long seed;
    private final Swarm swarm;
    private final String promise;

    private int runsLeft;
    private Trim trim = Trim.NONE;

    private Shrinker(long seed, int runsMax) {
        this.seed = seed;
        this.swarm = Simulation.swarmOf(seed);
        this.promise = promiseOf(Simulation.firstViolation(seed, ""));
        this.runsLeft = runsMax;
    }

    /**
     * Returns the {@link Trim} with which the seed still violates its promise, as a text. It is empty if the seed
     * violates none.
     *
     * @param runsMax the most runs
     */
    public static String shrink(long seed, int runsMax) {
        Shrinker shrinker = new Shrinker(seed, runsMax);
        return shrinker.promise.isEmpty() ? "" : shrinker.shrunk().toString();
    }

    private Trim shrunk() {
        Trim before;
        do {
            before = trim;
            shorten();
            for (String part : trim.partsOf(swarm)) {
                if (trim.partsOf(swarm).contains(part)) { // the last of its kind stays
                    take(trim.and(part));
                }
            }
        } while (!trim.equals(before));
        return trim;
    }

    private void shorten() {
        long seconds = trim.chaosNanos(swarm) / SECONDS;
        for (long step = seconds / 2; step > 0; step /= 2) {
            if (take(trim.to(seconds - step))) {
                seconds -= step;
            }
        }
    }

    private boolean take(Trim shorter) {
        if (runsLeft <= 0) {
            return false;
        }
        runsLeft--;
        boolean isTaken =
                promiseOf(Simulation.firstViolation(seed, shorter.toString())).equals(promise);
        trim = isTaken ? shorter : trim;
        return isTaken;
    }

    private static String promiseOf(String violation) {
        return violation.split(":", 2)[0];
    }
}
