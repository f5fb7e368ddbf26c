package dev.stator.e2e.compare;

import dev.stator.e2e.large.Interval;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows the slowest requests of a turn beside the events of their time. An event explains them only if its share of
 * these requests is well above its share of the turn.
 */
record Tail(Interval turn, List<Interval> requests, List<Event> events) {
    private static final int ROWS_MAX = 12;
    private static final String ROW = "| %-14s | %8s | %6s | %-20s | %-24s | %-17s | %-14s | %-12s |%n";

    /** Slow requests that waited at the same time. */
    record Stall(Interval time, int requests, long latencyMicrosMax) {}

    /** Returns the stalls in the order of their time. */
    static List<Stall> stalls(List<Interval> intervals) {
        List<Stall> stalls = new ArrayList<>();
        for (Interval next : intervals.stream()
                .sorted(Comparator.comparingLong(Interval::beginMicros))
                .toList()) {
            Stall stall = new Stall(next, 1, next.micros());
            if (!stalls.isEmpty() && stalls.getLast().time().overlaps(next)) {
                Stall last = stalls.removeLast();
                stall = new Stall(
                        last.time().joined(next),
                        last.requests() + 1,
                        Math.max(last.latencyMicrosMax(), next.micros()));
            }
            stalls.add(stall);
        }
        return stalls;
    }

    double shareOfRequests(Event.Kind kind) {
        List<Interval> times = times(kind);
        return requests.stream()
                        .filter(request -> times.stream().anyMatch(request::overlaps))
                        .count()
                / (double) Math.max(1, requests.size());
    }

    double shareOfTurn(Event.Kind kind) {
        return times(kind).stream()
                        .mapToLong(time -> Math.min(time.endMicros(), turn.endMicros())
                                - Math.max(time.beginMicros(), turn.beginMicros()))
                        .sum()
                / (double) turn.micros();
    }

    void print(String title) {
        List<Stall> stalls = stalls(requests);
        System.out.printf(
                Locale.ROOT,
                "%n%s: the slowest %,d requests waited at %,d times. An event shows as NODE:MILLISECONDS.%n%n",
                title,
                requests.size(),
                stalls.size());
        String header = row("Time", "Requests", "Max ms", Event.Kind::title);
        System.out.print(header + header.replaceAll("[^|\n]", "-"));
        stalls.stream()
                .sorted(Comparator.comparingInt(Stall::requests).reversed())
                .limit(ROWS_MAX)
                .sorted(Comparator.comparingLong(stall -> stall.time().beginMicros()))
                .forEach(this::print);
        System.out.print(row("of all of them", "", "", kind -> percent(shareOfRequests(kind))));
        System.out.print(row("of the turn", "", "", kind -> percent(shareOfTurn(kind))));
    }

    private void print(Stall stall) {
        System.out.print(row(
                String.format(Locale.ROOT, "%tT.%<tL", stall.time().beginMicros() / 1_000),
                Integer.toString(stall.requests()),
                Long.toString(stall.latencyMicrosMax() / 1_000),
                kind -> longest(kind, stall.time())));
    }

    /** Names the longest event of each node. */
    private String longest(Event.Kind kind, Interval time) {
        Map<Integer, Long> millis = new TreeMap<>();
        events.stream()
                .filter(event -> event.kind() == kind && event.time().overlaps(time))
                .forEach(event -> millis.merge(event.node(), event.time().micros() / 1_000, Math::max));
        return millis.entrySet().stream()
                .map(node -> (node.getKey() == 0 ? "" : node.getKey() + ":") + node.getValue())
                .collect(Collectors.joining(" "));
    }

    /** Returns when any node had such an event during the turn. */
    private List<Interval> times(Event.Kind kind) {
        List<Interval> all = events.stream()
                .filter(event -> event.kind() == kind && event.time().overlaps(turn))
                .map(Event::time)
                .toList();
        return stalls(all).stream().map(Stall::time).toList();
    }

    private static String row(String time, String requests, String millis, Function<Event.Kind, String> cell) {
        return ROW.formatted(Stream.concat(
                        Stream.of(time, requests, millis),
                        Stream.of(Event.Kind.values()).map(cell))
                .toArray());
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, "%.1f %%", 100 * share);
    }
}
