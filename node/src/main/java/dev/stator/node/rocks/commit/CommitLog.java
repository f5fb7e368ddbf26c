package dev.stator.node.rocks.commit;

import java.io.IOException;
import java.util.List;

/** The part of the database that {@link GroupCommit} writes to; tests inject faults here. */
public interface CommitLog {
    /** Makes the writes visible to readers, in order, all or none. On the commit thread. */
    void apply(List<ShardBatch> group) throws IOException;

    /**
     * Returns when all groups that were applied before the call are on disk. On the sync thread, in parallel to {@link
     * #apply}.
     */
    void sync() throws IOException;
}
