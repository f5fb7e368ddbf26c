package dev.stator.node.link;

/**
 * Writes that a linked store may lack.
 *
 * @param since when the oldest of them was made, in monotonic milliseconds
 * @param reason why they wait, for the link's status; empty if they only wait for their turn
 */
record Backlog(long since, String reason) {
    static final Backlog NONE = new Backlog(Long.MAX_VALUE, "");

    /** Both together, with the reason of this one if it has any. */
    Backlog and(Backlog other) {
        return new Backlog(Math.min(since, other.since), reason.isEmpty() ? other.reason : reason);
    }
}
