package dev.stator.ring;

import java.util.List;

/**
 * The nodes that a coordinator may ask for one partition, in order (Dynamo §4.3): first its owners, as {@link
 * Placement#readers()} lists them, then the fallbacks, which stand in for owners in a sloppy quorum.
 *
 * <p>A walk along the ring finds the fallbacks: the owners of the next partition, then of the one after, each node
 * once. So every partition has its own fallbacks, and a dead node's writes spread over all others. Active members that
 * own nothing yet come next, LEAVING ones last, since their data moves away (PROTOCOL §3). Nodes that have LEFT or are
 * removed are never fallbacks; as owners they stay until a move has replaced them.
 *
 * <p>The list does not know which nodes are alive: the caller skips dead ones. The joining owner of a move is a
 * fallback, since it may keep a hint. It never coordinates (PROTOCOL rule 8), which the caller must ensure.
 *
 * <p>Immutable, and cheap enough to be made for each request. The walk goes only as far as the caller iterates.
 */
public final class PreferenceList {
    private final int partition;
    private final List<DiskId> owners;
    private final RingWalk walk;

    private PreferenceList(int partition, List<DiskId> owners, RingWalk walk) {
        this.partition = partition;
        this.owners = owners;
        this.walk = walk;
    }

    /** Returns the list of one partition (0..Q-1) of this ring. */
    public static PreferenceList of(RingState ring, int partition) {
        return new PreferenceList(partition, ring.placement(partition).readers(), ring.walk());
    }

    public static PreferenceList of(RingState ring, Key key) {
        return of(ring, ring.partitionOf(key));
    }

    public int partition() {
        return partition;
    }

    /** Returns the N owners. The first one coordinates. */
    public List<DiskId> owners() {
        return owners;
    }

    public boolean isOwner(DiskId diskId) {
        return owners.contains(diskId);
    }

    /** Returns the fallbacks. Each iterator walks the ring anew, and only as far as needed. */
    public Iterable<DiskId> fallbacks() {
        return () -> walk.fallbacks(partition, owners);
    }
}
