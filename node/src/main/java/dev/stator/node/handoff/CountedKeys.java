package dev.stator.node.handoff;

import dev.stator.ring.Key;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The keys of a shard's COUNTED hints, as far as they fit into {@value #BYTES_MAX} bytes. While an owner is away these
 * are the newest hints, and a scan would read all older ones to find them. Pure.
 */
final class CountedKeys {
    private static final int BYTES_MAX = 2 << 20;
    private static final int PER_KEY_BYTES = 112;

    private final Map<Integer, Set<Key>> byPartition = new HashMap<>();
    private int bytes;

    void add(int partition, Key key) {
        if (bytes < BYTES_MAX
                && byPartition
                        .computeIfAbsent(partition, _ -> new LinkedHashSet<>())
                        .add(key)) {
            bytes += weight(key);
        }
    }

    void remove(int partition, Key key) {
        Set<Key> keys = byPartition.get(partition);
        if (keys != null && keys.remove(key)) {
            bytes -= weight(key);
            if (keys.isEmpty()) {
                byPartition.remove(partition);
            }
        }
    }

    List<Key> of(int partition) {
        return List.copyOf(byPartition.getOrDefault(partition, Set.of()));
    }

    void clear() {
        byPartition.clear();
        bytes = 0;
    }

    private static int weight(Key key) {
        return PER_KEY_BYTES + key.bytes().length;
    }
}
