package dev.stator.node.membership;

import dev.stator.node.message.DiskState;
import dev.stator.node.message.Generation;
import dev.stator.node.message.Gossip;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.message.Profile;
import dev.stator.node.message.RingVersion;
import dev.stator.node.message.Sweep;
import dev.stator.node.message.SyncedGroups;
import dev.stator.node.port.BootCounter;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Network;
import dev.stator.node.view.MemberSeen;
import dev.stator.node.view.Standing;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The failure detector: this node's part in SWIM gossip (DSN 2002, with Lifeguard, 2017; PROTOCOL §4). {@code
 * PeerStatus} passes it each gossip message and ring, and its results reach the shards as a {@code ClusterView}:
 *
 * <ol>
 *   <li>Each period one of the {@link Contacts} is probed ({@link Probes}), directly and then through others. If it
 *       stays silent, it becomes suspect.
 *   <li>A suspect that does not contradict in time is dead. The member itself can contradict both, with a larger
 *       refutation count or in a later generation. A node that talks to a suspect or dead member tells it so.
 *   <li>News travels with probes and their answers, up to a number of bytes per message ({@link GossipQueue}). Every
 *       half minute a node compares its table with one member's, which finds news that got lost ({@link PushPull}).
 *   <li>A starting node accepts that its generation was later than its disk says. A running node ends when it hears of
 *       a later generation of its own ({@link OwnRecordDecision}).
 *   <li>A node whose own loop was late accuses no member for that time, and gives suspects as much more.
 *   <li>When a connection is lost or works again, the next probe goes there. That alone makes no member suspect.
 * </ol>
 *
 * Every message names its sender's ring, so nodes hear of newer rings. On shard 0's loop.
 */
public final class Membership {
    /** Called on the loop, after the event that changed something, and never inside a call to this class's senders. */
    public interface Listener {
        void standingsChanged(Map<DiskId, Standing> changed);

        /** That member has a newer ring, or another one of the same epoch. */
        void hasRing(DiskId member, RingVersion ring);

        void changed(MemberRecord before, MemberRecord now);

        /** This node's clock is too far from the others', or is right again (PROTOCOL rule 17). */
        void clock(boolean isOff, long medianAheadMillis);

        void superseded(Generation own, Generation later);

        /** No peer that answered remembers more groups than there are (PROTOCOL rule 20): this node may serve. */
        default void cleared() {}

        /** A peer remembers {@code heard} groups, but only {@code atStart} were there when this generation began. */
        default void quarantine(long heard, long atStart) {}
    }

    private static final int WATCH_MILLIS = 500;

    private final GossipContext context;
    private final DiskId self;
    private final Listener listener;

    private final MemberTable table = new MemberTable();
    private final GossipQueue gossipQueue;
    private final Suspicions suspicions;
    private final LocalHealth health = new LocalHealth();
    private final ClockOffsets offsets;
    private final GossipSender gossipSender;
    private final Probes probes;
    private final PushPull pushPull;
    private final GenerationKeeper generations;
    private final MemberStandings standings;

    private volatile MemberRecord own; // sessions on other threads read it
    private boolean isSuperseded;
    private boolean isClockOff;
    private Clock.Ticks watchDue;

    /** @param generation the generation that begins now, durable on disk */
    public Membership(
            GossipContext context,
            Generation generation,
            Endpoint endpoint,
            Network network,
            BootCounter bootCounter,
            Listener listener) {
        this.context = context;
        this.self = context.self();
        this.listener = listener;
        this.own = MemberRecord.born(self, generation, new Profile(endpoint, DiskState.OK), RingVersion.NONE);
        this.standings = new MemberStandings(table, listener::standingsChanged);
        this.gossipQueue = new GossipQueue(context.settings().newsMax());
        this.suspicions = new Suspicions(context.settings());
        this.offsets = new ClockOffsets(context.clock());
        this.gossipSender = new GossipSender(context, table, gossipQueue, network, this::announcement, this::asked);
        this.generations =
                new GenerationKeeper(context, new Self(), table, gossipSender, bootCounter, standings::isDisconnected);
        this.probes = new Probes(context, table, health, gossipSender, offsets, this::checkLag, this::silent);
        this.pushPull = new PushPull(context, table, gossipSender);
        this.watchDue = context.clock().monotonic();
    }

    /**
     * This node must ask its peers what they remember of it before it claims a generation (PROTOCOL rule 20). Called
     * before {@link #start}.
     *
     * @param atStart how many groups of writes the disk had at the start; {@code synced} gives the present number
     * @param isQuarantined whether it is known already that data is missing
     */
    public void askFirst(long atStart, LongSupplier synced, boolean isQuarantined) {
        RollbackCheck.Phase phase = isQuarantined ? RollbackCheck.Phase.QUARANTINED : RollbackCheck.Phase.ASKING;
        generations.begin(
                new RollbackCheck(context.clock(), phase, atStart, synced, this::cleared, listener::quarantine));
    }

    private void cleared() {
        announce(announcement());
        gossipQueue.put(own);
        probes.probeSome();
        listener.cleared();
    }

    /** The known groups of other members, to be kept on disk. */
    public Map<DiskId, SyncedGroups> groups() {
        return table.groups();
    }

    public void remember(Map<DiskId, SyncedGroups> groups) {
        table.remember(groups);
    }

    GossipContext context() {
        return context;
    }

    public GenerationKeeper generations() {
        return generations;
    }

    private MemberRecord announcement() {
        return generations.announcement();
    }

    private void asked(long id, DiskId peer) {
        generations.past().asked(id, peer);
    }

    public void start() {
        generations.ask();
        watchLater();
        context.timers().after(0, this::tick);
        context.timers().after(context.randomness().below(context.settings().periodMillis()), this::pushPull);
    }

    public void ringChanged(RingState ring) {
        ringChanged(
                Roster.of(ring),
                ring.neighboursOf(self),
                new RingVersion(ring.epoch().number(), ring.hash().high()));
    }

    void ringChanged(Roster roster, Set<DiskId> neighbours, RingVersion ring) {
        Roster before = table.roster();
        own = own.with(ring);
        table.contactsChanged(new Contacts(roster, self, neighbours));
        if (roster != before) {
            table.ringChanged(roster);
            for (int index = 0; index < before.size(); index++) {
                forgetUnless(roster, before.diskId(index));
            }
            standings.updateDisconnected(own); // it may have been out of reach before it was a member
        }
        if (roster.indexOf(self) >= 0 && generations.past().isClaimed()) {
            table.put(own, context.clock().wall());
        }
        probes.probeSome();
        standings.publish();
    }

    private void forgetUnless(Roster roster, DiskId diskId) {
        if (roster.indexOf(diskId) < 0) {
            gossipQueue.remove(diskId);
            suspicions.forget(diskId);
            standings.forget(diskId);
            probes.forget(diskId);
        }
    }

    public void disk(DiskState state) {
        boolean isFreed = state.takesWrites() && !own.profile().disk().takesWrites();
        announce(own.with(new Profile(own.profile().endpoint(), state)));
        for (int index = 0; isFreed && index < table.roster().size(); index++) { // PROTOCOL rule 41
            if (table.contacts().contains(index)
                    && !table.roster().diskId(index).equals(self)) {
                gossipSender.ping(table.roster().diskId(index));
            }
        }
    }

    public void sweep(Sweep sweep) {
        announce(own.with(own.sweep().merge(sweep)));
    }

    /** The sweeps that all members report; empty while this node is no member. */
    Optional<SweepCensus> sweepCensus() {
        return table.record(self).map(_ -> SweepCensus.of(table, self, own.sweep()));
    }

    /** A connection to that member works, or no longer works. The member is probed next. */
    public void connected(DiskId member, boolean isConnected) {
        if (standings.connected(member, isConnected)) {
            probes.probeOutOfTurn(member);
            standings.update(member, own);
            standings.publish();
        }
    }

    public void slow(DiskId member, boolean isSlow) {
        if (standings.slow(member, isSlow)) {
            standings.update(member, own);
            standings.publish();
        }
    }

    public void receive(DiskId from, Gossip gossip) {
        if (!gossip.sender().diskId().equals(from) || isSuperseded) {
            return;
        }
        generations.heardPeer();
        hear(gossip.sender());
        for (MemberRecord record : gossip.news()) {
            hear(record);
        }
        reportRing(from, gossip.sender().ring());
        if (gossip instanceof Gossip.Ack ack) {
            generations.answered(from, ack);
        }
        if (generations.accepts(gossip)) {
            answer(from, gossip);
        }
        standings.publish();
    }

    private void answer(DiskId from, Gossip gossip) {
        switch (gossip) {
            case Gossip.Ping ping -> gossipSender.ack(from, ping.id(), ping.sender());
            case Gossip.PingRequest request -> probes.probeFor(from, request);
            case Gossip.Ack ack -> probes.acked(from, ack);
            case Gossip.Nack nack -> probes.nacked(nack);
            case Gossip.Digest digest -> pushPull.answer(from, digest);
            case Gossip.Differences differences -> pushPull.sendBack(from, differences);
            case Gossip.News _ -> {}
        }
    }

    private void reportRing(DiskId from, RingVersion theirs) {
        if (theirs.epoch() > own.ring().epoch()
                || theirs.epoch() == own.ring().epoch() && theirs.epoch() > 0 && !theirs.equals(own.ring())) {
            listener.hasRing(from, theirs);
        }
    }

    private void hear(MemberRecord heard) {
        if (heard.diskId().equals(self)) {
            generations.hear(heard);
            return;
        }
        int index = table.roster().indexOf(heard.diskId());
        if (index >= 0) {
            MemberRecord before = table.record(index);
            believe(before, before.merge(heard));
        }
    }

    private void believe(MemberRecord before, MemberRecord now) {
        if (now == before) {
            return;
        }
        table.put(now, context.clock().wall());
        if (now.isNewsTo(before)) {
            gossipQueue.put(now);
            suspicions.recordHeard(now, context.clock().monotonic());
            standings.update(now.diskId(), own);
            if (before.state() != now.state() || !before.generation().equals(now.generation())) {
                listener.changed(before, now);
            }
        }
    }

    private void announce(MemberRecord next) {
        MemberRecord before = own;
        own = next;
        if (next.isNewsTo(before)) {
            if (generations.past().isClaimed()) {
                if (table.roster().indexOf(self) >= 0) {
                    table.put(next, context.clock().wall());
                }
                gossipQueue.put(next);
            }
            standings.update(self, own); // this node's shards know it at once, even before other members
            standings.publish();
        }
    }

    /** A probe ended without an answer, and this node's loop was not late meanwhile. */
    private void silent(DiskId member) {
        table.record(member)
                .filter(record -> record.state() != MemberRecord.State.DEAD)
                .ifPresent(record -> {
                    believe(record, record.suspected(self));
                    standings.publish();
                });
    }

    private void tick() {
        if (isSuperseded) {
            return;
        }
        checkLag();
        context.timers().after((long) context.settings().periodMillis() * health.multiplier(), this::tick);
        for (MemberRecord suspect :
                suspicions.expired(context.clock().monotonic(), table.roster().size())) {
            believe(suspect, table.record(suspect.diskId()).orElse(suspect).confirmedDead());
        }
        probes.next();
        checkClock();
        standings.publish();
    }

    private void checkClock() {
        long ahead = offsets.medianAheadMillis();
        if (ClockOffsets.isOff(ahead) != isClockOff) {
            isClockOff = !isClockOff;
            listener.clock(isClockOff, ahead);
        }
    }

    private void pushPull() {
        if (isSuperseded) {
            return;
        }
        boolean isBehind = generations.past().isClaimed() && pushPull.begin();
        context.timers()
                .after(
                        isBehind
                                ? context.settings().periodMillis()
                                : context.settings().pushPullMillis(),
                        this::pushPull);
    }

    private void watchLater() {
        watchDue = context.clock().monotonic().plusMillis(WATCH_MILLIS);
        context.timers().nextPeriod(WATCH_MILLIS, this::watch);
    }

    private void watch() {
        checkLag();
        watchLater();
    }

    /**
     * Checks whether this loop was late. If so, silence during that time proves nothing about other members. Called
     * before every judgement, since after a standstill the due timers run in any order.
     */
    private void checkLag() {
        Clock.Ticks now = context.clock().monotonic();
        long lateMillis = watchDue.millisUntil(now);
        if (lateMillis > context.settings().lagMillisMax()) {
            watchDue = now;
            health.quarantined();
            probes.late();
            suspicions.grant(lateMillis);
        }
    }

    /** For tests of large clusters: starts with one record per member, ascending. */
    void believe(MemberRecord[] all) {
        table.believe(all);
    }

    private final class Self implements GenerationKeeper.Self {
        @Override
        public MemberRecord own() {
            return own;
        }

        @Override
        public void announce(MemberRecord next) {
            Membership.this.announce(next);
        }

        @Override
        public void quarantined() {
            health.quarantined();
        }

        @Override
        public void probeSome() {
            probes.probeSome();
        }

        @Override
        public void superseded(Generation later) {
            if (!isSuperseded) {
                isSuperseded = true;
                listener.superseded(own.generation(), later);
            }
        }
    }

    public MemberRecord own() {
        return own;
    }

    public List<MemberSeen> members() {
        List<MemberSeen> members = new ArrayList<>(table.roster().size());
        for (int index = 0; index < table.roster().size(); index++) {
            DiskId diskId = table.roster().diskId(index);
            MemberRecord record = diskId.equals(self) ? own : table.record(index);
            members.add(new MemberSeen(record, table.changedAt(diskId)));
        }
        return members;
    }
}
