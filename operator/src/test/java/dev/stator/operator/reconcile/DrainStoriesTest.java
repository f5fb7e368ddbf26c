package dev.stator.operator.reconcile;

import dev.stator.testkit.TestProfile;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs a {@link DrainStory} for each seed. {@code -Ddrains.first=100 -Ddrains.seeds=50} runs others. */
class DrainStoriesTest {
    private static final int SEEDS_A_DAY = 300;

    static IntStream seeds() {
        int first = Integer.getInteger("drains.first", 0);
        return IntStream.range(first, first + Integer.getInteger("drains.seeds", TestProfile.size(3, 20)));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noEvictionTakesASecondOwnerOrALastCopyAndEachDrainEndsOnceTheFaultsDo(int seed) {
        DrainStory.play(seed, 0);
    }

    static IntStream fewerSeeds() {
        return seeds().filter(seed -> seed % 4 == 0);
    }

    /** The rollout of such a store goes on beside impaired members. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("fewerSeeds")
    @Tag("ci")
    void neitherDoesOneDuringTheRestartOfALargeStore(int seed) {
        DrainStory.play(seed, 18);
    }

    static IntStream seedsOfToday() {
        int first = Math.toIntExact(LocalDate.now(ZoneOffset.UTC).toEpochDay() * SEEDS_A_DAY);
        return IntStream.range(first, first + SEEDS_A_DAY);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seedsOfToday")
    @Tag("long")
    void neitherDoesOneInTheStoriesOfToday(int seed) {
        DrainStory.play(seed, seed % 12 == 0 ? 18 : 0); // -Ddrains.first=SEED -Ddrains.seeds=1 plays both sizes
    }
}
