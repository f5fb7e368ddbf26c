package dev.stator.e2e.soak;

/**
 * When a key was read. A get or a list shows a state from between its start and its end. A restored store shows one
 * from the time of its backup, but decides expiries by the time of its own reading.
 *
 * @param source names the store or the request in findings
 * @param hintsDeliveredMillis the hints of all writes before this time were delivered before the state was taken
 */
record Reading(
        String source,
        long stateFromMillis,
        long stateToMillis,
        long hintsDeliveredMillis,
        long readFromMillis,
        long readToMillis) {

    static Reading between(String source, long fromMillis, long toMillis, long hintsDeliveredMillis) {
        return new Reading(source, fromMillis, toMillis, hintsDeliveredMillis, fromMillis, toMillis);
    }

    /** Returns a later reading of the same state. */
    Reading repeated(long fromMillis, long toMillis) {
        return new Reading(source, stateFromMillis, stateToMillis, hintsDeliveredMillis, fromMillis, toMillis);
    }
}
