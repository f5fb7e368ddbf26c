package dev.stator.node.membership;

import dev.stator.node.message.Generation;
import dev.stator.node.message.SyncedGroups;
import dev.stator.node.port.Clock;
import dev.stator.ring.DiskId;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What this node says of its own past, and what peers remember of it (PROTOCOL rule 20):
 *
 * <ol>
 *   <li><b>Asking.</b> A starting node has claimed no generation yet. It asks the peers in reach what they remember of
 *       it, and each answer compares.
 *   <li><b>Serving.</b> All peers have answered, or those that did within {@value #REST_MILLIS} ms of the first answer.
 *       Without any answer, the node goes on alone after {@value #SILENT_MILLIS} ms, or after {@value
 *       #DISCONNECTED_MILLIS} ms if no connection works; the latter is for nodes that are started together. Peers that
 *       answer later compare as well, and before that no data is exchanged with them. So the wait only guards what a
 *       node can do quite alone, where one copy is a quorum.
 *   <li><b>Quarantined.</b> A peer remembers more groups than there were. The node claims a generation, so that others
 *       hear of its quarantine, only once they call the remembered generation dead. Otherwise another process runs as
 *       this node, and this one runs on a copy.
 * </ol>
 *
 * One loop, except for {@link #hasCompared} and {@link #isClaimed}.
 */
final class RollbackCheck {
    enum Phase {
        ASKING,
        SERVING,
        QUARANTINED
    }

    interface Quarantine {
        /** @param heard how many groups a peer remembers, of which only {@code atStart} are here */
        void found(long heard, long atStart);
    }

    private static final long REST_MILLIS = 300;
    private static final long DISCONNECTED_MILLIS = 1_000;
    private static final long SILENT_MILLIS = 3_000;
    private static final int ASKED_MAX = 1024;

    private final Clock clock;
    private final long atStart;
    private final LongSupplier synced;
    private final Runnable cleared;
    private final Quarantine quarantine;
    private volatile Set<DiskId> compared = Set.of(); // replaced as a whole: other threads read it
    private final Map<Long, DiskId> asked = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, DiskId> eldest) {
            return size() > ASKED_MAX; // it is asked again
        }
    };
    private Phase phase;
    private volatile boolean isClaimed; // sessions on other threads read it
    private final Clock.Ticks begun;
    private Clock.@Nullable Ticks firstAnswer;

    /**
     * @param atStart how many groups of writes the disk had when this process opened it
     * @param synced how many are synced by now
     * @param cleared runs when no peer in reach remembers more: the node may serve
     */
    RollbackCheck(
            Clock clock, Phase phase, long atStart, LongSupplier synced, Runnable cleared, Quarantine quarantine) {
        this.clock = clock;
        this.phase = phase;
        this.atStart = atStart;
        this.synced = synced;
        this.cleared = cleared;
        this.quarantine = quarantine;
        this.isClaimed = phase == Phase.SERVING;
        this.begun = clock.monotonic();
    }

    static RollbackCheck none(Clock clock) {
        return new RollbackCheck(clock, Phase.SERVING, 0, () -> 0, () -> {}, (heard, atStart) -> {});
    }

    Phase phase() {
        return phase;
    }

    /** Has this node said which generation it is in? Any thread. */
    boolean isClaimed() {
        return isClaimed;
    }

    /** Is this node quarantined, and perhaps a copy of one that runs elsewhere? Then it answers no peer. */
    boolean isSilent() {
        return phase == Phase.QUARANTINED && !isClaimed;
    }

    /** The groups that this node reports in this generation. */
    SyncedGroups told(Generation generation, SyncedGroups before) {
        if (!isClaimed) {
            return SyncedGroups.NONE;
        }
        // a generation taken while this process serves begins with all groups that it has reported
        SyncedGroups own = before.generation().equals(generation)
                ? before
                : SyncedGroups.begun(generation, Math.max(atStart, before.synced()));
        return phase == Phase.QUARANTINED ? own : own.synced(synced.getAsLong());
    }

    /** A question with this node's own record was sent. */
    void asked(long id, DiskId peer) {
        if (!compared.contains(peer)) {
            asked.put(id, peer);
        }
    }

    /** Has that peer compared what it remembers, without finding more? Any thread. */
    boolean hasCompared(DiskId diskId) {
        return compared.contains(diskId);
    }

    /** Takes an answer, after the peer's records of this node were {@link #heard}. */
    void answered(long id, DiskId by) {
        if (by.equals(asked.remove(id))) {
            if (!compared.contains(by)) {
                Set<DiskId> more = new HashSet<>(compared); // shards read the set before
                more.add(by);
                compared = more;
            }
            if (firstAnswer == null) {
                firstAnswer = clock.monotonic();
            }
        }
    }

    /** A peer remembers these groups of this node. */
    void heard(Generation generation, SyncedGroups before, SyncedGroups theirs) {
        SyncedGroups own = isClaimed ? told(generation, before) : SyncedGroups.begun(Generation.UNKNOWN, atStart);
        long most = own.mostBeside(theirs);
        if (phase != Phase.QUARANTINED && most > own.atStart()) {
            phase = Phase.QUARANTINED;
            quarantine.found(most, own.atStart());
        }
    }

    /**
     * Decides whether an asking node may go on by now.
     *
     * @param isDisconnected whether a connection to that node was tried and does not work
     */
    void review(Roster roster, DiskId self, Predicate<DiskId> isDisconnected) {
        if (phase != Phase.ASKING) {
            return;
        }
        int missing = 0;
        int inReach = 0;
        for (int index = 0; index < roster.size(); index++) {
            DiskId diskId = roster.diskId(index);
            if (!diskId.equals(self) && !compared.contains(diskId)) {
                missing++;
                inReach += isDisconnected.test(diskId) ? 0 : 1;
            }
        }
        if (missing == 0 || hasWaited(inReach == 0)) {
            phase = Phase.SERVING;
            isClaimed = true;
            cleared.run();
        }
    }

    private boolean hasWaited(boolean isAllDisconnected) {
        Clock.Ticks now = clock.monotonic();
        return firstAnswer != null
                ? firstAnswer.millisUntil(now) >= REST_MILLIS
                : begun.millisUntil(now) >= (isAllDisconnected ? DISCONNECTED_MILLIS : SILENT_MILLIS);
    }

    void claim() {
        isClaimed = true;
    }

    void unclaim() {
        isClaimed = false;
    }
}
