package dev.stator.operator.reconcile;

import dev.stator.operator.dependent.StoreApi;
import dev.stator.operator.desired.Names;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Set;

/**
 * Takes pods that are cut off out of the Services for clients and for linked stores. Only while there are such pods do
 * these Services select {@link Names#IN_SERVICE}, which a new pod has from its template.
 *
 * <p>The pods stay ready. Readiness that depended on peers would make the last survivor of a failure unready, and
 * readiness that depended on the operator would keep restarted pods from serving without it.
 */
@ForReleasesWithout(Addition.IN_SERVICE_LABELS)
record ServingPods(StoreApi api, List<Pod> pods, Set<String> outOfService) {
    /** Call it before a Service is written, since pods of older operators lack the label. */
    void label() {
        for (Pod pod : pods) {
            String wanted =
                    String.valueOf(!outOfService.contains(pod.getMetadata().getName()));
            String actual = pod.getMetadata().getLabels().get(Names.IN_SERVICE);
            if (actual == null ? !outOfService.isEmpty() : !actual.equals(wanted)) {
                api.label(pod, Names.IN_SERVICE, wanted);
            }
        }
    }

    Service selectedBy(Service service) {
        if (!outOfService.isEmpty()) {
            service.getSpec().getSelector().put(Names.IN_SERVICE, "true");
        }
        return service;
    }
}
