package dev.stator.node.wire;

import dev.stator.node.message.Generation;
import dev.stator.ring.DiskId;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Remembers the nodes whose last welcome showed a release without patches (PROTOCOL rule 40). Such a node counts while
 * it is down, and until gossip shows that it has started again: it may then run another release. Any thread.
 */
final class OlderNodes {
    private final Map<DiskId, Generation> generations = new ConcurrentHashMap<>();

    /** Takes what a node has said of itself in a welcome or a pong. */
    void heard(DiskId node, int level, Generation generation) {
        if (level < MessageCodec.PATCH_LEVEL) {
            generations.put(node, generation);
        } else {
            generations.remove(node);
        }
    }

    /** @param latest gives the latest known generation of a node */
    Set<DiskId> all(Function<DiskId, Generation> latest) {
        if (generations.isEmpty()) {
            return Set.of();
        }
        generations
                .entrySet()
                .removeIf(known -> !known.getValue().equals(Generation.UNKNOWN)
                        && latest.apply(known.getKey()).isAfter(known.getValue()));
        return Set.copyOf(generations.keySet());
    }
}
