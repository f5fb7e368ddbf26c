package dev.stator.e2e.compare;

import dev.stator.e2e.large.Pace;
import dev.stator.e2e.large.Progress;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Lets the systems take turns, and prints a row of a Markdown table for each turn and for the sums. A turn ends when
 * its system is quiet again, so that deferred work counts for that system and does not slow the next one. The
 * rows appear after the last round, since each turn is charged with its share of the compactions of all.
 *
 * @param writesMin how many requests each system gets at least, in all rounds of the workload that only overwrites
 */
record Rounds(List<Contender> systems, int count, Duration length, long writesMin) {
    private static final String ROW = "| %-5s | %-10s | %-12s | %10s | %6s | %5s | %13s | %7s | %7s | %8s | %7s | %6s |"
            + " %4s | %10s | %12s | %6s | %6s |%n";

    /** Returns the rate of the slowest system under each workload. */
    Map<Workload, Double> run(String title, Map<Workload, Pace> paces) throws IOException, InterruptedException {
        Map<Workload, List<List<Turn>>> rounds = new LinkedHashMap<>();
        for (int round = 1; round <= count; round++) {
            for (Map.Entry<Workload, Pace> entry : paces.entrySet()) {
                rounds.computeIfAbsent(entry.getKey(), workload -> new ArrayList<>())
                        .add(takeTurns(round, entry.getKey(), entry.getValue()));
            }
        }
        rounds.forEach((workload, all) -> all.replaceAll(turns -> charged(workload, turns)));
        printHeader(title);
        Map<String, Tail> tails = new LinkedHashMap<>();
        paces.forEach((workload, pace) -> {
            for (int round = 1; round <= count; round++) {
                List<Turn> turns = Objects.requireNonNull(rounds.get(workload)).get(round - 1);
                print(Integer.toString(round), workload, turns);
                if (pace.perSecond() > 0) {
                    tails.putAll(tails(round, workload, turns));
                }
            }
        });
        Map<Workload, List<Turn>> sums = new LinkedHashMap<>();
        rounds.forEach((workload, all) ->
                sums.put(workload, all.stream().reduce(Rounds::add).orElseThrow()));
        if (count > 1) {
            printHeader(title + ", all rounds");
            sums.forEach((workload, turns) -> print("all", workload, turns));
            System.out.printf(
                    "%nLowest and highest ratio to %s in a round:%n%n",
                    systems.get(0).name());
            rounds.forEach(this::printRanges);
        }
        tails.forEach((name, tail) -> tail.print(name));
        Map<Workload, Double> slowest = new LinkedHashMap<>();
        sums.forEach((workload, turns) -> {
            slowest.put(
                    workload, turns.stream().mapToDouble(Turn::perSecond).min().orElseThrow());
        });
        return slowest;
    }

    /** Each round begins with another system, so that no system always follows the same one. */
    private List<Turn> takeTurns(int round, Workload workload, Pace pace) throws IOException, InterruptedException {
        Map<Integer, Turn> turns = new TreeMap<>();
        for (int place = 0; place < systems.size(); place++) {
            int index = (round - 1 + place) % systems.size();
            Contender system = systems.get(index);
            Progress.say("round %d of %d: %s, %s, %s", round, count, system.name(), workload.name(), pace);
            long requestsMin = workload.equals(Workload.WRITES) ? writesMin / count : 0;
            turns.put(index, system.takeTurn(workload, pace, length, requestsMin));
        }
        return List.copyOf(turns.values());
    }

    private List<Turn> charged(Workload workload, List<Turn> turns) {
        return IntStream.range(0, turns.size())
                .mapToObj(index -> turns.get(index).charged(systems.get(index).backgroundOfAllLike(workload)))
                .toList();
    }

    private Map<String, Tail> tails(int round, Workload workload, List<Turn> turns) {
        Map<String, Tail> tails = new LinkedHashMap<>();
        for (int index = 0; index < turns.size(); index++) {
            String title = "Round " + round + ", " + workload.name() + ", "
                    + systems.get(index).name();
            turns.get(index).tail().ifPresent(tail -> tails.put(title, tail));
        }
        return tails;
    }

    private static List<Turn> add(List<Turn> sums, List<Turn> turns) {
        return IntStream.range(0, sums.size())
                .mapToObj(index -> sums.get(index).plus(turns.get(index)))
                .toList();
    }

    private static void printHeader(String title) {
        String header = ROW.formatted(
                "Round",
                "Workload",
                "System",
                "Requests/s",
                "CPU us",
                "Ratio",
                "Background us",
                "p50 ms",
                "p99 ms",
                "p99.9 ms",
                "Max ms",
                "Errors",
                "Disk",
                "Written kB",
                "Generator us",
                "Stolen",
                "Others");
        System.out.printf("%n%s%n%n%s%s", title, header, header.replaceAll("[^|\n]", "-"));
    }

    private void print(String round, Workload workload, List<Turn> turns) {
        for (int index = 0; index < turns.size(); index++) {
            Turn turn = turns.get(index);
            System.out.printf(
                    ROW,
                    round,
                    workload.name(),
                    systems.get(index).name(),
                    figure(0, turn.perSecond()),
                    figure(0, turn.cpuMicros()),
                    figure(2, turn.cpuMicros() / turns.get(0).cpuMicros()),
                    figure(0, turn.microsEach(turn.background().seconds())),
                    figure(1, turn.latencyMillis(50)),
                    figure(1, turn.latencyMillis(99)),
                    figure(1, turn.latencyMillis(99.9)),
                    figure(1, turn.latencyMillis(100)),
                    turn.answers().errors(),
                    figure(2, turn.disk().peak()),
                    figure(1, turn.writtenBytesEach() / 1e3),
                    figure(0, turn.microsEach(turn.cpu().generator())),
                    figure(2, turn.cpu().stolen() / turn.cpu().clock()),
                    figure(2, turn.cpu().others() / turn.cpu().clock()));
        }
    }

    private void printRanges(Workload workload, List<List<Turn>> rounds) {
        for (int index = 1; index < systems.size(); index++) {
            System.out.printf(
                    "- %s, %s: CPU %s, p99.9 %s%n",
                    workload.name(),
                    systems.get(index).name(),
                    range(rounds, index, Turn::cpuMicros),
                    range(rounds, index, turn -> turn.latencyMillis(99.9)));
        }
    }

    private static String range(List<List<Turn>> rounds, int index, ToDoubleFunction<Turn> measure) {
        DoubleSummaryStatistics ratios = rounds.stream()
                .mapToDouble(turns -> measure.applyAsDouble(turns.get(index)) / measure.applyAsDouble(turns.get(0)))
                .summaryStatistics();
        return figure(2, ratios.getMin()) + " to " + figure(2, ratios.getMax());
    }

    private static String figure(int decimals, double value) {
        return String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }
}
