package dev.stator.e2e.compare;

import dev.stator.e2e.large.Interval;

/**
 * Something that may delay requests.
 *
 * @param node from 1 on; 0 for the machine
 */
record Event(Kind kind, int node, Interval time) {
    enum Kind {
        FLUSH("Flush"),
        COMPACTION("Compaction"),
        PAUSE("JVM pause"),
        LATE_WAKEUP("Probe: wake-up"),
        SLOW_SYNC("Probe: fsync");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        String title() {
            return title;
        }
    }
}
