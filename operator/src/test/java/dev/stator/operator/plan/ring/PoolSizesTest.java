package dev.stator.operator.plan.ring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.Carts;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.plan.Scene;
import dev.stator.operator.plan.model.Observed;
import dev.stator.ring.RingState;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PoolSizesTest {
    @Test
    void poolHasTheSizeInTheResourceUntilThereIsARing() {
        assertThat(PoolSizes.of(Scene.cart(5, 100), Observed.nothing(Scene.CLUSTER)))
                .containsEntry("std", 5);
    }

    @Test
    void poolGrowsAtOnceAndShrinksOnlyWhenItsLastMembersHaveLeft() {
        assertThat(PoolSizes.of(Scene.cart(5, 100), Scene.serving().seen())).containsEntry("std", 5);
        assertThat(PoolSizes.of(fewerNodes(), Scene.serving().seen())).containsEntry("std", 3);

        Scene left = Scene.serving();
        left.recorded(Scene.without(left.ring(), 2));

        assertThat(PoolSizes.of(fewerNodes(), left.seen())).containsEntry("std", 2);
    }

    @Test
    void noPoolShrinksWhileNodesThatMayHoldTheRingAreSilent() {
        Scene lost = Scene.serving().notRecorded();
        for (int i = 0; i < 3; i++) {
            lost.silent(i);
        }

        assertThat(PoolSizes.of(fewerNodes(), lost.seen()).get("std")).isEqualTo(3);
    }

    @Test
    void noPoolShrinksUntilANewerRingIsRead() {
        RingState newer = Scene.next(Scene.serving().ring());
        Scene scene = Scene.serving().notRecorded().report(0, Optional.of(newer));

        assertThat(PoolSizes.of(fewerNodes(), scene.seen()).get("std")).isEqualTo(3);
    }

    /**
     * Returns a resource that asks for fewer nodes than run. Its factor is 1, since the API server would refuse it
     * otherwise.
     */
    private static KeyValueStore fewerNodes() {
        return Carts.withSpec(
                "replication: {factor: 1, readQuorum: 1, writeQuorum: 1}, nodePools: [{name: std, replicas: 1}]");
    }
}
