package dev.stator.operator.desired;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.certificate.AlternativeName;
import dev.stator.operator.certificate.Credential;
import dev.stator.operator.certificate.VouchedNames;
import io.fabric8.kubernetes.api.model.HostAlias;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretVolumeSource;
import io.fabric8.kubernetes.api.model.SecretVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.Service;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * How a pod of the operator's Jobs reaches port 8443, by the certificate that the nodes show. A user's certificate may
 * lack the name of the Service, and may come without its authority.
 *
 * @param aliases entries of the pod's hosts file, which lead a name of the certificate to the Service
 * @param trusted the volume with the file {@code ca.crt}; it holds no key
 */
public record StoreAddress(String url, List<HostAlias> aliases, SecretVolumeSource trusted) {

    /**
     * @param secrets the store's Secrets by name
     * @param clients the current Service for clients, if there is one
     */
    public static StoreAddress of(KeyValueStore store, Map<String, Secret> secrets, Optional<Service> clients) {
        Names names = Names.of(store);
        int port = store.getSpec().service().port();
        List<X509Certificate> chain = certificates(secrets, names.tls(), "tls.crt");
        boolean isAuthorityKnown = chain.isEmpty()
                || certificates(secrets, names.ca(), "ca.crt").stream()
                        .anyMatch(authority -> chain.stream()
                                .anyMatch(link ->
                                        link.getIssuerX500Principal().equals(authority.getSubjectX500Principal())));
        SecretVolumeSource trusted = new SecretVolumeSourceBuilder()
                .withSecretName(isAuthorityKnown ? names.ca() : names.tls())
                .addNewItem()
                .withKey(isAuthorityKnown ? "ca.crt" : "tls.crt")
                .withPath("ca.crt")
                .endItem()
                .build();
        Optional<String> other = chain.stream()
                .findFirst()
                .map(VouchedNames::of)
                .filter(vouched -> !vouched.cover(AlternativeName.ofHost(names.host())))
                .flatMap(vouched -> otherHost(store, vouched));
        if (other.isEmpty()) {
            return new StoreAddress(names.url(port), List.of(), trusted);
        }
        String host = other.get();
        List<HostAlias> aliases = clients.filter(service -> !isAddress(host))
                .map(service -> service.getSpec().getClusterIP())
                .map(address -> List.of(new HostAlias(List.of(host), address)))
                .orElse(List.of());
        return new StoreAddress(
                "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port, aliases, trusted);
    }

    /** Prefers a name to an address, since only a name can be led to the Service. */
    private static Optional<String> otherHost(KeyValueStore store, VouchedNames vouched) {
        return store.getSpec().tls().additionalNames().stream()
                .map(host -> host.replace("*", "stator-backup").toLowerCase(Locale.ROOT))
                .filter(host -> AlternativeName.ofHost(host).isValid() && vouched.cover(AlternativeName.ofHost(host)))
                .min(Comparator.comparing(StoreAddress::isAddress));
    }

    private static boolean isAddress(String host) {
        return AlternativeName.ofHost(host) instanceof AlternativeName.Ip;
    }

    private static List<X509Certificate> certificates(Map<String, Secret> secrets, String secret, String entry) {
        return TlsSecrets.parse(secrets.get(secret), text -> Credential.certificates(text.apply(entry)))
                .orElse(List.of());
    }
}
