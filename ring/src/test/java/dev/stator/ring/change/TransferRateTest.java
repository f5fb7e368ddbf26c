package dev.stator.ring.change;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TransferRateTest {
    private final TransferRate rate = new TransferRate(30_000_000, 0.25).plus(new TransferRate(11_500_000, 0.75));

    @Test
    void timeLeftFollowsFromTheRatesOfAllNodes() {
        assertThat(rate.describe(89)).isEqualTo(" at 41.5 MB/s, about 89 s left");
        assertThat(rate.describe(600)).endsWith("about 10 min left");
        assertThat(rate.describe(7_200)).endsWith("about 2 h left");
    }

    @Test
    void noTimeIsEstimatedWithoutProgressOrWithoutReplicasLeft() {
        assertThat(TransferRate.NONE.secondsFor(5)).isEmpty();
        assertThat(TransferRate.NONE.describe(5)).isEmpty();
        assertThat(rate.describe(0)).isEmpty();
    }
}
