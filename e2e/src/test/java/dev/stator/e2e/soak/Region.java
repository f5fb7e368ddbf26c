package dev.stator.e2e.soak;

/** The two linked stores. A restored backup shows a state of the main one. */
enum Region {
    MAIN,
    LINKED;

    /** A link that is in step has delivered every write that is older than this. */
    static final long LAG_MILLIS_MAX = 10_000;
}
