package dev.stator.operator.desired;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.certificate.AlternativeName;
import dev.stator.operator.certificate.GivenCertificate;
import dev.stator.operator.certificate.ServerNames;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Reason;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The wanted state of a store's port 8443.
 *
 * @param names the names that the certificate must be valid for
 * @param openAddress the address of a load balancer that the whole internet can reach
 * @param given the certificate, if the operator does not create it and it exists
 * @param trouble the reason why the store lacks the certificate that it should have
 */
public record ServerTls(
        List<AlternativeName> names,
        Optional<String> openAddress,
        Optional<GivenCertificate> given,
        Optional<Hold> trouble) {
    public ServerTls {
        names = List.copyOf(names);
    }

    /**
     * Returns the state with a certificate of the operator.
     *
     * @param domain the domain of the Kubernetes cluster
     * @param clients the current Service for clients, if there is one
     */
    public static ServerTls of(KeyValueStore store, String domain, Optional<Service> clients) {
        Names own = Names.of(store);
        Optional<LoadBalancer> balancer = clients.map(LoadBalancer::new);
        List<AlternativeName> names = new ArrayList<>(ServerNames.kubernetes(own.store(), own.namespace(), domain));
        balancer.map(LoadBalancer::names).ifPresent(names::addAll);
        List<String> wrong = new ArrayList<>();
        for (String host : store.getSpec().tls().additionalNames()) {
            AlternativeName name = AlternativeName.ofHost(host);
            if (name.isValid()) {
                names.add(name);
            } else {
                wrong.add(host);
            }
        }
        Optional<Hold> trouble = wrong.isEmpty()
                ? Optional.empty()
                : Optional.of(Hold.stuck(
                        Reason.NameInvalid,
                        "spec.tls.additionalNames: invalid IP address " + String.join(", ", wrong)));
        return new ServerTls(names, balancer.flatMap(LoadBalancer::openAddress), Optional.empty(), trouble);
    }

    /** Returns the Secret with the user's certificate for the store; empty if the operator creates the certificate. */
    public static Optional<String> secretName(KeyValueStore store) {
        return GivenSecret.name(store);
    }

    /**
     * Returns the same state with the certificate in a Secret.
     *
     * @param order the reason why the issuer does not issue the certificate, if known
     */
    public ServerTls with(
            KeyValueStore store, String name, Optional<Secret> secret, Optional<Hold> order, Instant now) {
        GivenSecret found = GivenSecret.of(store, name, secret, now);
        return new ServerTls(
                names,
                openAddress,
                found.certificate(),
                trouble.or(() -> found.trouble().flatMap(why -> order.or(() -> Optional.of(why)))));
    }
}
