package dev.stator.node.message;

import dev.stator.ring.DiskId;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/**
 * What one node believes of another, or says of itself, as gossip carries it (PROTOCOL §4). A value; merging is
 * commutative, associative and idempotent.
 *
 * <p>The <i>claim</i> is (generation, refutation, state), with the profile that the member gave under that refutation.
 * Claims are totally ordered, and the larger one holds ({@link #overrides}):
 *
 * <pre>
 * claimed by    transition                                             what grows
 * the member    any state, earlier generation  → ALIVE   begins a generation        generation
 *               ALIVE, SUSPECT, DEAD     → ALIVE   {@link #refuted}, {@link #with(Profile)}   refutation
 * any other     ALIVE, SUSPECT           → SUSPECT {@link #suspected}   state, accusers
 *               SUSPECT                  → DEAD    {@link #confirmedDead}      state
 * </pre>
 *
 * Any other transition throws. Within one refutation, DEAD overrides SUSPECT, and SUSPECT overrides ALIVE. Two
 * suspicions under one refutation join their accusers.
 *
 * <p>Beside the claim are numbers that only grow, and of which the larger holds: the member's ring, its {@link Sweep},
 * and its {@link SyncedGroups}. Ring and groups change all the time on all members. They travel with a record, and are
 * no reason to send one.
 *
 * @param refutation raised by the member when it contradicts a claim or changes its {@code profile}
 * @param accusers of a suspect: up to {@value #ACCUSERS_MAX} nodes that each got no answer from it; ascending
 * @param groups how many groups of writes its disk has synced, in this generation and before
 */
public record MemberRecord(
        DiskId diskId,
        Generation generation,
        long refutation,
        State state,
        List<DiskId> accusers,
        Profile profile,
        RingVersion ring,
        Sweep sweep,
        SyncedGroups groups) {

    public static final int ACCUSERS_MAX = 4;

    /** What is claimed of the member. A later constant overrides an earlier one of the same refutation. */
    public enum State {
        ALIVE,
        SUSPECT,
        DEAD
    }

    /** Generation, refutation and state decide. The profile only makes the order total. */
    private static final Comparator<MemberRecord> BY_CLAIM = Comparator.comparing(MemberRecord::generation)
            .thenComparingLong(MemberRecord::refutation)
            .thenComparing(MemberRecord::state)
            .thenComparing(record -> record.profile.disk())
            .thenComparing(record -> record.profile.endpoint().host())
            .thenComparingInt(record -> record.profile.endpoint().httpPort())
            .thenComparingInt(record -> record.profile.endpoint().internodePort());

    public MemberRecord {
        accusers = List.copyOf(accusers);
        if (accusers.isEmpty() == (state == State.SUSPECT) || accusers.size() > ACCUSERS_MAX) {
            throw new IllegalArgumentException(accusers.size() + " accusers of a member in " + state + ": " + diskId);
        }
        if (refutation < 0) {
            throw new IllegalArgumentException("negative: refutation=" + refutation);
        }
    }

    /** A member of the ring that nothing is known of. It counts as alive, and any news overrides it. */
    public static MemberRecord unheard(DiskId diskId, Profile profile) {
        return new MemberRecord(
                diskId,
                Generation.UNKNOWN,
                0,
                State.ALIVE,
                List.of(),
                profile,
                RingVersion.NONE,
                Sweep.NONE,
                SyncedGroups.NONE);
    }

    /** What a node says of itself when its generation begins. */
    public static MemberRecord born(DiskId diskId, Generation generation, Profile profile, RingVersion ring) {
        return new MemberRecord(
                diskId, generation, 0, State.ALIVE, List.of(), profile, ring, Sweep.NONE, SyncedGroups.NONE);
    }

    /** Does this claim hold against {@code other}, which is about the same node? */
    public boolean overrides(MemberRecord other) {
        requireSame(other);
        return BY_CLAIM.compare(this, other) > 0;
    }

    public boolean isHeard() {
        return !generation.equals(Generation.UNKNOWN) || state != State.ALIVE;
    }

    public boolean isAlive() {
        return state == State.ALIVE;
    }

    public MemberRecord merge(MemberRecord other) {
        requireSame(other);
        int order = BY_CLAIM.compare(this, other);
        MemberRecord winner = order < 0 ? other : this;
        MemberRecord loser = order < 0 ? this : other;
        List<DiskId> all = order == 0 ? first(winner.accusers, loser.accusers) : winner.accusers;
        RingVersion newest = loser.ring.compareTo(winner.ring) > 0 ? loser.ring : winner.ring;
        Sweep farthest = winner.sweep.merge(loser.sweep);
        SyncedGroups most = winner.groups.merge(loser.groups);
        if (all == winner.accusers && newest == winner.ring && farthest == winner.sweep && most == winner.groups) {
            return winner;
        }
        MemberRecord merged = new MemberRecord(
                diskId,
                winner.generation,
                winner.refutation,
                winner.state,
                all,
                winner.profile,
                newest,
                farthest,
                most);
        return merged.equals(loser) ? loser : merged; // one object for all nodes of a large simulated cluster
    }

    /** The smallest IDs of both lists: the same result in any order of merging. */
    private static List<DiskId> first(List<DiskId> some, List<DiskId> others) {
        if (some.containsAll(others)) {
            return some;
        }
        TreeSet<DiskId> union = new TreeSet<>(some);
        union.addAll(others);
        return union.stream().limit(ACCUSERS_MAX).toList();
    }

    /** {@code by} got no answer, neither directly nor through other nodes. */
    public MemberRecord suspected(DiskId by) {
        if (state == State.DEAD) {
            throw illegal(State.SUSPECT);
        }
        return new MemberRecord(
                diskId,
                generation,
                refutation,
                State.SUSPECT,
                first(accusers, List.of(by)),
                profile,
                ring,
                sweep,
                groups);
    }

    /** The suspect did not contradict in time. */
    public MemberRecord confirmedDead() {
        if (state != State.SUSPECT) {
            throw illegal(State.DEAD);
        }
        return new MemberRecord(diskId, generation, refutation, State.DEAD, List.of(), profile, ring, sweep, groups);
    }

    private IllegalStateException illegal(State next) {
        return new IllegalStateException("a member does not go from " + state + " to " + next + ": " + diskId);
    }

    /** Must other members hear of this record, given that they know {@code other}? Ring and groups are no news. */
    public boolean isNewsTo(MemberRecord other) {
        return overrides(other)
                || !other.sweep.equals(other.sweep.merge(sweep))
                || BY_CLAIM.compare(this, other) == 0
                        && !first(other.accusers, accusers).equals(other.accusers);
    }

    public MemberRecord refuted(MemberRecord claim) {
        requireSame(claim);
        if (!claim.generation.equals(generation) || state != State.ALIVE) {
            throw new IllegalStateException("a member in " + state + " of life " + generation
                    + " cannot refute a claim of life " + claim.generation + ": " + diskId);
        }
        long next = Math.max(refutation, claim.refutation) + 1;
        return new MemberRecord(diskId, generation, next, State.ALIVE, List.of(), profile, ring, sweep, groups);
    }

    public MemberRecord reborn(Generation later) {
        if (!later.isAfter(generation)) {
            throw new IllegalStateException("life " + later + " does not come after " + generation + ": " + diskId);
        }
        return new MemberRecord(diskId, later, 0, State.ALIVE, List.of(), profile, ring, sweep, groups);
    }

    public MemberRecord with(Profile next) {
        if (state != State.ALIVE) {
            throw new IllegalStateException("a member in " + state + " cannot change its profile: " + diskId);
        }
        return next.equals(profile)
                ? this
                : new MemberRecord(
                        diskId, generation, refutation + 1, State.ALIVE, List.of(), next, ring, sweep, groups);
    }

    public MemberRecord with(RingVersion next) {
        return new MemberRecord(diskId, generation, refutation, state, accusers, profile, next, sweep, groups);
    }

    public MemberRecord with(Sweep next) {
        return next.equals(sweep)
                ? this
                : new MemberRecord(diskId, generation, refutation, state, accusers, profile, ring, next, groups);
    }

    public MemberRecord with(SyncedGroups next) {
        return next.equals(groups)
                ? this
                : new MemberRecord(diskId, generation, refutation, state, accusers, profile, ring, sweep, next);
    }

    private void requireSame(MemberRecord other) {
        if (!diskId.equals(other.diskId)) {
            throw new IllegalStateException("records of two stores: " + diskId + " and " + other.diskId);
        }
    }
}
