package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.certificate.CertificateAuthority;
import dev.stator.operator.fake.FakeCluster;
import dev.stator.operator.fake.FakeOperator;
import dev.stator.ring.link.LinkReport;
import dev.stator.ring.link.LinkReport.State;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The store {@code eu} is linked with {@code us}, of which it has a Secret and the reports of its own nodes. */
class LinksTest {
    private static final String LINKED = CART + "  links: {name: eu, stores: [{name: us, secretName: cart-us}]}\n";
    private static final String CA = authority("2026-01-01T00:00:00Z");

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    @Test
    void firstLinkRestartsNoPodAndIsInStepWhenAllNodesSaySo() {
        cluster.applyAndRest(CART);
        List<String> lives = cluster.lives();
        assertThat(cluster.condition("LinksInStep")).isEqualTo("none");
        cluster.nodes()
                .reportLinks(node -> Optional.of(node.endsWith("2") ? List.of() : report(State.InStep, 0, false)));

        link();

        assertThat(stores("name", "clusterId", "address", "paused")).containsExactly("us one [::1]:7443 false");
        assertThat(text("cart-link", "address")).isEqualTo("cart-link.shop.svc:7001");
        assertThat(text("cart-link", "cluster-id")).isEqualTo(cluster.status().clusterId());
        assertThat(text("cart-link", "ca.crt")).isEqualTo(text("cart-internode", "ca.crt"));
        assertThat(cluster.condition("LinksInStep")).isEqualTo("False CatchingUp");
        nodesReport(State.InStep, 0, false);
        assertThat(cluster.condition("LinksInStep")).isEqualTo("True InStep");
        nodesReport(State.Unreachable, 0, false);
        assertThat(cluster.status().links()).containsExactly(new KeyValueStoreStatus.Link("us", "Unreachable", 3, ""));
        assertThat(cluster.events()).contains("Normal LinkInStep", "Warning LinkUnreachable");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.lives()).isEqualTo(lives);
        FakeOperator operator = cluster.operator();
        assertThat(operator.reconcile(cluster.store())).contains(Duration.ofSeconds(5));
        assertThat(operator.writes()).isZero();
    }

    @Test
    void linkWaitsForTheLastNodeOfAnOlderRelease() {
        cluster.nodes().reportLinks(node -> node.endsWith("2") ? Optional.empty() : Optional.of(List.of()));

        link();

        assertThat(stores("name")).isEmpty();
        assertThat(cluster.message("LinksInStep")).contains("a release that supports links");
    }

    @Test
    void eachBadEntryHasItsReason() {
        cluster.applyAndRest(CART);
        copy("good", "one", "localhost:1", CA);
        copy("port", "two", "localhost:65536", CA);
        copy("id", "", "localhost:1", CA);
        copy("ca", "two", "localhost:1", "text");
        copy("old", "two", "localhost:1", authority("1990-01-01T00:00:00Z"));
        String entries = Stream.of("good", "eu", "none", "cart-link", "port", "id", "ca", "old")
                .map(name -> "{name: " + name + ", secretName: " + name + "}, ")
                .collect(Collectors.joining());

        cluster.applyAndRest(CART + "  links: {name: eu, stores: [" + entries + "{name: twice, secretName: good}]}");

        assertThat(stores("name")).containsExactly("good");
        assertThat(cluster.condition("LinksInStep")).isEqualTo("False Refused");
        assertThat(cluster.message("LinksInStep"))
                .containsSubsequence(
                        "own name",
                        "does not exist",
                        "own cluster id",
                        "host:port",
                        "cluster-id",
                        "no certificates",
                        "expired",
                        "same store");
    }

    @Test
    void recordOutlivesEachSecretRenewalsAndTheResource() {
        link();
        nodesReport(State.Refused, 7, true);
        nodesReport(State.Unreachable, 2, false);

        for (String secret : List.of("cart-us", "cart-internode", "cart-link-state", "cart-internode-key")) {
            cluster.api().secrets().withName(secret).delete();
            cluster.pass(Duration.ofDays(35));
            cluster.operator().reconcile(cluster.store());
            assertThat(stores("clusterId", "paused", "sweep", "restored"))
                    .as(secret)
                    .containsExactly("one false 7 true");
        }
        cluster.delete();
        cluster.applyAndRest(CART);

        assertThat(stores("clusterId", "paused", "sweep", "restored")).containsExactly("one true 7 true");
    }

    @Test
    void removedNodeMayReturnWithinADayAndNeverAfterIt() {
        link();

        cluster.applyAndRest(CART);
        waitHours(23);
        assertThat(stores("paused")).containsExactly("true");
        cluster.applyAndRest(LINKED);
        waitHours(23);
        assertThat(stores("paused")).containsExactly("false");
        cluster.applyAndRest(CART);
        waitHours(24);

        assertThat(text("cart-internode", "links.json")).isEmpty();
        assertThat(cluster.api().services().withName("cart-link").get()).isNull();
        assertThat(cluster.events()).contains("Warning LinkRemoved", "Normal LinkGivenUp");
        cluster.applyAndRest(LINKED);
        assertThat(stores("name")).isEmpty();
        assertThat(cluster.message("LinksInStep")).contains("given up");
    }

    @Test
    void storeWhoseSecretIsReplacedStaysPausedBesideItsSuccessor() {
        link();

        copy("cart-us", "two", "localhost:1", CA);
        cluster.rest();

        assertThat(stores("clusterId", "paused")).containsExactly("two false", "one true");
        assertThat(stores("name")).startsWith("us").doesNotHaveDuplicates();
    }

    @Test
    void pauseShowsOnceTheNodesHaveIt() {
        link();
        nodesReport(State.InStep, 0, false);

        cluster.applyAndRest(LINKED.replace("cart-us}", "cart-us, paused: true}"));

        assertThat(stores("paused")).containsExactly("true");
        assertThat(cluster.condition("LinksInStep")).isEqualTo("False CatchingUp");
        nodesReport(State.Paused, 0, false);
        assertThat(cluster.condition("LinksInStep")).isEqualTo("False Paused");
    }

    @Test
    void restoredStoreIsPausedUntilAPersonNamesItsUid() {
        String account = createAccount();
        link();
        String original = cluster.store().getMetadata().getUid();
        cluster.orphan();
        String restoredAccount = createAccount();

        cluster.apply(LINKED);
        cluster.annotate("stator.dev/original", original);
        cluster.rest();

        String uid = cluster.store().getMetadata().getUid();
        assertThat(stores("paused")).containsExactly("true");
        assertThat(text("cart-internode", "link-accounts")).isEqualTo(account);
        assertThat(cluster.condition("LinksInStep")).isEqualTo("False Paused");
        assertThat(cluster.message("LinksInStep"))
                .endsWith("kubectl -n shop annotate kvs cart --overwrite stator.dev/original=" + uid);

        cluster.annotate("stator.dev/original", uid);
        cluster.rest();

        assertThat(stores("paused")).containsExactly("false");
        assertThat(text("cart-internode", "link-accounts")).isEqualTo(restoredAccount);
    }

    @Test
    void originalKeepsItsLinksWithANewServiceAccount() {
        String first = createAccount();
        link();

        String second = createAccount();
        cluster.rest();

        assertThat(text("cart-internode", "link-accounts").lines()).containsExactly(first, second);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordOfAnOlderOperatorPausesOnlyARestoredStore(boolean isRestored) {
        link();
        for (String name : List.of("cart-link-state", "cart-internode")) {
            ObjectNode state = Serialization.unmarshal(text(name, "link-state.json"), ObjectNode.class);
            Secret secret = cluster.api().secrets().withName(name).get();
            secret.getData()
                    .put(
                            "link-state.json",
                            encoded(state.remove(List.of("resourceUid", "accountUids"))
                                    .toString()));
            cluster.api().resource(secret).update();
        }

        if (isRestored) {
            cluster.orphan();
        }
        cluster.applyAndRest(LINKED);

        assertThat(stores("paused")).containsExactly(String.valueOf(isRestored));
    }

    @Test
    void newAuthorityIsAnnouncedTwoWeeksBeforeNodesUseIt() {
        link();
        nodesReport(State.InStep, 0, false);
        waitHours(59 * 24 + 12);
        String certificate = text("cart-internode", "tls.crt");
        assertThat(cluster.events()).doesNotContain("Warning LinkSecretChanged");

        cluster.api().secrets().withName("cart-internode-key").delete();
        cluster.rest();
        waitHours(13 * 24);

        assertThat(cluster.events()).contains("Warning LinkSecretChanged");
        assertThat(cluster.message("LinksInStep")).contains("copy Secret cart-link", "before 2026-03-15");
        assertThat(text("cart-internode", "tls.crt")).isEqualTo(certificate);
        waitHours(25);
        assertThat(text("cart-internode", "tls.crt")).isNotEqualTo(certificate);
        assertThat(cluster.message("LinksInStep")).isEqualTo("the link to us is InStep");
    }

    @Test
    void loadBalancerAdmitsOtherRegionsUnlessTheUserForbidsIt() {
        String global = "networking.gke.io/internal-load-balancer-allow-global-access";
        String manifest = LINKED.replace("eu,", "eu, service: {type: LoadBalancer, annotations: {%s}},");
        Resource<Service> service = cluster.api().services().withName("cart-link");

        cluster.applyAndRest(manifest.formatted(""));
        assertThat(service.get().getMetadata().getAnnotations()).containsEntry(global, "true");

        cluster.applyAndRest(manifest.formatted(global + ": 'false'"));
        assertThat(service.get().getMetadata().getAnnotations()).containsEntry(global, "false");
    }

    @Test
    void secretWaitsForTheLoadBalancerAndThePolicyOpensThePorts() {
        link();
        cluster.applyAndRest(LINKED.replace("eu,", "eu, service: {type: LoadBalancer},") + "  networkPolicy: {}");
        assertThat(cluster.condition("LinksInStep")).isEqualTo("False NoAddress");

        cluster.api()
                .resource(new ServiceBuilder(
                                cluster.api().services().withName("cart-link").get())
                        .withNewStatus()
                        .withNewLoadBalancer()
                        .addNewIngress()
                        .withIp("::1")
                        .endIngress()
                        .endLoadBalancer()
                        .endStatus()
                        .build())
                .updateStatus();
        cluster.rest();

        assertThat(text("cart-link", "address")).isEqualTo("[::1]:7001");
        JsonNode policy = new ObjectMapper()
                .valueToTree(cluster.api()
                        .network()
                        .networkPolicies()
                        .withName("cart")
                        .get());
        assertThat(policy.at("/spec/ingress").findValuesAsText("port")).contains("7001");
        assertThat(policy.at("/spec/egress").findValuesAsText("port")).contains("7001", "7443");
    }

    @Test
    void takenNameHoldsUpOnlyTheLinks() {
        copy("cart-link", "mine", "localhost:1", CA);

        link();

        assertThat(text("cart-link", "cluster-id")).isEqualTo("mine");
        assertThat(cluster.condition("LinksInStep")).isEqualTo("False NameTaken");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    /** Creates the pods' ServiceAccount anew, and returns its UID. */
    private String createAccount() {
        cluster.api().serviceAccounts().withName("default").delete();
        return cluster.api()
                .resource(new ServiceAccountBuilder()
                        .withNewMetadata()
                        .withName("default")
                        .endMetadata()
                        .build())
                .create()
                .getMetadata()
                .getUid();
    }

    private void link() {
        copy("cart-us", "one", "[::1]:7443\n", CA);
        cluster.applyAndRest(LINKED);
    }

    private void copy(String name, String clusterId, String address, String ca) {
        cluster.api().secrets().withName(name).delete();
        cluster.api()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .addToData("cluster-id", encoded(clusterId))
                        .addToData("address", encoded(address))
                        .addToData("ca.crt", encoded(ca))
                        .build())
                .create();
    }

    private void waitHours(int hours) {
        cluster.pass(Duration.ofHours(hours));
        cluster.rest();
    }

    private void nodesReport(State state, long sweep, boolean isRestored) {
        cluster.nodes().reportLinks(node -> Optional.of(report(state, sweep, isRestored)));
        cluster.rest();
    }

    private static List<LinkReport> report(State state, long sweep, boolean isRestored) {
        return List.of(new LinkReport("us", "one", state, 3, "", sweep, isRestored, List.of()));
    }

    /** Returns these fields of each store in the nodes' file. */
    private List<String> stores(String... fields) {
        return Serialization.unmarshal(text("cart-internode", "links.json"), JsonNode.class)
                .get("stores")
                .valueStream()
                .map(store -> Stream.of(fields)
                        .map(field -> store.get(field).asText())
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private String text(String secret, String entry) {
        String data = cluster.api().secrets().withName(secret).get().getData().getOrDefault(entry, "");
        return new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8);
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String authority(String madeAt) {
        return CertificateAuthority.create("us", Instant.parse(madeAt))
                .credential()
                .certificatePem();
    }
}
