package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Patches one cart from many clients. The cluster has three nodes, so each get must show all acknowledged patches. */
abstract class SharedCartCases {
    private static final int SHOPPERS = 8;
    private static final int KILLS = Integer.getInteger("cart.kills", 5);
    private static final int ROUNDS_BETWEEN_KILLS = 80;

    private final Cluster cluster;

    SharedCartCases(Cluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void shoppersLoseNoItemAndSeeNoRemovedItemReturnWhileNodesAreKilled() throws Exception {
        int nodes = cluster.nodes().size();
        try (Shoppers shoppers = new Shoppers(cluster, "carts/family")) {
            shoppers.start(SHOPPERS);

            for (int kill = 0; kill < KILLS; kill++) {
                shoppers.awaitRounds(ROUNDS_BETWEEN_KILLS);
                shoppers.note("node " + kill % nodes + " is killed");
                cluster.killAndAwaitReturn(kill % nodes);
                shoppers.note("node " + kill % nodes + " is back");
            }
            shoppers.awaitRounds(ROUNDS_BETWEEN_KILLS);
            shoppers.stop();
            cluster.awaitFullReplication();
            for (int node = 0; node < nodes; node++) {
                shoppers.checkCartAt(node);
            }

            assertThat(shoppers.violations()).isEmpty();
            assertThat(shoppers.retriedPatches())
                    .as("the kills have met patches")
                    .isPositive();
        }
    }
}
