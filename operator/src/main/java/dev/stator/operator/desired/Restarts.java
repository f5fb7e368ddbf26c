package dev.stator.operator.desired;

import dev.stator.operator.api.KeyValueStore;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The annotations of a pool's pods that restart them when their value changes: {@code stator.dev/restart}, which users
 * set on the resource, and the annotation that {@code kubectl rollout restart} sets on the StatefulSet. A removed
 * annotation stays on the pods, since its removal asks for no restart.
 */
final class Restarts {
    private static final String OF_KUBECTL = "kubectl.kubernetes.io/restartedAt";

    private Restarts() {}

    /** @param live the pool's current StatefulSet, if there is one */
    static SortedMap<String, String> of(KeyValueStore store, Optional<StatefulSet> live) {
        Map<String, String> before = live.map(set -> set.getSpec().getTemplate().getMetadata())
                .map(metadata -> metadata.getAnnotations())
                .orElse(Map.of());
        SortedMap<String, String> restarts = new TreeMap<>();
        for (String name : new String[] {KeyValueStore.RESTART, OF_KUBECTL}) {
            if (before.containsKey(name)) {
                restarts.put(name, before.get(name));
            }
        }
        Map<String, String> asked =
                Objects.requireNonNullElse(store.getMetadata().getAnnotations(), Map.of());
        if (asked.containsKey(KeyValueStore.RESTART)) {
            restarts.put(KeyValueStore.RESTART, asked.get(KeyValueStore.RESTART));
        }
        return restarts;
    }
}
