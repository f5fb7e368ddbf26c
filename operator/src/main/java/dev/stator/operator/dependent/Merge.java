package dev.stator.operator.dependent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.stator.operator.desired.Digest;
import dev.stator.operator.desired.Names;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides whether an object is as wanted, and builds its new version (pure). An object is as wanted if it has all
 * wanted fields; additions of the API server and of others do not count. The object also carries a digest of the wanted
 * fields, which shows when a field is removed. {@link AdmittedChanges} allows for the changes of admission webhooks.
 */
final class Merge {
    /** Fields that can be set only once, and keep their value. */
    private static final Set<String> SET_ONCE = Set.of("volumeClaimTemplates");

    /** Kinds whose spec has values of the API server, such as addresses. They stay unless another value is wanted. */
    private static final Set<String> KEEP_OTHERS = Set.of("Service");

    /** Fields of a Service that only the operator or a person sets. They are removed once they are not wanted. */
    private static final List<String> OF_SERVICES = List.of("loadBalancerSourceRanges", "externalTrafficPolicy");

    /** The annotations that name the labels and the annotations which the operator removes once they are not wanted. */
    private static final Map<String, String> OWN_KEYS =
            Map.of("labels", Names.LABELLED, "annotations", Names.ANNOTATED);

    private static final Set<String> AMOUNTS = Set.of("limits", "requests", "emptyDir");

    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    private Merge() {}

    /** Returns the values of {@code live} that are not as wanted, by their paths. */
    static SortedMap<String, JsonNode> differences(HasMetadata live, HasMetadata wanted) {
        SortedMap<String, JsonNode> differences = new TreeMap<>();
        compare(json(live), json(wanted), "", "", differences);
        if (!isOfThisWish(live, wanted) && !isCopy(live, wanted)) {
            differences.put(Names.WANTED, TextNode.valueOf(annotation(live, Names.WANTED)));
        }
        return differences;
    }

    /** Returns whether the operator's last version of the object had the same wanted fields. */
    static boolean isOfThisWish(HasMetadata live, HasMetadata wanted) {
        return Digest.of(wanted).equals(annotation(live, Names.WANTED));
    }

    /**
     * The StatefulSet of a pool that is leaving is wanted as it was read. Its digest changes with each change of a
     * webhook, which is no reason to write it again.
     */
    private static boolean isCopy(HasMetadata live, HasMetadata wanted) {
        return live instanceof StatefulSet set
                && set.getSpec().equals(((StatefulSet) wanted).getSpec())
                && !annotation(live, Names.WANTED).isEmpty()
                && OWN_KEYS.values().stream()
                        .allMatch(keys -> annotation(live, keys).equals(annotation(stamped(wanted), keys)));
    }

    private static String annotation(HasMetadata object, String name) {
        return StoreApi.entry(object.getMetadata().getAnnotations(), name).orElse("");
    }

    private static void compare(
            JsonNode live, JsonNode wanted, String path, String field, Map<String, JsonNode> differences) {
        if (wanted.isObject() && live.isObject()) {
            wanted.forEachEntry((name, value) -> {
                if (!SET_ONCE.contains(name) && !isEmpty(value)) {
                    String inner = AMOUNTS.contains(field) ? field : name;
                    compare(live.path(name), value, path + "/" + name, inner, differences);
                }
            });
        } else if (wanted.isArray() && live.size() == wanted.size()) {
            for (int i = 0; i < wanted.size(); i++) {
                compare(live.path(i), wanted.get(i), path + "/" + i, field, differences);
            }
        } else if (!live.equals(wanted) && !(AMOUNTS.contains(field) && isSameAmount(live.asText(), wanted.asText()))) {
            differences.put(path, live);
        }
    }

    /** Returns whether the API server drops this value. */
    private static boolean isEmpty(JsonNode value) {
        return value.isNull() || value.isArray() && value.isEmpty();
    }

    private static boolean isSameAmount(String live, String wanted) {
        try {
            return new Quantity(live).equals(new Quantity(wanted));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns the new version of {@code live}. Beside its metadata it has only the wanted fields. */
    static HasMetadata merged(HasMetadata live, HasMetadata wanted) {
        ObjectNode result = (ObjectNode) json(live);
        ObjectNode stamped = (ObjectNode) json(stamped(wanted));
        result.retain(Stream.concat(
                        Stream.of("metadata"), stamped.properties().stream().map(Map.Entry::getKey))
                .toList());
        for (Map.Entry<String, JsonNode> entry : stamped.properties()) {
            JsonNode old = result.path(entry.getKey());
            if (entry.getKey().equals("metadata")) {
                mergeMetadata((ObjectNode) old, (ObjectNode) entry.getValue());
            } else if (entry.getKey().equals("spec")) {
                result.set("spec", spec(wanted.getKind(), (ObjectNode) old, (ObjectNode) entry.getValue()));
            } else {
                result.set(entry.getKey(), entry.getValue());
            }
        }
        return Serialization.unmarshal(result.toString(), wanted.getClass());
    }

    /** Returns a copy that carries the digest of the wanted fields. */
    static HasMetadata stamped(HasMetadata wanted) {
        String digest = Digest.of(wanted);
        HasMetadata copy = Serialization.clone(wanted);
        Map<String, String> annotations = copy.getMetadata().getAnnotations();
        if (!annotations.isEmpty()) {
            annotations.put(Names.ANNOTATED, String.join(" ", new TreeSet<>(annotations.keySet())));
        }
        Set<String> labels = new TreeSet<>(copy.getMetadata().getLabels().keySet());
        labels.removeAll(Names.OWN_LABELS);
        if (!labels.isEmpty()) {
            annotations.put(Names.LABELLED, String.join(" ", labels));
        }
        annotations.put(Names.WANTED, digest);
        return copy;
    }

    /** Removes the operator's labels and annotations that are not wanted, and keeps those of others. */
    private static void mergeMetadata(ObjectNode live, ObjectNode wanted) {
        OWN_KEYS.forEach((field, keys) -> {
            if (live.get("annotations") instanceof ObjectNode annotations && annotations.has(keys)) {
                live.withObjectProperty(field)
                        .remove(List.of(annotations.remove(keys).asText().split(" ", -1)));
            }
        });
        for (Map.Entry<String, JsonNode> entry : wanted.properties()) {
            if (entry.getValue() instanceof ObjectNode map && live.get(entry.getKey()) instanceof ObjectNode old) {
                old.setAll(map);
            } else {
                live.set(entry.getKey(), entry.getValue());
            }
        }
    }

    private static ObjectNode spec(String kind, ObjectNode live, ObjectNode wanted) {
        if (KEEP_OTHERS.contains(kind)) {
            live.remove(OF_SERVICES);
            live.setAll(wanted);
            return live;
        }
        for (String field : SET_ONCE) {
            if (live.has(field)) {
                wanted.set(field, live.get(field));
            }
        }
        return wanted;
    }

    private static JsonNode json(HasMetadata object) {
        return JSON.convertValue(object, JsonNode.class);
    }
}
