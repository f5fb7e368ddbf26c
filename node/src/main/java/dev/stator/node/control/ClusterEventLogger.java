package dev.stator.node.control;

import dev.stator.node.kernel.ClusterEvents;
import dev.stator.node.message.DiskState;
import dev.stator.node.message.Generation;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.wire.Internode;
import dev.stator.ring.Member;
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
        long members = ring.members().values().stream()
                .filter(member -> member.state() != Member.State.LEFT)
                .count();
        log.info("ring applied epoch={} members={}", ring.epoch(), members);
        internode.ringChanged(ring);
    }

    @Override
    public void memberChanged(MemberRecord before, MemberRecord now) {
        String peer = internode.nameOf(now.diskId());
        if (now.state() == MemberRecord.State.SUSPECT && before.state() != now.state()) {
            log.info(
                    "gossip suspects that a node is down peer={} reportedBy={}",
                    peer,
                    now.accusers().stream().map(internode::nameOf).toList());
        } else if (now.state() == MemberRecord.State.DEAD && before.state() != now.state()) {
            log.info("gossip reports that a node is down peer={}", peer);
        } else if (now.isAlive() && !now.generation().equals(before.generation())) {
            log.info(
                    "gossip reports that a node is up peer={} diskId={} starts={}",
                    peer,
                    now.diskId(),
                    now.generation().counter());
        } else if (now.isAlive() && !before.isAlive()) {
            log.info("gossip reports that a node answers again peer={}", peer);
        }
        DiskState disk = now.profile().disk();
        if (disk != before.profile().disk()) {
            log.info(
                    "gossip reports the state of a node's disk peer={} state={}",
                    peer,
                    disk == DiskState.IN_DOUBT ? "quarantined" : disk.name().toLowerCase(Locale.ROOT));
        }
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
