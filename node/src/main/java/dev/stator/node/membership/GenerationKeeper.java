package dev.stator.node.membership;

import dev.stator.node.message.DiskState;
import dev.stator.node.message.Generation;
import dev.stator.node.message.Gossip;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.message.Profile;
import dev.stator.node.message.RingVersion;
import dev.stator.node.port.BootCounter;
import dev.stator.node.port.Clock;
import dev.stator.ring.DiskId;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which generation this node is in, and reacts to what peers say of it (PROTOCOL §4, rule 20). {@link
 * OwnRecordDecision} and {@link RollbackCheck} make the decisions:
 *
 * <ol>
 *   <li>A starting node asks peers what they remember of it, and continues when they have compared.
 *   <li>If a starting node hears of a later generation than its disk says, it takes the next one. A running node that
 *       hears of a later generation ends.
 *   <li>A quarantined node says so in a new generation, but only if no other process runs as this node.
 * </ol>
 *
 * One loop, unless a method says otherwise.
 */
public final class GenerationKeeper {
    interface Self {
        MemberRecord own();

        /** Sets the own record. Other members hear of it if a generation is claimed. */
        void announce(MemberRecord next);

        /** Other members have suspected this node. */
        void quarantined();

        void probeSome();

        void superseded(Generation later);
    }

    private static final int ASK_MILLIS = 100;
    private static final int ASK_AT_ONCE = 8;

    private final GossipContext context;
    private final Self self;
    private final MemberTable table;
    private final GossipSender gossipSender;
    private final BootCounter bootCounter;
    private final Predicate<DiskId> isDisconnected;
    private volatile RollbackCheck past; // set once before the start; other threads ask whether it has compared
    private int turn;
    private boolean isTakingNext;
    private Clock.@Nullable Ticks startingUntil; // null: no member was heard yet

    /** @param isDisconnected whether a connection to that node was tried and does not work */
    GenerationKeeper(
            GossipContext context,
            Self self,
            MemberTable table,
            GossipSender gossipSender,
            BootCounter bootCounter,
            Predicate<DiskId> isDisconnected) {
        this.context = context;
        this.self = self;
        this.table = table;
        this.gossipSender = gossipSender;
        this.bootCounter = bootCounter;
        this.isDisconnected = isDisconnected;
        this.past = RollbackCheck.none(context.clock());
    }

    /** Sets what this node knows of its past. Called before {@link #ask}. */
    void begin(RollbackCheck own) {
        past = own;
    }

    RollbackCheck past() {
        return past;
    }

    /** Asks some contacts in turn, until all that answer have compared. A quarantined node keeps asking. */
    void ask() {
        if (past.phase() == RollbackCheck.Phase.SERVING) {
            return;
        }
        int size = table.roster().size();
        for (int more = Math.min(size, ASK_AT_ONCE); more > 0; more--) {
            turn = table.contacts().from(turn);
            DiskId next = table.roster().diskId(turn++);
            boolean isDone = past.phase() == RollbackCheck.Phase.ASKING && past.hasCompared(next);
            if (!isDone && !next.equals(self.own().diskId())) {
                gossipSender.ping(next);
            }
        }
        review();
        context.timers()
                .after(
                        past.phase() == RollbackCheck.Phase.ASKING
                                ? ASK_MILLIS
                                : context.settings().periodMillis(),
                        this::ask);
    }

    private void review() {
        if (!isTakingNext) {
            past.review(table.roster(), self.own().diskId(), isDisconnected);
        }
    }

    /** Has that node compared what it remembers of this one? Any thread. */
    public boolean hasCompared(DiskId diskId) {
        return past.hasCompared(diskId);
    }

    /**
     * The generation that this node says it is in; {@link Generation#UNKNOWN} while it has claimed none. Any thread.
     */
    public Generation claimed() {
        return past.isClaimed() ? self.own().generation() : Generation.UNKNOWN;
    }

    /** Asks that node to compare, since a message to or from it waits. */
    public void askToCompare(DiskId diskId) {
        if (!past.hasCompared(diskId)) {
            gossipSender.ping(diskId);
        }
    }

    /** What this node says of itself now. Before it has claimed a generation, it only says that it is there. */
    MemberRecord announcement() {
        MemberRecord own = self.own();
        return past.isClaimed()
                ? own.with(past.told(own.generation(), own.groups()))
                : MemberRecord.unheard(own.diskId(), own.profile()).with(own.ring());
    }

    void heardPeer() {
        if (startingUntil == null) {
            startingUntil = context.clock()
                    .monotonic()
                    .plusMillis((long) context.settings().startingPeriods()
                            * context.settings().periodMillis());
        }
    }

    /** Takes an answer, after the records in it were heard. */
    void answered(DiskId by, Gossip.Ack ack) {
        if (table.roster().indexOf(by) >= 0) { // a node that is no member may never have heard of this one
            past.answered(ack.id(), by);
            review();
        }
    }

    /**
     * Is this message processed? A node without a claimed generation only takes and gives answers to pings, or is
     * silent.
     */
    boolean accepts(Gossip gossip) {
        return past.isClaimed() || gossip instanceof Gossip.Ack || gossip instanceof Gossip.Ping && !past.isSilent();
    }

    /** Takes another member's record of this node. */
    void hear(MemberRecord heard) {
        MemberRecord own = self.own();
        boolean isStarting = startingUntil == null
                || !context.clock().monotonic().isAfter(startingUntil)
                || past.phase() != RollbackCheck.Phase.SERVING;
        OwnRecordDecision then = OwnRecordDecision.on(own, heard, isStarting);
        if (then != OwnRecordDecision.STOP) {
            past.heard(own.generation(), own.groups(), heard.groups());
        }
        if (past.phase() == RollbackCheck.Phase.QUARANTINED) {
            hearOfQuarantine(own, heard);
            return;
        }
        switch (then) {
            case NO_CHANGE -> self.announce(own.with(own.sweep().merge(heard.sweep())));
            case REFUTE -> {
                self.quarantined();
                self.announce(own.refuted(heard));
            }
            case TAKE_NEXT -> takeGenerationAfter(heard.generation());
            case STOP -> self.superseded(heard.generation());
        }
    }

    /** Takes a later generation of this node that the other end of a session knows of, as if gossip had named it. */
    public void hearOf(Generation later) {
        heardPeer();
        MemberRecord own = self.own();
        if (later.isAfter(own.generation())) {
            hear(MemberRecord.born(own.diskId(), later, own.profile(), RingVersion.NONE));
        }
    }

    /**
     * A quarantined node may be a copy of one that runs elsewhere, so it claims a generation only when that one is
     * dead.
     */
    private void hearOfQuarantine(MemberRecord own, MemberRecord heard) {
        boolean isLater = heard.generation().counter() >= own.generation().counter()
                && !heard.generation().equals(own.generation());
        if (past.isClaimed()) {
            if (isLater) {
                past.unclaim();
            } else if (OwnRecordDecision.on(own, heard, false) == OwnRecordDecision.REFUTE) {
                self.announce(own.refuted(heard));
            }
        } else if (heard.state() == MemberRecord.State.DEAD || !heard.isHeard()) {
            if (isLater) {
                takeGenerationAfter(heard.generation());
            } else {
                claimQuarantine();
            }
        }
    }

    private void takeGenerationAfter(Generation heard) {
        if (!isTakingNext) {
            isTakingNext = true;
            Generation next =
                    new Generation(heard.counter() + 1, context.randomness().bits());
            bootCounter.raise(next.counter(), () -> {
                isTakingNext = false;
                if (next.isAfter(self.own().generation())) {
                    self.announce((past.isClaimed() ? announcement() : self.own()).reborn(next));
                    if (past.isSilent()) {
                        claimQuarantine();
                    }
                    self.probeSome();
                }
            });
        }
    }

    private void claimQuarantine() {
        past.claim();
        self.announce(announcement().with(new Profile(self.own().profile().endpoint(), DiskState.IN_DOUBT)));
    }
}
