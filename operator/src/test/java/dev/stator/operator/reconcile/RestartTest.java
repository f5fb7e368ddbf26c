package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.fake.FakeCluster;
import dev.stator.operator.fake.FakeOperator;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Decides which pods are replaced, when, and in which order of stores. */
class RestartTest {
    private static final String[] FIRST = {"pod-cart-std-0-1", "pod-cart-std-1-1", "pod-cart-std-2-1"};
    private static final String[] SECOND = {"pod-cart-std-0-2", "pod-cart-std-1-2", "pod-cart-std-2-2"};

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    @Test
    void kubectlRolloutRestartReplacesEachPodOnce() {
        cluster.applyAndRest(CART);

        restartByKubectl("2026-01-01T00:00:00Z");
        cluster.rest();

        assertThat(cluster.lives()).containsExactlyInAnyOrder(SECOND);
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    @Test
    void restartByKubectlDuringAPassIsNotLost() {
        cluster.applyAndRest(CART);
        cluster.apply(CART.replace("spec:", "spec:\n  deletionPolicy: Delete"));
        cluster.nodes().onceAsked(() -> restartByKubectl("2026-01-01T00:00:00Z"));

        cluster.rest();

        assertThat(cluster.lives()).containsExactlyInAnyOrder(SECOND);
    }

    @Test
    void newAnnotationRestartsEachPodOnceAndItsRemovalNone() {
        cluster.applyAndRest(CART);

        cluster.annotate("stator.dev/restart", "monday");
        cluster.rest();
        assertThat(cluster.lives()).containsExactlyInAnyOrder(SECOND);

        cluster.api().resource(cluster.store()).edit(store -> {
            Map<String, String> annotations = new HashMap<>(store.getMetadata().getAnnotations());
            annotations.remove("stator.dev/restart");
            store.getMetadata().setAnnotations(annotations);
            return store;
        });
        cluster.rest();
        assertThat(cluster.lives()).containsExactlyInAnyOrder(SECOND);
    }

    @Test
    void statusNamesARestartOnlyWhenItsLastPodIsReady() {
        cluster.applyAndRest(CART);
        cluster.annotate("stator.dev/restart", "monday");

        for (int pass = 0; pass < 10 && !cluster.lives().contains(SECOND[0]); pass++) {
            cluster.work(1);
            assertThat(cluster.status().restarted()).isNull();
        }
        cluster.rest();

        assertThat(cluster.status().restarted()).isEqualTo("monday");
    }

    @Test
    void removedPoolWithDataRestartsOnlyForNewImages() {
        cluster.applyAndRest(CART + "  - {name: big, replicas: 1}\n");

        cluster.nodes().keepHints(1);
        cluster.applyAndRest(CART);
        assertThat(cluster.lives()).contains("pod-cart-big-0-1").contains(FIRST);

        cluster.applyAndRest(CART.replace("spec:", "spec:\n  image: node:2"));
        assertThat(cluster.lives()).contains("pod-cart-big-0-2").contains(SECOND);
        assertThat(images()).containsOnly("node:2");
    }

    @Test
    void rolloutWaitsForTheDisruptionBudget() {
        cluster.applyAndRest(CART);
        cluster.keepPods(true);
        cluster.applyAndRest(CART.replace("spec:", "spec:\n  image: node:2"));

        assertThat(cluster.lives()).containsExactlyInAnyOrder(FIRST);
        assertThat(cluster.message("Progressing")).contains("PodDisruptionBudget");

        cluster.keepPods(false);
        cluster.rest();
        assertThat(cluster.lives()).containsExactlyInAnyOrder(SECOND);
    }

    @Test
    void largeStoreReplacesPodsTogetherWhileHostsMayNotDrainOthers() {
        FakeOperator operator = replaceTheFirstOfTwentyPods();

        operator.reconcile(cluster.store());
        assertThat(budget().getMaxUnavailable().getIntVal()).isZero();
        List<String> free = budget().getSelector().getMatchExpressions().get(0).getValues();
        assertThat(free).hasSize(2).contains("cart-std-18");
        assertThat(pods())
                .hasSize(18)
                .noneMatch(pod -> free.contains(pod.getMetadata().getName()));
        assertThat(Objects.requireNonNull(cluster.status().operation()).progress())
                .isEqualTo("1 of 20 pods");

        operator.reconcile(cluster.store());
        assertThat(pods()).hasSize(18);
        assertThat(budget().getMaxUnavailable().getIntVal()).isZero();

        cluster.settle();
        operator.reconcile(cluster.store());
        assertThat(cluster.status().operation().progress()).isEqualTo("3 of 20 pods");
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 403, 500})
    @Tag("ci")
    void refusedEvictionOfAGroupLetsHostsDrainAgain(int code) {
        FakeOperator operator = replaceTheFirstOfTwentyPods();
        cluster.answer("/api/v1/namespaces/shop/pods/cart-std-18/eviction", code);

        cluster.rest(operator);

        assertThat(cluster.evictable()).hasSize(20);
        assertThat(cluster.message("Progressing")).contains(code == 429 ? "blocks the eviction" : "a test has said so");
    }

    private FakeOperator replaceTheFirstOfTwentyPods() {
        for (int host = 6; host < 20; host++) {
            cluster.api()
                    .resource(new NodeBuilder()
                            .withNewMetadata()
                            .withName("host-" + host)
                            .endMetadata()
                            .build())
                    .create();
        }
        String large = CART.replace("replicas: 3", "replicas: 20");
        cluster.applyAndRest(large);
        cluster.apply(large.replace("spec:", "spec:\n  image: node:2"));
        FakeOperator operator = cluster.operator();
        operator.reconcile(cluster.store()); // writes the template
        cluster.settle();
        operator.reconcile(cluster.store());
        assertThat(pods()).as("the first pod goes alone").hasSize(19);
        cluster.settle();
        return operator;
    }

    private PodDisruptionBudgetSpec budget() {
        return cluster.api()
                .policy()
                .v1()
                .podDisruptionBudget()
                .withName("cart")
                .get()
                .getSpec();
    }

    @Test
    void newVersionOfTheOperatorRestartsOneStoreAfterAnother() {
        String orders = CART.replace("name: cart", "name: orders");
        cluster.apply(CART);
        cluster.apply(orders);
        work(cluster.operator(), 12);
        assertThat(notReady()).isEmpty();

        FakeOperator upgraded = cluster.operatorOf("stator-node:2");
        List<List<String>> seen = work(upgraded, 24);

        assertThat(images()).hasSize(6).containsOnly("stator-node:2");
        assertThat(seen).as("stores whose pods are replaced at once").allMatch(stores -> stores.size() <= 1);
    }

    @Test
    void nextOperatorContinuesTheUpgradeOfTheSameStoreAndOthersReportTheirWait() {
        cluster.apply(CART);
        cluster.apply(CART.replace("name: cart", "name: orders"));
        work(cluster.operator(), 12);
        FakeOperator upgraded = cluster.operatorOf("stator-node:2");
        upgraded.reconcile(store("orders")); // writes the template
        cluster.settle();
        upgraded.reconcile(store("orders")); // replaces the first pod, which does not start again
        cluster.nodes().breaks("orders-std-2");
        cluster.settle();

        work(cluster.operatorOf("stator-node:2"), 6);
        assertThat(images())
                .as("new image of orders-std-2 only")
                .filteredOn("stator-node:2"::equals)
                .hasSize(1);
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.message("Progressing")).contains("store shop/orders goes first");

        cluster.pass(Duration.ofMinutes(11));
        work(cluster.operatorOf("stator-node:2"), 1);
        assertThat(cluster.condition("Progressing")).isEqualTo("False UpgradeHeld");
        assertThat(cluster.message("Progressing")).contains("shop/orders, which has been degraded since");
        assertThat(cluster.events()).contains("Warning UpgradeHeld");

        cluster.nodes().answersAgain();
        work(cluster.operatorOf("stator-node:2"), 24);
        assertThat(images()).hasSize(6).containsOnly("stator-node:2");
    }

    @Test
    void changeByAUserDoesNotWaitForOtherStores() {
        cluster.apply(CART);
        cluster.apply(CART.replace("name: cart", "name: orders"));
        work(cluster.operator(), 12);
        FakeOperator upgraded = cluster.operatorOf("stator-node:2");
        upgraded.reconcile(store("orders")); // writes the template
        cluster.settle();
        upgraded.reconcile(store("orders")); // takes the turn

        cluster.apply(CART.replace("spec:", "spec:\n  image: node:3"));
        cluster.rest(upgraded);

        assertThat(cluster.lives()).contains(SECOND);
    }

    /** @return after each turn, the stores that were not ready */
    private List<List<String>> work(FakeOperator operator, int turns) {
        List<List<String>> seen = new ArrayList<>();
        for (int turn = 0; turn < turns; turn++) {
            FakeCluster.Moment before = cluster.moment();
            for (KeyValueStore store : stores()) {
                operator.reconcile(store);
            }
            seen.add(notReady());
            cluster.settle();
            if (cluster.moment().equals(before)) {
                break;
            }
        }
        return seen;
    }

    private List<KeyValueStore> stores() {
        return cluster.api().resources(KeyValueStore.class).list().getItems();
    }

    private KeyValueStore store(String name) {
        return stores().stream()
                .filter(store -> store.getMetadata().getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private List<String> notReady() {
        return stores().stream()
                .filter(store -> store.getStatus() == null
                        || store.getStatus().conditions().stream()
                                .anyMatch(condition -> condition.getType().equals("Ready")
                                        && !condition.getStatus().equals("True")))
                .map(store -> store.getMetadata().getName())
                .toList();
    }

    /** Restarts the pods as {@code kubectl rollout restart statefulset/cart-std} does. */
    private void restartByKubectl(String time) {
        cluster.api()
                .apps()
                .statefulSets()
                .withName("cart-std")
                .edit(set -> new StatefulSetBuilder(set)
                        .editSpec()
                        .editTemplate()
                        .editMetadata()
                        .addToAnnotations("kubectl.kubernetes.io/restartedAt", time)
                        .endMetadata()
                        .endTemplate()
                        .endSpec()
                        .build());
    }

    private List<Pod> pods() {
        return cluster.api().pods().list().getItems();
    }

    private List<String> images() {
        return pods().stream()
                .map(pod -> pod.getSpec().getContainers().get(0).getImage())
                .toList();
    }
}
