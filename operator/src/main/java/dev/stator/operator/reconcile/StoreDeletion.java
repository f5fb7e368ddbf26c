package dev.stator.operator.reconcile;

import dev.stator.operator.api.DeletionPolicy;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.dependent.StoreApi;
import dev.stator.operator.desired.StoreObjects;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the volumes of a deleted store if the resource says so at its end. A finalizer keeps a resource with {@code
 * deletionPolicy: Delete} until then. Without an operator the resource stays, and so do the volumes.
 *
 * @param store a resource that is being deleted
 */
record StoreDeletion(KeyValueStore store, StoreApi api) {
    private static final Logger log = LoggerFactory.getLogger(StoreDeletion.class);
    private static final String ORPHAN = "orphan";

    void finish() {
        if (!api.volumes().isHeld()) {
            return; // Kubernetes deletes the other objects
        }
        List<StatefulSet> sets =
                api.statefulSets().values().stream().filter(api::isOurs).toList();
        Optional<String> refusal = WriteRefusal.of(() -> {
            if (store.getSpec().deletionPolicy() == DeletionPolicy.Delete && !areLeftBehind(sets)) {
                sets.forEach(api::delete); // it would make new volumes
                clusterId(sets).ifPresent(api.volumes()::delete);
            } else {
                api.volumes().keep(api.volumes().claims(), sets);
            }
        });
        refusal.ifPresent(message -> log.warn(
                "volumes of a deleted store are kept name={}/{} cause={}",
                store.getMetadata().getNamespace(),
                store.getMetadata().getName(),
                message));
        api.volumes().hold(false);
    }

    /** Returns whether the resource is deleted without its objects, as by {@code kubectl delete --cascade=orphan}. */
    private boolean areLeftBehind(Collection<StatefulSet> sets) {
        return store.getMetadata().getFinalizers().contains(ORPHAN)
                || sets.stream().anyMatch(set -> !api.controls(set));
    }

    private Optional<String> clusterId(Collection<StatefulSet> sets) {
        return StoreObjects.clusterId(sets)
                .or(() -> Optional.ofNullable(store.getStatus()).map(KeyValueStoreStatus::clusterId));
    }
}
