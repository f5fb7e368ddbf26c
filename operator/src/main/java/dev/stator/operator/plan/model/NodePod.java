package dev.stator.operator.plan.model;

import java.time.Instant;
import java.util.Optional;

/**
 * A pod of the store.
 *
 * @param templateHash the hash of the template that the pod was made from
 * @param isRestarting whether it is within the time that a pod may take to end, or to become ready for the first time
 * @param endsBy when the pod has to have ended, if it was told to
 * @param trouble the reason why the pod does not run, in Kubernetes' words, if known
 */
public record NodePod(
        String name,
        String pool,
        String uid,
        String templateHash,
        boolean isReady,
        boolean isRestarting,
        Optional<Instant> endsBy,
        Optional<String> host,
        Optional<String> trouble) {
    public boolean isLeaving() {
        return endsBy.isPresent();
    }
}
