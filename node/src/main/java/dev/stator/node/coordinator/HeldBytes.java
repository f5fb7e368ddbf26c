package dev.stator.node.coordinator;

import dev.stator.node.port.ByteBudget;
import dev.stator.node.record.Records;
import dev.stator.node.version.KeyState;

/**
 * The memory that one get holds for large values, out of the node's {@link ByteBudget}. If there is no room, the get
 * must end.
 */
final class HeldBytes {
    private final ByteBudget budget;
    private long held;
    private long reserved; // of the held bytes, for values that are not read yet

    HeldBytes(ByteBudget budget) {
        this.budget = budget;
    }

    /** Takes room for a large value that only the cache describes. False if there is none. */
    boolean reserve(KeyState cached) {
        long bytes = cached.valueSize();
        boolean hasRoom = take(bytes);
        reserved = hasRoom ? bytes : 0;
        return hasRoom;
    }

    /** Takes room for a value that has arrived. False if there is none. */
    boolean hold(KeyState state) {
        long bytes = state.valueBytes();
        if (bytes < Records.LARGE_BYTES) {
            return true;
        }
        long expected = Math.min(bytes, reserved);
        reserved -= expected;
        return take(bytes - expected);
    }

    private boolean take(long bytes) {
        boolean hasRoom = budget.take(bytes, held);
        held += hasRoom ? bytes : 0;
        return hasRoom;
    }

    boolean isEmpty() {
        return held == 0;
    }

    void giveBack() {
        budget.give(held);
        held = 0;
        reserved = 0;
    }
}
