package dev.stator.e2e.compare;

import dev.stator.e2e.large.Pace;
import dev.stator.e2e.large.Progress;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Sends its workloads to a system, period after period, until its processor time per request no longer falls. */
record WarmUp(List<Workload> workloads, Duration period, Duration min, Duration max) {
    /** More requests in flight leave the compiler threads too little time. */
    private static final Pace PACE = Pace.inFlight(16);

    private static final int PERIODS_COMPARED = 4;
    private static final double GAIN_MAX = 0.03;

    /** A larger rise of the cost comes from a disturbance of the machine, which could hide a gain. */
    private static final double LOSS_MAX = 0.10;

    /**
     * Returns whether the last four periods are at most 3 % cheaper than the four before them. Medians are compared, so
     * that one period with a compaction decides nothing.
     */
    static boolean isFlat(List<Double> costs) {
        int end = costs.size();
        if (end < 2 * PERIODS_COMPARED) {
            return false;
        }
        double ratio = median(costs.subList(end - PERIODS_COMPARED, end))
                / median(costs.subList(end - 2 * PERIODS_COMPARED, end - PERIODS_COMPARED));
        return ratio >= 1 - GAIN_MAX && ratio <= 1 + LOSS_MAX;
    }

    /** Returns whether the system became flat. */
    boolean run(Contender system) throws IOException, InterruptedException {
        List<Double> costs = new ArrayList<>();
        for (Duration spent = Duration.ZERO; spent.compareTo(max) < 0; ) {
            costs.add(runPeriod(system));
            spent = spent.plus(period);
            if (spent.compareTo(min) >= 0 && isFlat(costs)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the mean of the workloads' processor time per request, in microseconds. */
    double runPeriod(Contender system) throws IOException, InterruptedException {
        List<Turn> turns = new ArrayList<>();
        for (Workload workload : workloads) {
            turns.add(system.send(workload, PACE, period.dividedBy(workloads.size()), 0));
        }
        double cost = turns.stream().mapToDouble(Turn::cpuMicros).average().orElseThrow();
        Turn all = turns.stream().reduce(Turn::plus).orElseThrow();
        Progress.say(
                "warming %s: %,.0f requests a second, %,.0f us of CPU each, %d errors, stolen %.2f, others %.2f",
                system.name(),
                all.perSecond(),
                cost,
                all.answers().errors(),
                all.cpu().stolen() / all.cpu().clock(),
                all.cpu().others() / all.cpu().clock());
        return cost;
    }

    private static double median(List<Double> costs) {
        List<Double> sorted = costs.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }
}
