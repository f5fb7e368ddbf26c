package dev.stator.operator.reconcile;

import dev.stator.operator.fake.FakeCluster;
import dev.stator.testkit.TestProfile;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs a {@link DrainStory} for each seed. {@code -Ddrains.first=100 -Ddrains.seeds=50} runs others. */
class DrainStoriesTest {
    static IntStream seeds() {
        int first = Integer.getInteger("drains.first", 0);
        return IntStream.range(first, first + Integer.getInteger("drains.seeds", TestProfile.size(3, 20)));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noEvictionTakesASecondOwnerOrALastCopyAndEachDrainEndsOnceTheFaultsDo(int seed) {
        try (FakeCluster cluster = new FakeCluster()) {
            new DrainStory(cluster, seed, 0).play();
        }
    }

    static IntStream fewerSeeds() {
        return seeds().filter(seed -> seed % 4 == 0);
    }

    /** The rollout of such a store goes on beside impaired members. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("fewerSeeds")
    @Tag("ci")
    void neitherDoesOneDuringTheRestartOfALargeStore(int seed) {
        try (FakeCluster cluster = new FakeCluster()) {
            new DrainStory(cluster, seed, 18).play();
        }
    }
}
