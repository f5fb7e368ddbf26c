package dev.stator.operator.reconcile;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.dependent.StoreApi;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.status.StatusReport;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Gives stores turns when a new version of the operator asks for other pods, since an image that does not work must not
 * reach all stores. Changes that users make to their own store do not wait.
 *
 * <p>A store whose turn it is has the label {@value #LABEL}, so that the next operator goes on with the same stores.
 * The turn ends with {@code StorePlan.endsUpgradeTurn}, and when the store is paused, stopped or deleted. Passes of
 * several threads ask.
 */
public final class UpgradeTurns {
    static final String LABEL = "stator.dev/upgrading";

    private final KubernetesClient client;
    private final Set<String> namespaces;
    private final int storesMax;

    /**
     * @param namespaces the namespaces that the operator watches; empty: all
     * @param storesMax how many stores may have a turn at the same time
     */
    public UpgradeTurns(KubernetesClient client, Set<String> namespaces, int storesMax) {
        this.client = client;
        this.namespaces = Set.copyOf(namespaces);
        this.storesMax = storesMax;
    }

    /** Takes a turn, or says which store the upgrade waits for. */
    synchronized Optional<Hold> take(KeyValueStore store, StoreApi api, Instant now) {
        if (has(store)) {
            return Optional.empty();
        }
        List<KeyValueStore> upgrading = upgrading();
        if (upgrading.size() < storesMax) {
            api.label(LABEL, "true");
            return Optional.empty();
        }
        return Optional.of(upgrading.stream()
                .flatMap(other -> stuck(other, now).stream())
                .findFirst()
                .orElseGet(() -> Hold.waiting(
                        Reason.OtherStoreFirst,
                        "stores are upgraded to this operator's version in turn, and store " + name(upgrading.get(0))
                                + " goes first")));
    }

    private List<KeyValueStore> upgrading() {
        var stores = client.resources(KeyValueStore.class);
        if (namespaces.isEmpty()) {
            return stores.inAnyNamespace().withLabel(LABEL).list().getItems();
        }
        List<KeyValueStore> upgrading = new ArrayList<>();
        for (String namespace : namespaces) {
            try {
                upgrading.addAll(
                        stores.inNamespace(namespace).withLabel(LABEL).list().getItems());
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                    throw e;
                } // else the namespace was deleted, and the operator's rights with it
            }
        }
        return upgrading;
    }

    private static Optional<Hold> stuck(KeyValueStore other, Instant now) {
        return Optional.ofNullable(other.getStatus())
                .map(KeyValueStoreStatus::conditions)
                .flatMap(conditions -> StatusReport.degradedSince(conditions, now))
                .map(since -> Hold.stuck(
                        Reason.UpgradeHeld,
                        "the upgrade waits for store " + name(other) + ", which has been degraded since " + since
                                + ": repair that store, or set its spec.paused to true"));
    }

    private static String name(KeyValueStore store) {
        return store.getMetadata().getNamespace() + "/" + store.getMetadata().getName();
    }

    static boolean has(KeyValueStore store) {
        Map<String, String> labels = store.getMetadata().getLabels();
        return labels != null && labels.containsKey(LABEL);
    }

    /** Ends the turn of the store, if it has one. */
    static void end(KeyValueStore store, StoreApi api) {
        if (has(store)) {
            api.label(LABEL, null);
        }
    }
}
