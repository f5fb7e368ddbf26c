package dev.stator.node.handoff;

import dev.stator.node.version.KeyState;
import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Which of the present owners hold the state of one hint by now (PROTOCOL §5, FAILURES 45). Pure. */
final class HintDelivery {
    private final KeyState state;
    private final Set<DiskId> missing;
    private final Set<DiskId> kept = new HashSet<>();

    HintDelivery(KeyState state, Collection<DiskId> writers) {
        this.state = state;
        this.missing = new HashSet<>(writers);
    }

    KeyState state() {
        return state;
    }

    /** The owners that are not known to hold it, in the order of {@code writers}. */
    List<DiskId> missing(List<DiskId> writers) {
        return writers.stream().filter(missing::contains).toList();
    }

    /** @return whether all owners hold it now */
    boolean kept(DiskId diskId) {
        missing.remove(diskId);
        kept.add(diskId);
        return missing.isEmpty();
    }

    /**
     * Do as many old and new owners hold the state as an acknowledgement needs? Then the write no longer rests on a
     * hint. If old owners are removed, all remaining ones are enough. If this node is a new owner, its hint is no copy
     * beside its record, so all remaining new owners are enough too.
     */
    boolean restsOnOwners(DiskId self, Placement placement, int writeQuorum, Set<DiskId> removed) {
        int old = placement.move().isPresent() ? left(placement.owners(), removed) : writeQuorum;
        int next = placement.newOwners().contains(self) ? left(placement.newOwners(), removed) : writeQuorum;
        return count(placement.owners()) >= Math.min(writeQuorum, old)
                && count(placement.newOwners()) >= Math.min(writeQuorum, next);
    }

    private static int left(List<DiskId> owners, Set<DiskId> removed) {
        int left = 0;
        for (DiskId owner : owners) {
            left += removed.contains(owner) ? 0 : 1;
        }
        return left;
    }

    private int count(List<DiskId> owners) {
        int count = 0;
        for (DiskId owner : owners) {
            count += kept.contains(owner) ? 1 : 0;
        }
        return count;
    }
}
