package dev.stator.node.sim;

import static dev.stator.node.kernel.StoreSettings.ConflictResolution.SIBLINGS;
import static dev.stator.node.sim.Scheduler.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.port.Table;
import dev.stator.node.view.LinkSeen;
import dev.stator.ring.Key;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A link says InStep only when the other store has the writes, and otherwise why not (PROTOCOL rules 32 to 35). */
class LinkStatusStoriesTest extends LinkStories {
    private static final List<Key> KEYS =
            IntStream.range(0, 40).mapToObj(i -> Key.of("k" + i)).toList();

    @Test
    void keysOnOneDiskOfTheOtherStoreAreNotInStep() {
        SimCluster old = store("old", 4);
        SimCluster next = store("new", 4);
        List<SimNode> stopped = next.nodes().subList(0, 2);
        stopped.forEach(node -> node.crash(false));

        putAll(old);
        regions.run(60);

        assertThat(states(old)).doesNotContain(LinkSeen.State.IN_STEP);
        assertThat(Regions.seenBy(old))
                .anyMatch(link -> link.message().contains("quorum") && link.lagMillis() > 55_000);
        stopped.forEach(SimNode::start);
        awaitAllKeys(old, next);
    }

    @Test
    void writesThatWaitAsHintsCountAndAreSentAfterTheirHandoff() {
        SimCluster old = regions.add("old", 2, new int[] {1, 1, 1}, 8, SIBLINGS);
        SimCluster next = store("new", 4);
        SimNode a = old.nodes().get(0);
        SimNode b = old.nodes().get(1);
        b.crash(false);
        regions.run(15);
        putAll(old);
        a.crash(false);

        b.start();
        regions.run(130);

        assertSeen(old, LinkSeen.State.CATCHING_UP, "unreachable nodes of this store");
        a.start();
        awaitAllKeys(old, next);
    }

    @Test
    void otherOwnersSendTheQueueOfAPausedCoordinatorAndAreThenInStep() {
        SimCluster eu = store("eu", 4);
        SimCluster us = store("us", 4);
        regions.run(130);
        regions.way(eu, us).cutUntil = eu.now() + SECONDS;
        putAll(eu);

        eu.nodes().get(0).pause();

        awaitAllKeys(eu, us);
    }

    @Test
    void routineComparisonThatKeepsFailingAddsToTheLag() {
        SimCluster eu = store("eu", 4);
        SimCluster us = regions.add("us", 3, new int[] {3, 1, 3}, 4, SIBLINGS);
        putAll(eu);
        awaitAllKeys(eu, us);

        us.nodes().get(0).crash(false);
        regions.run(90);

        assertThat(Regions.seenBy(eu)).hasSize(3).allMatch(link -> link.lagMillis() > 30_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 60})
    void lastWritesOfALostStoreArePassedOnToTheThird(int secondsUntilLost) {
        SimCluster eu = store("eu", 4);
        SimCluster us = store("us", 4);
        SimCluster ap = store("ap", 4);
        regions.run(260);
        regions.way(eu, ap).cutUntil = Long.MAX_VALUE;
        putAll(eu);
        regions.run(secondsUntilLost);

        eu.nodes().forEach(SimNode::switchOff);

        awaitAllKeys(us, ap);
    }

    @Test
    void storesThatDoNotNameEachOtherAreToldAndGetTheWritesThroughTheThird() {
        SimCluster eu = store("eu", 4);
        SimCluster us = store("us", 4);
        SimCluster ap = store("ap", 4);
        regions.unlink(eu, ap);
        regions.run(260);

        putAll(eu);

        awaitAllKeys(us, ap);
        assertSeen(eu, LinkSeen.State.IN_STEP, "us names ap in its links, and this store does not");
        assertThat(Regions.seenBy(us)).anyMatch(link -> link.message().contains("eu does not name ap"));
    }

    @Test
    void lagOutlastsARestartUntilTheKeysHaveArrived() {
        SimCluster eu = store("eu", 4);
        SimCluster us = store("us", 4);
        regions.run(20);
        regions.way(eu, us).cutUntil = eu.now() + 110 * SECONDS;
        putAll(eu);
        regions.run(100);

        eu.nodes().forEach(node -> node.restart(false, SECONDS));
        regions.run(3);

        assertThat(Regions.seenBy(eu))
                .hasSize(3)
                .allSatisfy(link -> assertThat(link.lagMillis()).isBetween(98_000L, 108_000L));
        awaitAllKeys(eu, us);
        regions.run(5);
        eu.nodes().forEach(node -> node.restart(false, SECONDS));
        regions.run(3);
        assertThat(Regions.seenBy(eu)).hasSize(3).allMatch(link -> link.lagMillis() < 15_000);
    }

    @ParameterizedTest
    @CsvSource({"12, 1000000", "1, 80000"})
    void largeValueCrossesASlowLinkAndSmallKeysPassIt(int mebibytes, int bytesPerSecond) {
        SimCluster eu = store("eu", 4);
        SimCluster us = store("us", 4);
        regions.way(eu, us).bytesPerSecond = bytesPerSecond;
        int size = mebibytes << 20;

        put(eu, CART, "x".repeat(size));

        for (Key key : KEYS.subList(0, 12)) {
            put(eu, key, "v");
            regions.run(3);
            assertThat(values(us, key)).containsExactly("v");
        }
        assertThat(values(us, CART)).map(String::length).containsExactly(size);
        assertThat(regions.way(eu, us).valueBytes).isLessThan(2L * size);
    }

    private void putAll(SimCluster store) {
        KEYS.forEach(key -> put(store, key, "v"));
    }

    /** Waits for InStep, but not for so long that a routine comparison would help. */
    private void awaitAllKeys(SimCluster from, SimCluster to) {
        regions.run(3);
        awaitInStep(from, to, 40);
        assertThat(KEYS)
                .allMatch(key -> to.owners(key).stream()
                                .filter(owner -> !owner.disk()
                                        .durable(Table.RECORDS, key)
                                        .state()
                                        .isAbsent())
                                .count()
                        >= 2);
    }
}
