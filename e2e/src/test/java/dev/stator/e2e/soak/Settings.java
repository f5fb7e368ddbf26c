package dev.stator.e2e.soak;

import dev.stator.e2e.large.DataSet;
import java.time.Duration;
import java.util.Set;

/**
 * What the command line asks for, and what follows from it.
 *
 * @param length from the start of the load to the end of the last round of faults
 * @param memoryBytes the limit of each node
 */
record Settings(
        long seed,
        Duration length,
        double gigabytes,
        int requestsPerSecond,
        long memoryBytes,
        Set<Fault> faults,
        Set<Mutant> mutants) {
    static final int NODES = 5;

    private static final int VALUE_BYTES = 4_096;
    private static final int PARTITIONS = 256;
    private static final long GIB = 1L << 30;

    /** In a shorter run, caches are still filling and the first purges are due when it ends. */
    private static final Duration LENGTH_TO_LEVEL_OFF = Duration.ofHours(1);

    /** A node hurries its pass once 1/32 of its data is due, and about half of the sessions leave a value. */
    private static final int KEYS_PER_SESSION_TO_HURRY = 16;

    /** A purge takes two passes, and each move of a partition begins it again. So some old keys may be left. */
    private static final double PURGED_SHARE_MIN = 0.5;

    Settings {
        require(length.toMinutes() >= 1 && length.toMinutes() <= 1_440, "--minutes must be 1 to 1440");
        require(gigabytes >= 0.01 && gigabytes <= 100, "--gigabytes must be 0.01 to 100");
        require(requestsPerSecond >= 10 && requestsPerSecond <= 5_000, "--rate must be 10 to 5000");
        require(memoryBytes >= 640L << 20, "--memory-mib must be 640 or more");
        require(!faults.isEmpty(), "--faults must name a fault");
        faults = Set.copyOf(faults);
        mutants = Set.copyOf(mutants);
    }

    private static void require(boolean holds, String rule) {
        if (!holds) {
            throw new IllegalArgumentException(rule);
        }
    }

    DataSet data() {
        return new DataSet((long) (gigabytes * 1e9 / VALUE_BYTES), VALUE_BYTES, PARTITIONS);
    }

    /** The heap has the share of the limit that it has in a pod. */
    long heapBytesMax() {
        return memoryBytes * 40 / 100;
    }

    /** The only node of the second store holds all values, and fills about half of this. */
    long diskCapacityBytes() {
        return (long) (3 * gigabytes * 1e9) + 2 * GIB;
    }

    /** Four replicas with their garbage, and two full backups. */
    long freeBytesNeeded() {
        return (long) (9 * gigabytes * 1e9) + 3 * GIB;
    }

    /** Tombstones stay for ten days by default, expired values for a tenth and sweeps for a fortieth of that. */
    long tombstoneMillis() {
        return Math.max(40_000, length.toMillis() / 24);
    }

    long sweepMillis() {
        return tombstoneMillis() / 40;
    }

    /** The longest time for which a node is killed, paused, cut off or full. */
    int faultSecondsMax() {
        return (int) Math.max(10, Math.min(90, length.toMinutes()));
    }

    /** How often a round kills a node, and how often it pauses one. */
    int killsPerRound() {
        return mustLevelOff() ? 3 : 1;
    }

    boolean mustLevelOff() {
        return length.compareTo(LENGTH_TO_LEVEL_OFF) >= 0;
    }

    /**
     * Judges the share of the first third of the sessions that a store has purged. With few sessions, its passes may
     * take longer than the run.
     */
    boolean hasPurgedTooFew(double share, long sessions) {
        return mustLevelOff() && sessions * KEYS_PER_SESSION_TO_HURRY >= data().keys() && share < PURGED_SHARE_MIN;
    }
}
