package dev.stator.e2e.soak;

import java.util.Locale;

/**
 * What was measured in one interval of a run. Latencies are 0 in an interval without requests.
 *
 * @param seconds from the start of the run to the end of the interval
 * @param residentBytes of the node of either store that has most; the same holds for descriptors
 * @param nativeBytes the resident memory outside of the Java heap, of the node that has most
 * @param diskBytes of all nodes of the main store
 * @param contextChars the longest context that a get has returned
 * @param processes how many processes the nodes of the main store have had so far
 */
record Sample(
        double seconds,
        long requests,
        double medianMillis,
        double p99Millis,
        double maxMillis,
        int failures,
        long residentBytes,
        long nativeBytes,
        long diskBytes,
        int descriptors,
        int contextChars,
        int processes) {
    static final String CSV_HEADER = "seconds,requests,median_ms,p99_ms,max_ms,failures,"
            + "resident_bytes,native_bytes,disk_bytes,descriptors,context_chars,processes";

    String csv() {
        return String.format(
                Locale.ROOT,
                "%.0f,%d,%.2f,%.2f,%.2f,%d,%d,%d,%d,%d,%d,%d",
                seconds,
                requests,
                medianMillis,
                p99Millis,
                maxMillis,
                failures,
                residentBytes,
                nativeBytes,
                diskBytes,
                descriptors,
                contextChars,
                processes);
    }
}
