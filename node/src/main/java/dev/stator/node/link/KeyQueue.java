package dev.stator.node.link;

import dev.stator.node.version.KeyState;
import dev.stator.ring.Key;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The keys that wait for one store, each once, in the order of their arrival (PROTOCOL rule 23). */
final class KeyQueue {
    /** About the heap that a waiting key takes beside its bytes. */
    private static final int PER_KEY_BYTES = 160;

    /**
     * @param since when the other store began to lack the state, in monotonic milliseconds
     * @param withBytes false if that store may have the values already
     * @param failures of earlier attempts
     * @param scanned saves a read, unless the key is added again meanwhile
     */
    record Waiting(
            Key key,
            long since,
            boolean withBytes,
            int failures,
            @Nullable Scanned scanned) {
        Waiting(Key key, long since, boolean withBytes, int failures) {
            this(key, since, withBytes, failures, null);
        }

        long scannedBytes() {
            return scanned == null ? 0 : scanned.state().valueBytes();
        }
    }

    /** The state of a key as a scan has found it, which began at that time. */
    record Scanned(KeyState state, long at) {}

    private final Map<Key, Waiting> keys = new LinkedHashMap<>();
    private final long bytesMax;
    private long bytes;
    private long scannedBytes;

    KeyQueue(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Returns false if the queue is full. A key that waits already keeps its place. */
    boolean add(Waiting next) {
        Key key = next.key();
        Waiting before = keys.get(key);
        if (before != null) {
            scannedBytes -= before.scannedBytes();
            keys.put(key, new Waiting(key, Math.min(before.since, next.since), before.withBytes || next.withBytes, 0));
            return true;
        }
        if (bytes >= bytesMax) {
            return false;
        }
        keys.put(key, next);
        scannedBytes += next.scannedBytes();
        bytes += PER_KEY_BYTES + key.bytes().length;
        return true;
    }

    Waiting remove() {
        Waiting first = keys.values().iterator().next();
        keys.remove(first.key());
        scannedBytes -= first.scannedBytes();
        bytes -= PER_KEY_BYTES + first.key().bytes().length;
        return first;
    }

    long scannedBytes() {
        return scannedBytes;
    }

    int size() {
        return keys.size();
    }

    Collection<Waiting> all() {
        return keys.values();
    }
}
