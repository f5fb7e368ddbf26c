package dev.stator.node.http.admin;

import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The latencies of the last ten minutes, for the console. Each sample compares the histogram of the metrics with the
 * previous one. All methods run on the admin port's loop.
 */
final class LatencyHistory {
    static final int SAMPLE_SECONDS = 10;
    private static final int SAMPLES_MAX = 60;
    private static final String BUCKETS = "stator_request_seconds_bucket";

    private final CollectorRegistry registry;
    private final Deque<Map<String, Object>> samples = new ArrayDeque<>();
    private Map<String, NavigableMap<Double, Double>> before;

    LatencyHistory(CollectorRegistry registry) {
        this.registry = registry;
        this.before = counts();
    }

    /** Adds the latencies since the sample before. */
    void sample() {
        Map<String, NavigableMap<Double, Double>> now = counts();
        Map<String, Object> sample = new LinkedHashMap<>();
        now.forEach((operation, buckets) -> {
            NavigableMap<Double, Double> since = new TreeMap<>();
            Map<Double, Double> old = before.getOrDefault(operation, new TreeMap<>());
            buckets.forEach((bound, count) -> since.put(bound, count - old.getOrDefault(bound, 0.0)));
            if (since.lastEntry().getValue() > 0) {
                sample.put(
                        operation,
                        Map.of(
                                "count", since.lastEntry().getValue().longValue(),
                                "p50Millis", 1000 * quantile(since, 0.5),
                                "p99Millis", 1000 * quantile(since, 0.99)));
            }
        });
        before = now;
        samples.addLast(sample);
        if (samples.size() > SAMPLES_MAX) {
            samples.removeFirst();
        }
    }

    /**
     * Returns the samples, the oldest first. For each operation with requests a sample has the count, the median and
     * the 99th percentile.
     */
    List<Map<String, Object>> samples() {
        return Collections.unmodifiableList(new ArrayList<>(samples));
    }

    /** Returns how many requests of each operation took at most this many seconds. */
    private Map<String, NavigableMap<Double, Double>> counts() {
        Map<String, NavigableMap<Double, Double>> counts = new TreeMap<>();
        for (Collector.MetricFamilySamples family :
                Collections.list(registry.filteredMetricFamilySamples(Set.of(BUCKETS)))) {
            for (Collector.MetricFamilySamples.Sample one : family.samples) {
                double bound =
                        Collector.doubleToGoString(Double.POSITIVE_INFINITY).equals(one.labelValues.get(1))
                                ? Double.POSITIVE_INFINITY
                                : Double.parseDouble(one.labelValues.get(1));
                counts.computeIfAbsent(one.labelValues.get(0), operation -> new TreeMap<>())
                        .put(bound, one.value);
            }
        }
        return counts;
    }

    /** @param counts the number of values up to each bound; values between two bounds count as evenly spread */
    static double quantile(NavigableMap<Double, Double> counts, double share) {
        double rank = share * counts.lastEntry().getValue();
        double lower = 0;
        double below = 0;
        for (Map.Entry<Double, Double> bucket : counts.entrySet()) {
            if (bucket.getValue() >= rank) {
                return bucket.getKey().isInfinite()
                        ? lower
                        : lower + (bucket.getKey() - lower) * (rank - below) / (bucket.getValue() - below);
            }
            lower = bucket.getKey();
            below = bucket.getValue();
        }
        throw new IllegalStateException("counts are not cumulative: " + counts);
    }
}
