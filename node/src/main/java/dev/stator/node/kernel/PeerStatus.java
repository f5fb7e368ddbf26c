package dev.stator.node.kernel;

import dev.stator.node.membership.GenerationKeeper;
import dev.stator.node.membership.GossipContext;
import dev.stator.node.membership.Membership;
import dev.stator.node.message.DiskState;
import dev.stator.node.message.Generation;
import dev.stator.node.message.Gossip;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.message.RingMessage;
import dev.stator.node.message.RingVersion;
import dev.stator.node.port.Ports;
import dev.stator.node.rollback.RollbackGuard;
import dev.stator.node.view.MemberSeen;
import dev.stator.node.view.Standing;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * How the other nodes stand (PROTOCOL §4), from three sources:
 *
 * <ol>
 *   <li>the generation and state that {@link Membership} believes in;
 *   <li>whether the connection works, which only this node knows, and at once: a reason to route around the other node,
 *       not to call it dead;
 *   <li>the speed that the shards measure: a node is slow if any shard finds it slow.
 * </ol>
 *
 * On shard 0's loop, unless a method says otherwise.
 */
final class PeerStatus implements Membership.Listener {
    private static final long PUBLISH_EVERY_MILLIS = 1000;

    private final DiskId self;
    private final Ports ports;
    private final RingKeeper ringKeeper;
    private final ClusterEvents events;
    private final Runnable changed;
    private final Membership membership;
    private final RollbackGuard rollbackGuard;
    private volatile boolean isStarted;
    private final Map<DiskId, Standing> exceptions = new TreeMap<>();
    private final Map<DiskId, Set<Integer>> slowBy = new HashMap<>(); // the shards that find the node slow
    private volatile List<MemberSeen> members = List.of();
    private @Nullable RingState ring;
    private boolean isClockOff;
    private volatile Map<DiskId, Endpoint> moved = Map.of();

    /**
     * @param changed runs after {@link #exceptions} has changed
     * @param cleared runs when this node may serve (PROTOCOL rule 20)
     */
    PeerStatus(
            DiskId self,
            MembershipStart start,
            Ports ports,
            RingKeeper ringKeeper,
            ClusterEvents events,
            Runnable changed,
            Runnable cleared) {
        this.self = self;
        this.ports = ports;
        this.ringKeeper = ringKeeper;
        this.events = events;
        this.changed = changed;
        this.rollbackGuard = new RollbackGuard(ports, start.disk(), events, cleared);
        this.membership = new Membership(
                new GossipContext(self, start.settings(), ports.clock(), ports.timers(), ports.randomness()),
                start.generation(),
                start.endpoint(),
                ports.network(),
                start.bootCounter(),
                this);
    }

    void start() {
        rollbackGuard.start(membership, () -> {
            isStarted = true;
            membership.start();
            publish();
        });
    }

    private void publish() {
        members = membership.members();
        ports.timers().nextPeriod(PUBLISH_EVERY_MILLIS, this::publish);
    }

    /** Takes a new ring before the shards do, and forgets nodes that are no longer members. */
    void ringChanged(RingState next) {
        if (ring != null) {
            rollbackGuard.ringChanged(ring, next, self);
        }
        ring = next;
        exceptions
                .keySet()
                .removeIf(diskId -> !diskId.equals(self) && !next.members().containsKey(diskId));
        slowBy.keySet().retainAll(next.members().keySet());
        Map<DiskId, Endpoint> kept = new HashMap<>(moved);
        kept.keySet().retainAll(next.members().keySet());
        moved = Map.copyOf(kept);
        membership.ringChanged(next);
        members = membership.members();
    }

    /** Ignores gossip until this node has read its notes about other members. */
    void receive(DiskId from, Gossip gossip) {
        if (isStarted) {
            membership.receive(from, gossip);
        }
    }

    RollbackGuard rollbackGuard() {
        return rollbackGuard;
    }

    void connected(DiskId diskId, boolean isConnected) {
        membership.connected(diskId, isConnected);
    }

    void disk(DiskUse use) {
        DiskState before = membership.own().profile().disk();
        DiskState now = DiskThresholds.next(before, use.share());
        if (now != before) {
            membership.disk(now);
        }
        if (now.compareTo(before) > 0) {
            ports.telemetry()
                    .warn("the disk is filling up; state=" + now + " usedBytes=" + use.usedBytes() + " capacityBytes="
                            + use.capacityBytes());
        }
    }

    void slow(int shard, DiskId diskId, boolean isSlow) {
        Set<Integer> by = slowBy.computeIfAbsent(diskId, _ -> new TreeSet<>());
        if (isSlow ? by.add(shard) : by.remove(shard)) {
            membership.slow(diskId, !by.isEmpty());
        }
    }

    boolean isClockOff() {
        return isClockOff;
    }

    Membership membership() {
        return membership;
    }

    Map<DiskId, Standing> exceptions() {
        return exceptions;
    }

    /** What is believed of each member, up to a second old. Any thread. */
    List<MemberSeen> members() {
        return members;
    }

    GenerationKeeper generations() {
        return membership.generations();
    }

    /**
     * The generation that this node says it is in; {@link Generation#UNKNOWN} before it has claimed one. Any thread.
     */
    Generation ownGeneration() {
        return isStarted ? generations().claimed() : Generation.UNKNOWN;
    }

    void heardOfOwn(Generation later) {
        if (isStarted) {
            generations().hearOf(later);
        }
    }

    /**
     * The latest known generation of a member, up to a second old; {@link Generation#UNKNOWN} without one. Any thread.
     */
    Generation generationOf(DiskId diskId) {
        List<MemberSeen> all = members; // ascending
        int least = 0;
        int most = all.size() - 1;
        while (least <= most) {
            int middle = (least + most) >>> 1;
            MemberRecord record = all.get(middle).record();
            int order = record.diskId().compareTo(diskId);
            if (order == 0) {
                return record.generation();
            } else if (order < 0) {
                least = middle + 1;
            } else {
                most = middle - 1;
            }
        }
        return Generation.UNKNOWN;
    }

    /** The address that a node reports, if it differs from the ring's. Any thread. */
    Optional<Endpoint> movedTo(DiskId diskId) {
        return Optional.ofNullable(moved.get(diskId));
    }

    @Override
    public void standingsChanged(Map<DiskId, Standing> standings) {
        standings.forEach((diskId, standing) -> {
            if (standing.equals(Standing.GOOD)) {
                exceptions.remove(diskId);
            } else {
                exceptions.put(diskId, standing);
            }
        });
        changed.run();
    }

    @Override
    public void hasRing(DiskId member, RingVersion ring) {
        ringKeeper.receive(member, new RingMessage.Announce(ring.epoch(), ring.hash()));
    }

    @Override
    public void changed(MemberRecord before, MemberRecord now) {
        observeAddress(now.diskId(), now.profile().endpoint());
        events.memberChanged(before, now);
    }

    private void observeAddress(DiskId diskId, Endpoint told) {
        Endpoint byRing =
                ring == null ? null : ring.member(diskId).map(Member::endpoint).orElse(null);
        if (!told.equals(byRing == null ? moved.get(diskId) : moved.getOrDefault(diskId, byRing))) {
            Map<DiskId, Endpoint> next = new HashMap<>(moved);
            next.put(diskId, told);
            moved = Map.copyOf(next);
        }
    }

    @Override
    public void clock(boolean isOff, long medianAheadMillis) {
        isClockOff = isOff;
        ports.telemetry()
                .warn("this node's clock is " + (isOff ? "wrong: check the time service of its host" : "right again")
                        + " aheadOfPeersMillis=" + -medianAheadMillis);
        changed.run();
    }

    @Override
    public void cleared() {
        rollbackGuard.clear();
    }

    @Override
    public void quarantine(long heard, long atStart) {
        rollbackGuard.found(heard, atStart);
    }

    @Override
    public void superseded(Generation own, Generation later) {
        events.superseded(own, later);
    }
}
