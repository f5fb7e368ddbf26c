package dev.stator.node.message;

import dev.stator.ring.Key;
import java.util.Optional;

/**
 * "Which keys of these partitions do you hold?" Answered by {@link Reply.Keys}.
 *
 * @param count how many partitions, from {@code partition} on. Both nodes must have the same ring if there are several
 * @param after the key behind which the answer begins; empty for the beginning of the first partition
 * @param prefix of the wanted keys; empty for all keys
 * @param recordsMax how many records the answer may have
 * @param withValues whether the records have the bytes of their values
 * @param valuesSince if not 0, only records that seem changed since this time have those bytes
 * @param isForHints whether a fallback is asked for its COUNTED hints, and not an owner (PROTOCOL rule 36)
 */
public record KeysRequest(
        RequestId id,
        Fence fence,
        int partition,
        int count,
        Optional<Key> after,
        Optional<Key> prefix,
        int recordsMax,
        boolean withValues,
        long valuesSince,
        boolean isForHints)
        implements PartitionRequest {
    /** How long the asking node waits for an answer. */
    public static final int WAIT_MILLIS = 2_000;

    public KeysRequest {
        if (recordsMax < 1 || recordsMax > Reply.Page.RECORDS_MAX) {
            throw new IllegalArgumentException("an answer of up to " + recordsMax + " records");
        } else if (valuesSince < 0 || valuesSince > 0 && (isForHints || !withValues)) {
            throw new IllegalArgumentException("a question for values since " + valuesSince);
        }
    }

    /** A question to an owner. */
    public KeysRequest(
            RequestId id,
            Fence fence,
            int partition,
            int count,
            Optional<Key> after,
            Optional<Key> prefix,
            int recordsMax,
            boolean withValues) {
        this(id, fence, partition, count, after, prefix, recordsMax, withValues, 0, false);
    }

    /** The same question to a fallback. */
    public KeysRequest forHints() {
        return new KeysRequest(id, fence, partition, count, after, prefix, recordsMax, withValues, 0, true);
    }

    /** The same question to an owner, for the values that seem changed since this time; 0 for all values. */
    public KeysRequest withValuesSince(long millis) {
        return new KeysRequest(id, fence, partition, count, after, prefix, recordsMax, true, millis, false);
    }
}
