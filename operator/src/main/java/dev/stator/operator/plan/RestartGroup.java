package dev.stator.operator.plan;

import dev.stator.operator.plan.absence.OwnedPartitions;
import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.ring.Location;
import dev.stator.ring.RingState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Picks the pods that are replaced together. No partition has two of them as owners. */
final class RestartGroup {
    /** The others keep writes for the pods that are away: with a tenth away, each keeps a ninth of its own load. */
    private static final int NODES_PER_POD_AWAY = 10;

    private RestartGroup() {}

    /** Returns how many pods may be away together. */
    static int podsMax(RingState ring) {
        return Math.max(1, Members.present(ring).size() / NODES_PER_POD_AWAY);
    }

    /** Returns whether a group may begin while so many members are impaired: at most half of {@link #podsMax}. */
    static boolean mayBeginBeside(RingState ring, int impaired) {
        return podsMax(ring) > 1 && impaired <= podsMax(ring) / 2;
    }

    /**
     * Returns the first pod, and others that may be away with it.
     *
     * @param pods at least one, the most urgent first
     */
    static List<NodePod> of(RingState ring, List<NodePod> pods, int podsMax) {
        return of(ring, pods, names -> new OwnedPartitions(List.of(ring)).apart(List.of(), names, podsMax));
    }

    /**
     * Returns the pods that {@code apart} chooses. Pods in the zone of the first come before all others, since owners
     * are in different zones where that is possible.
     */
    static List<NodePod> of(RingState ring, List<NodePod> pods, UnaryOperator<List<String>> apart) {
        if (pods.isEmpty()) {
            return pods;
        }
        Map<String, String> zones = new HashMap<>();
        Members.present(ring)
                .forEach(member ->
                        zones.put(member.name(), Location.of(member.zone()).zone()));
        String zone = zones.getOrDefault(pods.get(0).name(), "");
        Map<String, NodePod> nearest = new LinkedHashMap<>();
        pods.stream()
                .sorted(Comparator.comparing(
                        pod -> !zones.getOrDefault(pod.name(), "").equals(zone)))
                .forEach(pod -> nearest.put(pod.name(), pod));
        nearest.keySet().retainAll(apart.apply(List.copyOf(nearest.keySet())));
        return List.copyOf(nearest.values());
    }
}
