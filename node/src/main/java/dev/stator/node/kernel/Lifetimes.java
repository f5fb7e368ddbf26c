package dev.stator.node.kernel;

/**
 * How long data on its way out is kept, in milliseconds. Tests use shorter times. They are as safe, since data goes by
 * proof and not by age (PROTOCOL rule 14), but late retries and contexts of deletes are recognised for a shorter time.
 *
 * @param tombstoneMillis younger tombstones are not purged, nor values that expired less than a 240th of it ago,
 *     or a tenth in a linked store
 * @param sweepMillis about how often the sweep number is raised; a purge takes two or three of these
 * @param clockEntriesMax of how many actors a key's record may know dots before some are forgotten (PROTOCOL rule 16),
 *     if the record has not changed for {@code tombstoneMillis}
 * @param hintMillis how long a hint is kept once W owners hold its state
 * @param leftoverMillis how long a node keeps the data of a partition that has moved away
 */
public record Lifetimes(
        long tombstoneMillis, long sweepMillis, long hintMillis, int clockEntriesMax, long leftoverMillis) {
    private static final long HOUR_MILLIS = 3_600_000;

    public static final Lifetimes USUAL = new Lifetimes(240 * HOUR_MILLIS, 6 * HOUR_MILLIS, 3 * HOUR_MILLIS, 24);

    public Lifetimes(long tombstoneMillis, long sweepMillis, long hintMillis, int clockEntriesMax) {
        this(tombstoneMillis, sweepMillis, hintMillis, clockEntriesMax, 24 * HOUR_MILLIS);
    }

    public Lifetimes {
        if (tombstoneMillis < 1 || sweepMillis < 1 || hintMillis < 1 || clockEntriesMax < 1 || leftoverMillis < 1) {
            throw new IllegalArgumentException("lifetimes are positive");
        }
    }
}
