package dev.stator.cli.data;

import static dev.stator.cli.data.ClientCount.PERIOD_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClientCountTest {
    private final ClientCount count = new ClientCount(8, 0);

    @Test
    void slowStoreKeepsOneClient() {
        assertThat(count.after(1_000, 1_000 << 10, 1)).isEqualTo(1);
        assertThat(count.after(5_000, 5_000 << 10, PERIOD_NANOS)).isEqualTo(1);
    }

    @Test
    void numberFollowsTheRateUpToTheLimitAndBack() {
        assertThat(count.after(20_000, 0, PERIOD_NANOS)).isEqualTo(3);
        assertThat(count.after(1_000_000, 0, 2 * PERIOD_NANOS)).isEqualTo(8);
        assertThat(count.after(100, 0, 3 * PERIOD_NANOS)).isEqualTo(1);
    }

    @Test
    void largeValuesCountByTheirBytes() {
        assertThat(count.after(200, 200 << 20, PERIOD_NANOS)).isEqualTo(4);
    }
}
