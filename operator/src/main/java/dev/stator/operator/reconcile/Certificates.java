package dev.stator.operator.reconcile;

import dev.stator.operator.api.ClientTls;
import dev.stator.operator.api.IssuedCertificate;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.dependent.StoreApi;
import dev.stator.operator.desired.CertificateOrder;
import dev.stator.operator.desired.Names;
import dev.stator.operator.desired.Platform;
import dev.stator.operator.desired.ServerTls;
import dev.stator.operator.desired.TlsSecrets;
import dev.stator.operator.plan.model.CertificateEnds;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Reason;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the certificates of every store that has some, even if the store is paused or refused. Without renewal its
 * nodes would refuse each other one day. A store without certificates gets them when the operator first serves it.
 */
final class Certificates {
    private static final Logger log = LoggerFactory.getLogger(Certificates.class);

    private final KeyValueStore store;
    private final Names names;
    private final StoreApi api;
    private final Platform platform;
    private final OrderedCertificate order;
    private final Instant now;
    private Optional<Service> clients = Optional.empty();
    private ServerTls serving;

    Certificates(KeyValueStore store, StoreApi api, Platform platform, Instant now) {
        this.store = store;
        this.names = Names.of(store);
        this.api = api;
        this.platform = platform;
        this.order = new OrderedCertificate(store, api);
        this.now = now;
        this.serving = ServerTls.of(store, platform.domain(), clients);
    }

    /** Returns the current Service for clients, if the store has one. */
    Optional<Service> clients() {
        return clients;
    }

    /** Returns the wanted Secrets of the store. */
    TlsSecrets wanted(String clusterId, Map<String, Secret> found) {
        return TlsSecrets.of(store, clusterId, found, serving, now);
    }

    /** Returns the state of the certificates in these Secrets. */
    CertificateEnds report(Map<String, Secret> found) {
        return TlsSecrets.ends(store, found, serving);
    }

    /** Returns the store's current Secrets by name. */
    Map<String, Secret> read() {
        return api.secrets(List.of(
                names.caKey(), names.ca(), names.tls(), names.internodeKey(), names.internode(), names.linkState()));
    }

    private ServerTls serving() {
        ServerTls own = ServerTls.of(store, platform.domain(), clients);
        Optional<Hold> complaint = order.bring(own);
        return ServerTls.secretName(store)
                .map(name -> own.with(store, name, api.secret(name), complaint, now))
                .orElse(own);
    }

    /**
     * Renews certificates that are due. If the API server refuses that, the pass goes on, and the status shows when the
     * certificates expire.
     *
     * @return the Secrets after that
     */
    Map<String, Secret> renew() {
        clients = api.clientService();
        serving = serving();
        Map<String, Secret> found = read();
        Optional<String> clusterId = TlsSecrets.clusterId(store, found);
        boolean areOurs = found.entrySet().stream()
                .allMatch(secret -> secret.getKey().equals(names.linkState()) || api.isOurs(secret.getValue()));
        if (clusterId.isEmpty() || !areOurs) {
            return found;
        }
        boolean isChanged = false;
        try {
            for (Secret secret : wanted(clusterId.get(), found).secrets()) {
                Optional<Secret> live =
                        Optional.ofNullable(found.get(secret.getMetadata().getName()));
                if (live.isEmpty()) {
                    api.apply(secret, live);
                    isChanged = true;
                } else if (!secret.getData().equals(live.get().getData())) {
                    api.replaceData(live.get(), secret.getData());
                    isChanged = true;
                }
            }
            order.cancel();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                throw e; // another client has written it: the next pass reads its result
            }
            log.warn(
                    "certificates could not be renewed store={}/{} cause={}",
                    names.namespace(),
                    names.store(),
                    e.getMessage());
        }
        return isChanged ? read() : found;
    }

    /**
     * Lets cert-manager issue the server certificate of a store that asks for it, and deletes the request when the
     * store does not.
     */
    private record OrderedCertificate(KeyValueStore store, StoreApi api) {
        /** @return the reason why cert-manager issues nothing, if it is known */
        Optional<Hold> bring(ServerTls serving) {
            if (store.getSpec().tls().type() != ClientTls.Type.CertManager) {
                return Optional.empty();
            }
            IssuedCertificate wanted = CertificateOrder.of(store, serving);
            try {
                Optional<IssuedCertificate> live = api.find(wanted);
                if (live.filter(object -> !api.isOurs(object)).isPresent()) {
                    String name = wanted.getMetadata().getName();
                    return trouble(
                            Reason.NameTaken, "Certificate " + name + " exists and does not belong to this store");
                }
                if (!store.getSpec().paused()) {
                    api.apply(wanted, live);
                    api.secret(wanted.getMetadata().getName())
                            .filter(secret -> api.isOurs(secret) && !api.controls(secret))
                            .ifPresent(api::adopt); // otherwise the private key would outlive the store
                }
                return live.flatMap(CertificateOrder::complaint)
                        .flatMap(message -> trouble(Reason.CertificateNotIssued, "cert-manager says: " + message));
            } catch (KubernetesClientException e) {
                if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                    return trouble(
                            Reason.CertManagerMissing,
                            "this Kubernetes cluster has no resource cert-manager.io/v1 Certificate");
                }
                if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                    throw e; // the next pass reads the current state
                }
                return trouble(Reason.CertificateNotOrdered, WriteRefusal.message(e));
            }
        }

        /** Deletes the request if its Secret exists. Clusters without cert-manager are not asked for its resources. */
        void cancel() {
            Names names = Names.of(store);
            if (store.getSpec().tls().type() == ClientTls.Type.CertManager
                    || store.getSpec().paused()) {
                return;
            }
            api.secret(names.issued()).filter(api::isOurs).ifPresent(secret -> {
                IssuedCertificate order = new IssuedCertificate();
                order.setMetadata(secret.getMetadata());
                api.find(order).filter(api::isOurs).ifPresent(api::delete);
                api.delete(secret);
            });
        }

        private static Optional<Hold> trouble(Reason reason, String message) {
            return Optional.of(Hold.stuck(reason, message));
        }
    }
}
