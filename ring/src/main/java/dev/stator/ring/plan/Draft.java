package dev.stator.ring.plan;

import java.util.Arrays;

/**
 * The table that is being planned: N slots per partition, each with the number of its future owner, or {@link
 * #vacant()}. The draft also holds the present table, which never changes.
 *
 * <p>The draft always keeps the spread: {@link #admits} tells whether a node may take a slot, and every vacant slot can
 * be filled. Quotas may be broken until the end: a node is in <em>surplus</em> above its quota and in <em>deficit</em>
 * below it. "Vacant" counts as one more node with a quota of 0, so that filling a vacant slot and taking a replica from
 * a node in surplus are the same step: replace the owner of a slot.
 */
final class Draft {
    private final Cluster cluster;
    private final ZoneLimits spread;
    private final int factor;
    private final int partitions;
    private final int[] owners;
    private final int[] present;
    private final int[] load;
    private final Quotas quotas;
    private final int[] quota; // rounded to whole replicas, 0 for vacant
    private final long[] zoneQuota; // the sum over a zone
    private final int[] hostQuota; // the sum over a host

    /** Starts from the present table: rows of N nodes each, -1 for owners that are gone. */
    Draft(Cluster cluster, ZoneLimits spread, Quotas quotas, int factor, int partitions, int[] present) {
        this.cluster = cluster;
        this.spread = spread;
        this.quotas = quotas;
        this.factor = factor;
        this.partitions = partitions;
        this.present = present;
        this.load = new int[cluster.size() + 1];
        this.quota = new int[cluster.size() + 1];
        this.zoneQuota = new long[cluster.zones()];
        this.hostQuota = new int[cluster.size()];
        this.owners = new int[partitions * factor];
        Arrays.fill(owners, vacant());
        load[vacant()] = owners.length;
    }

    Cluster cluster() {
        return cluster;
    }

    int factor() {
        return factor;
    }

    int partitions() {
        return partitions;
    }

    int slots() {
        return owners.length;
    }

    /** Returns the number that marks a slot without an owner. */
    int vacant() {
        return cluster.size();
    }

    int owner(int slot) {
        return owners[slot];
    }

    /** The owner of a slot in the present table, or -1. */
    int present(int slot) {
        return present[slot];
    }

    int load(int node) {
        return load[node];
    }

    int quota(int node) {
        return quota[node];
    }

    /** Rounds the quotas, in favour of the present loads. */
    void roundQuotas() {
        int[] rounded = Rounding.round(cluster, quotas, slots(), load);
        for (int node = 0; node < rounded.length; node++) {
            allot(node, rounded[node]);
        }
    }

    /** Returns whether the first node's quota can be rounded up and the other's down instead. */
    boolean canTrade(int node, int other) {
        if (!canRoundUp(node) || !canRoundDown(other)) {
            return false;
        }
        int zone = cluster.zoneOf(node);
        int otherZone = cluster.zoneOf(other);
        int host = cluster.hostOf(node);
        if (host != cluster.hostOf(other) && hostQuota[host] == partitions) {
            return false;
        }
        return zone == otherZone
                || zoneQuota[zone] < quotas.most(zone) && zoneQuota[otherZone] > quotas.least(otherZone);
    }

    boolean canRoundUp(int node) {
        return node != vacant()
                && !quotas.of(node).isWhole()
                && quota[node] == quotas.of(node).floor();
    }

    boolean canRoundDown(int node) {
        return node != vacant()
                && !quotas.of(node).isWhole()
                && quota[node] > quotas.of(node).floor();
    }

    /** Rounds one quota up and the other down. */
    void trade(int node, int other) {
        allot(node, 1);
        allot(other, -1);
    }

    private void allot(int node, int more) {
        quota[node] += more;
        zoneQuota[cluster.zoneOf(node)] += more;
        hostQuota[cluster.hostOf(node)] += more;
    }

    int surplus(int node) {
        return load[node] - quota[node];
    }

    boolean hasSurplus() {
        for (int node = 0; node <= vacant(); node++) {
            if (surplus(node) > 0) {
                return true;
            }
        }
        return false;
    }

    int deficit(int node) {
        return quota[node] - load[node];
    }

    int partitionOf(int slot) {
        return slot / factor;
    }

    int firstSlot(int partition) {
        return partition * factor;
    }

    /** Whether the node is neither the owner of the slot nor on the host of another owner of the partition. */
    boolean admitsHost(int slot, int node) {
        int first = firstSlot(partitionOf(slot));
        for (int other = first; other < first + factor; other++) {
            int owner = owners[other];
            if (owner == node || other != slot && owner != vacant() && cluster.hostOf(owner) == cluster.hostOf(node)) {
                return false;
            }
        }
        return true;
    }

    /** Whether the node owns this partition in the present table: there it costs no move. */
    boolean isHome(int partition, int node) {
        int first = firstSlot(partition);
        for (int slot = first; slot < first + factor; slot++) {
            if (present[slot] == node) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the slot costs a move: it has an owner that does not own the partition in the present table. */
    boolean costs(int slot) {
        return owners[slot] != vacant() && !isHome(partitionOf(slot), owners[slot]);
    }

    /** Whether a node of this zone may take the slot from its owner without breaking the spread. */
    boolean admitsZone(int slot, int zone) {
        int first = firstSlot(partitionOf(slot));
        int inZone = 0;
        for (int other = first; other < first + factor; other++) {
            if (other != slot && owners[other] != vacant() && cluster.zoneOf(owners[other]) == zone) {
                inZone++;
            }
        }
        if (inZone < spread.atLeast(zone)) {
            return true;
        }
        return inZone < spread.atMost(zone) && (spread.isDistinct() || extrasWithout(slot, first) < spread.extras());
    }

    /** How many zones hold more than their least in this partition, the slot itself left out. */
    private int extrasWithout(int slot, int first) {
        int extras = 0;
        for (int other = first; other < first + factor; other++) {
            if (other == slot || owners[other] == vacant()) {
                continue;
            }
            int zone = cluster.zoneOf(owners[other]);
            int before = 0;
            for (int earlier = first; earlier < other; earlier++) {
                if (earlier != slot && owners[earlier] != vacant() && cluster.zoneOf(owners[earlier]) == zone) {
                    before++;
                }
            }
            if (before == spread.atLeast(zone)) { // counts each zone once, at the first replica above its least
                extras++;
            }
        }
        return extras;
    }

    /** Returns whether this node may take the slot: no other owner is on its host, and the spread admits its zone. */
    boolean admits(int slot, int node) {
        return admitsHost(slot, node) && admitsZone(slot, cluster.zoneOf(node));
    }

    /** Gives a slot to another owner, or makes it vacant. */
    void replace(int slot, int node) {
        load[owners[slot]]--;
        owners[slot] = node;
        load[node]++;
    }

    /** Exchanges the owners of two slots of one partition. */
    void swap(int slot, int other) {
        int owner = owners[slot];
        owners[slot] = owners[other];
        owners[other] = owner;
    }

    /** Counts the replicas that must be copied to a new owner. */
    int moves() {
        int moves = 0;
        for (int slot = 0; slot < owners.length; slot++) {
            moves += costs(slot) ? 1 : 0;
        }
        return moves;
    }
}
