package dev.stator.node.metrics;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Warns of trouble that shows only in counters, since no request is logged. Each warning comes at once, and then at
 * most every five minutes. One thread at a time.
 */
public final class SymptomLog {
    public static final int CHECK_SECONDS = 10;

    private static final int CHECKS_BETWEEN_WARNINGS = 30;
    private static final long SLOW_SYNC_MILLIS = 100;

    /** The counters of a node since its start. */
    public record Totals(long shed, long failed, long syncs, long syncNanos) {}

    private final Consumer<String> warn;
    private final Map<String, Long> warnedAt = new HashMap<>();
    private Totals last = new Totals(0, 0, 0, 0);
    private long checks;

    public SymptomLog(Consumer<String> warn) {
        this.warn = warn;
    }

    /** Call it every {@link #CHECK_SECONDS}. */
    public void check(Totals now) {
        checks++;
        long syncMillis = (now.syncNanos() - last.syncNanos()) / Math.max(1, now.syncs() - last.syncs()) / 1_000_000;
        warnIf(
                now.shed() > last.shed(),
                "the node is overloaded, and refuses requests",
                "refused",
                now.shed() - last.shed());
        warnIf(
                now.failed() > last.failed(),
                "requests fail, since too few replicas have answered in time or have free space",
                "failed",
                now.failed() - last.failed());
        warnIf(syncMillis > SLOW_SYNC_MILLIS, "the disk is slow", "meanFsyncMillis", syncMillis);
        last = now;
    }

    private void warnIf(boolean isSo, String symptom, String measure, long value) {
        Long before = warnedAt.get(symptom);
        if (isSo && (before == null || checks - before >= CHECKS_BETWEEN_WARNINGS)) {
            warnedAt.put(symptom, checks);
            warn.accept(symptom + " " + measure + "=" + value + " withinSeconds=" + CHECK_SECONDS);
        }
    }
}
