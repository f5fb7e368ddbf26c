package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.kernel.StoreSettings;
import dev.stator.node.message.Condition;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.Spelled;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Reads of a store whose zones are far apart. */
class FarZonesTest {
    private static final int READS = 60;

    @Test
    void readsWaitOnlyForTheNearestOtherZone() {
        Chance chance = new Chance(7);
        SimCluster cluster = SimCluster.of(threeNodes(chance), chance.fork("cluster"));
        place(cluster, 0, 1, 30);
        place(cluster, 0, 2, 90);
        place(cluster, 1, 2, 90);
        cluster.start();
        cluster.run(30 * SECONDS);

        SimNode user = cluster.members().get(0);
        for (int i = 0; i < READS; i++) {
            byte[] value = {(byte) i};
            user.kernel()
                    .write(
                            Spelled.write(
                                    Key.of("key" + i), "text/plain", value, "id" + i, Optional.empty(), Condition.NONE),
                            5000,
                            outcome -> assertThat(outcome).isInstanceOf(WriteOutcome.Written.class));
            cluster.run(SECONDS);
        }

        List<Long> millis = new ArrayList<>();
        for (int i = 0; i < READS; i++) {
            long began = cluster.now();
            user.kernel().get(Key.of("key" + i), 5000, outcome -> millis.add((cluster.now() - began) / MILLIS));
            cluster.run(SECONDS);
        }

        assertThat(millis).hasSize(READS);
        assertThat(millis).allSatisfy(took -> assertThat(took).isBetween(30L, 60L));
    }

    private static Swarm threeNodes(Chance chance) {
        Swarm swarm = Swarm.drawn(chance.fork("swarm"));
        swarm.nodes = 3;
        swarm.delayNanos = MILLIS;
        swarm.fsyncNanos = MILLIS;
        swarm.setStore(new int[] {3, 2, 2}, StoreSettings.QuorumMode.SLOPPY, 8, StoreSettings.Durability.FSYNC);
        return swarm;
    }

    /** Sets the round trip time between two nodes. */
    private static void place(SimCluster cluster, int one, int other, long roundTripMillis) {
        SimNode a = cluster.members().get(one);
        SimNode b = cluster.members().get(other);
        cluster.network().link(a, b).distanceNanos = roundTripMillis * MILLIS / 2;
        cluster.network().link(b, a).distanceNanos = roundTripMillis * MILLIS / 2;
    }
}
