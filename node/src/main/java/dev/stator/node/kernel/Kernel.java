package dev.stator.node.kernel;

import dev.stator.node.antientropy.PassProgress;
import dev.stator.node.handoff.HintBook;
import dev.stator.node.listing.Stretch;
import dev.stator.node.membership.SweepKeeper;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Generation;
import dev.stator.node.message.Gossip;
import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.Message;
import dev.stator.node.message.PartitionRequest;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RingMessage;
import dev.stator.node.message.SessionGenerations;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Requester;
import dev.stator.node.rollback.GatedNetwork;
import dev.stator.node.rollback.PeerGate;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.MemberSeen;
import dev.stator.node.view.SweepSeen;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Key;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A node without its sockets, disk and threads, so that the simulator can run it too. The adapters call it with each
 * event from outside, on any thread, and it moves the event to the right loop without blocking. A client's request
 * ({@link Gateway}) and a peer's message ({@link Inbox}) go to the {@link Shard} of their partition. Rings ({@link
 * RingKeeper}) and gossip ({@link PeerStatus}) go to shard 0's loop, from where every shard gets each new {@link
 * ClusterView}.
 */
public final class Kernel implements Gateway, Inbox, RingControl, GenerationControl {
    public record ShardOnLoop(Shard shard, Loop loop) {}

    private final DiskId self;
    private final int partitions;
    private final int writeQuorum;
    private final List<ShardOnLoop> shards;
    private final PeerGate peerGate;
    private final Clock clock;
    private final RingKeeper ringKeeper;
    private final PeerStatus peerStatus;
    private final SweepKeeper sweepKeeper;
    private final RingSettling settling;
    private final TransferPermits permits;
    private final ClusterEvents events;
    private final NodeLinks links;
    private final LostConnections lostConnections;
    private final boolean wasDiskFull;
    private volatile @Nullable ClusterView view;
    private volatile SweepSeen sweep = SweepSeen.NONE;

    /**
     * @param shards in the order of the shards' indexes
     * @param ports of shard 0
     * @param gatedNetwork that all shards send through
     */
    public Kernel(
            List<ShardOnLoop> shards,
            Ports ports,
            GatedNetwork gatedNetwork,
            MembershipStart membership,
            ClusterEvents events) {
        this.shards = List.copyOf(shards);
        ShardConfig config = this.shards.get(0).shard().config();
        this.self = config.self();
        this.partitions = config.settings().partitions();
        this.writeQuorum = config.settings().writeQuorum();
        this.clock = ports.clock();
        this.events = events;
        this.wasDiskFull = membership.disk().wasFull();
        this.lostConnections = new LostConnections(config.settings(), clock);
        this.links = new NodeLinks(this.shards, partitions, clock, this::isQuarantined);
        this.ringKeeper = new RingKeeper(self, config.settings(), ports, this::ringPublished);
        this.peerStatus =
                new PeerStatus(self, membership, ports, ringKeeper, events, this::standingsChanged, this::cleared);
        this.peerGate = new PeerGate(
                ports, peerStatus.generations()::hasCompared, peerStatus.generations()::askToCompare, this::receive);
        this.sweepKeeper = new SweepKeeper(
                peerStatus.membership(),
                this.shards.size(),
                config.lifetimes().sweepMillis(),
                this::sweepWanted,
                new NotedSweep(ports, this::adoptSweep, this::sweepChanged));
        this.settling = new RingSettling(ports, this::syncShards, this::settled, this::isQuarantined);
        this.permits = new TransferPermits(config.transfersMax());
        gatedNetwork.guardedBy(new GatedNetwork.Guard() {
            @Override
            public boolean isTrusted(DiskId to) {
                return Kernel.this.isTrusted(to);
            }

            @Override
            public void untrusted(DiskId to, Message message) {
                on(Kernel.this.shards.get(0), () -> peerGate.send(to, message, isQuarantined()));
            }
        });
    }

    public void start(Optional<RingState> persisted) {
        if (wasDiskFull) {
            onAll(Shard::startAfterFullDisk);
        }
        for (ShardOnLoop target : shards) {
            Shard shard = target.shard();
            int index = shard.config().index();
            target.loop()
                    .execute(() -> shard.start(
                            (peer, isSlow) -> on(shards.get(0), () -> peerStatus.slow(index, peer, isSlow)),
                            drained -> on(shards.get(0), () -> sweepKeeper.drained(index, drained)),
                            this::repair,
                            permits.of(shards.get(0), target)));
        }
        shards.get(0).loop().execute(() -> {
            ringKeeper.start(persisted);
            peerStatus.start();
        });
    }

    /** Takes no further forwarded writes, and runs {@code then} once all requests under way have ended. */
    public void finishWrites(Runnable then) {
        Runnable finished = afterAllShards(then);
        onAll(shard -> shard.finishWrites(finished));
    }

    public void limitTransfers(int most) {
        on(shards.get(0), () -> permits.limit(most));
    }

    /** No peer remembers more of this node than there is (PROTOCOL rule 20). */
    private void cleared() {
        ClusterView now = view;
        if (now != null) {
            publish(now);
        }
        sweepKeeper.start();
    }

    /** Linked stores hurry no sweep, since they tell a restored store by its sweep number (PROTOCOL rule 29). */
    private long sweepWanted() {
        long wanted = 0;
        for (ShardOnLoop target : shards) {
            wanted = Math.max(wanted, target.shard().sweepWanted());
        }
        return links.clusterIds().isEmpty() ? wanted : 0;
    }

    private void adoptSweep(long number, Runnable then) {
        Runnable adopted = afterAllShards(then);
        onAll(shard -> {
            shard.adopt(number);
            adopted.run();
        });
    }

    /** The shards have taken the ring before. */
    private void syncShards(RingState ring, Runnable then) {
        Runnable synced = afterAllShards(then);
        onAll(shard -> shard.sync(synced));
    }

    private void settled(RingState ring) {
        onAll(shard -> shard.settled(ring));
    }

    /** A task that each shard runs once, on its loop. After the last one, {@code then} runs on shard 0's loop. */
    private Runnable afterAllShards(Runnable then) {
        int[] left = {shards.size()}; // changed on shard 0's loop alone
        return () -> on(shards.get(0), () -> {
            left[0]--;
            if (left[0] == 0) {
                then.run();
            }
        });
    }

    private void sweepChanged(SweepSeen next) {
        sweep = next;
        onAll(shard -> shard.sweepChanged(next));
    }

    private void ringPublished(RingState ring) {
        peerStatus.ringChanged(ring);
        publish(new ClusterView(self, ring, peerStatus.exceptions(), peerStatus.isClockOff()));
        events.ringSeen(ring);
    }

    private void standingsChanged() {
        ClusterView now = view;
        if (now != null
                && (now.isClockOff() != peerStatus.isClockOff()
                        || !now.exceptions().equals(peerStatus.exceptions()))) {
            publish(new ClusterView(self, now.ring(), peerStatus.exceptions(), peerStatus.isClockOff()));
        }
    }

    private void publish(ClusterView next) {
        view = next;
        lostConnections.viewChanged(next);
        if (peerStatus.rollbackGuard().isCleared()) { // a shard without a ring does nothing
            onAll(shard -> shard.viewChanged(next));
            settling.begin(next.ring());
        }
    }

    @Override
    public void get(Key key, int timeoutMillis, Consumer<ReadOutcome> then) {
        ShardOnLoop target = shardOf(key);
        if (isQuarantined()) {
            on(target, () -> then.accept(new ReadOutcome.Unavailable(WriteOutcome.Why.NOT_READY)));
        } else {
            on(
                    target,
                    () -> lostConnections
                            .refusalOfRead(key.partition(partitions))
                            .ifPresentOrElse(then, () -> target.shard().get(key, timeoutMillis, then)));
        }
    }

    @Override
    public void keys(KeysQuery query, int timeoutMillis, Consumer<KeysOutcome> then) {
        ShardOnLoop home = shardOf(query.from().partition());
        if (isQuarantined()) {
            on(home, () -> then.accept(new ReadOutcome.Unavailable(WriteOutcome.Why.NOT_READY)));
            return;
        }
        Stretch.Shards all = (question, answer) -> {
            ShardOnLoop target = shardOf(question.from().partition());
            on(target, () -> target.shard().keys(question, stretch -> on(home, () -> answer.accept(stretch))));
        };
        on(
                home,
                () -> lostConnections
                        .refusalOfRead(query.from().partition())
                        .ifPresentOrElse(then, () -> home.shard().keys(query, timeoutMillis, all, then)));
    }

    @Override
    public void write(ClientWrite write, int timeoutMillis, Requester client, Consumer<WriteOutcome> then) {
        ShardOnLoop target = shardOf(write.key());
        if (isQuarantined()) {
            on(target, () -> then.accept(new WriteOutcome.Rejected(WriteOutcome.Why.NOT_READY, 0, writeQuorum)));
        } else {
            Requester onLoop = new RequesterOnLoop(client, target.loop());
            on(
                    target,
                    () -> lostConnections
                            .refusalOfWrite(write.key().partition(partitions))
                            .ifPresentOrElse(then, () -> target.shard().write(write, timeoutMillis, onLoop, then)));
        }
    }

    @Override
    public void receive(DiskId from, Message message) {
        switch (message) {
            case Request request -> {
                pullRingIfNewer(from, request.epoch());
                if (isTrusted(from, message)) {
                    ShardOnLoop target = shardOf(request.key());
                    Clock.Ticks arrived = clock.monotonic();
                    handOver(target, () -> target.shard().receive(from, request, arrived));
                }
            }
            case PartitionRequest question -> {
                pullRingIfNewer(from, question.fence().epoch());
                if (isTrusted(from, message) && question.partition() < partitions) {
                    ShardOnLoop target = shardOf(question.partition());
                    handOver(target, () -> target.shard().receive(from, question));
                }
            }
            case Reply reply -> {
                if (reply instanceof Reply.Refused || reply instanceof Reply.NotMe) {
                    on(shards.get(0), () -> ringKeeper.pullIfNewer(from, reply));
                }
                int index = reply.id().shard();
                if (isTrusted(from, message)
                        && index < shards.size()) { // otherwise of an earlier generation with more shards
                    ShardOnLoop target = shards.get(index);
                    handOver(target, () -> target.shard().receive(from, reply));
                }
            }
            case RingMessage ringMessage -> on(shards.get(0), () -> ringKeeper.receive(from, ringMessage));
            case Gossip gossip ->
                on(shards.get(0), () -> {
                    peerStatus.receive(from, gossip);
                    peerGate.review(from);
                });
        }
    }

    /**
     * May messages about data be exchanged with that node (PROTOCOL rule 20)? Not while this node is quarantined, nor
     * before the other one has compared what it remembers of this one.
     */
    private boolean isTrusted(DiskId diskId) {
        return !isQuarantined() && peerStatus.generations().hasCompared(diskId);
    }

    /** The same for a message that has arrived. If it may not pass, {@link PeerGate} handles it. */
    private boolean isTrusted(DiskId from, Message message) {
        if (isTrusted(from)) {
            return true;
        }
        on(shards.get(0), () -> {
            ClusterView now = view;
            peerGate.receive(
                    from,
                    message,
                    isQuarantined(),
                    now == null ? 0 : now.ring().epoch().number());
        });
        return false;
    }

    private boolean isQuarantined() {
        return peerStatus.rollbackGuard().isQuarantined();
    }

    /** Why this node is quarantined, if it is (PROTOCOL rule 20). Any thread. */
    public Optional<String> quarantine() {
        return peerStatus.rollbackGuard().reason();
    }

    /** Is this node not serving yet, because it first asks its peers about itself? Any thread. */
    public boolean isAsking() {
        return !peerStatus.rollbackGuard().isCleared() && !isQuarantined();
    }

    private void pullRingIfNewer(DiskId from, long epoch) {
        ClusterView now = view;
        if (now == null || epoch > now.ring().epoch().number()) {
            on(shards.get(0), () -> ringKeeper.pullIfNewer(from, epoch));
        }
    }

    @Override
    public void reachable(DiskId diskId, boolean reachable) {
        on(shards.get(0), () -> peerStatus.connected(diskId, reachable));
    }

    /** Takes a measurement of the disk, about once a second (PROTOCOL §5). */
    public void disk(DiskUse use) {
        on(shards.get(0), () -> peerStatus.disk(use));
    }

    @Override
    public Optional<RingState> ring() {
        ClusterView now = view;
        return now == null ? Optional.empty() : Optional.of(now.ring());
    }

    @Override
    public void adopt(RingState ring, Consumer<Adoption> then) {
        on(
                shards.get(0),
                () -> ringKeeper.adopt(ring, adoption -> {
                    if (adoption instanceof Adoption.Adopted adopted) {
                        settling.whenSettled(adopted.epoch(), () -> then.accept(adoption));
                    } else {
                        then.accept(adoption);
                    }
                }));
    }

    @Override
    public TransferReport report() {
        return TransferReport.of(
                self, settling.ring(), shards.stream().map(ShardOnLoop::shard).toList());
    }

    @Override
    public Optional<Endpoint> endpointOf(DiskId diskId) {
        Optional<Endpoint> told = peerStatus.movedTo(diskId);
        return told.isPresent()
                ? told
                : ring().flatMap(known -> known.member(diskId)).map(Member::endpoint);
    }

    @Override
    public SessionGenerations generations(DiskId other) {
        return new SessionGenerations(peerStatus.ownGeneration(), peerStatus.generationOf(other));
    }

    @Override
    public void heardOfOwn(Generation later) {
        on(shards.get(0), () -> peerStatus.heardOfOwn(later));
    }

    /** What gossip says of each member, including this one; up to a second old. Any thread. */
    public List<MemberSeen> members() {
        return peerStatus.members();
    }

    public Optional<ClusterView> view() {
        return Optional.ofNullable(view);
    }

    /**
     * How many comparisons of this node's partitions with other owners are unfinished since placement or reach last
     * changed. If it is 0 on all nodes, all copies are equal, except for writes on their way.
     */
    public int treePairsDue() {
        return shards.stream().mapToInt(target -> target.shard().treePairsDue()).sum();
    }

    /** How far the proof is that old data is gone (PROTOCOL rule 14). Any thread. */
    public SweepSeen sweep() {
        return sweep;
    }

    /** How far the background pass is, of all shards together. Any thread. */
    public PassProgress passProgress() {
        return shards.stream()
                .map(target -> target.shard().passProgress())
                .reduce(new PassProgress(1, 0, 0, 0), PassProgress::with);
    }

    public List<HintedFor> hints() {
        ClusterView now = view;
        Map<Integer, HintBook.Amount> byPartition = new TreeMap<>();
        for (ShardOnLoop target : shards) {
            byPartition.putAll(target.shard().hints());
        }
        return now == null ? List.of() : HintedFor.of(byPartition, now, clock.monotonic());
    }

    /** May an acknowledged write rest on a hint of this node, so that the node must stay? Any thread. */
    public boolean holdsNeededHints() {
        ClusterView now = view;
        return now != null && shards.stream().anyMatch(target -> target.shard().holdsNeededHints(now));
    }

    public NodeLinks links() {
        return links;
    }

    @Override
    public List<String> linkedClusterIds() {
        return links.clusterIds();
    }

    public DiskId self() {
        return self;
    }

    /** Replaces the damaged record of this key by the other owners' states. Any thread. */
    public void repair(Key key) {
        ShardOnLoop target = shardOf(key);
        on(target, () -> target.shard().repair(key));
    }

    private ShardOnLoop shardOf(Key key) {
        return shardOf(key.partition(partitions));
    }

    private ShardOnLoop shardOf(int partition) {
        return shards.get(partition % shards.size());
    }

    /**
     * Runs a message's task on a shard's loop. A message about data that waits too long there is dropped (PROTOCOL rule
     * 15).
     */
    private void handOver(ShardOnLoop target, Runnable task) {
        if (target.loop().isCurrent()) {
            target.loop().run(task);
            return;
        }
        Clock.Ticks arrived = clock.monotonic();
        target.loop().execute(() -> {
            if (arrived.millisUntil(clock.monotonic()) < Message.AGE_MILLIS_MAX) {
                task.run();
            }
        });
    }

    private void onAll(Consumer<Shard> task) {
        shards.forEach(target -> on(target, () -> task.accept(target.shard())));
    }

    static void on(ShardOnLoop target, Runnable task) {
        if (target.loop().isCurrent()) {
            target.loop().run(task);
        } else {
            target.loop().execute(task);
        }
    }

    /** Moves the end of a check from the loop of the client's connection to that of the key's shard. */
    private record RequesterOnLoop(Requester client, Loop loop) implements Requester {
        @Override
        public OptionalLong unseenMillis() {
            return client.unseenMillis();
        }

        @Override
        public void check(Runnable then) {
            client.check(() -> loop.execute(then));
        }
    }
}
