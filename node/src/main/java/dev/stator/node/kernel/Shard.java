package dev.stator.node.kernel;

import dev.stator.node.antientropy.AntiEntropy;
import dev.stator.node.antientropy.LinkedOwners;
import dev.stator.node.antientropy.PassProgress;
import dev.stator.node.coordinator.Coordinator;
import dev.stator.node.coordinator.CoordinatorSettings;
import dev.stator.node.coordinator.PeerPaces;
import dev.stator.node.handoff.FullOwners;
import dev.stator.node.handoff.Handoff;
import dev.stator.node.handoff.HintBook;
import dev.stator.node.link.Links;
import dev.stator.node.link.LocalShard;
import dev.stator.node.listing.Listing;
import dev.stator.node.listing.Stretch;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Fence;
import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.KeysRequest;
import dev.stator.node.message.LinkReply;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.Message;
import dev.stator.node.message.PageRequest;
import dev.stator.node.message.PartitionRequest;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Change;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Requester;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.port.Telemetry;
import dev.stator.node.record.DotVersioning;
import dev.stator.node.record.MerkleLeaves;
import dev.stator.node.record.RecordReader;
import dev.stator.node.record.Records;
import dev.stator.node.record.StampVersioning;
import dev.stator.node.record.TombstoneHorizon;
import dev.stator.node.record.Versioning;
import dev.stator.node.replica.Replica;
import dev.stator.node.transfer.LocalRecords;
import dev.stator.node.transfer.Transfers;
import dev.stator.node.version.DotConflictException;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.SweepSeen;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The share of a node that one event loop runs: every {@code count}-th partition, with its own instance of each
 * protocol. {@link Kernel} calls it on that loop, and it never blocks. A client's get or put goes to the {@link
 * Coordinator}, a peer's read or write to the {@link Replica}, a request for a page of a move to {@link Transfers}, and
 * one about a Merkle tree to {@link AntiEntropy}. Shards of one node share no changing state except their memory
 * budgets.
 */
public final class Shard {
    /** Gets, on the shard's loop, each peer that becomes slow or recovers. */
    public interface PaceReport {
        void changed(DiskId peer, boolean isSlow);
    }

    /** Clients' operations under way, and the limit from which on more are refused. */
    public record Load(int underWay, int underWayMax) {}

    private static final long PACE_EVERY_MILLIS = 1000;

    /** Peers close their connections to a loop that is silent for longer, and drop what they had queued for it. */
    private static final long STALL_MILLIS = 1500;

    private final ShardConfig config;
    private final Ports ports;
    private final Versioning versioning;
    private final Calls calls;
    private final Coordinator coordinator;
    private final Replica replica;
    private final HintBook hints;
    private final FullOwners fullOwners;
    private final Handoff handoff;
    private final AntiEntropy antiEntropy;
    private final Transfers transfers;
    private final Listing listing;
    private final Links links;
    private final PeerPaces paces = new PeerPaces();
    private PaceReport paceReport = (peer, isSlow) -> {};
    private Consumer<Key> damageReport = key -> {};
    private volatile Load load = new Load(0, 0);
    private Clock.Ticks awakeAt;
    private @Nullable ClusterView view;
    private @Nullable RingState settled;
    private volatile boolean isSealed;

    public Shard(ShardConfig config, Ports ports) {
        this.config = config;
        this.ports = ports;
        this.awakeAt = ports.clock().monotonic();
        this.calls =
                new Calls(config.index(), ports.randomness().bits(), ports.timers(), this::awakeNanos, this::ended);
        StoreSettings settings = config.settings();
        boolean keepsLastOnly = settings.conflictResolution() == StoreSettings.ConflictResolution.LAST_WRITE_WINS;
        this.versioning = keepsLastOnly
                ? new StampVersioning(ports.randomness().bits())
                : new DotVersioning(ports.randomness(), ports.telemetry());
        MerkleLeaves leaves = new MerkleLeaves(ports.storage(), settings.partitions(), config.count());
        Records records = new Records(ports.storage(), Table.RECORDS, ports.telemetry(), config.cacheBytes(), leaves);
        TombstoneHorizon horizon =
                new TombstoneHorizon(ports.clock(), config.lifetimes().tombstoneMillis());
        this.hints = new HintBook(ports, config.index(), config.count(), settings.partitions(), config.hintBytesMax());
        boolean isSloppy = settings.quorum() == StoreSettings.QuorumMode.SLOPPY;
        int overlap = Math.min(settings.readQuorum(), settings.askQuorum());
        this.fullOwners = new FullOwners(
                new FullOwners.Settings(config.index(), config.count(), overlap, isSloppy),
                ports,
                calls,
                this::serveOwn);
        this.coordinator = new Coordinator(
                new CoordinatorSettings(
                        config.self(),
                        settings.readQuorum(),
                        settings.writeQuorum(),
                        settings.askQuorum(),
                        config.maxSiblings(),
                        config.siblingBytesMax(),
                        config.objectBytesMax(),
                        config.operationsMax(),
                        isSloppy,
                        keepsLastOnly),
                ports,
                records,
                hints,
                fullOwners,
                versioning,
                horizon,
                calls,
                this::serveOwn);
        this.replica = new Replica(
                config.self(),
                settings.durability() == StoreSettings.Durability.BUFFERED,
                records,
                hints,
                versioning,
                ports,
                this::isEntering);
        this.handoff = new Handoff(
                config.self(),
                settings.writeQuorum(),
                config.lifetimes().hintMillis(),
                hints,
                replica::mergeOwn,
                ports,
                calls);
        this.antiEntropy = new AntiEntropy(
                new AntiEntropy.Settings(
                        config.self(),
                        config.index(),
                        config.count(),
                        settings.partitions(),
                        settings.writeQuorum(),
                        config.lifetimes().tombstoneMillis(),
                        config.lifetimes().clockEntriesMax()),
                ports,
                calls,
                records,
                leaves,
                horizon,
                new OwnersOfLinks(),
                replica::serve);
        this.transfers = new Transfers(
                new Transfers.Settings(
                        config.self(),
                        config.index(),
                        config.count(),
                        settings.partitions(),
                        settings.writeQuorum(),
                        config.lifetimes().leftoverMillis()),
                ports,
                calls,
                new MovingRecords(settings.partitions(), records, leaves, replica, antiEntropy, calls),
                replica::resume);
        this.listing = new Listing(
                ports,
                calls,
                fullOwners,
                antiEntropy::serve,
                key -> damageReport.accept(key),
                settings.partitions(),
                settings.readQuorum());
        this.links = new Links(
                new Links.Settings(
                        settings.clusterId(),
                        config.index(),
                        config.count(),
                        settings.partitions(),
                        settings.writeQuorum(),
                        keepsLastOnly,
                        config.maxValueBytes(),
                        config.maxSiblings()),
                ports,
                calls,
                new LinkedShard(records, hints, coordinator, antiEntropy));
        coordinator.reportWrites(links::written);
        coordinator.heedLinks(links::renewalDelayMillis, links::isAnyWithout);
        coordinator.heedMissedWrites(this::mayHaveMissedWritesOf);
        replica.reportHandoffs(links::handedOff);
    }

    private final class OwnersOfLinks implements LinkedOwners {
        @Override
        public long linkSet() {
            return links.linkSet();
        }

        @Override
        public long renewalDelayMillis() {
            return links.renewalDelayMillis();
        }

        @Override
        public void agree(List<MerkleRequest.KeySum> keys, Runnable asked, IntConsumer ended) {
            links.agree(keys, asked, ended);
        }
    }

    Links links() {
        return links;
    }

    private void serveOwn(Message question, Consumer<Reply> answer) {
        if (question instanceof KeysRequest keys) {
            serveKeys(keys, answer);
        } else {
            replica.serve((Request.ToReplica) question, answer);
        }
    }

    /** Most fallbacks keep no hint of a partition, and need no scan to say so. */
    private void serveKeys(KeysRequest question, Consumer<Reply> answer) {
        if (question.isForHints() && question.count() == 1 && !hints.mayHaveCounted(question.partition())) {
            answer.accept(new Reply.Keys(question.id(), List.of(), Optional.empty()));
        } else {
            listing.serve(question, answer);
        }
    }

    private boolean isEntering(int partition) {
        return transfers.isEntering(partition);
    }

    public ShardConfig config() {
        return config;
    }

    /** The incarnation under which this shard names versions now. */
    public long incarnation() {
        return versioning.incarnation();
    }

    /**
     * Starts the timers. Called once, on the shard's loop, before any other method.
     *
     * @param drained gets each sweep number that is drained here, on the shard's loop (PROTOCOL rule 14)
     * @param damaged gets the keys of damaged records that lists meet, which may belong to other shards
     * @param permits of the node to copy partitions
     */
    public void start(PaceReport report, LongConsumer drained, Consumer<Key> damaged, Transfers.Permits permits) {
        paceReport = report;
        damageReport = damaged;
        hints.start();
        handoff.start(drained);
        transfers.start(permits);
        ports.timers().nextPeriod(PACE_EVERY_MILLIS, this::reviewPaces);
    }

    /** A clock that stands still while this loop is late: answers that wait here say nothing about the peers' speed. */
    private long awakeNanos() {
        return ports.clock().monotonic().nanos() - ports.timers().lateNanos();
    }

    /**
     * Measures a peer's speed, without the time that messages travel. A peer known to be out of reach is not slow, but
     * silent.
     */
    private void ended(DiskId peer, Calls.Ask ask, long nanos, Calls.Ending ending) {
        long own = Math.max(0, nanos - ports.network().roundTripMillis(peer) * 1_000_000L);
        if (view != null
                && view.isReachable(peer)
                && paces.add(peer, ask, own, ending, ports.clock().monotonic())) {
            ports.telemetry().count(Telemetry.Counter.PEER_SLOW);
            paceReport.changed(peer, true);
        }
    }

    /** A request may be the first task after a stall. */
    private boolean mayHaveMissedWritesOf(int partition, DiskId owner) {
        noticeStall();
        return antiEntropy.mayHaveMissedWritesOf(partition, owner);
    }

    private void noticeStall() {
        Clock.Ticks before = awakeAt;
        awakeAt = ports.clock().monotonic();
        if (before.millisUntil(awakeAt) > STALL_MILLIS) {
            antiEntropy.stalled();
        }
    }

    private void reviewPaces() {
        noticeStall();
        load = new Load(coordinator.underWay(), coordinator.underWayMax());
        reviewSeal();
        paces.recovered(ports.clock().monotonic()).forEach(peer -> paceReport.changed(peer, false));
        ports.timers().nextPeriod(PACE_EVERY_MILLIS, this::reviewPaces);
    }

    /** The hints by partition, up to a second old. Any thread. */
    public Map<Integer, HintBook.Amount> hints() {
        return hints.shown();
    }

    /** Any thread. */
    boolean holdsNeededHints(ClusterView now) {
        return hints.isAnyNeeded(now, config.settings().writeQuorum());
    }

    /** The operations under way, up to a second ago. Any thread. */
    public Load load() {
        return load;
    }

    /** Comparisons with other owners that are unfinished. Any thread. */
    int treePairsDue() {
        return antiEntropy.pairsDue();
    }

    void repair(Key key) {
        antiEntropy.repair(key);
    }

    /** Adopts a sweep number. Other members hear of it only afterwards. */
    public void adopt(long sweep) {
        hints.adopt(sweep);
        antiEntropy.adopt(sweep);
        links.adopt(sweep);
    }

    public void sweepChanged(SweepSeen sweep) {
        antiEntropy.sweepChanged(sweep);
        links.sweepChanged(sweep);
    }

    /** Any thread. */
    long sweepWanted() {
        return antiEntropy.sweepWanted();
    }

    PassProgress passProgress() {
        return antiEntropy.passProgress();
    }

    void startAfterFullDisk() {
        fullOwners.startAfterFullDisk();
    }

    public void viewChanged(ClusterView next) {
        ClusterView before = view;
        view = next;
        paces.retain(next.ring().members().keySet());
        if (before == null || next.ring().epoch().isAfter(before.ring().epoch())) {
            boolean isLeaving = hasLeftAll(next.ring());
            hints.seal(isLeaving);
            isSealed &= isLeaving;
        }
        fullOwners.viewChanged(next);
        transfers.viewChanged(next);
        replica.viewChanged(next);
        coordinator.viewChanged(next);
        handoff.viewChanged(next);
        antiEntropy.viewChanged(next);
        listing.viewChanged(next);
        links.viewChanged(next);
    }

    /** Runs {@code then} once all earlier writes are synced. */
    void sync(Runnable then) {
        ports.storage().sync(Storage.Progress.whenDurable(then));
    }

    void settled(RingState ring) {
        settled = ring;
        transfers.settled(ring);
        reviewSeal();
    }

    /**
     * Does this node leave, or has it left, and owns no partition? Nodes with an older ring may still ask it to keep
     * hints.
     */
    private boolean hasLeftAll(RingState ring) {
        boolean isLeaving = ring.member(config.self())
                .map(member -> member.state() != Member.State.ACTIVE)
                .orElse(false);
        return isLeaving
                && ring.placements().stream()
                        .noneMatch(placement -> placement.writers().contains(config.self()));
    }

    /** Publishes the hints first: a reader that sees the seal must see all of them. */
    private void reviewSeal() {
        if (hints.isSealed() && !isSealed && hints.isLoaded() && settled != null && hasLeftAll(settled)) {
            hints.publish();
            isSealed = true;
        }
    }

    /** Is this node leaving, without taking in further hints? Any thread. */
    boolean isSealed() {
        return isSealed;
    }

    /** The state of the transfers to this shard. Any thread. */
    public Transfers.Report transfers() {
        return transfers.report();
    }

    public void get(Key key, int timeoutMillis, Consumer<ReadOutcome> then) {
        coordinator.get(key, timeoutMillis, then);
    }

    public void write(ClientWrite write, int timeoutMillis, Requester client, Consumer<WriteOutcome> then) {
        coordinator.write(write, timeoutMillis, client, then);
    }

    void finishWrites(Runnable then) {
        coordinator.finish(then);
    }

    /** Gathers a page of keys, also from other shards. */
    void keys(KeysQuery query, int timeoutMillis, Stretch.Shards shards, Consumer<KeysOutcome> then) {
        listing.page(query, timeoutMillis, shards, then);
    }

    /** Looks up keys of one partition of this shard. */
    void keys(Stretch.Question question, Consumer<Stretch> then) {
        listing.ask(question, then);
    }

    /** @param arrived when the request reached the node; it may have waited for this loop since */
    public void receive(DiskId from, Request request, Clock.Ticks arrived) {
        switch (request) {
            case Request.ToReplica toReplica -> {
                if (request instanceof Request.Read) {
                    coordinator.readBy(from);
                }
                Clock.Ticks deadline = arrived.plusMillis(request.timeoutMillis());
                replica.serve(toReplica, reply -> {
                    if (reply instanceof Reply.Kept) {
                        links.kept(from, request);
                    }
                    if (!ports.clock().monotonic().isAfter(deadline)) { // otherwise the sender no longer waits
                        ports.network().send(from, reply);
                    }
                });
            }
            case Request.Forward forward ->
                coordinator.forwarded(
                        from, forward, arrived, reply -> ports.network().send(from, reply));
            case Request.Confirm confirm ->
                coordinator.confirm(confirm, reply -> ports.network().send(from, reply));
        }
    }

    public void receive(DiskId from, PartitionRequest question) {
        Consumer<Reply> answer = reply -> ports.network().send(from, reply);
        switch (question) {
            case PageRequest page -> transfers.serve(page, answer);
            case MerkleRequest tree -> antiEntropy.serve(tree, answer);
            case KeysRequest keys -> serveKeys(keys, answer);
        }
    }

    /** Takes a reply to this shard's request. If its values were damaged on the way, it counts as a refusal. */
    public void receive(DiskId from, Reply reply) {
        try {
            Reply sound = isIntact(reply) ? reply : new Reply.Refused(reply.id(), Reply.Reason.DAMAGED, 0);
            calls.reply(from, sound);
        } catch (DotConflictException e) { // both replicas keep their own, and the operation ends by its deadline
            ports.telemetry().count(Telemetry.Counter.DOT_CONFLICT);
            ports.telemetry().warn("two replicas disagree about one version: " + e.getMessage());
        }
    }

    private boolean isIntact(Reply reply) {
        boolean isIntact = reply instanceof Reply.State state
                ? state.state().isIntact()
                : !(reply instanceof Reply.Keys keys)
                        || keys.records().stream()
                                .allMatch(record -> record.state().isIntact());
        if (!isIntact) {
            ports.telemetry().count(Telemetry.Counter.CORRUPT);
        }
        return isIntact;
    }

    /** The records of a shard for transfers. They are merged as replicas merge, under the same fence. */
    private record MovingRecords(
            int partitions, Records records, MerkleLeaves leaves, Replica replica, AntiEntropy antiEntropy, Calls calls)
            implements LocalRecords {
        @Override
        public void drop(int partition, List<Change> notes, Storage.Progress progress) {
            records.dropPartition(partition, partitions, notes, progress);
        }

        @Override
        public void isEmpty(int partition, Consumer<Boolean> then) {
            leaves.read(partition, sums -> {
                if (sums instanceof Storage.Leaves.Found found && found.sums().isEmpty()) {
                    records.isEmpty(Span.of(partition, partitions), then);
                } else {
                    then.accept(false);
                }
            });
        }

        @Override
        public void merge(Fence fence, List<Reply.KeyRecord> run, Consumer<Boolean> then) {
            Request.WriteRun write = new Request.WriteRun(calls.unanswered(), fence, Message.AGE_MILLIS_MAX, run);
            replica.serve(write, reply -> then.accept(reply instanceof Reply.Kept));
        }

        @Override
        public void repair(Key key) {
            antiEntropy.repair(key);
        }
    }

    /** The parts of a shard, as its links use them. */
    private record LinkedShard(Records records, HintBook hints, Coordinator coordinator, AntiEntropy antiEntropy)
            implements LocalShard {
        @Override
        public void read(Key key, RecordReader reader) {
            records.read(key, reader);
        }

        @Override
        public void serve(MerkleRequest question, Consumer<Reply> answer) {
            antiEntropy.serve(question, answer);
        }

        @Override
        public void arrive(List<Reply.KeyRecord> run, int timeoutMillis, Consumer<LinkReply.Outcome> then) {
            coordinator.arrive(run, timeoutMillis, then);
        }

        @Override
        public boolean mayHaveUndeliveredHints(int partition) {
            return hints.mayHaveCounted(partition);
        }

        @Override
        public long recordWrites() {
            return records.writes();
        }

        @Override
        public int clientRequestsUnderWay() {
            return coordinator.underWay();
        }
    }
}
