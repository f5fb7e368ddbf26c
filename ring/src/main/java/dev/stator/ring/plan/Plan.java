package dev.stator.ring.plan;

import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.util.List;
import java.util.Set;

/**
 * A planned table, and measures of its quality.
 *
 * @param factor N
 * @param table the owners per partition, the first coordinates
 * @param shares the load and quota of each node, in the order of ids
 * @param moves the replicas that must be copied to another node; all replicas in a first placement
 * @param lowerBound the fewest moves that any table within these quotas and the spread takes, as the costs of the
 *     repair paths prove; {@code moves} is counted in the table
 * @param zoneViolations partitions whose owners are not spread over the zones as they should be; counted in the table,
 *     0
 * @param nodeViolations partitions that name an owner twice; counted in the table, 0
 */
public record Plan(
        int factor,
        List<List<DiskId>> table,
        List<Share> shares,
        int moves,
        int lowerBound,
        int zoneViolations,
        int nodeViolations) {

    /**
     * The load of one node.
     *
     * @param quota the replicas it should hold: by weight, as far as zones allow; with a fraction
     * @param load the replicas it holds in the table
     * @param firstTarget the partitions it should coordinate
     * @param firsts the partitions it coordinates in the table
     */
    public record Share(DiskId diskId, double quota, int load, double firstTarget, int firsts) {

        /** How far the load is from the quota, in replicas. */
        public double deviation() {
            return Math.abs(load - quota);
        }
    }

    public Plan {
        table = List.copyOf(table);
        shares = List.copyOf(shares);
    }

    /** Q. */
    public int partitions() {
        return table.size();
    }

    /** The largest distance of a load from its quota, in replicas. Below one. */
    public double maxDeviation() {
        return shares.stream().mapToDouble(Share::deviation).max().orElseThrow();
    }

    /** The largest quotient of a load and its quota. */
    public double maxOverQuota() {
        return shares.stream()
                .mapToDouble(share -> share.load() / share.quota())
                .max()
                .orElseThrow();
    }

    /** The table as the first ring of a cluster: all partitions STABLE at placement version 1. */
    public RingState toRing(String clusterId, RingEpoch epoch, List<Member> members) {
        List<Placement> placements =
                table.stream().map(owners -> Placement.stable(1, owners)).toList();
        return new RingState(clusterId, epoch, factor, members, placements, Set.of());
    }
}
