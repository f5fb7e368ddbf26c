package dev.stator.node.rocks.encoding;

import dev.stator.node.port.Storage.Progress;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One batch of a loop that waits for the disk; without changes, a request for an fsync. */
public record QueuedWrite(List<Encoded> changes, Progress progress) {
    /** An estimate of the memory for the objects around the bytes. */
    private static final int OVERHEAD_BYTES = 96;

    /**
     * A change, encoded for RocksDB. Without a value it deletes the key.
     *
     * @param end if present, the change deletes all keys from {@code key} up to but excluding this one
     */
    public record Encoded(Family family, byte[] key, byte @Nullable [] value, byte @Nullable [] end) {
        public Encoded(Family family, byte[] key, byte @Nullable [] value) {
            this(family, key, value, null);
        }

        public static Encoded dropping(Family family, byte[] first, byte[] end) {
            return new Encoded(family, first, null, end);
        }

        /** Does an earlier change have no effect, if this one follows it in the same group? */
        public boolean replaces(Encoded earlier) {
            return family == earlier.family && earlier.end == null && Arrays.equals(key, earlier.key);
        }

        public long bytes() {
            return (long) key.length + (value == null ? 0 : value.length);
        }
    }

    public static QueuedWrite syncOnly(Progress progress) {
        return new QueuedWrite(List.of(), progress);
    }

    public boolean isSyncOnly() {
        return changes.isEmpty();
    }

    public long bytes() {
        long bytes = OVERHEAD_BYTES;
        for (Encoded change : changes) {
            bytes += change.bytes();
        }
        return bytes;
    }
}
