package dev.stator.node.port;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RecentLatencyTest {
    @Test
    void percentileIsKnownBeforeTheWindowIsFull() {
        RecentLatency latency = new RecentLatency(99, 4_096);

        LongStream.range(0, 255).forEach(latency::add);
        assertThat(latency.nanos()).isEmpty();

        latency.add(255);
        assertThat(latency.nanos()).hasValue(253);
    }

    @Test
    void assumedLatencyCountsUntilItLeavesTheWindow() {
        RecentLatency latency = new RecentLatency(95, 256).assuming(5_000);

        LongStream.range(0, 255).forEach(latency::add);
        assertThat(latency.nanos()).hasValue(5_000);

        latency.add(255);
        assertThat(latency.nanos()).hasValue(243);
    }
}
