package dev.stator.e2e.soak;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** What must not grow without a limit. Pure. */
enum Resource {
    MEMORY("resident memory of the largest node, in MiB", sample -> sample.residentBytes() / 1_048_576.0, 0),

    /** G1 enlarges the heap when it sees fit, which would hide a leak of RocksDB or Netty in {@link #MEMORY}. */
    NATIVE_MEMORY(
            "resident memory outside of the heap, of the node with most, in MiB",
            sample -> sample.nativeBytes() / 1_048_576.0,
            0),

    DISK("disk use of the main store, in GB", sample -> sample.diskBytes() / 1e9, 0),
    DESCRIPTORS("open descriptors of the node with most", Sample::descriptors, 0),

    /** The context of a busy key names each process that has written it, until it reaches its limit. */
    CONTEXT("the longest context, in characters", Sample::contextChars, 20);

    /** A resource has levelled off if it grows by less from the middle third of a run to the last. */
    private static final double GROWTH_MAX = 1.15;

    /** An object's context also names the last write of each field, which the clients keep to a few. */
    private static final int CONTEXT_CHARS_MAX_AT_START = 500;

    private final String title;

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final ToDoubleFunction<Sample> measure;

    private final int growthPerProcess;

    /** @param growthPerProcess what each start of a node may add beyond {@link #GROWTH_MAX} */
    Resource(String title, ToDoubleFunction<Sample> measure, int growthPerProcess) {
        this.title = title;
        this.measure = measure;
        this.growthPerProcess = growthPerProcess;
    }

    String title() {
        return title;
    }

    double of(Sample sample) {
        return measure.applyAsDouble(sample);
    }

    boolean levelsOff(List<Sample> samples) {
        double starts = median(samples, 2, Sample::processes) - median(samples, 1, Sample::processes);
        return median(samples, 2, measure) <= GROWTH_MAX * median(samples, 1, measure) + growthPerProcess * starts;
    }

    /** Memory and disk have limits that the kernel and the nodes enforce, so only contexts need one here. */
    boolean staysBelowLimit(List<Sample> samples) {
        return this != CONTEXT
                || samples.stream()
                        .allMatch(sample ->
                                of(sample) <= CONTEXT_CHARS_MAX_AT_START + growthPerProcess * sample.processes());
    }

    String describe(List<Sample> samples) {
        return String.format(
                Locale.ROOT,
                "%s: medians of each third %.1f, %.1f and %.1f; peak %.1f",
                title,
                median(samples, 0, measure),
                median(samples, 1, measure),
                median(samples, 2, measure),
                samples.stream().mapToDouble(measure).max().orElse(0));
    }

    /** A median ignores what single faults cost. */
    private static double median(List<Sample> samples, int third, ToDoubleFunction<Sample> measure) {
        double[] values = samples.subList(samples.size() * third / 3, samples.size() * (third + 1) / 3).stream()
                .mapToDouble(measure)
                .sorted()
                .toArray();
        return values.length == 0 ? 0 : values[values.length / 2];
    }
}
