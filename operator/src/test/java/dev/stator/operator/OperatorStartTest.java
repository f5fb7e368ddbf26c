package dev.stator.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.admin.PodNodes;
import dev.stator.operator.desired.Names;
import dev.stator.operator.fake.FakeCluster;
import dev.stator.testkit.Eventually;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.processing.Controller;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An operator that cannot read its stores reports that, and retries. */
@Timeout(120)
class OperatorStartTest {
    private static final String STORES = "/apis/stator.dev/v1alpha1/";

    private final FakeCluster cluster = FakeCluster.withWatches();
    private final List<Operator> operators = new ArrayList<>();

    @AfterEach
    void close() {
        operators.forEach(Operator::stop);
        cluster.close();
    }

    @Test
    void operatorIsReadyOnceItHasStartedAndReadStores() throws Exception {
        cluster.apply(FakeCluster.CART);
        cluster.answer(STORES, 404); // the definition does not exist yet
        Operator operator = operator("shop");
        OperatorHealth health = new OperatorHealth(operator);
        assertThat(health.isReady()).as("before the start").isFalse();

        operator.start();

        assertThat(health.isReady()).as("without the resource definition").isFalse();
        assertThat(health.isHealthy()).as("the operator tries again").isTrue();
        cluster.answer(STORES, 200);
        awaitStatus();
        awaitReady(health);
    }

    @Test
    @Tag("ci")
    void missingNamespaceDoesNotStopTheOthers() throws Exception {
        cluster.answer("/api/v1/namespaces/gone/", 403);
        cluster.answer("/apis/apps/v1/namespaces/gone/", 403);
        cluster.answer("/apis/policy/v1/namespaces/gone/", 403);
        cluster.answer(STORES + "namespaces/gone/", 403);
        cluster.apply(FakeCluster.CART);
        Operator operator = operator("gone,shop");

        operator.start();

        awaitStatus();
        awaitReady(new OperatorHealth(operator));
        assertThat(new OperatorHealth(operator).isHealthy()).isTrue();
    }

    @Test
    void storeThatIsCreatedDuringThePassForADeletionGetsItsPasses() throws Exception {
        AtomicBoolean isReplacing = new AtomicBoolean();
        KubernetesClient api = cluster.api(answer -> {
            if (answer.code() == 404
                    && answer.request().uri().getPath().endsWith("/keyvaluestores/cart")
                    && isReplacing.get()) {
                cluster.apply(FakeCluster.CART);
                Eventually.await("the event of the new store")
                        .pollInSameThread()
                        .until(() -> controller(operators.get(0))
                                .getEventSourceManager()
                                .getControllerEventSource()
                                .list()
                                .findAny()
                                .isPresent());
                isReplacing.set(false);
            }
        });
        cluster.apply(FakeCluster.CART);
        operator("shop", api).start();
        awaitStatus();

        isReplacing.set(true);
        cluster.api().resource(cluster.store()).delete();
        Eventually.await("the new store").pollInSameThread().until(() -> !isReplacing.get());

        awaitStatus();
    }

    @Test
    void cachesKeepTheNamesOfEachNamespaceAndNoContent() throws Exception {
        for (String namespace : List.of("bank", "shop")) {
            ConfigMap map = new ConfigMapBuilder()
                    .withNewMetadata()
                    .withNamespace(namespace)
                    .withName("ring")
                    .addToLabels(Names.MANAGED_BY, Names.OPERATOR)
                    .endMetadata()
                    .addToData("large", "content")
                    .build();
            cluster.api().resource(map).create();
        }
        Operator operator = operator("bank,shop");

        operator.start();

        Eventually.await("both objects")
                .pollInSameThread()
                .untilAsserted(() -> assertThat(cachedConfigMaps(operator))
                        .map(map -> map.getMetadata().getNamespace() + " " + map.getData())
                        .containsExactlyInAnyOrder("bank {}", "shop {}"));
    }

    private static Controller<?> controller(Operator operator) {
        return (Controller<?>) operator.getRegisteredControllers().iterator().next();
    }

    private static Stream<ConfigMap> cachedConfigMaps(Operator operator) {
        return controller(operator).getEventSourceManager().getEventSourcesFor(ConfigMap.class).stream()
                .flatMap(source -> ((InformerEventSource<ConfigMap, ?>) source).list());
    }

    @Test
    void operatorThatCannotStartEnds() {
        List<Integer> exits = new ArrayList<>();
        Operator idle =
                OperatorMain.operator(cluster.api(), Duration.ofMillis(100), Optional.empty()); // without a controller

        OperatorMain.start(idle, exits::add);

        assertThat(exits).containsExactly(1);
    }

    @Test
    void operatorRunsFewerPassesAtOnceThanTheSdkWould() {
        Operator operator = OperatorMain.operator(cluster.api(), Duration.ofMillis(100), Optional.empty());

        assertThat(operator.getConfigurationService().concurrentReconciliationThreads())
                .isEqualTo(16);
    }

    /** The start does not wait for all informers, so the last ones may follow the first status. */
    private static void awaitReady(OperatorHealth health) {
        Eventually.await("readiness of the operator").pollInSameThread().until(health::isReady);
    }

    private void awaitStatus() {
        Eventually.await("a status of the store")
                .pollInSameThread()
                .until(() -> cluster.store().getStatus() != null);
    }

    private Operator operator(String namespaces) throws OperatorConfig.InvalidException {
        return operator(namespaces, cluster.api());
    }

    private Operator operator(String namespaces, KubernetesClient api) throws OperatorConfig.InvalidException {
        OperatorConfig config = config(namespaces);
        Operator operator = OperatorMain.operator(api, Duration.ofMillis(300), Optional.empty());
        OperatorMain.register(operator, config, api, new PodNodes(1, 1));
        operators.add(operator);
        return operator;
    }

    private static OperatorConfig config(String namespaces) throws OperatorConfig.InvalidException {
        return OperatorConfig.ofEnvironment(
                Map.of("STATOR_NODE_IMAGE", "node:1", "STATOR_WATCH_NAMESPACES", namespaces));
    }
}
