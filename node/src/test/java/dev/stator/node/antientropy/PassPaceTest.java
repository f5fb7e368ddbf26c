package dev.stator.node.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PassPaceTest {
    private static final long MIB = 1 << 20;

    @ParameterizedTest
    @CsvSource({"1, false, 1024", "4, false, 256", "64, false, 256", "1, true, 8192"})
    void gibibyteWithoutGarbageIsReadSlowly(int shards, boolean isBusy, long seconds) {
        assertThat(pauses(1024 * MIB, 0, shards, isBusy)).isEqualTo(Duration.ofSeconds(seconds));
    }

    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "16, true", "64, false", "64, true"})
    void tebibyteIsReadInDaysAndInLessThanAWeek(int shards, boolean isBusy) {
        assertThat(pauses(MIB * MIB, 0, shards, isBusy)).isBetween(Duration.ofDays(3), Duration.ofDays(4));
    }

    @Test
    void passDoesNotPauseInGarbage() {
        assertThat(pauses(1024 * MIB, MIB / 20, 1, false)).isZero();
    }

    @Test
    void fewTombstonesDoNotHurryThePass() {
        assertThat(pauses(1024 * MIB, 1024, 1, false)).isGreaterThan(Duration.ofMinutes(15));
    }

    @Test
    void writesOfFutureGarbagePayForPurgesInPlaceOfTheBudget() {
        PassPace pace = new PassPace(1);
        pace.read(MIB, MIB, 0.1);

        assertThat(pace.budgetBytes(MIB, MIB, 0)).isEqualTo(5 * MIB);
        assertThat(pace.budgetBytes(MIB, MIB, MIB / 4)).isZero();
        assertThat(pace.budgetBytes(MIB, MIB, MIB / 4)).isEqualTo(2 * MIB);
    }

    @Test
    void budgetPaysForAllPagesWithoutGarbage() {
        PassPace pace = new PassPace(1);
        pace.read(MIB, 0, 0.1);

        assertThat(pace.budgetBytes(MIB, 0, 100 * MIB)).isEqualTo(MIB);
    }

    @Test
    void smallPagesShareOnePause() {
        PassPace pace = new PassPace(1);

        pace.read(MIB / 2, 0, 0.1);
        assertThat(pace.pauseMillis(false, false)).isZero();

        pace.read(MIB / 2, 0, 0.1);
        assertThat(pace.pauseMillis(false, false)).isEqualTo(1_000);
    }

    /** The pauses of one shard in a pass over that many bytes of a node, in pages of a MiB. */
    private static Duration pauses(long nodeBytes, long garbagePerPage, int shards, boolean isBusy) {
        PassPace pace = new PassPace(shards);
        long pages = nodeBytes / shards / MIB;
        long millis = 0;
        for (long page = 1; page <= pages; page++) {
            pace.read(MIB, garbagePerPage, 1.0 / pages);
            millis += pace.pauseMillis(page == pages, isBusy);
        }
        return Duration.ofMillis(millis);
    }
}
