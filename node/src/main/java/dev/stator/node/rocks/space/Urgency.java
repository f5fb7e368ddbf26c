package dev.stator.node.rocks.space;

import dev.stator.node.port.BackgroundBudget;

/** How soon the garbage of blob files must be collected. {@link BlobPolicy} decides it. */
enum Urgency {
    NOT_DUE,
    CAN_WAIT,
    URGENT;

    /** Beside clients, a collection that is not urgent rests so many times as long as it works. */
    private static final int REST = 9;

    /**
     * Whether the next step of a collection must wait.
     *
     * @param workedNanos how long the last step took, or 0 before the first
     * @param restedNanos the time since the end of that step
     */
    boolean yieldsTo(BackgroundBudget clients, long workedNanos, long restedNanos) {
        boolean isResting = clients.hasClients() && restedNanos < REST * workedNanos;
        return this != URGENT && (clients.isBusy() || clients.isOverloaded() || isResting);
    }
}
