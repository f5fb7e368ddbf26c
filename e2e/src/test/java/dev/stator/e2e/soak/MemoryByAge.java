package dev.stator.e2e.soak;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Describes how the memory of single processes changes with their age. A {@link Resource} follows whichever node has
 * most, so it cannot tell a slow leak from the rise after a restart. Pure, and for one thread at a time.
 */
final class MemoryByAge {
    /** A part of a process's memory. */
    enum Part {
        HEAP("resident heap"),
        OLD_GENERATION("old generation after a collection"),
        NATIVE("resident outside of the heap");

        private final String title;

        Part(String title) {
            this.title = title;
        }
    }

    private record NodeProcess(String node, long pid) {}

    private record Measurement(Part part, double seconds, long bytes) {}

    private static final int INTERVAL_MINUTES = 10;
    private static final int PROCESSES_MAX = 3;

    private final Map<NodeProcess, List<Measurement>> processes = new LinkedHashMap<>();

    /** @param seconds from the start of the run; the age of a process counts from its first measurement */
    void add(String node, long pid, Part part, double seconds, long bytes) {
        if (bytes > 0) { // 0 is read of a process that has ended, and before the first collection
            processes
                    .computeIfAbsent(new NodeProcess(node, pid), _ -> new ArrayList<>())
                    .add(new Measurement(part, seconds, bytes));
        }
    }

    /** Returns the lines of the report for the processes that ran longest. */
    List<String> describe() {
        return processes.entrySet().stream()
                .sorted(Comparator.comparingDouble(process -> -lifeMinutes(process.getValue())))
                .limit(PROCESSES_MAX)
                .flatMap(process -> describe(process.getKey().node(), process.getValue()))
                .toList();
    }

    private static Stream<String> describe(String node, List<Measurement> measurements) {
        String heading = String.format(
                Locale.ROOT,
                "memory of a process of %s that ran for %.0f minutes, as medians of %d minutes, in MiB:",
                node,
                lifeMinutes(measurements),
                INTERVAL_MINUTES);
        return Stream.concat(
                Stream.of(heading),
                Stream.of(Part.values()).map(part -> "  " + part.title + ": " + medians(measurements, part)));
    }

    private static String medians(List<Measurement> measurements, Part part) {
        return IntStream.rangeClosed(0, interval(measurements, measurements.getLast()))
                .mapToObj(interval -> measurements.stream()
                        .filter(one -> one.part() == part && interval(measurements, one) == interval)
                        .mapToLong(Measurement::bytes)
                        .sorted()
                        .toArray())
                .map(bytes -> bytes.length == 0 ? "-" : Long.toString(bytes[bytes.length / 2] >> 20))
                .collect(Collectors.joining(", "));
    }

    private static int interval(List<Measurement> measurements, Measurement one) {
        return (int) (ageMinutes(measurements, one) / INTERVAL_MINUTES);
    }

    private static double lifeMinutes(List<Measurement> measurements) {
        return ageMinutes(measurements, measurements.getLast());
    }

    private static double ageMinutes(List<Measurement> measurements, Measurement one) {
        return (one.seconds() - measurements.getFirst().seconds()) / 60;
    }
}
