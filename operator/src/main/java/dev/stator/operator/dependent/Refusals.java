package dev.stator.operator.dependent;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the reason why Kubernetes creates no pods for a StatefulSet or a Job, or no Job for a CronJob, such as a quota
 * or a policy. Only the events of the controller have it.
 */
final class Refusals {
    private static final String FAILED = "FailedCreate";
    private static final Set<String> OF_CREATION = Set.of(FAILED, "SuccessfulCreate");
    private static final String BEFORE_THE_CAUSE = " failed error: ";

    private Refusals() {}

    static Optional<String> of(KubernetesClient client, HasMetadata owner) {
        return newest(client.v1()
                .events()
                .inNamespace(owner.getMetadata().getNamespace())
                .withField("involvedObject.uid", owner.getMetadata().getUid())
                .list()
                .getItems());
    }

    /** @param events the events of one owner; a later event of a created pod cancels earlier refusals */
    static Optional<String> newest(List<Event> events) {
        return events.stream()
                .filter(event -> OF_CREATION.contains(event.getReason()))
                .max(Comparator.comparing(Refusals::time)
                        .thenComparing(event -> event.getReason().equals(FAILED)))
                .filter(event -> event.getReason().equals(FAILED))
                .map(event -> cause(event.getMessage()));
    }

    private static String time(Event event) {
        return Optional.ofNullable(event.getLastTimestamp()).orElse("");
    }

    /** Returns CAUSE of the controller's message "create Pod NAME in StatefulSet NAME failed error: CAUSE". */
    private static String cause(String message) {
        int start = message.indexOf(BEFORE_THE_CAUSE);
        return start < 0 ? message : message.substring(start + BEFORE_THE_CAUSE.length());
    }
}
