package dev.stator.node.coordinator;

import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Counts the nodes that hold a write durably, until the write may be acknowledged: W of the owners, and during a move W
 * of the new owners too (PROTOCOL rule 9, §3). With sloppy quorums, a node with a hint counts for an owner in each set
 * that it is not part of. Removed owners cannot hold the write, so the old set may need fewer. Pure.
 */
final class PutDecision {
    private final int required;
    private final int requiredOfOld;
    private final boolean isSloppy;
    private final List<DiskId> owners;
    private final List<DiskId> newOwners;
    private final Set<DiskId> kept = new LinkedHashSet<>();
    private final Set<DiskId> hinted = new LinkedHashSet<>();

    /**
     * @param required W
     * @param removed nodes that never come back
     */
    PutDecision(int required, boolean isSloppy, Placement placement, Set<DiskId> removed) {
        this.required = required;
        this.requiredOfOld = ofOldOwners(required, placement, removed);
        this.isSloppy = isSloppy;
        this.owners = placement.owners();
        this.newOwners = placement.newOwners();
    }

    /** How many old owners must hold a write: W, or all that are left. */
    static int ofOldOwners(int required, Placement placement, Set<DiskId> removed) {
        if (removed.isEmpty() || placement.move().isEmpty()) {
            return required;
        }
        int left = 0;
        for (DiskId owner : placement.owners()) {
            left += removed.contains(owner) ? 0 : 1;
        }
        return Math.max(1, Math.min(required, left));
    }

    /** Repeated acknowledgements of one node count once. */
    void add(DiskId diskId) {
        kept.add(diskId);
    }

    void addHint(DiskId diskId) {
        hinted.add(diskId);
    }

    boolean hasKept(DiskId diskId) {
        return kept.contains(diskId);
    }

    boolean keepsHint(DiskId diskId) {
        return hinted.contains(diskId);
    }

    boolean isEnough(boolean withHints) {
        boolean countsHints = withHints && isSloppy;
        return count(owners) + (countsHints ? hintsFor(owners) : 0) >= requiredOfOld
                && (owners == newOwners || count(newOwners) + (countsHints ? hintsFor(newOwners) : 0) >= required);
    }

    private int hintsFor(List<DiskId> set) {
        int count = 0;
        for (DiskId diskId : hinted) {
            count += set.contains(diskId) ? 0 : 1;
        }
        return count;
    }

    /** How many owners hold it, in the set with fewer. */
    int acks() {
        return owners == newOwners ? count(owners) : Math.min(count(owners), count(newOwners));
    }

    int hinted() {
        return hinted.size();
    }

    int required() {
        return required;
    }

    private int count(List<DiskId> set) {
        int count = 0;
        for (DiskId diskId : set) {
            count += kept.contains(diskId) ? 1 : 0;
        }
        return count;
    }
}
