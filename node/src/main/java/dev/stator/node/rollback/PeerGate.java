package dev.stator.node.rollback;

import dev.stator.node.message.Message;
import dev.stator.node.message.PartitionRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Ports;
import dev.stator.ring.DiskId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Handles messages about data to and from nodes that have not yet compared what they remember of this one (PROTOCOL
 * rule 20):
 *
 * <ol>
 *   <li>Those nodes are asked to compare. The messages wait for up to {@link Message#HELD_MILLIS_MAX} ms, and a
 *       forwarded write loses that time. Comparisons of owners are refused, since they can be repeated.
 *   <li>While this node is quarantined, it refuses questions and sends nothing else. It does not answer forwarded
 *       writes: NOT_ME would mean that nothing was done, but this process, or an earlier one, may have carried out the
 *       same write.
 * </ol>
 *
 * On shard 0's loop.
 */
public final class PeerGate {
    enum Verdict {
        PASS,
        HOLD,
        REFUSE,
        DROP
    }

    private static final int HELD_MAX = 1024;
    private static final long HELD_BYTES_MAX = 32L << 20;

    private record Held(DiskId other, boolean isOut, Message message, Clock.Ticks since) {}

    private final Ports ports;
    private final Predicate<DiskId> hasCompared;
    private final Consumer<DiskId> askToCompare;
    private final BiConsumer<DiskId, Message> heard;
    private final Deque<Held> held = new ArrayDeque<>();
    private long heldBytes;

    /**
     * @param hasCompared whether that node has compared what it remembers
     * @param askToCompare asks that node to compare
     * @param heard gets a node's message once it has compared
     */
    public PeerGate(
            Ports ports,
            Predicate<DiskId> hasCompared,
            Consumer<DiskId> askToCompare,
            BiConsumer<DiskId, Message> heard) {
        this.ports = ports;
        this.hasCompared = hasCompared;
        this.askToCompare = askToCompare;
        this.heard = heard;
    }

    static Verdict ofReceived(Message message, boolean isQuarantined, boolean hasCompared) {
        boolean canBeRefused = message instanceof Request.ToReplica || message instanceof PartitionRequest;
        if (isQuarantined) {
            return canBeRefused ? Verdict.REFUSE : Verdict.DROP;
        } else if (hasCompared) {
            return Verdict.PASS;
        }
        return message instanceof PartitionRequest ? Verdict.REFUSE : Verdict.HOLD;
    }

    static Verdict ofSent(boolean isQuarantined, boolean hasCompared) {
        if (isQuarantined) {
            return Verdict.DROP;
        }
        return hasCompared ? Verdict.PASS : Verdict.HOLD;
    }

    /**
     * A message has arrived.
     *
     * @param epoch of this node's ring, 0 without one
     */
    public void receive(DiskId from, Message message, boolean isQuarantined, long epoch) {
        switch (ofReceived(message, isQuarantined, hasCompared.test(from))) {
            case PASS -> heard.accept(from, message);
            case HOLD -> hold(from, false, message);
            case REFUSE -> {
                if (!isQuarantined) {
                    askToCompare.accept(from);
                }
                refuse(from, message, epoch);
            }
            case DROP -> {}
        }
    }

    public void send(DiskId to, Message message, boolean isQuarantined) {
        switch (ofSent(isQuarantined, hasCompared.test(to))) {
            case PASS -> ports.network().send(to, message);
            case HOLD -> hold(to, true, message);
            case REFUSE, DROP -> {}
        }
    }

    private void refuse(DiskId from, Message message, long epoch) {
        if (message instanceof Request request) {
            ports.network().send(from, new Reply.Refused(request.id(), Reply.Reason.NOT_READY, epoch));
        } else if (message instanceof PartitionRequest question) {
            ports.network().send(from, new Reply.Refused(question.id(), Reply.Reason.NOT_READY, epoch));
        }
    }

    private void hold(DiskId other, boolean isOut, Message message) {
        askToCompare.accept(other);
        Clock.Ticks now = ports.clock().monotonic();
        held.add(new Held(other, isOut, message, now));
        heldBytes += message.valueBytes();
        while (held.size() > HELD_MAX || heldBytes > HELD_BYTES_MAX || isOver(held.element(), now)) {
            heldBytes -= held.remove().message().valueBytes();
        }
    }

    private static boolean isOver(Held one, Clock.Ticks now) {
        return one.since().millisUntil(now) > Message.HELD_MILLIS_MAX;
    }

    /** That node may have compared by now. If so, its messages go on. */
    public void review(DiskId diskId) {
        if (held.isEmpty() || !hasCompared.test(diskId)) {
            return;
        }
        List<Held> due = new ArrayList<>();
        held.removeIf(one -> one.other().equals(diskId) && due.add(one));
        Clock.Ticks now = ports.clock().monotonic();
        for (Held one : due) {
            heldBytes -= one.message().valueBytes();
            if (isOver(one, now)) {
                continue;
            }
            long millis = one.since().millisUntil(now);
            if (!(one.message() instanceof Request.Forward forward)) {
                release(one, one.message());
                continue;
            }
            Request aged = forward.aged(millis);
            if (aged != null
                    && forward.startByMillis() > millis) { // otherwise its sender has asked another node by now
                release(one, aged);
            }
        }
    }

    private void release(Held one, Message message) {
        if (one.isOut()) {
            ports.network().send(one.other(), message);
        } else {
            heard.accept(one.other(), message);
        }
    }
}
