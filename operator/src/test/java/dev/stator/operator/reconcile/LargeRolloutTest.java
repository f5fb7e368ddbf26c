package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.fake.FakeCluster;
import dev.stator.operator.fake.FakeHosts;
import dev.stator.operator.fake.FakeOperator;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades a store of twenty pods in three zones while one of them is down. */
@Tag("ci")
class LargeRolloutTest {
    private static final String NEW = "stator-node:2";
    private static final String BROKEN = "cart-std-4";

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    private final EvictionChecker checker = new EvictionChecker(cluster);
    private final FakeOperator upgraded = cluster.operatorOf(NEW);

    @BeforeEach
    void breakOnePod() {
        cluster.hosts().use(FakeHosts.Volumes.LOCAL);
        List.of("a1", "a2", "b1", "b2", "c1", "c2").forEach(cluster.hosts()::add);
        cluster.applyAndRest(CART.replace("replicas: 3", "replicas: 20"));
        cluster.nodes().breaks(BROKEN);
        cluster.settle();
        cluster.rest();
    }

    @Test
    void podsThatShareNoPartitionWithItAreReplacedAndThenOtherStoresGetTheirTurn() {
        work();

        assertThat(outdated()).isNotEmpty().containsExactlyInAnyOrderElementsOf(checker.ownersBeside(BROKEN));
        assertThat(cluster.message("Progressing")).contains(BROKEN + " is not ready");
        assertThat(UpgradeTurns.has(cluster.store())).isFalse();

        cluster.nodes().answersAgain();
        work();

        assertThat(outdated()).isEmpty();
        assertThat(checker.violations()).isEmpty();
    }

    @Test
    void templateWhosePodsDoNotStartCostsOneMoreNodeAndKeepsTheTurn() {
        for (int pass = 0; pass < 10 && outdated().size() == 20; pass++) {
            upgraded.reconcile(cluster.store());
            cluster.settle();
        }
        cluster.pods().stream().filter(pod -> !outdated().contains(pod)).forEach(cluster.nodes()::breaks);
        cluster.settle();

        work();

        assertThat(cluster.all(Pod.class)).filteredOn(FakeCluster::isReady).hasSize(18);
        assertThat(outdated()).hasSize(18).doesNotContain(BROKEN);
        assertThat(UpgradeTurns.has(cluster.store())).isTrue();
    }

    @Test
    void templateWhosePodsAreSilentCostsOneNodeAndCanBeTakenBack() {
        cluster.nodes().answersAgain();
        cluster.apply(CART.replace("replicas: 3", "replicas: 40"));
        cluster.settle();
        cluster.rest();

        for (int pass = 0; pass < 10; pass++) {
            upgraded.reconcile(cluster.store());
            cluster.settle();
            cluster.pods().stream().filter(pod -> !outdated().contains(pod)).forEach(cluster.nodes()::isSilent);
        }
        assertThat(outdated()).hasSize(39);

        work(cluster.operator());

        assertThat(outdated()).hasSize(40);
        assertThat(checker.violations()).isEmpty();
    }

    @Test
    void storeKeepsItsTurnWhileItsPodMayStillBeStarting() {
        for (int pass = 0; pass < 10 && outdated().contains(BROKEN); pass++) {
            upgraded.reconcile(cluster.store());
            cluster.settle();
        }
        cluster.isNew(BROKEN);

        work();
        assertThat(UpgradeTurns.has(cluster.store())).isTrue();

        cluster.pass(Duration.ofMinutes(6));
        work(cluster.operatorOf(NEW));
        assertThat(UpgradeTurns.has(cluster.store())).isFalse();
    }

    @Test
    void refusedEvictionLeavesTheBudgetToDrains() {
        List<String> evictable = cluster.evictable();
        cluster.pods().forEach(pod -> cluster.answer("/api/v1/namespaces/shop/pods/" + pod + "/eviction", 429));

        work();

        assertThat(evictable).hasSizeGreaterThan(2);
        assertThat(cluster.evictable()).isEqualTo(evictable);
        assertThat(cluster.message("Progressing")).contains("blocks the eviction");
    }

    @Test
    void podThatRecoversDuringAPassDoesNotFailTheWriteOfAClosedBudget() {
        List<String> evictable = cluster.evictable();
        cluster.nodes().breaks("cart-std-5");
        cluster.nodes().breaks("cart-std-6");
        cluster.settle();
        cluster.nodes().onceAnswered(() -> {
            cluster.nodes().answersAgain();
            cluster.settle();
        });

        assertThat(DrainStory.pass(cluster, cluster.operator())).isTrue();
        assertThat(cluster.evictable()).isNotEqualTo(evictable);
    }

    private void work() {
        work(upgraded);
    }

    private void work(FakeOperator operator) {
        FakeCluster.Moment before;
        do {
            before = cluster.moment();
            operator.reconcile(cluster.store());
            cluster.settle();
        } while (!cluster.moment().equals(before));
    }

    private Set<String> outdated() {
        return cluster.all(Pod.class).stream()
                .filter(pod -> !pod.getSpec().getContainers().get(0).getImage().equals(NEW))
                .map(pod -> pod.getMetadata().getName())
                .collect(Collectors.toSet());
    }
}
