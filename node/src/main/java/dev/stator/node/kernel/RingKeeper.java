package dev.stator.node.kernel;

import dev.stator.node.message.Reply;
import dev.stator.node.message.RingMessage;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Telemetry;
import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the newest ring that this node has heard of (PROTOCOL §3, §4). {@link Kernel} calls it on shard 0's loop with
 * each ring from the operator or a peer. The shards' {@link dev.stator.node.transfer.Transfers} then do their part of
 * the ring's moves, and {@link RingSettling} finds out when the node may report the ring as settled.
 *
 * <ol>
 *   <li>A ring of another cluster, another N or another Q is refused, and so is an older one.
 *   <li>A newer ring is synced first, then given to all shards, and then announced to some members. In a small cluster
 *       these are all. In a large one gossip reaches the others, since every message names its sender's ring.
 *   <li>A node that hears of a newer epoch asks for the ring. Each request of a peer names that epoch and each answer
 *       is a whole ring, so it asks again only after a pause. To a node that announces an older one it sends its own.
 *   <li>If two rings have one epoch, neither is known to be right: the node keeps its own, and warns.
 * </ol>
 */
public final class RingKeeper {
    /** How many members a node tells of a new ring. The cost for one node must not grow with the cluster. */
    private static final int ANNOUNCE_AT_ONCE_MAX = 16;

    private static final long PULL_AGAIN_MILLIS = 200;

    private final DiskId self;
    private final StoreSettings settings;
    private final Ports ports;
    private final Consumer<RingState> published;
    private @Nullable RingState ring;
    private @Nullable RingState saving;
    private final List<Consumer<RingControl.Adoption>> waiting = new ArrayList<>();
    private int turn;
    private long pulledEpoch; // 0 unless this node has just asked for a ring
    private @Nullable DiskId nextSource; // a node that has named a newer ring since then

    /** @param published gets each ring once it is durable, on this loop, and brings it to the shards */
    public RingKeeper(DiskId self, StoreSettings settings, Ports ports, Consumer<RingState> published) {
        this.self = self;
        this.turn = Long.hashCode(self.low()); // each node tells other members first
        this.settings = settings;
        this.ports = ports;
        this.published = published;
    }

    public void start(Optional<RingState> persisted) {
        persisted.ifPresent(this::publish);
    }

    public void adopt(RingState next, Consumer<RingControl.Adoption> then) {
        Optional<String> objection = objection(next);
        if (objection.isPresent()) {
            ports.telemetry().count(Telemetry.Counter.RING_REFUSED);
            then.accept(new RingControl.Adoption.Refused(objection.get()));
        } else if (ring != null && ring.epoch().equals(next.epoch())) {
            then.accept(new RingControl.Adoption.Adopted(next.epoch().number()));
        } else if (saving != null && !next.epoch().isAfter(saving.epoch())) {
            waiting.add(then);
        } else {
            waiting.add(then);
            save(next);
        }
    }

    private Optional<String> objection(RingState next) {
        if (!next.clusterId().equals(settings.clusterId())) {
            return Optional.of(
                    "the ring belongs to cluster " + next.clusterId() + ", this node to " + settings.clusterId());
        }
        if (next.factor() != settings.factor() || next.partitions() != settings.partitions()) {
            return Optional.of("the ring has factor " + next.factor() + " and " + next.partitions()
                    + " partitions, this store " + settings.factor() + " and " + settings.partitions());
        }
        RingState newest = saving != null ? saving : ring;
        if (newest != null && newest.epoch().isAfter(next.epoch())) {
            return Optional.of("the ring has epoch " + next.epoch() + ", this node is at " + newest.epoch());
        }
        if (newest != null && newest.epoch().equals(next.epoch()) && !newest.equals(next)) {
            ports.telemetry()
                    .warn("two different rings have the same epoch; nothing is changed; epoch=" + next.epoch());
            return Optional.of("another ring has epoch " + next.epoch() + " here");
        }
        return Optional.empty();
    }

    private void save(RingState next) {
        saving = next;
        Consumer<String> failed =
                reason -> done(next, new RingControl.Adoption.Refused("the ring cannot be written: " + reason));
        ports.storage().saveRing(next, Storage.Progress.whenDurable(() -> saved(next), failed));
    }

    private void saved(RingState next) {
        if (ring == null || next.epoch().isAfter(ring.epoch())) {
            publish(next);
            announceToNext(next, ANNOUNCE_AT_ONCE_MAX);
        }
        done(next, new RingControl.Adoption.Adopted(next.epoch().number()));
    }

    private void done(RingState saved, RingControl.Adoption adoption) {
        if (saving == saved) {
            saving = null;
            List<Consumer<RingControl.Adoption>> all = List.copyOf(waiting);
            waiting.clear();
            all.forEach(then -> then.accept(adoption));
        }
    }

    private void publish(RingState next) {
        ring = next;
        published.accept(next);
    }

    /** A refusal names the sender's epoch. If it is newer, this node asks for the ring. */
    public void pullIfNewer(DiskId from, Reply reply) {
        long epoch = reply instanceof Reply.Refused refused
                ? refused.epoch()
                : reply instanceof Reply.NotMe notMe ? notMe.epoch() : 0;
        pullIfNewer(from, epoch);
    }

    /** A message names its sender's epoch. If it is newer, this node asks for the ring. */
    public void pullIfNewer(DiskId from, long epoch) {
        if (epoch > Math.max(epoch(), pulledEpoch)) {
            pulledEpoch = epoch;
            nextSource = null;
            ports.network().send(from, new RingMessage.Pull(epoch()));
            ports.timers().after(PULL_AGAIN_MILLIS, () -> pullAgain(epoch));
        } else if (epoch > epoch()) {
            nextSource = from;
        }
    }

    private void pullAgain(long epoch) {
        if (pulledEpoch == epoch) {
            pulledEpoch = 0;
            if (nextSource != null) {
                pullIfNewer(nextSource, epoch);
            }
        }
    }

    public void receive(DiskId from, RingMessage message) {
        switch (message) {
            case RingMessage.Announce announce -> {
                pullIfNewer(from, announce.epoch());
                RingState mine = ring;
                if (mine != null && announce.epoch() < mine.epoch().number()) {
                    ports.network().send(from, new RingMessage.Push(mine));
                } else if (mine != null
                        && announce.epoch() == mine.epoch().number()
                        && announce.hash() != mine.hash().high()) {
                    ports.telemetry()
                            .warn("a peer has another ring of the same epoch; peer="
                                    + mine.member(from).map(Member::name).orElse(from.toString()) + " epoch="
                                    + mine.epoch());
                }
            }
            case RingMessage.Pull pull -> {
                RingState mine = ring;
                if (mine != null && mine.epoch().number() > pull.epoch()) {
                    ports.network().send(from, new RingMessage.Push(mine));
                }
            }
            case RingMessage.Push push -> adopt(push.ring(), adoption -> {});
        }
    }

    private long epoch() {
        RingState newest = saving != null ? saving : ring;
        return newest == null ? 0 : newest.epoch().number();
    }

    private void announceToNext(RingState mine, int count) {
        List<DiskId> members = List.copyOf(mine.members().keySet());
        for (int left = Math.min(count, members.size()); left > 0; left--) {
            announce(members.get(Math.floorMod(turn++, members.size())), mine);
        }
    }

    private void announce(DiskId member, RingState mine) {
        if (!member.equals(self)) {
            ports.network()
                    .send(
                            member,
                            new RingMessage.Announce(
                                    mine.epoch().number(), mine.hash().high()));
        }
    }
}
