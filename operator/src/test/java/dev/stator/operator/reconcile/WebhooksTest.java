package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.fake.FakeCluster;
import dev.stator.operator.fake.Webhook;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRule;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Admission webhooks and policies change and refuse the objects of a store. */
class WebhooksTest {
    private static final String LARGER = CART.replace("replicas: 3", "replicas: 3, storage: {size: 20Gi}");
    private static final String LABELLED = CART + "  commonMetadata: {labels: {team: shop}}\n";
    private static final String REFUSED_LABEL = ", template: {metadata: {labels: {refused: 'yes'}}}}";

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    @Test
    void changesOfAWebhookCauseNoWriteEvenWhileItIsDown() {
        cluster.admitBy(Webhook.mutating());
        cluster.applyAndRest(CART);

        cluster.admitBy(Webhook.DOWN);

        assertThat(cluster.writesOfAPass()).isEmpty();
        assertThat(cluster.condition("Degraded")).isEqualTo("False NothingWrong");
        assertThat(cluster.lives()).allMatch(uid -> uid.endsWith("-1"));
    }

    @Test
    void editByHandIsUndoneBesideAWebhook() {
        cluster.admitBy(Webhook.mutating());
        cluster.applyAndRest(CART);
        StatefulSet edited =
                cluster.api().apps().statefulSets().withName("cart-std").get();
        edited.getSpec().getTemplate().getSpec().getContainers().get(1).setImage("node:by-hand");
        cluster.api().resource(edited).update();

        cluster.rest();

        assertThat(cluster.containers("cart-std"))
                .extracting(Container::getImage)
                .containsExactly("proxy:1", "mirror.test/stator-node:1");
    }

    @Test
    void nodeKeepsItsRequestsBehindAnInjectedContainer() {
        Webhook injecting = object -> {
            object.withArray("/spec/template/spec/containers").insertObject(0).put("name", "first");
            return Optional.empty();
        };
        cluster.admitBy(injecting.on("StatefulSet"));

        cluster.applyAndRest(CART);

        assertThat(cluster.containers("cart-std").get(1).getResources().getRequests())
                .containsKeys("cpu", "memory");
        assertThat(cluster.lives()).allMatch(uid -> uid.endsWith("-1"));
    }

    @Test
    void leavingPoolKeepsItsPodsAndItsInjectedContainer() {
        String manual = CART + "  rebalance: {mode: Manual}\n";
        cluster.admitBy(Webhook.mutating());
        cluster.applyAndRest(manual);

        cluster.applyAndRest(manual.replace("std", "gen2"));

        assertThat(cluster.lives()).hasSize(6).allMatch(uid -> uid.endsWith("-1"));
        assertThat(cluster.writesOfAPass()).isEmpty();

        cluster.rest(cluster.operatorOf("stator-node:2"));

        assertThat(cluster.containers("cart-std"))
                .extracting(Container::getImage)
                .containsExactly("proxy:1", "mirror.test/stator-node:2");
        assertThat(cluster.lives()).allMatch(uid -> uid.endsWith("-2"));
    }

    @Test
    void roundedClaimsThatWaitForADiskStay() {
        cluster.admitBy(Webhook.mutating().on("PersistentVolumeClaim"));

        cluster.applyAndRest(CART.replace("replicas: 3", "replicas: 3, storage: {storageClassName: later}"));

        assertThat(uids(PersistentVolumeClaim.class)).hasSize(3).allMatch(uid -> uid.endsWith("-1"));
    }

    @Test
    void roundedGrowthIsRequestedOnce() {
        cluster.applyAndRest(CART);
        cluster.admitBy(Webhook.mutating().on("PersistentVolumeClaim"));

        cluster.applyAndRest(LARGER);

        assertThat(cluster.all(PersistentVolumeClaim.class))
                .extracting(claim -> String.valueOf(
                        claim.getSpec().getResources().getRequests().get("storage")))
                .containsExactly("32Gi", "32Gi", "32Gi");
        assertThat(cluster.writesOfAPass()).isEmpty();
        assertThat(cluster.condition("Degraded")).isEqualTo("False NothingWrong");
    }

    @Test
    void loweredGrowthIsReportedAndNotRequestedAgain() {
        Webhook capping = object -> {
            object.withObject("/spec/resources/requests").put("storage", "12Gi");
            return Optional.empty();
        };
        cluster.applyAndRest(CART);
        cluster.admitBy(capping.on("PersistentVolumeClaim"));

        cluster.applyAndRest(LARGER);

        assertThat(cluster.condition("Degraded")).isEqualTo("True VolumesCannotGrow");
        assertThat(cluster.message("Degraded")).contains("has lowered the claim's request to 12884901888 bytes");
        assertThat(cluster.writesOfAPass()).isEmpty();
        assertThat(uids(PersistentVolumeClaim.class)).hasSize(3).allMatch(uid -> uid.endsWith("-1"));
    }

    @Test
    void largerSizeBesideARefusedLabelLeavesTheStatefulSet() {
        cluster.applyAndRest(CART);
        cluster.forbidGrowth();
        cluster.admitBy(Webhook.forbidding("refused"));

        cluster.applyAndRest(LARGER.replace("}}", "}" + REFUSED_LABEL));

        assertThat(uids(StatefulSet.class)).containsExactly("statefulset-cart-std-1");
        assertThat(cluster.condition("Degraded")).isEqualTo("True RefusedByKubernetes");
        assertThat(cluster.message("Degraded")).contains("the label refused");
    }

    @Test
    void podStaysIfItsSuccessorWouldBeRefused() {
        cluster.applyAndRest(CART);
        cluster.admitBy(Webhook.demanding("team").on("Pod"));
        cluster.annotate(KeyValueStore.RESTART, "now");

        cluster.rest();

        assertThat(cluster.lives()).hasSize(3).allMatch(uid -> uid.endsWith("-1"));
        assertThat(cluster.message("Degraded")).contains("no label team");
    }

    @Test
    void noPodIsEvictedWhileOnePoolLacksItsStatefulSet() {
        String big = "  - {name: big, replicas: 2}\n";
        cluster.applyAndRest(CART + big);
        cluster.forbidGrowth();
        cluster.apply(LARGER + big);
        cluster.work(1);
        cluster.admitBy(Webhook.DOWN.on("StatefulSet"));
        assertThat(uids(StatefulSet.class)).containsExactly("statefulset-cart-big-1");
        assertThat(cluster.evictable()).isEmpty();

        cluster.rest();
        assertThat(cluster.evictable()).isEmpty();

        cluster.admitBy(Webhook.NONE);
        cluster.rest();
        assertThat(cluster.evictable()).hasSize(5);
    }

    @Test
    void storeWithTheDemandedLabelServes() {
        cluster.admitBy(Webhook.demanding("team"));
        cluster.applyAndRest(CART);
        assertThat(cluster.message("Ready")).contains("no label team");

        cluster.applyAndRest(LABELLED + "  networkPolicy: {}\n  links: {name: eu}\n"
                + "  backup: {schedule: '@daily', destination: 's3://backups'}\n");

        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.events()).containsOnlyOnce("Warning RefusedByKubernetes");
        assertThat(cluster.all(Service.class))
                .extracting(service -> service.getSpec().getSelector())
                .hasSize(3)
                .doesNotHaveDuplicates();
    }

    @Test
    void labelReachesTheObjectsOfARunningStoreAndLeavesThemAgain() {
        cluster.applyAndRest(CART);
        cluster.admitBy(Webhook.demanding("team"));

        cluster.applyAndRest(LABELLED.replace("replicas: 3", "replicas: 4"));

        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.all(Pod.class)).hasSize(4).allMatch(WebhooksTest::hasTeam);
        assertThat(cluster.all(PersistentVolumeClaim.class)).hasSize(4).allMatch(WebhooksTest::hasTeam);

        cluster.admitBy(Webhook.NONE);
        cluster.applyAndRest(CART);

        assertThat(cluster.all(Service.class)).isNotEmpty().noneMatch(WebhooksTest::hasTeam);
        assertThat(cluster.all(Pod.class)).noneMatch(WebhooksTest::hasTeam);
    }

    @Test
    void statefulSetAndItsPodsGetADemandedLabelBeforeItIsDeleted() {
        cluster.applyAndRest(CART);
        cluster.admitBy(Webhook.demanding("team"));
        cluster.apply(LABELLED);
        List<HasMetadata> toUpdate = new ArrayList<>();

        cluster.operator((operator, request, write) -> {
                    if (request.method().equals("DELETE")) {
                        toUpdate.addAll(cluster.all(StatefulSet.class));
                        toUpdate.addAll(cluster.all(Pod.class));
                    }
                })
                .reconcile(cluster.store());

        assertThat(toUpdate).hasSize(4).allMatch(WebhooksTest::hasTeam);
    }

    @Test
    void statefulSetThatCannotBeUpdatedIsNotDeleted() {
        Webhook ofUpdates = object -> Optional.of("denied: no updates")
                .filter(_ -> object.get("metadata").has("uid"));
        cluster.applyAndRest(CART);
        cluster.admitBy(ofUpdates.on("StatefulSet"));

        cluster.applyAndRest(LABELLED);

        assertThat(uids(StatefulSet.class)).containsExactly("statefulset-cart-std-1");
        assertThat(cluster.message("Degraded")).contains("no updates");
    }

    @Test
    void deletionOfAStatefulSetThatDoesNotEndIsReported() {
        cluster.applyAndRest(CART);
        Resource<StatefulSet> set = cluster.api().apps().statefulSets().withName("cart-std");
        set.edit(live -> live.edit()
                .editMetadata()
                .addToFinalizers("orphan")
                .endMetadata()
                .build());
        set.delete();
        cluster.pass(Duration.between(
                cluster.now(), Instant.parse(set.get().getMetadata().getDeletionTimestamp())));
        cluster.operator().reconcile(cluster.store());
        assertThat(cluster.condition("Degraded")).isEqualTo("False NothingWrong");

        cluster.pass(Duration.ofMinutes(3));
        cluster.operator().reconcile(cluster.store());

        assertThat(cluster.message("Degraded")).contains("does not finish the deletion of StatefulSet cart-std");
    }

    @Test
    void annotationOfClaimsRestartsNoPod() {
        cluster.applyAndRest(CART);

        cluster.applyAndRest(CART.replace("replicas: 3", "replicas: 4, storage: {metadata: {annotations: {a: b}}}"));

        assertThat(cluster.all(PersistentVolumeClaim.class))
                .hasSize(4)
                .allSatisfy(claim ->
                        assertThat(claim.getMetadata().getAnnotations()).containsEntry("a", "b"));
        assertThat(cluster.lives()).allMatch(uid -> uid.endsWith("-1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            containers: [{name: node, env: [{name: A, value: b}]}] | false
            dnsPolicy: Default                                     | false
            containers: [{name: proxy, image: proxy}]              | true
            initContainers: [{name: proxy, image: proxy}]          | true
            """)
    void onlyAnAddedContainerOpensAllEgress(String patch, boolean isOpen) {
        cluster.applyAndRest(CART.replace("replicas: 3", "replicas: 3, template: {patch: {spec: {" + patch + "}}}")
                + "  networkPolicy: {}\n");

        assertThat(cluster.all(NetworkPolicy.class)
                        .get(0)
                        .getSpec()
                        .getEgress()
                        .contains(new NetworkPolicyEgressRule()))
                .isEqualTo(isOpen);
    }

    @Test
    void memoryLimitInThousandthsOfAByteIsExplained() {
        cluster.applyAndRest(CART);

        cluster.api().resource(cluster.store()).patch(PatchContext.of(PatchType.JSON), """
                [{"op": "add", "path": "/spec/nodePools/0/resources", "value": {"limits": {"memory": "700m"}}}]
                """);
        cluster.rest();

        assertThat(cluster.message("Degraded")).contains("limits.memory is 700m, which is 0.7 bytes", "700Mi");
        assertThat(cluster.lives()).allMatch(uid -> uid.endsWith("-1"));
    }

    private static boolean hasTeam(HasMetadata object) {
        return object.getMetadata().getLabels().containsKey("team");
    }

    private List<String> uids(Class<? extends HasMetadata> kind) {
        return cluster.all(kind).stream()
                .map(object -> object.getMetadata().getUid())
                .toList();
    }
}
