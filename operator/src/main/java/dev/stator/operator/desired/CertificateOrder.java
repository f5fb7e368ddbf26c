package dev.stator.operator.desired;

import dev.stator.operator.api.ClientTls;
import dev.stator.operator.api.IssuedCertificate;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.ObjectMetadata;
import dev.stator.operator.certificate.AlternativeName;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Builds the request for a certificate from cert-manager. */
public final class CertificateOrder {
    private CertificateOrder() {}

    /** Returns the resource for a store with {@code spec.tls.type: CertManager}. */
    public static IssuedCertificate of(KeyValueStore store, ServerTls serving) {
        Names names = Names.of(store);
        ClientTls.IssuerRef issuer =
                Objects.requireNonNull(store.getSpec().tls().issuerRef(), "spec.tls.issuerRef");
        Map<String, Object> spec = new TreeMap<>();
        spec.put("secretName", names.issued());
        spec.put( // the operator watches Secrets with its labels
                "secretTemplate", StoreObjects.common(store).with(new ObjectMetadata(names.labels(), Map.of())));
        spec.put("dnsNames", texts(serving, AlternativeName.Dns.class));
        spec.put("ipAddresses", texts(serving, AlternativeName.Ip.class));
        spec.put("usages", List.of("digital signature", "server auth"));
        spec.put(
                "privateKey",
                new TreeMap<>(
                        Map.of("algorithm", "ECDSA", "size", 256, "encoding", "PKCS8", "rotationPolicy", "Always")));
        spec.put(
                "issuerRef",
                new TreeMap<>(Map.of("name", issuer.name(), "kind", issuer.kind(), "group", issuer.group())));
        IssuedCertificate wanted = new IssuedCertificate();
        wanted.setMetadata(StoreObjects.metadata(store, names.issued(), names.labels()));
        wanted.setSpec(spec);
        return wanted;
    }

    private static List<String> texts(ServerTls serving, Class<? extends AlternativeName> kind) {
        return serving.names().stream()
                .filter(kind::isInstance)
                .map(AlternativeName::text)
                .toList();
    }

    /** Returns the reason that cert-manager reports while the certificate is not ready. */
    public static Optional<String> complaint(IssuedCertificate live) {
        if (live.getStatus() == null || !(live.getStatus().get("conditions") instanceof List<?> conditions)) {
            return Optional.empty();
        }
        return conditions.stream()
                .filter(condition -> condition instanceof Map<?, ?> said
                        && "Ready".equals(said.get("type"))
                        && !"True".equals(said.get("status")))
                .map(condition -> String.valueOf(((Map<?, ?>) condition).get("message")))
                .findFirst();
    }
}
