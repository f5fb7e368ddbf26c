package dev.stator.node.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ArrivalsTest {
    private static final long YEAR_MILLIS = 365 * 86_400_000L;

    private final Arrivals arrivals = new Arrivals(0);

    @Test
    void noWriteIsKnownToHaveArrivedBeforeTheLinkWasInStep() {
        arrivals.observe(1_000, false, 10_000);

        assertThat(arrivals.delayMillis(1_000)).isGreaterThan(100 * YEAR_MILLIS);
    }

    @Test
    void linkCountsAgainOnceItHasBeenInStepForAsLongAsItLagged() {
        arrivals.observe(1_000, true, 0);
        arrivals.observe(61_000, false, 0);

        arrivals.observe(120_000, true, 0);
        long soon = arrivals.delayMillis(120_000);
        arrivals.observe(121_000, true, 0);

        assertThat(soon).isEqualTo(119_000 + LinkContext.IN_STEP_MILLIS);
        assertThat(arrivals.delayMillis(121_000)).isEqualTo(LinkContext.IN_STEP_MILLIS);
    }

    @Test
    void linkCountsAgainAnHourAfterAnyLag() {
        arrivals.observe(1_000, false, YEAR_MILLIS);

        arrivals.observe(3_601_000, true, 0);

        assertThat(arrivals.delayMillis(3_601_000)).isEqualTo(LinkContext.IN_STEP_MILLIS);
    }
}
