package dev.stator.ring.plan;

import java.util.function.IntUnaryOperator;

/**
 * Computes how the N owners of a partition spread over the zones. Every zone holds between {@link #atLeast} and {@link
 * #atMost} owners, and the two differ by one at most.
 *
 * <p>With N zones or more the limits are 0 and 1: distinct zones. With fewer, the replicas are dealt to the zones in
 * rounds, one to each zone that still has a host without one, and the last round is the partial one: before it a zone
 * has its least, after it its most. Two zones of five hosts and N=3 give 1 and 2; zones of one, one and ten hosts and
 * N=5 give 1, 1 and 3.
 */
final class ZoneLimits {
    private final int[] atLeast;
    private final int[] atMost;
    private final int extras;
    private final boolean distinct;

    ZoneLimits(Cluster cluster, int factor) {
        int zones = cluster.zones();
        atLeast = new int[zones];
        atMost = new int[zones];
        int dealt = 0;
        for (int round = 1; dealt < factor; round++) {
            int before = dealt;
            for (int zone = 0; zone < zones; zone++) {
                int hosts = cluster.hostsOf(zone).length;
                atLeast[zone] = Math.min(hosts, round - 1);
                atMost[zone] = Math.min(hosts, round);
                dealt += atMost[zone] - atLeast[zone];
            }
            if (dealt == before) {
                throw new IllegalStateException("only " + dealt + " hosts for " + factor + " replicas");
            }
        }
        int certain = 0;
        for (int least : atLeast) {
            certain += least;
        }
        extras = factor - certain;
        distinct = certain == 0;
    }

    int atLeast(int zone) {
        return atLeast[zone];
    }

    int atMost(int zone) {
        return atMost[zone];
    }

    /**
     * How many zones of each partition hold one more than their least: exactly so many once a partition is complete.
     */
    int extras() {
        return extras;
    }

    /** Returns whether all owners must be in distinct zones. */
    boolean isDistinct() {
        return distinct;
    }

    /** Returns whether the owners of one partition are on different hosts and keep the limits of all zones. */
    boolean isKeptBy(int[] owners, Cluster cluster) {
        if (!areApart(owners, cluster::hostOf)) {
            return false;
        }
        for (int zone = 0; zone < atMost.length && !distinct; zone++) {
            if (count(owners, cluster, zone) < atLeast[zone]) {
                return false;
            }
        }
        for (int owner : owners) {
            int zone = cluster.zoneOf(owner);
            if (count(owners, cluster, zone) > atMost[zone]) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether no two owners are in the same place. */
    static boolean areApart(int[] owners, IntUnaryOperator placeOf) {
        for (int i = 0; i < owners.length; i++) {
            for (int j = 0; j < i; j++) {
                if (placeOf.applyAsInt(owners[i]) == placeOf.applyAsInt(owners[j])) {
                    return false;
                }
            }
        }
        return true;
    }

    private static int count(int[] owners, Cluster cluster, int zone) {
        int count = 0;
        for (int owner : owners) {
            if (cluster.zoneOf(owner) == zone) {
                count++;
            }
        }
        return count;
    }
}
