package dev.stator.node.record;

import dev.stator.node.port.ByteBudget;
import dev.stator.node.version.KeyState;

/**
 * The memory that one get or write holds for values, out of a {@link ByteBudget} of the node. If there is no room, the
 * operation must end or wait.
 */
public final class HeldBytes {
    private final ByteBudget budget;
    private long held;
    private long reserved; // of the held bytes, for values that are not read yet

    public HeldBytes(ByteBudget budget) {
        this.budget = budget;
    }

    /** Takes room for a large value that only the cache describes. False if there is none. */
    public boolean reserve(KeyState cached) {
        long bytes = cached.valueSize();
        boolean hasRoom = take(bytes);
        reserved = hasRoom ? bytes : 0;
        return hasRoom;
    }

    /** Takes room for a value that has arrived. False if there is none. */
    public boolean hold(KeyState state) {
        long bytes = state.valueBytes();
        if (bytes < Records.LARGE_BYTES) {
            return true;
        }
        long expected = Math.min(bytes, reserved);
        reserved -= expected;
        return take(bytes - expected);
    }

    /** Takes as much room as is missing for {@code bytes} in all. False if there is none. */
    public boolean growTo(long bytes) {
        return bytes <= held || take(bytes - held);
    }

    private boolean take(long bytes) {
        boolean hasRoom = budget.take(bytes, held);
        held += hasRoom ? bytes : 0;
        return hasRoom;
    }

    public boolean isEmpty() {
        return held == 0;
    }

    public void giveBack() {
        if (held > 0) { // all shards share the budget, and most operations hold nothing
            budget.give(held);
        }
        held = 0;
        reserved = 0;
    }
}
