package dev.stator.node.wire;

import dev.stator.node.message.Feature;
import dev.stator.node.message.Generation;
import dev.stator.ring.DiskId;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Remembers the nodes whose last welcome showed an older release (PROTOCOL rule 40). Such a node counts while it is
 * down, and until gossip shows that it has started again: it may then run another release. Any thread.
 */
@ForReleasesWithout(Addition.PROTOCOL_LEVELS)
final class OlderNodes {
    private record Heard(int level, Generation generation) {}

    private final Map<DiskId, Heard> nodes = new ConcurrentHashMap<>();

    /** Takes what a node has said of itself in a welcome or a pong. */
    void heard(DiskId node, int level, Generation generation) {
        if (level < MessageCodec.LEVEL) {
            nodes.put(node, new Heard(level, generation));
        } else {
            nodes.remove(node);
        }
    }

    /** @param latest gives the latest known generation of a node */
    Set<DiskId> without(Feature feature, Function<DiskId, Generation> latest) {
        if (nodes.isEmpty()) {
            return Set.of();
        }
        nodes.entrySet().removeIf(node -> {
            Generation heard = node.getValue().generation();
            return !heard.equals(Generation.UNKNOWN)
                    && latest.apply(node.getKey()).isAfter(heard);
        });
        return nodes.entrySet().stream()
                .filter(node -> node.getValue().level() < MessageCodec.levelOf(feature))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
