package dev.stator.node.rocks.database;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BackgroundRateTest {
    private static final long MIB = 1 << 20;

    private final BackgroundRate rate = new BackgroundRate();

    @Test
    void nodeWithFewWritesHasTheFloor() {
        assertThat(rate.after(0.1, 0, 1_000, false)).isEqualTo(BackgroundRate.FLOOR);
    }

    @Test
    void nodeWithoutWritesForASecondHasNoLimit() {
        rate.after(0.1, 0, 1_000, false);

        assertThat(rate.after(0.5, 0, 0, false)).isEqualTo(BackgroundRate.FLOOR);
        assertThat(rate.after(0.5, 0, 0, false)).isEqualTo(BackgroundRate.UNLIMITED);
    }

    @Test
    void nodeWhoseWritesAreDelayedHasNoLimit() {
        assertThat(rate.after(0.1, 0, 1_000, true)).isEqualTo(BackgroundRate.UNLIMITED);
    }

    @Test
    void suddenLoadRaisesTheLimitAtOnceAndBeyondAShortPause() {
        assertThat(rate.after(0.5, 0, 50 * MIB, false)).isEqualTo(400 * MIB);
        assertThat(rate.after(0.5, 0, 0, false)).isGreaterThan(300 * MIB);
    }

    @Test
    void steadyWorkGetsTwiceItsRateHoweverMuchAWriteCosts() {
        long limit = 0;
        for (int second = 0; second < 200; second++) {
            limit = rate.after(1, 100 * MIB, MIB, false);
        }

        assertThat(limit).isBetween(199 * MIB, 200 * MIB);
    }

    @Test
    void longJobReachesTheSpeedOfAFastDiskWithinTwoMinutes() {
        long limit = BackgroundRate.FLOOR;
        for (int second = 0; second < 120; second++) {
            limit = rate.after(1, limit, 1_000, false);
        }

        assertThat(limit).isGreaterThan(1024 * MIB);
    }
}
