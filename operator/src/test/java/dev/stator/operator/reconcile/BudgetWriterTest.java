package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.fake.FakeCluster;
import dev.stator.operator.fake.FakeHosts;
import dev.stator.operator.fake.FakeOperator;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lets a pod fail while the budget exempts others, and runs no further pass. */
class BudgetWriterTest {
    private static final String FIRST = "cart-std-0";
    private static final String BUDGET = "/poddisruptionbudgets/cart";

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    private final EvictionChecker checker = new EvictionChecker(cluster);
    private Consumer<String> beforeWrite = path -> {};
    private final FakeOperator operator = cluster.operator(
            (self, request, write) -> beforeWrite.accept(request.uri().getPath()));

    @Test
    void failedPodEndsTheExemptionsOfTheOtherOwners() {
        List<String> exempt = startWithOnePodDown(6);

        fail(ownerBeside(FIRST));

        assertThat(exempt).hasSize(2);
        assertThat(cluster.evictable()).doesNotContain(FIRST);
        assertThatNoEvictionTakesASecondOwner();
    }

    @Test
    void failureOfAnExemptPodChangesNothing() {
        List<String> exempt = startWithOnePodDown(6);
        int writes = operator.writes();

        exempt.forEach(this::fail);

        assertThat(cluster.evictable()).isEqualTo(exempt);
        assertThat(operator.writes()).isEqualTo(writes);
    }

    @Test
    void passKeepsTheChangeAndDoesNotFail() {
        startWithOnePodDown(6);
        cluster.nodes().onceAnswered(() -> fail(ownerBeside(FIRST)));

        assertThat(DrainStory.pass(cluster, operator)).isTrue();

        cluster.settle();
        assertThat(cluster.evictable()).doesNotContain(FIRST);
    }

    @Test
    void exemptionsReturnWhenThePodHasRecovered() {
        List<String> exempt = startWithOnePodDown(6);
        fail(ownerBeside(FIRST));
        cluster.nodes().answersAgain();
        cluster.nodes().breaks(FIRST);
        cluster.settle();

        cluster.rest(operator);

        assertThat(cluster.evictable()).isEqualTo(exempt);
    }

    @Test
    void writeIsRepeatedAfterAConflict() {
        startWithOnePodDown(6);
        beforeWrite = path -> {
            beforeWrite = later -> {};
            assertThat(path).endsWith(BUDGET);
            throw FakeOperator.refusal(409, "the object has been modified");
        };

        fail(ownerBeside(FIRST));

        assertThat(cluster.evictable()).doesNotContain(FIRST);
    }

    @Test
    void budgetOfAPausedStoreStays() {
        List<String> exempt = startWithOnePodDown(6);
        cluster.apply(CART.replace("replicas: 3", "replicas: 6") + "  paused: true\n");
        cluster.rest(operator);

        fail(ownerBeside(FIRST));

        assertThat(cluster.evictable()).isEqualTo(exempt);
    }

    @Test
    @Tag("ci")
    void restartLeavesTheRestOfAGroupThatTheFailedPodNeeds() {
        startWithOnePodDown(40);
        cluster.nodes().answersAgain();
        cluster.settle();
        cluster.rest(operator);
        cluster.annotate(KeyValueStore.RESTART, "1");
        List<String> group = new ArrayList<>();
        List<String> asked = new ArrayList<>();
        beforeWrite = path -> {
            if (path.endsWith("/eviction") && cluster.evictable().size() < 40) {
                asked.add(path.split("/", -1)[6]);
                if (group.isEmpty()) {
                    group.addAll(cluster.evictable());
                    fail(ownerBesideOneOf(group, asked.get(0)));
                }
            }
        };

        for (int pass = 0; pass < 10 && group.isEmpty(); pass++) {
            operator.reconcile(cluster.store());
            cluster.settle();
        }

        assertThat(asked).isNotEmpty().isSubsetOf(group).hasSizeLessThan(group.size());
        assertThat(checker.violations()).isEmpty();
        assertThat(cluster.message("Progressing")).doesNotContain("blocks the eviction");
    }

    /** Returns the pods that may be evicted. */
    private List<String> startWithOnePodDown(int pods) {
        cluster.hosts().use(FakeHosts.Volumes.LOCAL);
        List.of("a1", "b1", "c1").forEach(cluster.hosts()::add);
        cluster.applyAndRest(CART.replace("replicas: 3", "replicas: " + pods));
        cluster.nodes().breaks(FIRST);
        cluster.settle();
        cluster.rest(operator);
        return cluster.evictable();
    }

    private void fail(String pod) {
        cluster.nodes().breaks(pod);
        cluster.settle();
        operator.seesFail(pod);
        cluster.settle();
    }

    private String ownerBeside(String pod) {
        return checker.ownersBeside(pod).get(0);
    }

    private String ownerBesideOneOf(List<String> group, String except) {
        return group.stream()
                .flatMap(pod -> checker.ownersBeside(pod).stream())
                .filter(owner -> !checker.ownersBeside(except).contains(owner))
                .findFirst()
                .orElseThrow();
    }

    private void assertThatNoEvictionTakesASecondOwner() {
        cluster.pods().forEach(cluster::evict);
        assertThat(checker.violations()).isEmpty();
    }
}
