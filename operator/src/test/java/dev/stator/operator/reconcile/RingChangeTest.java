package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.fake.EndState;
import dev.stator.operator.fake.FakeCluster;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A running store gets another size, other weights, other pools, or another disk. */
class RingChangeTest {
    private static final String FIVE = CART.replace("replicas: 3", "replicas: 5");

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void serve() {
        cluster.applyAndRest(CART);
    }

    @Test
    void storeGrowsAndShrinksAndKeepsTheVolumesOfNodesThatLeft() {
        cluster.applyAndRest(FIVE);

        assertThat(members()).containsExactly("cart-std-0", "cart-std-1", "cart-std-2", "cart-std-3", "cart-std-4");
        assertThat(cluster.status().members())
                .allSatisfy(member -> assertThat(member.actualShare()).isBetween(0.18, 0.22));
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.events()).contains("Normal NodeJoins");

        cluster.applyAndRest(CART);

        assertThat(members()).containsExactly("cart-std-0", "cart-std-1", "cart-std-2");
        assertThat(cluster.pods()).containsExactly("cart-std-0", "cart-std-1", "cart-std-2");
        assertThat(EndState.of(cluster)).containsKey("PersistentVolumeClaim/data-cart-std-4");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.events()).contains("Normal NodeLeaves", "Normal NodeLeft");
        assertThat(cluster.events())
                .filteredOn(event -> event.startsWith("Warning"))
                .as("16 partitions are few for 5 nodes")
                .containsExactly("Warning TooFew");
    }

    @Test
    void changeThatIsCancelledHalfWayRestoresTheOldRing() {
        cluster.apply(FIVE);
        cluster.work(4);
        assertThat(cluster.condition("RingStable")).startsWith("False");
        assertThat(cluster.status().operation())
                .extracting(KeyValueStoreStatus.Operation::type)
                .isEqualTo("Scale");

        cluster.applyAndRest(CART);

        assertThat(members()).containsExactly("cart-std-0", "cart-std-1", "cart-std-2");
        assertThat(cluster.pods()).hasSize(3);
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    /** FAILURES 57. */
    @Test
    void storeThatGrowsAgainWhileItShrinksEndsWithAllNodes() {
        cluster.applyAndRest(FIVE);
        cluster.apply(CART);
        cluster.work(4);
        assertThat(cluster.condition("RingStable")).startsWith("False");

        cluster.applyAndRest(FIVE);

        assertThat(members()).hasSize(5);
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.events()).contains("Normal NodeStays");
    }

    /** FAILURES 70. */
    @Test
    @Tag("ci")
    void nextOperatorLetsNodesLeaveAfterAKill() {
        cluster.applyAndRest(FIVE);
        FakeCluster.Moment five = cluster.moment();
        for (int fatal = 2; fatal < 30; fatal += 3) {
            int write = fatal;
            cluster.backTo(five);
            cluster.apply(CART);

            cluster.rest(
                    cluster.operator((operator, request, number) -> {
                        if (number == write) {
                            operator.kill();
                        }
                    }),
                    operator -> operator.isAlive() ? operator : cluster.operator());

            assertThat(members()).as("killed before write " + write).hasSize(3);
            assertThat(cluster.pods()).hasSize(3);
            assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        }
    }

    @Test
    void changedWeightMovesData() {
        cluster.applyAndRest(FIVE);
        cluster.applyAndRest(
                FIVE.replace("replicas: 5", "replicas: 5, nodeOverrides: [{ordinal: 0, capacityWeight: 200}]"));

        assertThat(cluster.status().members())
                .extracting(KeyValueStoreStatus.Member::actualShare)
                .first()
                .satisfies(share -> assertThat(share).isBetween(0.3, 0.36));
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.events()).contains("Normal WeightChanged");
    }

    @Test
    void nodeWithoutAWeightIsEmptiedAndRunsOn() {
        String four = CART.replace("replicas: 3", "replicas: 4");
        cluster.applyAndRest(four);

        cluster.applyAndRest(
                four.replace("replicas: 4", "replicas: 4, nodeOverrides: [{ordinal: 0, capacityWeight: 0}]"));

        KeyValueStoreStatus.Member first = cluster.status().members().get(0);
        assertThat(first.name() + " " + first.state() + " " + first.capacityWeight() + " " + first.actualShare())
                .isEqualTo("cart-std-0 EMPTY 0 0.0");
        assertThat(cluster.pods()).hasSize(4);
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.condition("CapacityWeightsEffective")).isEqualTo("True ByWeight");

        cluster.applyAndRest(four);

        assertThat(cluster.status().members())
                .allSatisfy(member -> assertThat(member.actualShare()).isEqualTo(0.25));
    }

    @Test
    void lostDiskIsReplacedAndThenStopsNoUpgrade() {
        List<String> before = stores();
        cluster.api().persistentVolumeClaims().withName("data-cart-std-1").delete();
        cluster.api().pods().withName("cart-std-1").delete();
        cluster.rest();

        assertThat(members()).containsExactly("cart-std-0", "cart-std-1", "cart-std-2");
        assertThat(stores()).isNotEqualTo(before);
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.condition("Degraded")).isEqualTo("False NothingWrong");
        assertThat(cluster.events()).contains("Warning DiskLost", "Normal DiskReplaced");

        cluster.applyAndRest(CART.replace("spec:", "spec:\n  image: node:2"));

        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    @Test
    void poolIsAddedAndRemovedWithItsStatefulSet() {
        cluster.applyAndRest(CART + "  - {name: big, replicas: 2}\n");
        assertThat(members()).contains("cart-big-0", "cart-big-1").hasSize(5);

        cluster.applyAndRest(CART);

        assertThat(members()).containsExactly("cart-std-0", "cart-std-1", "cart-std-2");
        assertThat(EndState.of(cluster))
                .doesNotContainKey("StatefulSet/cart-big")
                .containsKey("PersistentVolumeClaim/data-cart-big-1");
        assertThat(cluster.events()).contains("Normal PoolLeft");
        assertThat(cluster.condition("Progressing")).isEqualTo("False AtRest");
    }

    @Test
    void nodeThatIsRemovedByForceIsReplacedAndTheAnnotationIsRemoved() {
        cluster.applyAndRest(CART.replace("replicas: 3", "replicas: 4"));
        cluster.nodes().isSilent("cart-std-1");
        String store = stores().get(1);

        cluster.annotate("stator.dev/force-remove", store);
        cluster.rest();

        assertThat(cluster.store().getMetadata().getAnnotations()).doesNotContainKey("stator.dev/force-remove");
        assertThat(stores()).doesNotContain(store);
        assertThat(cluster.events()).contains("Warning DiskLost");

        cluster.annotate("stator.dev/force-remove", "cart-std-2");
        cluster.rest();

        assertThat(cluster.events()).contains("Warning StoreNotRemoved");
        assertThat(cluster.store().getMetadata().getAnnotations()).doesNotContainKey("stator.dev/force-remove");
    }

    private List<String> members() {
        return cluster.status().members().stream()
                .map(KeyValueStoreStatus.Member::name)
                .toList();
    }

    private List<String> stores() {
        return cluster.status().members().stream()
                .map(KeyValueStoreStatus.Member::storeId)
                .toList();
    }
}
