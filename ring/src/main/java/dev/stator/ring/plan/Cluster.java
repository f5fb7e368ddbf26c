package dev.stator.ring.plan;

import dev.stator.ring.DiskId;
import dev.stator.ring.Location;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Numbers the stores of a request: nodes 0..size-1 in the order of their ids, zones in the order of their names. So the
 * plan does not depend on the order in which the stores are listed.
 *
 * <p>The owners of a partition are on different hosts. Fewer hosts than N cannot give that: then each host counts as a
 * zone of its own, and each node as a host.
 */
final class Cluster {
    private final List<WeightedDisk> stores;
    private final Map<DiskId, Integer> numbers;
    private final int[] zoneOf;
    private final int[] weight;
    private final int[][] nodesOf;
    private final int[] hostOf;
    private final int[][] hostsOf; // the heaviest first
    private final long[] hostWeight;

    /** @param factor N */
    Cluster(List<WeightedDisk> unordered, int factor) {
        stores = unordered.stream()
                .sorted(Comparator.comparing(WeightedDisk::store))
                .toList();
        numbers = new HashMap<>(stores.size() * 2);
        zoneOf = new int[stores.size()];
        weight = new int[stores.size()];
        hostOf = new int[stores.size()];
        hostWeight = new long[stores.size()];
        boolean hasEnoughHosts =
                stores.stream().map(WeightedDisk::zone).distinct().count() >= factor;
        Map<String, Integer> hosts = new HashMap<>();
        SortedMap<String, List<Integer>> byZone = new TreeMap<>();
        for (int node = 0; node < stores.size(); node++) {
            WeightedDisk store = stores.get(node);
            numbers.put(store.store(), node);
            weight[node] = store.weight();
            String zoneName = hasEnoughHosts ? Location.of(store.zone()).zone() : store.zone();
            byZone.computeIfAbsent(zoneName, zone -> new ArrayList<>()).add(node);
            hostOf[node] = hasEnoughHosts ? hosts.computeIfAbsent(store.zone(), host -> hosts.size()) : node;
            hostWeight[hostOf[node]] += store.weight();
        }
        nodesOf = new int[byZone.size()][];
        hostsOf = new int[byZone.size()][];
        int zone = 0;
        for (List<Integer> nodes : byZone.values()) {
            nodesOf[zone] = nodes.stream().mapToInt(Integer::intValue).toArray();
            for (int node : nodes) {
                zoneOf[node] = zone;
            }
            hostsOf[zone] = nodes.stream()
                    .map(node -> hostOf[node])
                    .distinct()
                    .sorted(Comparator.comparingLong(host -> -hostWeight[host]))
                    .mapToInt(Integer::intValue)
                    .toArray();
            zone++;
        }
    }

    int size() {
        return stores.size();
    }

    int zones() {
        return nodesOf.length;
    }

    int zoneOf(int node) {
        return zoneOf[node];
    }

    int weight(int node) {
        return weight[node];
    }

    /** Returns the array itself, with the nodes of a zone in ascending order. Do not change it. */
    int[] nodesOf(int zone) {
        return nodesOf[zone];
    }

    int hostOf(int node) {
        return hostOf[node];
    }

    /** Returns the array itself, with the hosts of a zone, the heaviest first. Do not change it. */
    int[] hostsOf(int zone) {
        return hostsOf[zone];
    }

    /** Returns the sum of the weights of a host's nodes. */
    long hostWeight(int host) {
        return hostWeight[host];
    }

    DiskId store(int node) {
        return stores.get(node).store();
    }

    /** Returns the number of a store, or -1 if the store is not in this cluster. */
    int number(DiskId store) {
        return numbers.getOrDefault(store, -1);
    }
}
