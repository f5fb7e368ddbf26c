package dev.stator.node.http.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.stator.node.port.Telemetry;
import io.prometheus.client.CollectorRegistry;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LatencyHistoryTest {
    private final CollectorRegistry registry = new CollectorRegistry();
    private final Telemetry telemetry = new PrometheusTelemetry(registry);

    @Test
    void sampleCountsTheRequestsSinceThePreviousOne() {
        observe(Telemetry.Operation.GET, 100, 3_000_000);
        LatencyHistory history = new LatencyHistory(registry);
        observe(Telemetry.Operation.PUT, 10, 20_000_000);

        history.sample();
        history.sample();

        List<Map<String, Object>> samples = history.samples();
        assertThat(samples).hasSize(2);
        assertThat(samples.get(0)).containsOnlyKeys("put");
        assertThat(samples.get(0).get("put")).asString().contains("count=10", "p50Millis=17.5");
        assertThat(samples.get(1)).isEmpty();
    }

    @Test
    void samplesOfTenMinutesAreKept() {
        LatencyHistory history = new LatencyHistory(registry);

        for (int i = 0; i < 100; i++) {
            history.sample();
        }

        assertThat(history.samples()).hasSize(60);
    }

    @Test
    void quantileLiesWithinItsBucket() {
        TreeMap<Double, Double> counts =
                new TreeMap<>(Map.of(1.0, 50.0, 2.0, 90.0, 4.0, 98.0, Double.POSITIVE_INFINITY, 100.0));

        assertThat(LatencyHistory.quantile(counts, 0.5)).isCloseTo(1, within(1e-9));
        assertThat(LatencyHistory.quantile(counts, 0.7)).isCloseTo(1.5, within(1e-9));
        assertThat(LatencyHistory.quantile(counts, 0.99)).isCloseTo(4, within(1e-9)); // above the last bound
    }

    private void observe(Telemetry.Operation operation, int times, long nanos) {
        for (int i = 0; i < times; i++) {
            telemetry.request(operation, Telemetry.Ending.OK, nanos);
        }
    }
}
