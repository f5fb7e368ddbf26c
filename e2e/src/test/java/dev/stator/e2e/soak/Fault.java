package dev.stator.e2e.soak;

import java.util.Locale;

/** The faults and the changes of a store that a {@link Schedule} has. */
enum Fault {
    /** A node is killed, and started again after a while. */
    KILL,
    /** A node's process is stopped by a signal, and continues after a while. */
    PAUSE,
    /** Packets are dropped for a while, in one of the forms of a {@link Cut}. */
    CUT,
    /** A node's disk is full for a while. */
    FILL,
    /** A node is killed, and starts with an empty disk. */
    WIPE,
    /** A sixth node joins, or leaves again. */
    SCALE,
    /** A node gets another capacity weight. */
    WEIGHT,
    /** A backup is made, and older ones are deleted. */
    BACKUP;

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
