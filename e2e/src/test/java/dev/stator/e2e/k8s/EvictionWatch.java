package dev.stator.e2e.k8s;

import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Checks that no eviction takes a second owner from a partition, by the events of the pods in their order. It shares no
 * code with the operator's decision. An evicted pod and a removed disk are absent at once. A sudden fault counts after
 * the time by which the budget may lag (docs/DRAINS.md).
 */
final class EvictionWatch implements ResourceEventHandler<Pod> {
    private static final Duration LAG = Duration.ofSeconds(20);

    private final Supplier<RingState> ring;
    private final Map<String, Instant> unreadyFrom = new HashMap<>();
    private final Map<String, Instant> silentFrom = new HashMap<>();
    private final Set<String> evicted = new HashSet<>(); // UIDs
    private final Set<String> violations = new TreeSet<>();

    EvictionWatch(Supplier<RingState> ring) {
        this.ring = ring;
    }

    @Override
    public void onAdd(Pod pod) {
        onUpdate(pod, pod);
    }

    @Override
    public synchronized void onUpdate(Pod before, Pod pod) {
        String node = SimulatedPods.name(pod);
        if (isEvicted(pod)
                && pod.getStatus().getPodIP() != null
                && evicted.add(pod.getMetadata().getUid())) {
            check(node);
            unreadyFrom.put(node, Instant.MIN);
        } else if (SimulatedPods.isReady(pod) && !isEvicted(pod)) {
            unreadyFrom.remove(node);
        } else {
            unreadyFrom.putIfAbsent(node, Instant.now().plus(LAG));
        }
    }

    @Override
    public synchronized void onDelete(Pod pod, boolean isStateUnknown) {
        unreadyFrom.putIfAbsent(SimulatedPods.name(pod), Instant.now().plus(LAG));
    }

    private static boolean isEvicted(Pod pod) {
        return pod.getStatus().getConditions().stream()
                .anyMatch(condition -> "EvictionByEvictionAPI".equals(condition.getReason()));
    }

    /** Notes the nodes that are ready, but that nobody reaches from now on. A pass waits for their timeouts. */
    synchronized void silent(Collection<String> nodes) {
        silentFrom.clear();
        nodes.forEach(node -> silentFrom.put(node, Instant.now().plus(LAG.multipliedBy(2))));
    }

    private void check(String node) {
        RingState now = ring.get();
        Set<DiskId> own = new HashSet<>();
        Map<DiskId, String> absent = new HashMap<>();
        now.members().forEach((disk, member) -> {
            if (now.removed().contains(disk)) {
                absent.put(disk, "the lost disk of " + member.name());
            } else if (member.name().equals(node)) {
                own.add(disk);
            } else if (isAbsent(unreadyFrom, member.name()) || isAbsent(silentFrom, member.name())) {
                absent.put(disk, member.name());
            }
        });
        for (Placement placement : now.placements()) {
            for (List<DiskId> owners : List.of(placement.owners(), placement.newOwners())) {
                if (owners.stream().anyMatch(own::contains)) {
                    owners.stream()
                            .filter(absent::containsKey)
                            .forEach(other -> violations.add(node + " was evicted without " + absent.get(other)));
                }
            }
        }
    }

    private static boolean isAbsent(Map<String, Instant> from, String node) {
        return from.getOrDefault(node, Instant.MAX).isBefore(Instant.now());
    }

    synchronized int evictions() {
        return evicted.size();
    }

    synchronized List<String> violations() {
        return List.copyOf(violations);
    }
}
