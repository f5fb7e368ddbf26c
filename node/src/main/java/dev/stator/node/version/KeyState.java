package dev.stator.node.version;

import dev.stator.node.version.FieldObject.FieldWrite;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The versions of a key at one replica, under a dotted version vector (PROTOCOL §1): the dots that it has heard of, the
 * live versions among them, and the writes behind the newest replaced ones. A known dot that is not live has been
 * replaced; an unknown dot has not been seen. Coordinators make new states, and replicas {@link #merge} them.
 *
 * <p>In a LastWriteWins store a state is a <i>register</i> (PROTOCOL rule 17): one version under a stamp, and nothing
 * else. Of two registers the later one is kept, with the renewal of an earlier attempt that it meets.
 *
 * <p>{@link #merge} is commutative, associative and idempotent, and needs no clock. Only whether a register meets such
 * a renewal can depend on the order. Immutable; versions ascend by dot.
 */
public final class KeyState {
    /** How many replaced writes a key remembers, to recognise late retries. */
    public static final int RECENT_MAX = 8;

    public static final KeyState EMPTY = new KeyState(DottedSet.EMPTY, List.of(), List.of());

    private final DottedSet known;
    private final List<Version> live;
    private final KnownWrites recent;
    private final boolean hasFields;
    private final long valueSize;
    private volatile long digest; // 0: not computed yet; two threads may compute the same value
    private volatile byte @Nullable [] encoded;

    /**
     * @param live ascending by dot, all of them known
     * @param recent newest first, none of them live
     */
    public KeyState(DottedSet known, List<Version> live, List<KnownWrite> recent) {
        this.known = known;
        this.live = List.copyOf(live);
        this.recent = KnownWrites.of(recent);
        Version previous = null;
        boolean isAnyOfObject = false;
        long bytes = 0;
        long knownUpTo = 0; // of the previous version's actor
        for (Version version : this.live) {
            Dot dot = version.dot();
            if (previous == null || !previous.dot().actor().equals(dot.actor())) {
                knownUpTo = known.upTo(dot.actor());
            }
            if (dot.counter() > knownUpTo && !known.contains(dot)) {
                throw new IllegalArgumentException("live but not known: " + version);
            }
            if (previous != null && previous.dot().compareTo(dot) >= 0) {
                throw new IllegalArgumentException("versions do not ascend by dot: " + version);
            }
            previous = version;
            Sibling sibling = version.sibling();
            isAnyOfObject |= sibling.role() != FieldRole.NONE;
            bytes += sibling.isValue() ? sibling.size() + sibling.fieldOverheadBytes() : 0;
        }
        this.valueSize = bytes;
        this.hasFields = isAnyOfObject;
        if (this.recent.size() > RECENT_MAX) {
            throw new IllegalArgumentException("recent holds " + this.recent.size() + " writes");
        }
    }

    /** Returns the state that a write makes in a LastWriteWins store. It does not depend on the previous state. */
    public static Put register(Dot stamp, Sibling sibling) {
        Version made = new Version(stamp, sibling);
        KeyState state = new KeyState(DottedSet.EMPTY.with(stamp), List.of(made), List.of());
        return new Put(state, made, CausalContext.of(state));
    }

    private boolean isRegister() {
        return live.size() == 1 && live.get(0).dot().actor().isOfRegisters();
    }

    public DottedSet known() {
        return known;
    }

    /** Values and tombstones, ascending by dot. */
    public List<Version> live() {
        return live;
    }

    /** Has a patch written any of the live versions (PROTOCOL §7)? */
    public boolean hasFields() {
        return hasFields;
    }

    /** What {@link StateCodec} has read or written for this state, if it has kept that. */
    byte @Nullable [] encoded() {
        return encoded;
    }

    void keepEncoded(byte[] bytes) {
        encoded = bytes;
    }

    public boolean hasValues() {
        for (Version version : live) {
            if (version.sibling().isValue()) {
                return true;
            }
        }
        return false;
    }

    /** The size of all live values, also of those whose bytes are left out. */
    public long valueSize() {
        return valueSize;
    }

    /** The size of the values whose bytes are present, and of the metadata of fields. */
    public long valueBytes() {
        long bytes = 0;
        for (Version version : live) {
            Sibling sibling = version.sibling();
            bytes += (sibling.hasBytes() ? sibling.size() : 0) + sibling.fieldOverheadBytes();
        }
        return bytes;
    }

    public List<KnownWrite> recent() {
        return recent;
    }

    /** Do all present bytes match their hashes? */
    public boolean isIntact() {
        for (Version version : live) {
            if (!version.sibling().isIntact()) {
                return false;
            }
        }
        return true;
    }

    /** Is the key unknown? */
    public boolean isAbsent() {
        return known.isEmpty();
    }

    /** Are all live versions old tombstones, or values that expired long ago? */
    public boolean isOld(AgeLimits limits) {
        for (Version version : live) {
            if (!version.sibling().isOld(limits)) {
                return false;
            }
        }
        return !live.isEmpty();
    }

    /**
     * Do the times of the versions suggest that clients see other values than at this moment (milliseconds since 1970)?
     * It is a guess: clocks differ, and a version may reach a replica long after it was made. A renewal has no time, so
     * each counts.
     */
    public boolean seemsChangedSince(long millis) {
        for (Version version : live) {
            Sibling sibling = version.sibling();
            boolean mayLeaveOthers = live.size() > 1 && sibling.expires() != Sibling.NEVER;
            if (sibling.time() >= millis || (mayLeaveOthers || sibling.isRenewed()) && sibling.expires() >= millis) {
                return true;
            }
        }
        return false;
    }

    /** The actors without a live version, except {@code own} (PROTOCOL rule 16). */
    public Set<Actor> actorsOfThePast(@Nullable Actor own) {
        Set<Actor> actors = known.actors();
        live.forEach(version -> actors.remove(version.dot().actor()));
        actors.remove(own);
        return actors;
    }

    /** The state without the dots of these actors, none of which may be live. */
    public KeyState forgetting(Set<Actor> actors) {
        return new KeyState(known.without(actors), live, recent);
    }

    /** Do all live versions have their bytes? */
    public boolean isWhole() {
        for (Version version : live) {
            if (!version.sibling().hasBytes()) {
                return false;
            }
        }
        return true;
    }

    /**
     * The state as clients see it at this moment (milliseconds since 1970): attempts of a replaced write are gone, and
     * values that have expired are tombstones (PROTOCOL rules 12 and 21). It is never stored or sent to owners.
     */
    public KeyState at(long now) {
        return withoutReplacedAttempts().expiredBy(now);
    }

    /**
     * The state without its {@link ReplacedAttempts}; the same object if it has none. It may be stored only by a write
     * or a purge that replaces the other versions too. Otherwise nodes that each drop one write could drop them all.
     */
    public KeyState withoutReplacedAttempts() {
        Set<Dot> attempts = ReplacedAttempts.of(this);
        return attempts.isEmpty() ? this : without(attempts);
    }

    private KeyState expiredBy(long now) {
        List<Version> seen = live;
        for (int i = 0; i < live.size(); i++) {
            Version version = live.get(i);
            if (version.sibling().expires() <= now) {
                seen = seen == live ? new ArrayList<>(live) : seen;
                seen.set(i, new Version(version.dot(), version.sibling().asTombstone()));
            }
        }
        return seen == live ? this : new KeyState(known, seen, recent);
    }

    /**
     * The values that clients see, ascending by dot. A write with two dots is shown once (PROTOCOL rule 12). All fields
     * are shown as one last value, the {@link FieldObject}.
     */
    public List<Version> values() {
        if (live.size() == 1 && !hasFields) {
            return live.get(0).sibling().isValue() ? live : List.of();
        }
        List<Version> values = new ArrayList<>(live.size());
        Set<WriteIdentity> shown = new HashSet<>();
        for (Version version : live) {
            Sibling sibling = version.sibling();
            if (sibling.isValue() && sibling.role() == FieldRole.NONE && shown.add(sibling.identity())) {
                values.add(version);
            }
        }
        if (hasFields) {
            new FieldObject(this).asValue().ifPresent(values::add);
        }
        return values;
    }

    public Optional<Version> version(Dot dot) {
        for (Version version : live) {
            if (version.dot().equals(dot)) {
                return Optional.of(version);
            }
        }
        return Optional.empty();
    }

    /** All known dots of this write, the live ones first; empty if the write is unknown (PROTOCOL rule 12). */
    public List<KnownWrite> dotsOf(WriteIdentity write) {
        List<KnownWrite> found = new ArrayList<>(0);
        for (Version version : live) {
            if (version.sibling().identity().equals(write)) {
                found.add(KnownWrite.of(version));
            }
        }
        found.addAll(recent.of(write));
        return found;
    }

    /** The join of two states (PROTOCOL §1). Two copies of a version are {@link Sibling#joined}. */
    public KeyState merge(KeyState other) {
        if (this == other || other.isAbsent()) {
            return this;
        }
        if (isAbsent()) {
            return other;
        }
        if (isRegister() || other.isRegister()) {
            return later(other);
        }
        List<Version> merged = new ArrayList<>(live.size() + other.live.size());
        List<KnownWrite> replaced = new ArrayList<>(0);
        boolean hasTheirVersions = true; // and no others
        int i = 0;
        int j = 0;
        while (i < live.size() || j < other.live.size()) {
            int order = compareNext(live, i, other.live, j);
            if (order == 0) {
                Version theirs = other.live.get(j++);
                Version kept = joinCopies(live.get(i++), theirs);
                merged.add(kept);
                hasTheirVersions &= kept == theirs;
            } else if (order < 0) {
                boolean stays = other.keepIfUnknown(live.get(i++), merged, replaced);
                hasTheirVersions &= !stays;
            } else {
                boolean stays = keepIfUnknown(other.live.get(j++), merged, replaced);
                hasTheirVersions &= stays;
            }
        }
        DottedSet knownToBoth = known.union(other.known);
        KnownWrites remembered = recentWith(other.recent, replaced);
        return hasTheirVersions && knownToBoth == other.known && remembered == other.recent
                ? other // the usual case: the other state is newer and includes this one
                : new KeyState(knownToBoth, merged, remembered);
    }

    /** Compares the next dots of two sorted lists. A list that has ended comes last. */
    private static int compareNext(List<Version> mine, int i, List<Version> theirs, int j) {
        if (i == mine.size() || j == theirs.size()) {
            return i == mine.size() ? 1 : -1;
        }
        return mine.get(i).dot().compareTo(theirs.get(j).dot());
    }

    /**
     * Of two equal copies, {@link #same} keeps the first. An object prefers the other state's, so that the merge can
     * return that state as it is, and need not encode its many fields again.
     */
    private Version joinCopies(Version mine, Version theirs) {
        return hasFields ? same(theirs, mine) : same(mine, theirs);
    }

    /**
     * Judges a version that only the other side of a merge has, and returns whether it stays. If this state knows its
     * dot, a write here has replaced it.
     */
    private boolean keepIfUnknown(Version version, List<Version> merged, List<KnownWrite> replaced) {
        boolean isReplaced = known.contains(version.dot());
        if (!isReplaced) {
            merged.add(version);
        } else if (version.isOfWholeWrite()) {
            replaced.add(KnownWrite.of(version));
        }
        return !isReplaced;
    }

    private KnownWrites recentWith(KnownWrites others, List<KnownWrite> replaced) {
        return recent.merge(others, RECENT_MAX).merge(KnownWrites.of(replaced), RECENT_MAX);
    }

    private KeyState later(KeyState other) {
        if (!isRegister() || !other.isRegister()) {
            throw new DotConflictException("a register meets dotted versions: " + this + " and " + other);
        }
        Version mine = live.get(0);
        Version theirs = other.live.get(0);
        int byClock = Long.compare(mine.dot().counter(), theirs.dot().counter());
        int order = byClock != 0 ? byClock : mine.dot().compareTo(theirs.dot());
        if (order == 0) {
            Version kept = same(mine, theirs);
            return kept == mine ? this : kept == theirs ? other : new KeyState(known, List.of(kept), recent);
        }
        return order > 0 ? withRenewalOf(theirs.sibling()) : other.withRenewalOf(mine.sibling());
    }

    /** An earlier attempt of this register's write may have been renewed (PROTOCOL rule 42). */
    private KeyState withRenewalOf(Sibling earlier) {
        Version own = live.get(0);
        boolean isOwnRenewal = earlier.isRenewed()
                && earlier.identity().equals(own.sibling().identity())
                && earlier.expires() > own.sibling().expires();
        return isOwnRenewal
                ? new KeyState(
                        known, List.of(new Version(own.dot(), own.sibling().joined(earlier))), recent)
                : this;
    }

    private static Version same(Version mine, Version theirs) {
        Sibling one = mine.sibling();
        Sibling two = theirs.sibling();
        if (one.contentHash() != two.contentHash()
                || one.kind() != two.kind()
                || !one.identity().equals(two.identity())) {
            throw new DotConflictException(mine.dot(), one, two);
        }
        Sibling kept = one.joined(two);
        return kept == one ? mine : kept == two ? theirs : new Version(mine.dot(), kept);
    }

    public record Put(KeyState state, Version made, CausalContext ack) {}

    /**
     * Makes a new version that replaces what {@code context} has seen, and nothing else (PROTOCOL §1). A context that
     * covers one dot of a write covers all of its dots (PROTOCOL rule 12). This happens in puts and never in merges,
     * where two concurrent puts would each drop the other.
     *
     * @param actor continued from this very record, or new (PROTOCOL rules 1 and 2)
     * @throws IllegalStateException if the context knows more dots of that actor than this record: the new version
     *     would vanish at the first merge, so the caller has skipped PROTOCOL rule 3
     */
    public Put put(CausalContext context, Sibling sibling, Actor actor) {
        DottedSet covered = covering(context);
        Version made = new Version(new Dot(actor, known.highest(actor) + 1), sibling);
        if (covered.contains(made.dot())) {
            throw new IllegalStateException(
                    "dot " + made.dot() + " is known already, to the context " + context.dots());
        }
        List<Version> kept = new ArrayList<>(live.size() + 1);
        List<KnownWrite> replaced = new ArrayList<>();
        boolean placed = false;
        for (Version version : live) {
            if (covered.contains(version.dot())) {
                if (version.isOfWholeWrite()) {
                    replaced.add(KnownWrite.of(version));
                }
                continue;
            }
            if (!placed && version.dot().compareTo(made.dot()) > 0) {
                kept.add(made);
                placed = true;
            }
            kept.add(version);
        }
        if (!placed) {
            kept.add(made);
        }
        KeyState next = new KeyState(
                known.union(covered).with(made.dot()), kept, recentWith(KnownWrites.of(context.writes()), replaced));
        return new Put(next, made, context.acknowledging(made));
    }

    /** The state in which exactly these live versions are replaced. */
    KeyState without(Set<Dot> dots) {
        List<Version> kept = new ArrayList<>(live.size());
        List<KnownWrite> replaced = new ArrayList<>();
        for (Version version : live) {
            if (!dots.contains(version.dot())) {
                kept.add(version);
            } else if (version.isOfWholeWrite()) {
                replaced.add(KnownWrite.of(version));
            }
        }
        return new KeyState(known, kept, recentWith(KnownWrites.NONE, replaced));
    }

    /** The state with further versions under the next dots of the actor. They replace nothing. */
    KeyState with(List<Sibling> siblings, Actor actor) {
        List<Version> versions = new ArrayList<>(live);
        DottedSet dots = known;
        for (Sibling sibling : siblings) {
            Dot dot = new Dot(actor, dots.highest(actor) + 1);
            versions.add(new Version(dot, sibling));
            dots = dots.with(dot);
        }
        versions.sort(Comparator.comparing(Version::dot));
        return new KeyState(dots, versions, recent);
    }

    public List<Version> replacedBy(CausalContext context) {
        DottedSet covered = covering(context);
        List<Version> replaced = new ArrayList<>();
        for (Version version : live) {
            if (covered.contains(version.dot())) {
                replaced.add(version);
            }
        }
        return replaced;
    }

    /**
     * The dots that a write with this context replaces. If it leaves only versions that clients do not see, these go
     * too, before {@code recent} forgets why they are hidden.
     */
    private DottedSet covering(CausalContext context) {
        DottedSet covered = withOtherAttempts(context);
        Set<Dot> hidden = ReplacedAttempts.of(this);
        boolean leavesOnlyHidden = !hidden.isEmpty()
                && live.stream().map(Version::dot).allMatch(dot -> covered.contains(dot) || hidden.contains(dot));
        return leavesOnlyHidden ? covered.union(DottedSet.ofDots(hidden)) : covered;
    }

    /**
     * The dots of the context, and those of other attempts of the writes that it has seen. A field tombstone has the
     * identity of the patch that had set the field, and stands for that one field of the patch.
     */
    private DottedSet withOtherAttempts(CausalContext context) {
        if (live.isEmpty() || context.dots().isEmpty()) {
            return context.dots();
        }
        Set<WriteIdentity> seen = new HashSet<>();
        Set<FieldWrite> seenFields = new HashSet<>();
        for (KnownWrite write : context.writes()) {
            seen.add(write.identity());
        }
        for (Version version : live) {
            if (!context.dots().contains(version.dot())) {
                continue;
            }
            if (version.sibling().role().isTombstone()) {
                seenFields.add(FieldWrite.of(version.sibling()));
            } else {
                seen.add(version.sibling().identity());
            }
        }
        List<Dot> further = new ArrayList<>(0);
        for (Version version : live) {
            Sibling sibling = version.sibling();
            boolean isSeen = seen.contains(sibling.identity())
                    || sibling.role().isNamed() && seenFields.contains(FieldWrite.of(sibling));
            if (isSeen && !context.dots().contains(version.dot())) {
                further.add(version.dot());
            }
        }
        return further.isEmpty() ? context.dots() : context.dots().union(DottedSet.ofDots(further));
    }

    /**
     * The context of the acknowledgement of a write that is here already, under {@code found} dots (PROTOCOL rule 12).
     */
    public static CausalContext ackOf(CausalContext context, List<KnownWrite> found) {
        return context.acknowledging(found);
    }

    /** The state that also remembers those of {@code writes} that are known and not live. */
    public KeyState remembering(List<KnownWrite> writes) {
        List<KnownWrite> replaced = new ArrayList<>();
        for (KnownWrite write : writes) {
            if (known.contains(write.dot()) && version(write.dot()).isEmpty()) {
                replaced.add(write);
            }
        }
        return replaced.isEmpty() || recent.containsAll(replaced)
                ? this
                : new KeyState(known, live, recentWith(KnownWrites.NONE, replaced));
    }

    /** The state with each value in an array of its own, for long storage in memory. */
    public KeyState apart() {
        if (!hasParts()) {
            return this;
        }
        List<Version> versions = new ArrayList<>(live.size());
        for (Version version : live) {
            versions.add(new Version(version.dot(), version.sibling().apart()));
        }
        return new KeyState(known, versions, recent);
    }

    private boolean hasParts() {
        for (Version version : live) {
            if (version.sibling().isPart()) {
                return true;
            }
        }
        return false;
    }

    public KeyState withoutBytes() {
        return withBytesOnlyOf(null);
    }

    /** The state with the bytes of this write alone, as sent to replicas (PROTOCOL rule 5). */
    public KeyState withBytesOnlyOf(@Nullable WriteIdentity write) {
        if (live.isEmpty()
                || live.size() == 1 && live.get(0).sibling().identity().equals(write)) {
            return this;
        }
        List<Version> versions = new ArrayList<>(live.size());
        for (Version version : live) {
            Sibling sibling = version.sibling();
            versions.add(
                    sibling.identity().equals(write) ? version : new Version(version.dot(), sibling.withoutBytes()));
        }
        return new KeyState(known, versions, recent);
    }

    /**
     * A 64-bit hash of the state without its bytes, never 0. It is computed once, since reads of a popular key need it
     * each time.
     */
    public long digest() {
        long hash = digest;
        if (hash == 0) {
            ByteSink sink = new ByteSink(256);
            StateCodec.write(withoutBytes(), sink);
            hash = WriteIdentity.hash(sink.toByteArray());
            hash = hash == 0 ? 1 : hash;
            digest = hash;
        }
        return hash;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KeyState state
                && known.equals(state.known)
                && live.equals(state.live)
                && recent.equals(state.recent);
    }

    @Override
    public int hashCode() {
        return known.hashCode() * 31 + live.hashCode();
    }

    @Override
    public String toString() {
        return known + " | " + live;
    }
}
