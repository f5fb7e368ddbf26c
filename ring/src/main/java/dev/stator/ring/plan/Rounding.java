package dev.stator.ring.plan;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Rounds each quota down or up, so that all sum to N·Q and every zone and host stays within its limits.
 *
 * <p>The choice of quotas to round up keeps the moves few: first the nodes that hold that many replicas already, then
 * the nodes with the largest remainder. Greedy is optimal here, as "any set within these limits" is a matroid.
 */
final class Rounding {
    private Rounding() {}

    /**
     * @param load the replicas per node that could stay where they are
     * @return the replicas that each node shall hold
     */
    static int[] round(Cluster cluster, Quotas quotas, long total, int[] load) {
        int[] rounded = new int[cluster.size()];
        int[] zoneSum = new int[cluster.zones()];
        int[] hostSum = new int[cluster.size()];
        long left = total;
        for (int node = 0; node < rounded.length; node++) {
            rounded[node] = quotas.of(node).floor();
            zoneSum[cluster.zoneOf(node)] += rounded[node];
            hostSum[cluster.hostOf(node)] += rounded[node];
            left -= rounded[node];
        }
        List<Integer> candidates = IntStream.range(0, rounded.length)
                .filter(node -> !quotas.of(node).isWhole())
                .boxed()
                .sorted(Comparator.comparing((Integer node) -> load[node] <= rounded[node])
                        .thenComparingDouble(node -> -quotas.of(node).fraction())
                        .thenComparing(node -> node))
                .toList();
        boolean[] up = new boolean[rounded.length];
        for (boolean toTheLeast : new boolean[] {true, false}) {
            for (int node : candidates) {
                int zone = cluster.zoneOf(node);
                long limit = toTheLeast ? quotas.least(zone) : quotas.most(zone);
                int host = cluster.hostOf(node);
                if (left > 0 && !up[node] && zoneSum[zone] < limit && hostSum[host] < quotas.partitions()) {
                    up[node] = true;
                    zoneSum[zone]++;
                    hostSum[host]++;
                    left--;
                }
            }
        }
        if (left != 0) {
            throw new IllegalStateException(left + " replicas of " + total + " have no owner");
        }
        for (int node = 0; node < rounded.length; node++) {
            rounded[node] += up[node] ? 1 : 0;
        }
        return rounded;
    }
}
