package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.desired.DisruptionBudget;
import dev.stator.operator.fake.FakeCluster;
import dev.stator.operator.fake.FakeHosts.Volumes;
import dev.stator.operator.fake.FakeOperator;
import dev.stator.operator.plan.model.Budget;
import dev.stator.ring.DiskId;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What the budget lets a drain evict, and which pods the Services select (FAILURES 163 to 165). */
class DrainsTest {
    private static final String SIX = CART.replace("replicas: 3", "replicas: 6");

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    @Test
    void wholeStoreAllowsOneEvictionAlsoWithoutItsOperator() {
        start(CART);
        assertThat(cluster.condition("EvictionAllowed")).isEqualTo("True StoreWhole");
        assertThat(cluster.evictable()).hasSize(3);

        drain("a1");

        assertThat(cluster.evict("cart-std-1")).isFalse();
    }

    @Test
    void budgetIsClosedBeforeTheRingMakesAnEmptyPodReady() {
        start(CART);
        cluster.replaceDisk("cart-std-0");
        cluster.settle();
        FakeCluster.Moment empty = cluster.moment();

        for (int writes = 1; writes < 8; writes++) {
            int last = writes;
            cluster.backTo(empty);
            FakeOperator killed = cluster.operator((operator, request, write) -> {
                if (write == last) {
                    operator.kill();
                }
            });
            DrainStory.pass(cluster, killed);
            cluster.settle();

            assertThat(cluster.evictable()).isSubsetOf("cart-std-0");
        }
        assertThat(cluster.inService("cart")).contains("cart-std-0");
    }

    @Test
    void drainWaitsForARefillAndTheStatusSaysSo() {
        start(CART);
        cluster.replaceDisk("cart-std-0");
        cluster.settle();

        cluster.work(3);
        assertThat(cluster.evictable()).containsExactly("cart-std-0");
        assertThat(cluster.condition("EvictionAllowed")).isEqualTo("False ReplacingDisk");
        assertThat(cluster.message("EvictionAllowed"))
                .contains("cart-std-0 has lost its disk", "of 16 replicas moved", "only cart-std-0 may be evicted");

        cluster.rest();
        assertThat(cluster.evictable()).hasSize(3);
    }

    @Test
    void restOfAZoneMayBeDrainedAtOnce() {
        cluster.hosts().use(Volumes.LOCAL, "a1", "a2", "b1", "c1", "b2", "c2");
        cluster.applyAndRest(CART.replace("replicas: 3", "replicas: 9"));
        List<String> zone = List.of("a1", "a2").stream()
                .flatMap(host -> cluster.hosts().podsOn(host).stream())
                .toList();

        drain("a1");
        cluster.rest();

        assertThat(zone).hasSize(3);
        assertThat(cluster.evictable()).containsExactlyInAnyOrderElementsOf(zone);
        assertThat(cluster.message("EvictionAllowed")).contains("its volume is on host a1, which is cordoned");
    }

    @Test
    void secondPodOfAHostMayGoWithoutZones() {
        cluster.hosts().use(Volumes.LOCAL, "a1", "a2", "a3");
        cluster.applyAndRest(SIX);
        List<String> pods = cluster.hosts().podsOn("a3");

        drain("a3");
        cluster.rest();

        assertThat(cluster.evictable()).hasSize(2).isEqualTo(pods);
    }

    @Test
    void evictionDuringAPassKeepsThatPassFromExemptingAnotherOwner() {
        start(SIX);
        cluster.nodes().isSilent(cluster.hosts().podsOn("a1").get(0));
        cluster.nodes().onceAnswered(() -> drain("b1"));

        DrainStory.pass(cluster, cluster.operator());
        cluster.settle();

        assertThat(cluster.evictable())
                .doesNotContainAnyElementsOf(cluster.hosts().podsOn("a1"));
    }

    @Test
    void podBecomesExemptOnlyAfterThoseThatShareItsPartitionsHaveLostTheirExemption() {
        start(SIX);
        cluster.nodes().breaks(cluster.hosts().podsOn("a1").get(1));
        cluster.rest();
        cluster.nodes().answersAgain();
        cluster.nodes().breaks(cluster.hosts().podsOn("b1").get(0));
        cluster.settle();
        cluster.nodes().onceAnswered(() -> drain("a1"));

        assertThat(DrainStory.pass(cluster, cluster.operator())).isTrue();
        cluster.settle();

        assertThat(cluster.evictable())
                .doesNotContainAnyElementsOf(cluster.hosts().podsOn("b1"));
    }

    @Test
    void podWithNeededHintsStaysAlsoWhenItIsDownAndTheOperatorIsNew() {
        start(SIX);
        DiskId holder = cluster.nodes().diskOf("cart-std-3").orElseThrow();
        cluster.nodes().holdsNeededHints(holder, true);
        cluster.rest();
        assertThat(cluster.condition("EvictionAllowed")).isEqualTo("False HintsKept");
        assertThat(cluster.evictable()).doesNotContain("cart-std-3");

        cluster.hosts().power("a1", false);
        cluster.rest();
        assertThat(cluster.evictable()).isEmpty();

        cluster.hosts().power("a1", true);
        cluster.nodes().holdsNeededHints(holder, false);
        cluster.rest();
        assertThat(cluster.evictable()).hasSize(6);
    }

    @Test
    void pendingPodWithNeededHintsHoldsUpTheDrainOfItsHostUntilThatIsUncordoned() {
        start(SIX);
        DiskId holder = cluster.nodes().diskOf("cart-std-3").orElseThrow();
        cluster.nodes().holdsNeededHints(holder, true);
        cluster.rest();

        cluster.hosts().cordon("a1", true);
        cluster.api()
                .pods()
                .inNamespace(FakeCluster.NAMESPACE)
                .withName("cart-std-3")
                .delete();
        cluster.nodes().holdsNeededHints(holder, false); // which it cannot report
        cluster.rest();
        assertThat(cluster.hosts().podsOn("a1")).containsExactly("cart-std-0");
        assertThat(cluster.evict("cart-std-0")).isFalse();
        assertThat(cluster.message("EvictionAllowed"))
                .containsSubsequence("cart-std-3 is not ready", "and may hold hints that too few owners have");

        cluster.hosts().cordon("a1", false);
        cluster.rest();
        assertThat(cluster.evict("cart-std-0")).isTrue();
    }

    @Test
    void unreadyPodMayGoUnlessItMayHoldALastCopy() {
        start(CART);

        cluster.nodes().breaks("cart-std-0");
        cluster.rest();
        assertThat(cluster.evictable()).containsExactly("cart-std-0");

        cluster.nodes().breaks("cart-std-1");
        cluster.rest();
        assertThat(cluster.evictable()).isEmpty();
    }

    @Test
    void podThatCannotJoinHoldsUpNoDrain() {
        start(CART);
        cluster.nodes().isSilent("cart-std-3");

        cluster.applyAndRest(CART.replace("replicas: 3", "replicas: 4"));

        assertThat(cluster.evictable()).hasSize(4);
        assertThat(cluster.evict("cart-std-0")).isTrue();
        assertThat(cluster.evict("cart-std-1")).isFalse();
    }

    @Test
    void newPodThatIsReadyOnARetainedVolumeAllowsNoSecondEviction() {
        start(CART);
        cluster.apply(CART.replace("replicas: 3", "replicas: 4"));

        cluster.operator().reconcile(cluster.store());

        assertThat(cluster.pods()).hasSize(3);
        assertThat(DisruptionBudget.read(cluster.all(PodDisruptionBudget.class).get(0))
                        .budget())
                .isEqualTo(new Budget(OptionalInt.of(2), Set.of("cart-std-3"), Set.of()));
    }

    @Test
    void nodeThatIsCutOffLeavesTheServicesUntilItIsBack() {
        start(CART + "  links: {name: eu}\n");

        cluster.nodes().isCutOff("cart-std-1");
        cluster.rest();
        assertThat(cluster.inService("cart")).containsExactly("cart-std-0", "cart-std-2");
        assertThat(cluster.inService("cart-link")).containsExactly("cart-std-0", "cart-std-2");
        assertThat(cluster.inService("cart-nodes")).hasSize(3);
        assertThat(cluster.condition("Ready")).isEqualTo("False NodesCutOff");
        assertThat(cluster.condition("Degraded")).isEqualTo("True NodesCutOff");
        assertThat(cluster.message("Degraded")).contains("taken out of the Service: cart-std-1;");
        assertThat(cluster.evictable()).containsExactly("cart-std-1");

        cluster.nodes().answersAgain();
        cluster.rest();
        assertThat(cluster.inService("cart")).hasSize(3);
        assertThat(cluster.condition("Degraded")).isEqualTo("False NothingWrong");
    }

    @Test
    void statusOfAPausedStoreClaimsNoChangeOfItsServiceOrBudget() {
        start(CART);
        cluster.applyAndRest(CART + "  paused: true\n");

        cluster.nodes().isCutOff("cart-std-1");
        cluster.rest();

        assertThat(cluster.inService("cart")).hasSize(3);
        assertThat(cluster.message("Degraded")).contains("cart-std-1").doesNotContain("Service");
        assertThat(cluster.message("EvictionAllowed")).contains("stays as it is", "do not drain");
    }

    @Test
    void podsThatRestartWithoutAnOperatorAreInTheService() {
        start(CART);
        cluster.nodes().isCutOff("cart-std-1");
        cluster.rest();

        cluster.api().pods().delete();
        cluster.settle();

        assertThat(cluster.inService("cart")).hasSize(3);
    }

    @Test
    void lastSurvivorStaysInTheServiceAndIsNotEvicted() {
        start(CART);
        for (String node : List.of("cart-std-0", "cart-std-1")) { // Kubernetes has not noticed their death yet
            cluster.nodes().isSilent(node);
            cluster.nodes().isCutOff(node);
        }
        cluster.rest();
        assertThat(cluster.inService("cart")).contains("cart-std-2");

        cluster.hosts().power("a1", false);
        cluster.hosts().power("b1", false);
        cluster.rest();
        assertThat(cluster.inService("cart")).containsExactly("cart-std-2");
        assertThat(cluster.evictable()).isEmpty();
    }

    @Test
    void nodesThatAreAllCutOffStayInTheService() {
        start(CART);

        cluster.pods().forEach(cluster.nodes()::isCutOff);
        cluster.rest();

        assertThat(cluster.inService("cart")).hasSize(3);
        assertThat(cluster.evictable()).isEmpty();
    }

    private void start(String manifest) {
        cluster.hosts().use(Volumes.LOCAL, "a1", "b1", "c1");
        cluster.applyAndRest(manifest);
    }

    private void drain(String host) {
        cluster.hosts().cordon(host, true);
        assertThat(cluster.evict(cluster.hosts().podsOn(host).get(0))).isTrue();
        cluster.settle();
    }
}
