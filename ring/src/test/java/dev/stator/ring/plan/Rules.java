package dev.stator.ring.plan;

import dev.stator.ring.DiskId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.DoubleUnaryOperator;

/** Computes the quotas and limits of a plan independently of the planner, with doubles and bisection. */
final class Rules {
    private final int partitions;
    private final SortedMap<String, List<WeightedDisk>> zones = new TreeMap<>();
    private final Map<DiskId, String> zoneOf = new HashMap<>();
    private final Map<DiskId, String> hosts = new HashMap<>();
    private final Map<String, Integer> least = new HashMap<>();
    private final Map<String, Integer> most = new HashMap<>();
    private final Map<DiskId, Double> quota = new HashMap<>();

    Rules(PlanRequest request) {
        partitions = request.partitions();
        boolean hasEnoughHosts =
                request.stores().stream().map(WeightedDisk::zone).distinct().count() >= request.factor();
        for (WeightedDisk store : request.stores()) {
            String zone = hasEnoughHosts ? store.zone().replaceFirst("/.*", "") : store.zone();
            zones.computeIfAbsent(zone, any -> new ArrayList<>()).add(store);
            zoneOf.put(store.store(), zone);
            hosts.put(
                    store.store(), hasEnoughHosts ? store.zone() : store.store().toString());
        }
        int height = 1; // the most even spread of N: the lowest that holds N when zones are no higher than their hosts
        while (sumAt(height) < request.factor()) {
            height++;
        }
        for (Map.Entry<String, List<WeightedDisk>> zone : zones.entrySet()) {
            least.put(zone.getKey(), Math.min(weights(zone.getValue()).size(), height - 1));
            most.put(zone.getKey(), Math.min(weights(zone.getValue()).size(), height));
        }
        double level = bisect((double) request.factor() * partitions, at -> zones.entrySet().stream()
                .mapToDouble(zone -> clamp(zone.getKey(), held(zone.getValue(), at)))
                .sum());
        zones.forEach((zone, stores) -> {
            double own = bisect(clamp(zone, held(stores, level)), at -> held(stores, at));
            Map<String, Integer> weights = weights(stores);
            stores.forEach(store -> {
                int weight = weights.getOrDefault(host(store.store()), 0);
                quota.put(store.store(), Math.min(partitions, own * weight) * store.weight() / weight);
            });
        });
    }

    private int sumAt(int height) {
        return zones.values().stream()
                .mapToInt(stores -> Math.min(weights(stores).size(), height))
                .sum();
    }

    private double bisect(double target, DoubleUnaryOperator rising) {
        double low = 0;
        double high = 4.0 * partitions;
        for (int i = 0; i < 100; i++) {
            double middle = (low + high) / 2;
            if (rising.applyAsDouble(middle) < target) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return high;
    }

    private double held(List<WeightedDisk> stores, double level) {
        double held = 0;
        for (int weight : weights(stores).values()) {
            held += Math.min(partitions, level * weight);
        }
        return held;
    }

    /** Returns the weight of each host. */
    private Map<String, Integer> weights(List<WeightedDisk> stores) {
        Map<String, Integer> weights = new HashMap<>();
        stores.forEach(store -> weights.merge(host(store.store()), store.weight(), Integer::sum));
        return weights;
    }

    private double clamp(String zone, double held) {
        return Math.max((double) least(zone) * partitions, Math.min((double) most(zone) * partitions, held));
    }

    /** Returns the host of a store. A partition has one owner on it at most. */
    String host(DiskId store) {
        return hosts.getOrDefault(store, "?");
    }

    String zone(DiskId store) {
        return zoneOf.getOrDefault(store, "?");
    }

    SortedSet<String> zones() {
        return new TreeSet<>(zones.keySet());
    }

    /** Returns the fewest owners of a partition that a zone must have. */
    int least(String zone) {
        return least.getOrDefault(zone, 0);
    }

    /** Returns the most owners of a partition that a zone may have. */
    int most(String zone) {
        return most.getOrDefault(zone, 0);
    }

    double quota(DiskId store) {
        return quota.getOrDefault(store, 0.0);
    }
}
