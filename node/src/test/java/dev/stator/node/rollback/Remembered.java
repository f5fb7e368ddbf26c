package dev.stator.node.rollback;

import dev.stator.node.message.SyncedGroups;
import dev.stator.ring.DiskId;
import java.util.Map;

/** Reads from a node's disk the groups of other members (PROTOCOL rule 20), for tests. */
public final class Remembered {
    public static final String NOTE = RollbackGuard.HEARD;

    private Remembered() {}

    public static long most(byte[] note, DiskId diskId) {
        Map<DiskId, SyncedGroups> heard = RollbackGuard.decoded(note);
        SyncedGroups groups = heard.getOrDefault(diskId, SyncedGroups.NONE);
        return Math.max(groups.synced(), groups.before());
    }
}
