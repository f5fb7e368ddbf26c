package dev.stator.node.sim;

import static dev.stator.node.kernel.StoreSettings.ConflictResolution.SIBLINGS;
import static dev.stator.node.sim.Scheduler.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.Spelled;
import dev.stator.node.view.LinkSeen;
import dev.stator.ring.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;

/** What the stories of linked stores share. {@link InStepPromise} watches each of them. */
abstract class LinkStories {
    static final int[] QUORUM = {3, 2, 2};
    static final Key CART = Key.of("cart");

    final Regions regions = new Regions(new Chance(1));

    @AfterEach
    void noPromiseIsBroken() {
        assertThat(regions.stores)
                .flatMap(store -> store.history().violations())
                .isEmpty();
    }

    SimCluster store(String name, int partitions) {
        SimCluster store = regions.add(name, 3, QUORUM, partitions, SIBLINGS);
        regions.run(5);
        return store;
    }

    void put(SimCluster store, Key key, String value) {
        write(
                store,
                Spelled.write(
                        key,
                        "text/plain",
                        value.getBytes(StandardCharsets.UTF_8),
                        "id" + value.hashCode(),
                        Optional.empty(),
                        Condition.NONE));
    }

    void write(SimCluster store, ClientWrite write) {
        List<WriteOutcome> outcomes = new ArrayList<>();
        store.upNodes().get(0).kernel().write(write, 5_000, outcomes::add);
        while (outcomes.isEmpty()) {
            store.run(Scheduler.MILLIS);
        }
        assertThat(outcomes).singleElement().isInstanceOf(WriteOutcome.Written.class);
        regions.inStep.acknowledged(store, write.key(), (WriteOutcome.Written) outcomes.get(0));
    }

    void awaitInStep(SimCluster from, SimCluster to, int secondsMax) {
        for (int i = 0;
                i < secondsMax
                        && InStepPromise.lagInStep(from, to)
                                .filter(lag -> lag < SECONDS)
                                .isEmpty();
                i++) {
            regions.run(1);
        }
        assertThat(InStepPromise.lagInStep(from, to))
                .as("%s", Regions.seenBy(from))
                .isPresent();
    }

    static List<String> values(SimCluster store, Key key) {
        return LinkPromises.state(store, key).values().stream()
                .map(version -> new String(version.sibling().bytes(), StandardCharsets.UTF_8))
                .toList();
    }

    static Set<LinkSeen.State> states(SimCluster store) {
        return Regions.seenBy(store).stream().map(LinkSeen::state).collect(Collectors.toSet());
    }

    static void assertSeen(SimCluster store, LinkSeen.State state, String reason) {
        assertThat(Regions.seenBy(store))
                .isNotEmpty()
                .allMatch(link -> link.state() == state && link.message().contains(reason));
    }
}
