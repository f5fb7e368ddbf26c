package dev.stator.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.fake.EndState;
import dev.stator.operator.fake.FakeCluster;
import dev.stator.operator.fake.FakeOperator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * An operator is killed, delayed or refused before any of its writes. The store must end as without a fault: with the
 * same objects, each created once, the same rings on the nodes' disks, and the same status (FAILURES 70, 71, 77).
 */
class InterruptionTest {
    private static final int WRITES_MAX = 200;

    /** A change of a store that starts and ends in a settled cluster. */
    @SuppressWarnings("ImmutableEnumChecker") // functions without a state
    enum Story {
        CREATED(cluster -> {}, cluster -> cluster.apply(FakeCluster.CART)),
        GIVEN_ANOTHER_IMAGE(
                Story::servingCart,
                cluster -> cluster.apply(FakeCluster.CART.replace("spec:", "spec:\n  image: node:2"))),
        GIVEN_LARGER_VOLUMES(
                Story::servingCart,
                cluster ->
                        cluster.apply(FakeCluster.CART.replace("replicas: 3", "replicas: 3, storage: {size: 20Gi}"))),
        RING_LOST(
                Story::servingCart,
                cluster -> cluster.api().configMaps().withName("cart-ring").delete()),
        ROLLED_BACK(
                cluster -> {
                    servingCart(cluster);
                    cluster.nodes().wentBack("cart-std-1");
                    cluster.rest();
                },
                cluster -> cluster.annotate("stator.dev/accept-rollback", "cart-std-1")),
        DELETED_AND_APPLIED_AGAIN(Story::servingCart, cluster -> {
            cluster.api().resource(cluster.store()).delete();
            cluster.settle();
            cluster.apply(FakeCluster.CART);
        }),
        LEFT_WITHOUT_OWNERS(Story::servingCart, cluster -> {
            cluster.orphan();
            cluster.apply(FakeCluster.CART);
        });

        private final Consumer<FakeCluster> before;
        private final Consumer<FakeCluster> change;

        Story(Consumer<FakeCluster> before, Consumer<FakeCluster> change) {
            this.before = before;
            this.change = change;
        }

        private static void servingCart(FakeCluster cluster) {
            cluster.applyAndRest(FakeCluster.CART);
        }
    }

    @Test
    void nextOperatorFinishesAStoreAfterAKillBetweenAnyTwoWrites() {
        assertSameEndStateAfterEachKill(Story.CREATED);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CREATED")
    @Tag("ci")
    void nextOperatorReachesTheSameStateAfterAKillBetweenAnyTwoWrites(Story story) {
        assertSameEndStateAfterEachKill(story);
    }

    /** A killed operator leaves the cluster as it was before its next write, so one run gives all these states. */
    private static void assertSameEndStateAfterEachKill(Story story) {
        try (FakeCluster cluster = new FakeCluster()) {
            story.before.accept(cluster);
            story.change.accept(cluster);
            List<FakeCluster.Moment> kills = new ArrayList<>();
            Map<String, String> expected =
                    endState(cluster, cluster.operator((operator, request, write) -> kills.add(cluster.moment())));

            for (int write = 1; write <= kills.size(); write++) {
                cluster.backTo(kills.get(write - 1));

                cluster.rest();

                assertThat(EndState.of(cluster))
                        .as("killed before write " + write)
                        .isEqualTo(expected);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("ci")
    void operatorReachesTheSameStateAfterAConflictInAnyWrite(Story story) {
        assertSameEndState(
                story,
                (cluster, late) -> cluster.operator((operator, request, write) -> {
                    if (write == late) {
                        throw FakeOperator.refusal(409, "the object has been modified");
                    }
                }));
    }

    @ParameterizedTest
    @EnumSource(names = {"CREATED", "GIVEN_ANOTHER_IMAGE", "RING_LOST", "ROLLED_BACK"})
    @Tag("ci")
    void operatorThatStallsBetweenAnyTwoWritesDoesNotChangeTheEndState(Story story) {
        assertSameEndState(
                story,
                (cluster, late) -> cluster.operator((operator, request, write) -> {
                    if (write == late) {
                        cluster.operator().reconcile(cluster.store());
                    }
                }));
    }

    private static Map<String, String> endState(FakeCluster cluster, FakeOperator undisturbed) {
        cluster.rest(undisturbed);
        assertThat(cluster.condition("Ready")).as("without interruption").isEqualTo("True Serving");
        assertThat(undisturbed.writes()).isBetween(2, WRITES_MAX);
        return EndState.of(cluster);
    }

    private interface Disturbed {
        FakeOperator at(FakeCluster cluster, int write);
    }

    private static void assertSameEndState(Story story, Disturbed disturbed) {
        try (FakeCluster cluster = new FakeCluster()) {
            story.before.accept(cluster);
            FakeCluster.Moment start = cluster.moment();
            story.change.accept(cluster);
            FakeOperator undisturbed = cluster.operator();
            Map<String, String> expected = endState(cluster, undisturbed);

            for (int write = 1; write <= undisturbed.writes(); write++) {
                cluster.backTo(start);
                story.change.accept(cluster);

                cluster.rest(disturbed.at(cluster, write));

                assertThat(EndState.of(cluster))
                        .as("interrupted before write " + write)
                        .isEqualTo(expected);
            }
        }
    }
}
