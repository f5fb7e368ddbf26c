package dev.stator.e2e.soak;

/** The forms of {@link Fault#CUT}, which take turns. */
enum Cut {
    /** Two nodes do not reach each other, but both reach all others. */
    TWO_NODES,
    /** A node reaches no other node of its store, but its clients reach it. */
    ONE_NODE,
    /** The stores do not reach each other. */
    LINK
}
