package dev.stator.node.version;

import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The context of a read whose dots do not fit into a token (PROTOCOL rule 6). It names the newest values by their dots.
 * For the older values it has a <i>summary</i>: the time of the newest of them, and a hash of their dots. A coordinator
 * that finds values with this hash knows that the client has seen exactly these. Otherwise it refuses the write.
 *
 * <p>The summary has the form of a {@link KnownWrite}, so a node of an older release reads the context, and leaves the
 * older values. Pure.
 */
@ForReleasesWithout(Addition.SHORT_CONTEXTS)
public final class ShortContext {
    /** Marks the summary. No node gives this dot out. */
    private static final Dot SUMMARY = new Dot(new Actor(0, Integer.MAX_VALUE), 2);

    private static final Comparator<Version> VALUES_THEN_NEWEST_FIRST = Comparator.comparing(
                    (Version version) -> !version.sibling().isValue())
            .thenComparing(KnownWrite::of);

    private ShortContext() {}

    /** Returns the live versions in the order in which a context names them. */
    static List<Version> byImportance(KeyState read) {
        return read.live().stream().sorted(VALUES_THEN_NEWEST_FIRST).toList();
    }

    /** Returns the context that names these versions, and what is known of their actors without a gap. */
    static CausalContext naming(List<Version> named, KeyState read) {
        CausalContext few = CausalContext.ofVersions(named).withFewWrites();
        DottedSet dots = few.dots().union(read.known().of(few.dots().actors()).withCloudAtMost(0, SUMMARY));
        List<KnownWrite> writes = new ArrayList<>(few.writes());
        List<Version> others = valuesBeside(dots, read, Long.MAX_VALUE);
        if (!others.isEmpty()) {
            writes.add(summaryOf(others));
        }
        return new CausalContext(dots, writes);
    }

    /** Does the context have a summary? Its coordinator then needs to know all versions of the key. */
    public static boolean hasSummary(CausalContext context) {
        return summaryIn(context).isPresent();
    }

    /**
     * Returns the context with the dots that its summary stands for. It is empty if some of these values may be left,
     * and the key has not exactly the same ones.
     *
     * @param now milliseconds since 1970
     */
    public static Optional<CausalContext> completed(CausalContext context, KeyState state, long now) {
        Optional<KnownWrite> summary = summaryIn(context);
        if (summary.isEmpty()) {
            return Optional.of(context);
        }
        List<Version> others =
                valuesBeside(context.dots(), state.at(now), summary.get().time());
        boolean areAllGone = others.isEmpty() && state.known().containsAll(context.dots());
        return areAllGone || summaryOf(others).equals(summary.get())
                ? Optional.of(withoutSummary(context).union(CausalContext.ofVersions(others)))
                : Optional.empty();
    }

    /** Returns the context of the newest values alone. */
    public static CausalContext withoutSummary(CausalContext context) {
        return new CausalContext(
                context.dots(),
                context.writes().stream()
                        .filter(write -> !write.dot().equals(SUMMARY))
                        .toList());
    }

    private static Optional<KnownWrite> summaryIn(CausalContext context) {
        for (KnownWrite write : context.writes()) {
            if (write.dot().equals(SUMMARY)) {
                return Optional.of(write);
            }
        }
        return Optional.empty();
    }

    private static List<Version> valuesBeside(DottedSet named, KeyState state, long timeMax) {
        return state.live().stream()
                .filter(version ->
                        version.sibling().isValue() && version.sibling().time() <= timeMax)
                .filter(version -> !named.contains(version.dot()))
                .toList();
    }

    private static KnownWrite summaryOf(List<Version> values) {
        ByteSink dots = new ByteSink(16 * values.size());
        long newest = 0;
        for (Version version : values) {
            StateCodec.writeDot(version.dot(), dots);
            newest = Math.max(newest, version.sibling().time());
        }
        return new KnownWrite(new WriteIdentity(WriteIdentity.hash(dots.toByteArray())), SUMMARY, newest);
    }
}
