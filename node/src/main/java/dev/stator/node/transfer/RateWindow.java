package dev.stator.node.transfer;

import dev.stator.node.port.Clock;
import dev.stator.ring.change.TransferRate;
import java.util.ArrayDeque;
import java.util.Deque;

/** Measures the rate of a shard's transfers over the last minute, including the pauses between two ring changes. */
final class RateWindow {
    private static final long WINDOW_MILLIS = 60_000;

    /** After this long without a partition to join, the change of the ring is over. */
    private static final long IDLE_MILLIS_MAX = 10_000;

    private record Sample(Clock.Ticks at, long bytes, double replicas) {}

    private final Deque<Sample> samples = new ArrayDeque<>();
    private Clock.Ticks joiningAt = new Clock.Ticks(0);

    boolean isOpen() {
        return !samples.isEmpty();
    }

    /** Takes the totals since the start of the process. */
    void add(Clock.Ticks now, long bytes, double replicas, boolean isJoining) {
        if (isJoining) {
            joiningAt = now;
        } else if (joiningAt.millisUntil(now) > IDLE_MILLIS_MAX) {
            samples.clear();
            return;
        }
        samples.add(new Sample(now, bytes, replicas));
        while (samples.getFirst().at().millisUntil(now) > WINDOW_MILLIS) {
            samples.removeFirst();
        }
    }

    TransferRate rate() {
        if (samples.size() < 2) {
            return TransferRate.NONE;
        }
        Sample first = samples.getFirst();
        Sample last = samples.getLast();
        double seconds = Math.max(1, first.at().millisUntil(last.at())) / 1e3;
        double replicas = Math.max(0, last.replicas() - first.replicas()); // an aborted copy counts no longer
        return new TransferRate(Math.round((last.bytes() - first.bytes()) / seconds), replicas / seconds);
    }
}
