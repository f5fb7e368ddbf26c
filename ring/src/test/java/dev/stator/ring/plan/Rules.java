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
                request.disks().stream().map(WeightedDisk::zone).distinct().count() >= request.factor();
        for (WeightedDisk disk : request.disks()) {
            String zone = hasEnoughHosts ? disk.zone().replaceFirst("/.*", "") : disk.zone();
            zones.computeIfAbsent(zone, _ -> new ArrayList<>()).add(disk);
            zoneOf.put(disk.diskId(), zone);
            hosts.put(
                    disk.diskId(), hasEnoughHosts ? disk.zone() : disk.diskId().toString());
        }
        int height = 1; // the most even spread of N: the lowest that holds N when zones are no higher than their hosts
        while (sumAt(height) < request.factor()) {
            height++;
        }
        for (Map.Entry<String, List<WeightedDisk>> zone : zones.entrySet()) {
            least.put(zone.getKey(), Math.min(weights(zone.getValue()).size(), height - 1));
            most.put(zone.getKey(), Math.min(weights(zone.getValue()).size(), height));
        }
        double level = bisect(
                (double) request.factor() * partitions,
                at -> zones.entrySet().stream()
                        .mapToDouble(zone -> clamp(zone.getKey(), held(zone.getValue(), at)))
                        .sum());
        zones.forEach((zone, disks) -> {
            double own = bisect(clamp(zone, held(disks, level)), at -> held(disks, at));
            Map<String, Integer> weights = weights(disks);
            disks.forEach(disk -> {
                int weight = weights.getOrDefault(host(disk.diskId()), 0);
                quota.put(disk.diskId(), Math.min(partitions, own * weight) * disk.weight() / weight);
            });
        });
    }

    private int sumAt(int height) {
        return zones.values().stream()
                .mapToInt(disks -> Math.min(weights(disks).size(), height))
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

    private double held(List<WeightedDisk> disks, double level) {
        double held = 0;
        for (int weight : weights(disks).values()) {
            held += Math.min(partitions, level * weight);
        }
        return held;
    }

    /** Returns the weight of each host. */
    private Map<String, Integer> weights(List<WeightedDisk> disks) {
        Map<String, Integer> weights = new HashMap<>();
        disks.forEach(disk -> weights.merge(host(disk.diskId()), disk.weight(), Integer::sum));
        return weights;
    }

    private double clamp(String zone, double held) {
        return Math.max((double) least(zone) * partitions, Math.min((double) most(zone) * partitions, held));
    }

    /** Returns the host of a node. A partition has one owner on it at most. */
    String host(DiskId disk) {
        return hosts.getOrDefault(disk, "?");
    }

    String zone(DiskId disk) {
        return zoneOf.getOrDefault(disk, "?");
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

    double quota(DiskId disk) {
        return quota.getOrDefault(disk, 0.0);
    }
}
