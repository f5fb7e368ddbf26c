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
 * Numbers the nodes of a request: nodes 0..size-1 in the order of their ids, zones in the order of their names. So the
 * plan does not depend on the order in which the nodes are listed.
 *
 * <p>The owners of a partition are on different hosts. Fewer hosts than N cannot give that: then each host counts as a
 * zone of its own, and each node as a host.
 */
final class Cluster {
    private final List<WeightedDisk> disks;
    private final Map<DiskId, Integer> numbers;
    private final int[] zoneOf;
    private final int[] weight;
    private final int[][] nodesOf;
    private final int[] hostOf;
    private final int[][] hostsOf; // the heaviest first
    private final long[] hostWeight;

    /** @param factor N */
    Cluster(List<WeightedDisk> unordered, int factor) {
        disks = unordered.stream()
                .sorted(Comparator.comparing(WeightedDisk::diskId))
                .toList();
        numbers = new HashMap<>(disks.size() * 2);
        zoneOf = new int[disks.size()];
        weight = new int[disks.size()];
        hostOf = new int[disks.size()];
        hostWeight = new long[disks.size()];
        boolean hasEnoughHosts =
                disks.stream().map(WeightedDisk::zone).distinct().count() >= factor;
        Map<String, Integer> hosts = new HashMap<>();
        SortedMap<String, List<Integer>> byZone = new TreeMap<>();
        for (int node = 0; node < disks.size(); node++) {
            WeightedDisk disk = disks.get(node);
            numbers.put(disk.diskId(), node);
            weight[node] = disk.weight();
            String zoneName = hasEnoughHosts ? Location.of(disk.zone()).zone() : disk.zone();
            byZone.computeIfAbsent(zoneName, zone -> new ArrayList<>()).add(node);
            hostOf[node] = hasEnoughHosts ? hosts.computeIfAbsent(disk.zone(), host -> hosts.size()) : node;
            hostWeight[hostOf[node]] += disk.weight();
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
        return disks.size();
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

    DiskId diskId(int node) {
        return disks.get(node).diskId();
    }

    /** Returns the number of a node, or -1 if the node is not in this cluster. */
    int number(DiskId disk) {
        return numbers.getOrDefault(disk, -1);
    }
}
