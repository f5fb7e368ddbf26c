package dev.stator.operator.desired;

import dev.stator.operator.api.ClientTls;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.certificate.AlternativeName;
import dev.stator.operator.certificate.GivenCertificate;
import dev.stator.operator.certificate.VouchedNames;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Reason;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The Secret with a store's server certificate, if the operator does not create the certificate.
 *
 * @param certificate the certificate, if port 8443 can use it
 * @param trouble the reason why there is none
 */
record GivenSecret(Optional<GivenCertificate> certificate, Optional<Hold> trouble) {

    /** Returns the name of the Secret; empty if the operator creates the certificate. */
    static Optional<String> name(KeyValueStore store) {
        ClientTls tls = store.getSpec().tls();
        return switch (tls.type()) {
            case OperatorManaged -> Optional.empty();
            case UserManaged -> Optional.ofNullable(tls.secretName());
            case CertManager -> Optional.of(Names.of(store).issued());
        };
    }

    static GivenSecret of(KeyValueStore store, String name, Optional<Secret> secret, Instant now) {
        Names names = Names.of(store);
        if (secret.isEmpty()) {
            return refused(Reason.SecretMissing, "there is no Secret " + name + " in namespace " + names.namespace());
        }
        String here = "Secret " + name + ": ";
        Map<String, String> data = Optional.ofNullable(secret.get().getData()).orElse(Map.of());
        for (String entry : List.of("tls.crt", "tls.key")) {
            if (!data.containsKey(entry)) {
                return refused(Reason.CertificateUnreadable, here + "it has no " + entry);
            }
        }
        GivenCertificate given;
        try {
            given = GivenCertificate.ofPem(text(data, "tls.crt"), text(data, "tls.key"), text(data, "ca.crt"));
        } catch (IllegalArgumentException e) {
            return refused(Reason.CertificateUnreadable, here + e.getMessage());
        }
        if (!given.isPair()) {
            return refused(Reason.WrongKey, here + "tls.key is not the key of the certificate in tls.crt");
        }
        Instant begin = given.leaf().getNotBefore().toInstant();
        Instant end = given.leaf().getNotAfter().toInstant();
        if (!end.isAfter(now)) {
            return refused(Reason.CertificateExpired, here + "the certificate expired at " + end);
        }
        if (begin.isAfter(now)) {
            return refused(Reason.CertificateNotValidYet, here + "the certificate is valid only from " + begin);
        }
        VouchedNames vouched = VouchedNames.of(given.leaf());
        List<String> missing = hosts(store).stream()
                .filter(host -> !vouched.cover(AlternativeName.ofHost(host)))
                .toList();
        if (!missing.isEmpty()) {
            return refused(
                    Reason.NameMissing,
                    here + "the certificate does not name " + String.join(", ", missing)
                            + "; spec.tls.additionalNames says by which names clients reach the store");
        }
        return new GivenSecret(Optional.of(given), Optional.empty());
    }

    /**
     * Returns the hosts that the certificate must be valid for. If the user sets none, clients use the host in
     * status.endpoint. A public authority does not sign that name.
     */
    private static List<String> hosts(KeyValueStore store) {
        List<String> additional = store.getSpec().tls().additionalNames();
        return additional.isEmpty() ? List.of(Names.of(store).host()) : additional;
    }

    private static String text(Map<String, String> data, String entry) {
        return new String(Base64.getDecoder().decode(data.getOrDefault(entry, "")), StandardCharsets.US_ASCII);
    }

    private static GivenSecret refused(Reason reason, String message) {
        return new GivenSecret(Optional.empty(), Optional.of(Hold.stuck(reason, message)));
    }
}
