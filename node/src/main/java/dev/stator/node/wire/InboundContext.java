package dev.stator.node.wire;

import dev.stator.node.kernel.GenerationControl;
import dev.stator.node.kernel.Inbox;
import dev.stator.node.kernel.RingControl;
import dev.stator.node.rollback.RollbackControl;
import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import io.netty.channel.EventLoop;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The parts of the node that inbound connections call.
 *
 * @param loops the loops of the shards, in order; a connection runs on the loop of the caller's shard
 * @param generations the generations that this node knows, to compare with the caller's
 * @param callers receives each accepted hello and the address that it came from, on any loop
 * @param bugs receives what the kernel throws at a message, before the connection closes
 */
record InboundContext(
        List<EventLoop> loops,
        Inbox inbox,
        RingControl ring,
        RollbackControl rollback,
        GenerationControl generations,
        BiConsumer<Hello, SocketAddress> callers,
        Sessions sessions,
        Thread.UncaughtExceptionHandler bugs) {

    String nameOf(DiskId diskId) {
        return memberName(diskId).orElse(diskId.toString());
    }

    Optional<String> memberName(DiskId diskId) {
        return ring.ring().flatMap(known -> known.member(diskId)).map(Member::name);
    }

    Set<DiskId> removed() {
        return ring.ring().<Set<DiskId>>map(RingState::removed).orElse(Set.of());
    }
}
