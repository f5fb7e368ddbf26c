package dev.stator.operator.fake;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** An admission webhook of a {@link FakeCluster}. It sees writes of a store's objects, and new pods and claims. */
public interface Webhook {
    Webhook NONE = object -> Optional.empty();

    Webhook DOWN = object -> Optional.of("failed calling webhook \"policy.test\": connection refused");

    /** May change the object, and returns why it is refused. */
    Optional<String> review(ObjectNode object);

    default Webhook and(Webhook next) {
        return object -> review(object).or(() -> next.review(object));
    }

    /** Limits the webhook to some kinds. */
    default Webhook on(String... kinds) {
        return object -> Set.of(kinds).contains(object.path("kind").asText()) ? review(object) : Optional.empty();
    }

    static Webhook demanding(String label) {
        return object -> Optional.of("admission webhook \"policy.test\" denied the request: no label " + label)
                .filter(_ -> !object.at("/metadata/labels").has(label));
    }

    /** Refuses pods, and templates of pods, with this label. */
    static Webhook forbidding(String label) {
        return object -> Optional.of("admission webhook \"policy.test\" denied the request: the label " + label)
                .filter(_ -> object.findValues("labels").stream().anyMatch(labels -> labels.has(label)));
    }

    /**
     * Changes objects as the webhooks of a company do. It puts a container first, raises the node's requests, gives it
     * a variable and another registry, rounds sizes up to 16Gi, and stamps each write with a new time.
     */
    static Webhook mutating() {
        AtomicLong time = new AtomicLong();
        return object -> {
            String now = String.valueOf(time.incrementAndGet());
            object.withObject("/metadata/annotations").put("policy.test/time", now);
            if (object.at("/spec/template") instanceof ObjectNode template) {
                template.withObject("/metadata/annotations").put("policy.test/time", now);
            }
            object.findValues("containers").forEach(containers -> inject((ArrayNode) containers, now));
            object.findValues("requests").forEach(requests -> round((ObjectNode) requests));
            return Optional.empty();
        };
    }

    private static void inject(ArrayNode containers, String now) {
        containers.removeIf(container -> container.path("name").asText().equals("proxy"));
        for (JsonNode container : containers) {
            ObjectNode own = (ObjectNode) container;
            own.put("image", "mirror.test/" + own.path("image").asText().replace("mirror.test/", ""));
            own.withObject("/resources/requests").put("cpu", "250m").put("memory", "2Gi");
            ArrayNode variables = own.withArrayProperty("env");
            variables.removeIf(variable -> variable.path("name").asText().equals("REGION"));
            variables.addObject().put("name", "REGION").put("value", "north");
        }
        ObjectNode proxy = containers.insertObject(0).put("name", "proxy").put("image", "proxy:1");
        proxy.putArray("args").add("--injected=" + now);
    }

    private static void round(ObjectNode requests) {
        if (requests.has("storage")) {
            long bytes = new Quantity(requests.get("storage").asText())
                    .getNumericalAmount()
                    .longValue();
            requests.put("storage", ((bytes - 1) / (16L << 30) + 1) * 16 + "Gi");
        }
    }
}
