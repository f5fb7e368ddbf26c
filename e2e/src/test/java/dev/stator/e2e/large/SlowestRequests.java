package dev.stator.e2e.large;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/** Remembers when the slowest requests ran. Any thread. */
final class SlowestRequests {
    /** This is a thousandth of the requests of an hour at 5,000 a second. */
    private static final int KEPT_MAX = 18_000;

    private static final Comparator<Interval> BY_LENGTH = Comparator.comparingLong(Interval::micros);

    private final Queue<Interval> kept = new PriorityQueue<>(BY_LENGTH);
    private volatile long microsMin;

    void ended(long latencyMicros) {
        if (latencyMicros >= microsMin) {
            keep(Interval.last(latencyMicros));
        }
    }

    private synchronized void keep(Interval request) {
        kept.add(request);
        if (kept.size() > KEPT_MAX) {
            microsMin = kept.remove().micros();
        }
    }

    synchronized List<Interval> slowest(long count) {
        return kept.stream().sorted(BY_LENGTH.reversed()).limit(count).toList();
    }
}
