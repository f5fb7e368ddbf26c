package dev.stator.operator.plan;

import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.model.Volume;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Volumes of the store that are being deleted while their nodes still run. Kubernetes keeps such a volume until its pod
 * is deleted, and a deletion cannot be taken back. So all pods stay until a person has decided: with its pod the node's
 * data would go.
 */
public final class LeavingVolumes {

    private LeavingVolumes() {}

    /** Returns the names of the nodes whose volumes are being deleted while their pods run. */
    static Set<String> nodes(Observed seen) {
        return seen.volumes().stream()
                .filter(volume -> volume.isLeaving() && volume.isBound())
                .filter(volume -> Optional.ofNullable(seen.pods().get(volume.node()))
                        .flatMap(NodePod::host)
                        .isPresent())
                .map(Volume::node)
                .collect(Collectors.toSet());
    }

    /** Returns what a person has to know, if there are such volumes. */
    public static Optional<Hold> hold(Observed seen) {
        Set<String> nodes = nodes(seen);
        List<String> volumes = seen.volumes().stream()
                .filter(volume -> nodes.contains(volume.node()))
                .map(Volume::name)
                .sorted()
                .toList();
        return volumes.isEmpty()
                ? Optional.empty()
                : Optional.of(Hold.stuck(
                        Reason.VolumeLeaving,
                        String.join(", ", volumes) + (volumes.size() == 1 ? " is" : " are")
                                + " being deleted: Kubernetes deletes the data as soon as the pod is gone. Until then "
                                + "no pod of this"
                                + " store is replaced or evicted. Do not delete the pod; see \"A volume that is being "
                                + "deleted\" in"
                                + " docs/OPERATIONS.md"));
    }
}
