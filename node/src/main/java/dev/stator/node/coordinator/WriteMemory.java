package dev.stator.node.coordinator;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.port.ByteBudget;
import dev.stator.node.record.HeldBytes;
import dev.stator.node.record.Records;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;

/**
 * The memory that a write takes for large values which it reads and keeps. They are in memory twice: as they were read,
 * and as they are written. The write's own value counts as a request body.
 */
final class WriteMemory {
    /** A write that finds no room tries again after this time. */
    static final long RETRY_MILLIS = 20;

    private final HeldBytes held;
    private final int ownBytes;
    private long answerBytes; // of the largest state so far; it is taken again before the write asks again

    WriteMemory(ByteBudget budget, ClientWrite write) {
        this.held = new HeldBytes(budget);
        this.ownBytes = write.bytes().length;
    }

    /** Takes room for the siblings that stay beside the write in this state. */
    boolean holdsSiblings(KeyState state) {
        return holds(state.valueSize() - ownBytes);
    }

    /** Takes room for an answer with values. Many writers of a large object would fill the heap with them. */
    boolean holdsAnswer(KeyState state) {
        answerBytes = Math.max(answerBytes, state.valueSize());
        return holds(answerBytes);
    }

    /** Takes room for answers before they are asked for, by an earlier answer or by the cached record. */
    boolean holdsAnswers(Records records, Key key) {
        StoredRecord cached = answerBytes == 0 ? records.cachedIfLarge(key) : null;
        return holdsAnswer(cached == null ? KeyState.EMPTY : cached.state());
    }

    private boolean holds(long bytes) {
        return bytes < Records.LARGE_BYTES || held.growTo(2 * bytes);
    }

    void giveBack() {
        held.giveBack();
    }
}
