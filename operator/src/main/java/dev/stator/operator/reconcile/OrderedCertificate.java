package dev.stator.operator.reconcile;

import dev.stator.operator.api.ClientTls;
import dev.stator.operator.api.IssuedCertificate;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.dependent.StoreApi;
import dev.stator.operator.desired.CertificateOrder;
import dev.stator.operator.desired.Names;
import dev.stator.operator.desired.ServerTls;
import dev.stator.operator.plan.model.Hold;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Optional;

/**
 * Lets cert-manager issue the server certificate of a store that asks for it, and deletes the request when the store
 * does not.
 */
final class OrderedCertificate {
    private final KeyValueStore store;
    private final StoreApi api;

    OrderedCertificate(KeyValueStore store, StoreApi api) {
        this.store = store;
        this.api = api;
    }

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
                return trouble("NameTaken", "Certificate " + name + " exists and does not belong to this store");
            }
            if (!store.getSpec().paused()) {
                api.apply(wanted, live);
                api.secret(wanted.getMetadata().getName())
                        .filter(secret -> api.isOurs(secret) && !api.controls(secret))
                        .ifPresent(api::adopt); // otherwise the private key would outlive the store
            }
            return live.flatMap(CertificateOrder::complaint)
                    .flatMap(message -> trouble("CertificateNotIssued", "cert-manager says: " + message));
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return trouble(
                        "CertManagerMissing", "this Kubernetes cluster has no resource cert-manager.io/v1 Certificate");
            }
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                throw e; // the next pass reads the current state
            }
            return trouble("CertificateNotOrdered", WriteRefusal.message(e));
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

    private static Optional<Hold> trouble(String reason, String message) {
        return Optional.of(Hold.stuck(reason, message));
    }
}
