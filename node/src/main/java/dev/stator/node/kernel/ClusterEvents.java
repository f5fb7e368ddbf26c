package dev.stator.node.kernel;

import dev.stator.node.message.Generation;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.rollback.RollbackGuard;
import dev.stator.ring.RingState;

/** What a kernel reports about the cluster. Called on shard 0's loop; must not block. */
public interface ClusterEvents extends RollbackGuard.Events {
    /** This ring is in force now. Adapters connect to its members. */
    void ringSeen(RingState ring);

    void memberChanged(MemberRecord before, MemberRecord now);

    void superseded(Generation own, Generation later);
}
