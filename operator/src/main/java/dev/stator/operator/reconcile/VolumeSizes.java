package dev.stator.operator.reconcile;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.NodePool;
import dev.stator.operator.dependent.StoreApi;
import dev.stator.operator.dependent.VolumeApi;
import dev.stator.operator.desired.Names;
import dev.stator.operator.plan.VolumeGrowth;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.model.StoreEvent;
import dev.stator.operator.plan.status.StoreEvents;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Lets volumes grow, and gives new ones the size and the metadata in the resource. */
final class VolumeSizes {
    private static final Duration DELETION_MAX = Duration.ofMinutes(2);

    private final KeyValueStore store;
    private final StoreApi api;
    private final Consumer<StoreEvent> events;
    private final Instant now;
    private boolean hasActed;

    VolumeSizes(KeyValueStore store, StoreApi api, Consumer<StoreEvent> events, Instant now) {
        this.store = store;
        this.api = api;
        this.events = events;
        this.now = now;
    }

    boolean hasActed() {
        return hasActed;
    }

    /** Returns whether a StatefulSet leaves its pods to the next one of its name. */
    static boolean isRemade(StatefulSet set) {
        return set.getMetadata().getDeletionTimestamp() != null
                && set.getMetadata().getFinalizers().contains("orphan");
    }

    /** Says so if Kubernetes has not finished the deletion of such a StatefulSet in time. */
    static Optional<Hold> overdue(StatefulSet set, Instant now) {
        String name = set.getMetadata().getName();
        return Optional.of(Hold.stuck(
                        Reason.RefusedByKubernetes,
                        "Kubernetes does not finish the deletion of StatefulSet " + name
                                + ", so no pod of it is replaced: a policy may refuse updates of it or its pods, "
                                + "which 'kubectl annotate --dry-run=server statefulset/" + name + " try=1' shows"))
                .filter(hold -> Instant.parse(set.getMetadata().getDeletionTimestamp())
                        .plus(DELETION_MAX)
                        .isBefore(now));
    }

    /**
     * Deletes StatefulSets that make other volumes, and takes them out of {@code wanted}. A StatefulSet never changes
     * its claim template, so the next pass makes another one, which takes over the pods. A dry run shows first that
     * Kubernetes accepts it.
     *
     * @param wanted objects to write, each with its current version
     * @param beforeDeletion closes the budget, since no evicted pod would return meanwhile
     */
    void remake(
            Map<HasMetadata, Optional<? extends HasMetadata>> wanted,
            ReconcilePass.Running running,
            VolumeGrowth growth,
            Runnable beforeDeletion) {
        if (store.getSpec().stopped()) {
            return;
        }
        for (NodePool pool : store.getSpec().nodePools()) {
            String name = Names.of(store).statefulSet(pool.name());
            for (HasMetadata object : List.copyOf(wanted.keySet())) {
                if (object instanceof StatefulSet set
                        && set.getMetadata().getName().equals(name)
                        && wanted.getOrDefault(set, Optional.empty()).orElse(null) instanceof StatefulSet live
                        && (!VolumeApi.haveSameMetadata(set, live)
                                || !VolumeApi.haveSameSize(set, live)
                                        && growth.concernsNewVolumes(pool.name(), running.seen()))) {
                    api.dryRuns().requireAdmitted(set);
                    api.prepareSuccession(live, set, running.pods());
                    beforeDeletion.run();
                    api.deleteWithoutPods(live);
                    wanted.remove(set);
                    hasActed = true;
                }
            }
        }
    }

    /** Asks for larger volumes. A refusal for one volume concerns no other volume and no other step. */
    VolumeGrowth grow(VolumeGrowth growth) {
        Map<String, String> refusals = new HashMap<>();
        for (VolumeGrowth.Growth volume : growth.growths()) {
            Optional<String> refusal = WriteRefusal.of(() -> api.volumes().grow(volume, now));
            if (refusal.isPresent()) {
                refusals.put(volume.volume(), refusal.get());
            } else {
                events.accept(StoreEvents.grown(volume));
                hasActed = true;
            }
        }
        return growth.refused(refusals);
    }
}
