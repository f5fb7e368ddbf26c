package dev.stator.e2e.soak;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** What must not grow without a limit. Pure. */
enum Resource {
    MEMORY("resident memory of the largest node, in MiB", sample -> sample.residentBytes() / 1_048_576.0),
    DISK("disk use of the main store, in GB", sample -> sample.diskBytes() / 1e9),
    DESCRIPTORS("open descriptors of the node with most", Sample::descriptors),
    CONTEXT("the longest context, in characters", Sample::contextChars);

    /** A resource has levelled off if it grows by less from the middle third of a run to the last. */
    static final double GROWTH_MAX = 1.15;

    /** What a context has beside its actors: a header, and the live writes, of which an object has several. */
    private static final int CONTEXT_CHARS = 200;

    private static final int CHARS_PER_PROCESS = 20;

    private final String title;

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final ToDoubleFunction<Sample> measure;

    Resource(String title, ToDoubleFunction<Sample> measure) {
        this.title = title;
        this.measure = measure;
    }

    String title() {
        return title;
    }

    double of(Sample sample) {
        return measure.applyAsDouble(sample);
    }

    /**
     * The context of a busy key has an entry for each process that has written it, until it reaches its limit. A run
     * has too few restarts for that, so contexts may grow with each of them, and with nothing else.
     */
    boolean levelsOff(List<Sample> samples) {
        if (this == CONTEXT) {
            return samples.stream()
                    .allMatch(
                            sample -> sample.contextChars() <= CONTEXT_CHARS + CHARS_PER_PROCESS * sample.processes());
        }
        return median(samples, 2) <= GROWTH_MAX * median(samples, 1);
    }

    String describe(List<Sample> samples) {
        return String.format(
                Locale.ROOT,
                "%s: medians of each third %.1f, %.1f and %.1f; peak %.1f",
                title,
                median(samples, 0),
                median(samples, 1),
                median(samples, 2),
                samples.stream().mapToDouble(measure).max().orElse(0));
    }

    /** A median ignores what single faults cost. */
    private double median(List<Sample> samples, int third) {
        double[] values = samples.subList(samples.size() * third / 3, samples.size() * (third + 1) / 3).stream()
                .mapToDouble(measure)
                .sorted()
                .toArray();
        return values.length == 0 ? 0 : values[values.length / 2];
    }
}
