package dev.stator.node.control;

import dev.stator.node.kernel.ClusterEvents;
import dev.stator.node.message.Generation;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.wire.Internode;
import dev.stator.ring.RingState;
import java.util.Locale;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs events of the cluster, updates the internode connections after a ring change, and ends the process if it must
 * not run.
 */
public record ClusterEventLogger(String node, Internode internode, Consumer<Throwable> onFatal)
        implements ClusterEvents {
    private static final Logger log = LoggerFactory.getLogger(ClusterEventLogger.class);

    @Override
    public void ringSeen(RingState ring) {
        log.info(
                "ring applied epoch={} members={}", ring.epoch(), ring.members().size());
        internode.ringChanged(ring);
    }

    @Override
    public void memberChanged(MemberRecord before, MemberRecord now) {
        log.info(
                "member {} store={} life={} before={} accusers={}",
                now.state().name().toLowerCase(Locale.ROOT),
                now.diskId(),
                now.generation(),
                before.state().name().toLowerCase(Locale.ROOT),
                now.accusers());
    }

    @Override
    public void quarantine(String reason) {
        log.error(
                "this node is quarantined: it keeps its data and serves no requests. Its disk may hold last copies, "
                        + "so replace it only if 'stator status' or the condition Degraded says that the others have "
                        + "every acknowledged write: locally with 'stator stop {}; stator start {} --wipe', on "
                        + "Kubernetes with 'kubectl delete pvc data-{} --wait=false; kubectl delete pod {}'. "
                        + "See docs/OPERATIONS.md, \"A quarantined node\" reason={}",
                node,
                node,
                node,
                node,
                reason);
    }

    @Override
    public void mustBeginQuarantined(String reason) {
        onFatal.accept(new IllegalStateException(
                "this node detected a disk rollback after it served requests: the process restarts in quarantine; "
                        + reason));
    }

    @Override
    public void superseded(Generation own, Generation later) {
        onFatal.accept(new IllegalStateException(
                "a newer process runs on a copy of this node's disk, so this process exits; its generation is " + own
                        + ", the newer generation is " + later));
    }
}
