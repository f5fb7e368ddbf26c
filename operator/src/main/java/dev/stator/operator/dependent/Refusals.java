package dev.stator.operator.dependent;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the reason why Kubernetes creates no pods for a StatefulSet or a Job, or no Job for a CronJob, such as a quota
 * or a policy. Only the events of the controller have it.
 */
public final class Refusals {
    private static final Set<Integer> CODES = Set.of(400, 403, 422);
    private static final String FAILED = "FailedCreate";
    private static final Set<String> OF_CREATION = Set.of(FAILED, "SuccessfulCreate");
    private static final String BEFORE_THE_CAUSE = " failed error: ";

    private Refusals() {}

    /** Returns whether a missing right, a quota, a policy or a webhook, also a broken one, has refused a request. */
    public static boolean isCauseOf(KubernetesClientException failure) {
        return CODES.contains(failure.getCode())
                || String.valueOf(failure.getMessage()).contains("webhook");
    }

    static Optional<String> of(KubernetesClient client, HasMetadata owner) {
        return newest(events(client, owner));
    }

    static Optional<String> lastWarning(KubernetesClient client, HasMetadata object) {
        return events(client, object).stream()
                .filter(event -> "Warning".equals(event.getType()))
                .filter(event -> object.getMetadata()
                        .getUid()
                        .equals(event.getInvolvedObject().getUid()))
                .max(Comparator.comparing(Refusals::time))
                .map(event -> event.getReason() + ": " + event.getMessage());
    }

    private static List<Event> events(KubernetesClient client, HasMetadata object) {
        return client.v1()
                .events()
                .inNamespace(object.getMetadata().getNamespace())
                .withField("involvedObject.uid", object.getMetadata().getUid())
                .list()
                .getItems();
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
