package dev.stator.node.wire;

/**
 * The wait before the next dial: it doubles from {@code minMillis} to {@code maxMillis}, and chance takes away up to
 * half.
 */
record Backoff(int minMillis, int maxMillis) {
    /**
     * @param failures dials that failed in a row
     * @param chance in [0, 1); it keeps the peers of a node that returns from dialling all at once
     */
    long millis(int failures, double chance) {
        long whole = Math.min(maxMillis, (long) minMillis << Math.clamp(failures - 1, 0, 20));
        return Math.max(1, Math.round(whole * (1 - chance / 2)));
    }
}
