package dev.stator.node.version;

import java.util.ArrayList;
import java.util.List;

/**
 * What a client has seen of one key: a set of dots, and the writes behind the live ones. With those writes, a node that
 * puts under this context recognises a late retry of a replaced write (PROTOCOL §1). Immutable.
 */
public record CausalContext(DottedSet dots, List<KnownWrite> writes) {
    /** The context of a key that was never written. A put with it replaces nothing. */
    public static final CausalContext EMPTY = new CausalContext(DottedSet.EMPTY, List.of());

    /** Covers one dot that no node gives out. Unlike {@link #EMPTY}, it makes a delete write (PROTOCOL rule 19). */
    public static final CausalContext OF_NO_VERSION =
            new CausalContext(DottedSet.EMPTY.with(new Dot(new Actor(0, Integer.MAX_VALUE), 1)), List.of());

    /** How many replaced writes the context of an acknowledgement names: as many as {@code recent} keeps. */
    private static final int ACK_WRITES_MAX = KeyState.RECENT_MAX;

    /** How many dots above gaps the context of an acknowledgement names (PROTOCOL rule 6). */
    private static final int ACK_CLOUD_MAX = 16;

    public CausalContext {
        writes = KnownWrites.of(writes);
    }

    public static CausalContext of(KeyState state) {
        return new CausalContext(state.known(), writesOf(state.live()));
    }

    /** The context that covers these versions alone. */
    public static CausalContext ofVersions(List<Version> versions) {
        return new CausalContext(
                DottedSet.ofDots(versions.stream().map(Version::dot).toList()), writesOf(versions));
    }

    /**
     * All dots, and the writes of the newest versions alone. A late retry of an older write may become a sibling
     * (PROTOCOL rule 6).
     */
    CausalContext withFewWrites() {
        return new CausalContext(dots, KnownWrites.of(writes).merge(KnownWrites.NONE, KeyState.RECENT_MAX));
    }

    /** The newest versions alone, up to {@code writesMax} (PROTOCOL rule 6). */
    CausalContext ofNewest(int writesMax) {
        List<KnownWrite> newest = writes.stream()
                .filter(known -> dots.contains(known.dot()))
                .limit(writesMax)
                .toList();
        return new CausalContext(
                DottedSet.ofDots(newest.stream().map(KnownWrite::dot).toList()), newest);
    }

    private static List<KnownWrite> writesOf(List<Version> versions) {
        List<KnownWrite> writes = new ArrayList<>(versions.size());
        for (Version version : versions) {
            if (version.isOfWholeWrite()) {
                writes.add(KnownWrite.of(version));
            }
        }
        return writes;
    }

    public CausalContext union(CausalContext other) {
        return new CausalContext(
                dots.union(other.dots), KnownWrites.of(writes).merge(KnownWrites.of(other.writes), Integer.MAX_VALUE));
    }

    /**
     * The context of a put's acknowledgement: this one and the new version, never all that the node knows (PROTOCOL
     * §1).
     */
    CausalContext acknowledging(Version made) {
        return new CausalContext(
                dots.with(made.dot()).withCloudAtMost(ACK_CLOUD_MAX, made.dot()),
                writesAnd(List.of(KnownWrite.of(made))));
    }

    /** The context of the acknowledgement of a write that was there already: this one and all dots of that write. */
    CausalContext acknowledging(List<KnownWrite> found) {
        DottedSet next =
                dots.union(DottedSet.ofDots(found.stream().map(KnownWrite::dot).toList()));
        Dot last = found.getLast().dot();
        return new CausalContext(next.withCloudAtMost(ACK_CLOUD_MAX, last), writesAnd(found));
    }

    private List<KnownWrite> writesAnd(List<KnownWrite> acknowledged) {
        return KnownWrites.of(writes).merge(KnownWrites.of(acknowledged), ACK_WRITES_MAX);
    }
}
