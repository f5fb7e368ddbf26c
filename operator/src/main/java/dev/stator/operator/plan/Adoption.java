package dev.stator.operator.plan;

import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.model.Volume;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which data the volumes of a store hold. The decision is made once, before any of the store's objects exists.
 * A new store creates its own data. If an earlier resource of the same name left volumes, the store takes them over if
 * their immutable settings are equal. Otherwise it refuses all of them, since half of a store's data is of no use.
 */
public sealed interface Adoption {
    /** The data belongs to {@code clusterId}; {@code isAdopted} means that an earlier resource created it. */
    record Of(String clusterId, boolean isAdopted) implements Adoption {}

    /** The operator may change nothing. */
    record Refused(Hold hold) implements Adoption {}

    /**
     * @param uid the UID of the resource
     * @param known the cluster id in the store's ring or StatefulSets, if there are any
     * @param settings {@link FixedSettings} of the resource
     * @param volumes the volumes with names of the store's nodes
     */
    static Adoption decide(String uid, Optional<String> known, String settings, List<Volume> volumes) {
        Optional<Volume> leaving = volumes.stream().filter(Volume::isLeaving).findFirst();
        if (known.isEmpty() && leaving.isPresent()) {
            return new Refused(Hold.waiting(
                    Reason.PredecessorLeaving,
                    "PersistentVolumeClaim " + leaving.get().name()
                            + " of a deleted KeyValueStore of this name still exists"));
        }
        Set<String> clusters = new TreeSet<>();
        for (Volume volume : volumes) {
            if (volume.clusterId().isEmpty()) {
                return refused(
                        Reason.NameTaken,
                        "PersistentVolumeClaim " + volume.name()
                                + " has no label stator.dev/cluster-id, so it may belong to another owner: "
                                + "see \"Volume snapshots\" in docs/operate/RESTORE.md");
            }
            clusters.add(volume.clusterId().get());
        }
        known.ifPresent(clusters::add);
        if (clusters.size() > 1) {
            return refused(
                    Reason.RetainedVolumesMismatch,
                    "the PersistentVolumeClaims for this store's nodes hold data of different stores: "
                            + String.join(", ", clusters));
        }
        for (Volume volume : volumes) {
            String theirs =
                    volume.settings().orElse(settings); // a restored claim may say nothing: the node checks them
            if (!theirs.equals(settings)) {
                return refused(
                        Reason.RetainedVolumesMismatch,
                        "PersistentVolumeClaim " + volume.name() + " was retained from a store with " + theirs
                                + ", this one has " + settings);
            }
        }
        String clusterId = clusters.isEmpty() ? uid : clusters.iterator().next();
        return new Of(clusterId, !clusterId.equals(uid));
    }

    private static Adoption refused(Reason reason, String message) {
        return new Refused(Hold.stuck(reason, message));
    }
}
