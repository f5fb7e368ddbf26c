package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static dev.stator.operator.fake.FakeCluster.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.IssuedCertificate;
import dev.stator.operator.certificate.AlternativeName;
import dev.stator.operator.certificate.CertificateAuthority;
import dev.stator.operator.certificate.CertificateAuthority.Purpose;
import dev.stator.operator.certificate.Credential;
import dev.stator.operator.fake.FakeCluster;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Port 8443 uses a certificate that the operator did not create. */
class UsersCertificateTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String PUBLIC_NAME = "cart.example.com";

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    private final CertificateAuthority theirs = CertificateAuthority.create("theirs", NOW);

    @Test
    void certificateIsUsedWithoutARestartAndClientsGetItsAuthority() {
        apply("{}");
        List<String> lives = cluster.lives();
        String own = text("cart-ca", "ca.crt");
        Credential first = issue(PUBLIC_NAME, 90);
        give("mine", first);

        apply("{type: UserManaged, secretName: mine, additionalNames: [%s]}".formatted(PUBLIC_NAME));

        assertThat(text("cart-tls", "tls.crt")).isEqualTo(first.certificatePem());
        assertThat(text("cart-tls", "tls.key")).isEqualTo(first.keyPem());
        assertThat(text("cart-ca", "ca.crt"))
                .contains(theirs.credential().certificatePem())
                .contains(own);
        assertThat(cluster.condition("TLSServing")).isEqualTo("True CertificateValid");

        Credential second = issue(PUBLIC_NAME, 90);
        give("mine", second);
        cluster.rest();

        assertThat(text("cart-tls", "tls.crt")).isEqualTo(second.certificatePem());
        assertThat(cluster.lives()).isEqualTo(lives);
    }

    @Test
    void unusableCertificateIsReportedAndThePreviousOneStays() {
        Credential good = issue("cart.shop.svc", 90);
        give("mine", good);
        apply("{type: UserManaged, secretName: mine}");
        assertThat(cluster.condition("TLSServing")).isEqualTo("True CertificateValid");
        Credential other = issue("cart.shop.svc", 90);

        Map<String, Runnable> mistakes = new HashMap<>();
        mistakes.put(
                "SecretMissing", () -> cluster.api().secrets().withName("mine").delete());
        mistakes.put("WrongKey", () -> give("mine", new Credential(good.certificate(), other.key())));
        mistakes.put(
                "CertificateExpired",
                () -> give(
                        "mine",
                        theirs.issue(
                                "cart",
                                List.of(new AlternativeName.Dns("cart.shop.svc")),
                                Purpose.SERVER,
                                Duration.ofDays(1),
                                NOW.minus(Duration.ofDays(2)))));
        mistakes.put("NameMissing", () -> give("mine", issue("orders.shop.svc", 90)));
        mistakes.put(
                "CertificateUnreadable",
                () -> cluster.api()
                        .resource(secret("mine", Map.of("tls.crt", "nothing", "tls.key", good.keyPem())))
                        .createOr(existing -> existing.update()));
        mistakes.forEach((reason, mistake) -> {
            mistake.run();
            cluster.rest();

            assertThat(cluster.condition("TLSServing")).isEqualTo("False " + reason);
            assertThat(cluster.message("TLSServing")).contains("mine").contains("keeps its current certificate");
            assertThat(cluster.events()).contains("Warning " + reason);
            assertThat(text("cart-tls", "tls.crt")).as(reason).isEqualTo(good.certificatePem());
            assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        });

        cluster.pass(Duration.ofDays(91));
        cluster.rest();

        assertThat(text("cart-tls", "tls.crt"))
                .as("a certificate of the store's own authority, which clients trust too")
                .isNotEqualTo(good.certificatePem());
        assertThat(cluster.condition("TLSServing")).startsWith("False");
    }

    @Test
    void newStoreServesBeforeItsCertificateExists() {
        apply("{type: UserManaged, secretName: mine}");

        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.condition("TLSServing")).isEqualTo("False SecretMissing");

        Credential given = issue("*.shop.svc", 90);
        give("mine", given);
        cluster.rest();

        assertThat(text("cart-tls", "tls.crt")).isEqualTo(given.certificatePem());
    }

    @Test
    void requestToCertManagerExistsOnlyWhileTheStoreNeedsIt() {
        apply("{type: CertManager, issuerRef: {name: ours, kind: ClusterIssuer}, additionalNames: [%s, 10.0.0.7]}"
                .formatted(PUBLIC_NAME));

        IssuedCertificate order = Objects.requireNonNull(order());
        assertThat(order.getMetadata().getOwnerReferences()).hasSize(1);
        assertThat(order.getSpec())
                .containsEntry("issuerRef", Map.of("name", "ours", "kind", "ClusterIssuer", "group", "cert-manager.io"))
                .containsEntry("ipAddresses", List.of("127.0.0.1", "10.0.0.7"));
        assertThat(order.getSpec().get("dnsNames")).asString().contains("cart.shop.svc", PUBLIC_NAME);
        assertThat(cluster.condition("TLSServing")).isEqualTo("False SecretMissing");

        order.setStatus(Map.of(
                "conditions",
                List.of(Map.of("type", "Ready", "status", "False", "message", "no issuer is named ours"))));
        cluster.api().resource(order).updateStatus();
        cluster.rest();

        assertThat(cluster.condition("TLSServing")).isEqualTo("False CertificateNotIssued");
        assertThat(cluster.message("TLSServing")).contains("no issuer is named ours");

        Credential issued = theirs.issue(
                "cart",
                List.of(new AlternativeName.Dns(PUBLIC_NAME), new AlternativeName.Ip("10.0.0.7")),
                Purpose.SERVER,
                Duration.ofDays(90),
                NOW);
        cluster.api()
                .resource(new SecretBuilder(secret("cart-issued", pair(issued)))
                        .editMetadata()
                        .withLabels(labels(order))
                        .endMetadata()
                        .build())
                .create();
        cluster.rest();

        assertThat(cluster.condition("TLSServing")).isEqualTo("True CertificateValid");
        assertThat(text("cart-tls", "tls.crt")).isEqualTo(issued.certificatePem());
        assertThat(cluster.api()
                        .secrets()
                        .withName("cart-issued")
                        .get()
                        .getMetadata()
                        .getOwnerReferences())
                .as("the private key is deleted with the store")
                .hasSize(1);

        apply("{}");

        assertThat(order()).isNull();
        assertThat(cluster.api().secrets().withName("cart-issued").get()).isNull();
        assertThat(text("cart-tls", "tls.crt")).isNotEqualTo(issued.certificatePem());
        assertThat(cluster.condition("TLSServing")).isEqualTo("True CertificateValid");
    }

    @Test
    void missingCertManagerIsReported() {
        cluster.answer("/apis/cert-manager.io/", 404);

        apply("{type: CertManager, issuerRef: {name: ours}}");

        assertThat(cluster.condition("TLSServing")).isEqualTo("False CertManagerMissing");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    private void apply(String tls) {
        cluster.applyAndRest(CART + "  tls: " + tls + "\n");
    }

    private Credential issue(String name, int days) {
        return theirs.issue("cart", List.of(new AlternativeName.Dns(name)), Purpose.SERVER, Duration.ofDays(days), NOW);
    }

    private void give(String name, Credential certificate) {
        cluster.api().resource(secret(name, pair(certificate))).createOr(existing -> existing.update());
    }

    private Map<String, String> pair(Credential certificate) {
        return Map.of(
                "tls.crt", certificate.certificatePem(),
                "tls.key", certificate.keyPem(),
                "ca.crt", theirs.credential().certificatePem());
    }

    private static Secret secret(String name, Map<String, String> texts) {
        Map<String, String> data = new HashMap<>(texts);
        data.replaceAll((entry, text) -> Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII)));
        return new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(NAMESPACE)
                .endMetadata()
                .withType("kubernetes.io/tls")
                .withData(data)
                .build();
    }

    @SuppressWarnings("unchecked")
    private static Map<String, String> labels(IssuedCertificate order) {
        Map<String, Object> template =
                (Map<String, Object>) Objects.requireNonNull(order.getSpec().get("secretTemplate"));
        return (Map<String, String>) Objects.requireNonNull(template.get("labels"));
    }

    private IssuedCertificate order() {
        return cluster.api()
                .resources(IssuedCertificate.class)
                .withName("cart-issued")
                .get();
    }

    private String text(String secret, String entry) {
        String data = cluster.api().secrets().withName(secret).get().getData().get(entry);
        return new String(Base64.getDecoder().decode(data), StandardCharsets.US_ASCII);
    }
}
