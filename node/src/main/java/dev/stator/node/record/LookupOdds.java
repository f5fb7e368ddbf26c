package dev.stator.node.record;

import dev.stator.node.port.Storage.Lookup;

/**
 * Decides whether a lookup in the storage's memory is worth a try. One that misses costs about as much as the way to a
 * read thread and back, which then searches again. So while three quarters miss, only every {@value #SAMPLE}th read
 * tries. These tries notice when the keys in use fit into memory again, and bring hot keys into the cache of records.
 */
final class LookupOdds {
    private static final int SAMPLE = 7;
    private static final int MISSES_PER_HIT = 3;
    private static final int DEBT_MAX = 64;

    private int debt;
    private int skipped;

    boolean shouldTry() {
        if (debt < DEBT_MAX / 2) {
            return true;
        }
        skipped = (skipped + 1) % SAMPLE;
        return skipped == 0;
    }

    /** Counts the result of a try, and returns it. */
    Lookup noted(Lookup lookup) {
        debt = lookup instanceof Lookup.Found ? Math.max(0, debt - MISSES_PER_HIT) : Math.min(DEBT_MAX, debt + 1);
        return lookup;
    }
}
