package dev.stator.e2e.soak;

/**
 * When and where a key was read. A get or a list shows a state from between its start and its end. A restored store
 * shows one from the time of its backup, but decides expiries by the time of its own reading.
 *
 * @param source names the store or the request in findings
 * @param recoveredMillis when the stores had last recovered before the state was taken, as {@link Health#await} says
 */
record Reading(
        String source,
        Region region,
        long stateFromMillis,
        long stateToMillis,
        long recoveredMillis,
        long readFromMillis,
        long readToMillis) {

    static Reading between(String source, Region region, long fromMillis, long toMillis, long recoveredMillis) {
        return new Reading(source, region, fromMillis, toMillis, recoveredMillis, fromMillis, toMillis);
    }

    /** Returns a later reading of the same state. */
    Reading repeated(long fromMillis, long toMillis) {
        return new Reading(source, region, stateFromMillis, stateToMillis, recoveredMillis, fromMillis, toMillis);
    }
}
