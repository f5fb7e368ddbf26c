package dev.stator.ring;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The ring at one epoch: its members, and the {@link Placement} of each of the Q partitions. Nodes route each request
 * by it ({@link PreferenceList}). Only the operator writes rings, or the command for a local cluster; nodes pull them
 * from each other. Immutable.
 *
 * <p>{@code clusterId} names the data: a node refuses a ring of another cluster at any epoch. {@code removed} are the
 * disks that may never come back (PROTOCOL §3). Names are unique among the members that neither LEFT nor are removed:
 * a node whose disk was lost runs on a new disk under its old name, while the lost one is still an owner.
 */
public final class RingState {
    private final String clusterId;
    private final RingEpoch epoch;
    private final int factor;
    private final SortedMap<DiskId, Member> members;
    private final List<Placement> placements;
    private final SortedSet<DiskId> removed;

    private volatile @Nullable RingWalk walk; // walk and hash are computed at the first use; a race computes equal ones
    private volatile @Nullable RingHash hash;

    /**
     * @param factor N, the owners of every partition
     * @param placements one per partition, Q of them, a power of two
     */
    public RingState(
            String clusterId,
            RingEpoch epoch,
            int factor,
            List<Member> members,
            List<Placement> placements,
            Set<DiskId> removed) {
        this.clusterId = clusterId;
        this.epoch = epoch;
        this.factor = factor;
        SortedMap<DiskId, Member> byId = new TreeMap<>();
        Set<String> names = new HashSet<>();
        for (Member member : members) {
            if (byId.put(member.id(), member) != null) {
                throw new IllegalArgumentException("two members have the same disk ID: " + member.id());
            }
            boolean isGone = member.state() == Member.State.LEFT || removed.contains(member.id());
            if (!isGone && !names.add(member.name())) {
                throw new IllegalArgumentException("two members have the same name: " + member.name());
            }
        }
        this.members = Collections.unmodifiableSortedMap(byId);
        this.placements = List.copyOf(placements);
        this.removed = Collections.unmodifiableSortedSet(new TreeSet<>(removed));
        requireConsistent();
    }

    private void requireConsistent() {
        int partitions = placements.size();
        if (partitions < 1 || Integer.bitCount(partitions) != 1) {
            throw new IllegalArgumentException("the number of partitions must be a power of two, not " + partitions);
        }
        Set<DiskId> checked = new HashSet<>();
        for (int p = 0; p < partitions; p++) {
            Placement placement = placements.get(p);
            if (placement.owners().size() != factor) {
                throw new IllegalArgumentException(
                        "partition " + p + " has " + placement.owners().size() + " owners, the factor is " + factor);
            }
            for (DiskId diskId : placement.writers()) {
                if (checked.add(diskId) && !members.containsKey(diskId)) {
                    throw new IllegalArgumentException(
                            "partition " + p + " is owned by a node that is not a member: " + diskId);
                }
            }
        }
    }

    public String clusterId() {
        return clusterId;
    }

    public RingEpoch epoch() {
        return epoch;
    }

    /** N. */
    public int factor() {
        return factor;
    }

    /** Q. */
    public int partitions() {
        return placements.size();
    }

    public SortedMap<DiskId, Member> members() {
        return members;
    }

    public Optional<Member> member(DiskId diskId) {
        return Optional.ofNullable(members.get(diskId));
    }

    public SortedSet<DiskId> removed() {
        return removed;
    }

    public List<Placement> placements() {
        return placements;
    }

    public Placement placement(int partition) {
        return placements.get(partition);
    }

    /** Returns the other members that own or join a partition which this one owns or joins. */
    public Set<DiskId> neighboursOf(DiskId diskId) {
        Set<DiskId> neighbours = new TreeSet<>();
        for (Placement placement : placements) {
            if (placement.writers().contains(diskId)) {
                neighbours.addAll(placement.writers());
            }
        }
        neighbours.remove(diskId);
        return neighbours;
    }

    public int partitionOf(Key key) {
        return key.partition(placements.size());
    }

    /** Returns the fingerprint of the whole ring. Rings of one epoch with different hashes contradict each other. */
    public RingHash hash() {
        RingHash known = hash;
        if (known == null) {
            known = RingHash.of(RingStateCodec.encode(this));
            hash = known;
        }
        return known;
    }

    /** Returns the table from which preference lists are read. */
    RingWalk walk() {
        RingWalk known = walk;
        if (known == null) {
            known = new RingWalk(this);
            walk = known;
        }
        return known;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RingState ring
                && epoch.equals(ring.epoch)
                && clusterId.equals(ring.clusterId)
                && factor == ring.factor
                && members.equals(ring.members)
                && removed.equals(ring.removed)
                && placements.equals(ring.placements);
    }

    @Override
    public int hashCode() {
        return 31 * clusterId.hashCode() + epoch.hashCode();
    }

    @Override
    public String toString() {
        return "ring " + clusterId + " epoch=" + epoch + " n=" + factor + " q=" + partitions() + " members="
                + members.size();
    }
}
