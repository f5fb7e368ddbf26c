package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static dev.stator.operator.fake.FakeCluster.NAMESPACE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.fake.EndState;
import dev.stator.operator.fake.FakeCluster;
import dev.stator.operator.fake.FakeOperator;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps of the operator for one store, as the API shows them. */
class ReconcilePassTest {
    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    @Test
    void appliedStoreBecomesReadyAndWritesEvents() {
        cluster.applyAndRest(CART);

        KeyValueStoreStatus status = cluster.status();
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.condition("QuorumAvailable")).startsWith("True");
        assertThat(cluster.condition("TLSServing")).startsWith("True");
        assertThat(status.endpoint()).isEqualTo("https://cart.shop.svc:8443");
        assertThat(status.clusterId()).isEqualTo(cluster.store().getMetadata().getUid());
        assertThat(cluster.epoch()).isEqualTo(1);
        assertThat(status.members())
                .extracting(member -> member.name())
                .containsExactly("cart-std-0", "cart-std-1", "cart-std-2");
        assertThat(status.members().stream()
                        .mapToDouble(member -> requireNonNull(member.actualShare()))
                        .sum())
                .isEqualTo(1);
        assertThat(status.operation()).isNull();
        assertThat(cluster.events()).contains("Normal Created", "Normal RingPublished", "Normal Ready");
        assertThat(cluster.events()).noneMatch(event -> event.startsWith("Warning"));
    }

    @Test
    void restartedOperatorWritesNothing() {
        cluster.applyAndRest(CART);
        FakeOperator restarted = cluster.operator();

        restarted.reconcile(cluster.store());

        assertThat(restarted.writes()).isZero();
    }

    @Test
    void scalingOfAStatefulSetIsUndoneWithAWord() {
        cluster.applyAndRest(CART);
        cluster.api()
                .resource(statefulSet())
                .edit(set -> new StatefulSetBuilder(set)
                        .editSpec()
                        .withReplicas(5)
                        .endSpec()
                        .build());

        cluster.applyAndRest(CART);

        assertThat(statefulSet().getSpec().getReplicas()).isEqualTo(3);
        assertThat(cluster.events()).containsOnlyOnce("Warning ScalingUndone");
    }

    @Test
    void storeThatIsDeletedDuringAPassIsNotCreatedAgain() {
        cluster.applyAndRest(CART);
        KeyValueStore read = cluster.store();
        cluster.api().resource(statefulSet()).delete();
        FakeOperator operator = cluster.operator();
        cluster.nodes().onceAsked(() -> cluster.api().resource(read).delete());

        operator.reconcile(read);

        assertThat(operator.writes()).isZero();
    }

    @Test
    void everyObjectHasTheStoreAsControllerAndItsLabels() {
        cluster.applyAndRest(CART);

        String uid = cluster.store().getMetadata().getUid();
        for (String object : List.of(
                "StatefulSet/cart-std",
                "Service/cart",
                "Service/cart-nodes",
                "ConfigMap/cart-ring",
                "Secret/cart-ca",
                "Secret/cart-ca-key",
                "Secret/cart-tls",
                "Secret/cart-internode",
                "PodDisruptionBudget/cart")) {
            String text = EndState.of(cluster).get(object);
            assertThat(text).as(object).contains("\"uid\" : \"" + uid + "\"", "\"controller\" : true");
            assertThat(text)
                    .as(object)
                    .contains(
                            "\"app.kubernetes.io/name\" : \"stator\"",
                            "\"app.kubernetes.io/instance\" : \"cart\"",
                            "\"app.kubernetes.io/component\" : \"node\"",
                            "\"app.kubernetes.io/managed-by\" : \"stator-operator\"");
        }
    }

    @Test
    void pausedStoreIsCheckedAndNotChanged() {
        cluster.applyAndRest(CART.replace("spec:", "spec:\n  paused: true"));

        assertThat(EndState.of(cluster).keySet()).noneMatch(name -> name.matches("(Secret|Service|StatefulSet)/.*"));
        assertThat(cluster.condition("Paused")).startsWith("True");
        assertThat(cluster.condition("TLSServing")).as("no certificate exists").isEqualTo("False NoCertificate");
    }

    @Test
    void statefulSetThatAPersonScalesGetsItsSizeBack() { // FAILURES 74
        cluster.applyAndRest(CART);
        cluster.api()
                .resource(new StatefulSetBuilder(statefulSet())
                        .editSpec()
                        .withReplicas(1)
                        .endSpec()
                        .build())
                .update();

        cluster.operator().reconcile(cluster.store());

        assertThat(statefulSet().getSpec().getReplicas()).isEqualTo(3);
    }

    @Test
    void firstRingWaitsForASilentNode() { // FAILURES 72
        cluster.nodes().isSilent("cart-std-1");
        cluster.applyAndRest(CART);

        assertThat(cluster.condition("Ready")).isEqualTo("False StoresNotReported");
        assertThat(cluster.message("Ready")).contains("cart-std-1");
        assertThat(EndState.of(cluster)).doesNotContainKey("ConfigMap/cart-ring");

        cluster.nodes().answersAgain();
        cluster.rest();

        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    @Test
    void lostRecordIsRestoredFromTheNodesAndNoPodRestarts() {
        cluster.applyAndRest(CART);
        List<String> lives = cluster.lives();
        cluster.api().configMaps().withName("cart-ring").delete();

        cluster.rest();

        assertThat(cluster.epoch()).isEqualTo(2);
        assertThat(cluster.lives()).isEqualTo(lives);
    }

    @Test
    void damagedRecordIsReportedAndUncheckedConditionsAreUnknown() {
        cluster.applyAndRest(CART);
        cluster.api()
                .resource(new ConfigMapBuilder(
                                cluster.api().configMaps().withName("cart-ring").get())
                        .withBinaryData(Map.of("ring", "AAAA"))
                        .build())
                .update();
        cluster.rest();

        assertThat(cluster.condition("Ready")).isEqualTo("False RingUnreadable");
        assertThat(cluster.condition("QuorumAvailable")).startsWith("Unknown");
        assertThat(cluster.condition("RingStable")).startsWith("Unknown");
        assertThat(cluster.condition("TLSServing")).as("Secrets are readable").isEqualTo("True CertificateValid");

        cluster.api().configMaps().withName("cart-ring").delete();
        cluster.rest();

        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    @Test
    void statusQuotesARefusalOfKubernetes() {
        cluster.apply(CART);
        FakeOperator poor = cluster.operator((operator, request, write) -> {
            if (request.uri().getPath().endsWith("/statefulsets")) {
                throw FakeOperator.refusal(403, "exceeded quota: count/statefulsets.apps");
            }
        });

        Duration again = poor.reconcile(cluster.store()).orElseThrow();

        assertThat(cluster.condition("Ready")).isEqualTo("False RefusedByKubernetes");
        assertThat(cluster.message("Ready")).contains("exceeded quota");
        assertThat(cluster.events()).contains("Warning RefusedByKubernetes");
        assertThat(again).isEqualTo(Duration.ofSeconds(30));
    }

    /** The webhook of Kyverno answers with 400, and a broken one with 500. */
    @ParameterizedTest
    @ValueSource(ints = {400, 403, 422, 500})
    void statusQuotesAPolicyThatRefusesAnObject(int code) {
        cluster.apply(CART);
        FakeOperator refused = cluster.operator((operator, request, write) -> {
            if (request.uri().getPath().endsWith("/services")) {
                throw FakeOperator.refusal(code, "admission webhook denied the request: no team label");
            }
        });

        refused.reconcile(cluster.store());

        assertThat(cluster.condition("Ready")).isEqualTo("False RefusedByKubernetes");
        assertThat(cluster.message("Ready")).contains("no team label");
    }

    @Test
    void statusQuotesAQuotaThatForbidsPods() {
        cluster.apply(CART);
        cluster.operator().reconcile(cluster.store());
        StatefulSet set = statefulSet();
        cluster.api()
                .resource(new EventBuilder()
                        .withNewMetadata()
                        .withName("cart-std.1")
                        .withNamespace(NAMESPACE)
                        .endMetadata()
                        .withNewInvolvedObject()
                        .withKind("StatefulSet")
                        .withName("cart-std")
                        .withUid(set.getMetadata().getUid())
                        .endInvolvedObject()
                        .withType("Warning")
                        .withReason("FailedCreate")
                        .withMessage(
                                "create Pod cart-std-0 in StatefulSet cart-std failed error: exceeded quota: small")
                        .withLastTimestamp("2026-01-01T00:00:00Z")
                        .build())
                .create();

        cluster.operator().reconcile(cluster.store());

        assertThat(cluster.condition("Ready")).isEqualTo("False StoresNotReported");
        assertThat(cluster.message("Ready")).endsWith("Kubernetes cannot create a pod: exceeded quota: small");
    }

    @Test
    void podOfAnotherOwnerWithTheStoresLabelsIsIgnored() {
        cluster.api()
                .resource(new PodBuilder()
                        .withNewMetadata()
                        .withName("debugger")
                        .withNamespace(NAMESPACE)
                        .addToLabels(Map.of(
                                "app.kubernetes.io/name", "stator",
                                "app.kubernetes.io/instance", "cart",
                                "app.kubernetes.io/component", "node",
                                "stator.dev/pool", "std"))
                        .endMetadata()
                        .withNewSpec()
                        .endSpec()
                        .build())
                .create();
        cluster.applyAndRest(CART);

        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.status().readyNodes()).isEqualTo(3);
        assertThat(cluster.lives()).contains("pod-debugger-1");
    }

    /** {@code kubectl wait --for=condition=Ready} ignores conditions of earlier generations. */
    @Test
    void firstPassAfterAChangeUpdatesTheGenerationOfAllConditions() {
        cluster.applyAndRest(CART);
        cluster.apply(CART.replace("spec:", "spec:\n  image: does-not-exist"));

        cluster.operator().reconcile(cluster.store());

        assertThat(cluster.condition("Ready")).isEqualTo("False RollingUpdate");
        assertThat(cluster.condition("QuorumAvailable")).startsWith("True");
        assertThat(cluster.status().conditions())
                .allMatch(condition -> Objects.equals(
                        condition.getObservedGeneration(),
                        cluster.store().getMetadata().getGeneration()));
    }

    @Test
    void newImageReplacesEachPodOnce() {
        cluster.applyAndRest(CART);

        cluster.applyAndRest(CART.replace("spec:", "spec:\n  image: node:2"));

        assertThat(cluster.lives()).contains("pod-cart-std-0-2", "pod-cart-std-1-2", "pod-cart-std-2-2");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.condition("Progressing")).isEqualTo("False AtRest");
    }

    @Test
    void poolThatIsNotReadyDoesNotStopARollout() {
        cluster.applyAndRest(CART);

        cluster.applyAndRest(CART.replace("spec:", "spec:\n  image: node:2") + "  - {name: big, replicas: 1}\n");

        assertThat(cluster.lives()).contains("pod-cart-std-0-2", "pod-cart-std-1-2", "pod-cart-std-2-2");
        assertThat(cluster.condition("Progressing")).isEqualTo("False AtRest");
    }

    private StatefulSet statefulSet() {
        return cluster.api().apps().statefulSets().withName("cart-std").get();
    }
}
