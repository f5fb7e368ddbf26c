package dev.stator.operator.dependent;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.desired.Digest;
import dev.stator.operator.desired.Names;
import dev.stator.operator.plan.model.StoreEvent;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Writes events of stores, and logs them. An event with the same text as an earlier one only raises the count of that
 * one. An event that cannot be written is dropped: no decision depends on it.
 */
public final class EventLog {
    private static final Logger log = LoggerFactory.getLogger(EventLog.class);

    private final KubernetesClient client;

    public EventLog(KubernetesClient client) {
        this.client = client;
    }

    public void record(KeyValueStore store, StoreEvent event, Instant now) {
        String namespace = store.getMetadata().getNamespace();
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        String name = store.getMetadata().getName() + "."
                + Digest.of(store.getMetadata().getUid() + event.reason() + event.message());
        log.atLevel(event.type().equals("Warning") ? Level.WARN : Level.INFO)
                .log(
                        "{} store={}/{} reason={}",
                        event.message(),
                        namespace,
                        store.getMetadata().getName(),
                        event.reason());
        try {
            Event told =
                    client.v1().events().inNamespace(namespace).withName(name).get();
            if (told != null) {
                int count = told.getCount() == null ? 1 : told.getCount();
                client.resource(new EventBuilder(told)
                                .withCount(count + 1)
                                .withLastTimestamp(time)
                                .build())
                        .update();
                return;
            }
            client.resource(new EventBuilder()
                            .withNewMetadata()
                            .withName(name)
                            .withNamespace(namespace)
                            .endMetadata()
                            .withNewInvolvedObject()
                            .withApiVersion(store.getApiVersion())
                            .withKind(store.getKind())
                            .withName(store.getMetadata().getName())
                            .withNamespace(namespace)
                            .withUid(store.getMetadata().getUid())
                            .endInvolvedObject()
                            .withType(event.type())
                            .withReason(event.reason())
                            .withMessage(event.message())
                            .withCount(1)
                            .withFirstTimestamp(time)
                            .withLastTimestamp(time)
                            .withReportingComponent(Names.OPERATOR)
                            .withNewSource()
                            .withComponent(Names.OPERATOR)
                            .endSource()
                            .build())
                    .create();
        } catch (KubernetesClientException e) {
            log.warn("an event could not be written reason={} cause={}", event.reason(), e.getMessage());
        }
    }
}
