package dev.stator.operator.desired;

import static dev.stator.operator.desired.Names.NODE;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.operator.plan.backup.JobRun;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies the user's patch to the pods of a pool or a Job, and refuses changes that would break them. */
public final class PodPatch {
    /** Fields that the node's container must keep, and the alternative to changing each. */
    private static final Map<String, String> FIXED = Map.of(
            "image", "set spec.image instead",
            "command", "the operator sets the command",
            "args", "a node takes no arguments",
            "workingDir", "the node depends on its working directory",
            "ports", "probes and Services use them",
            "resources", "set the pool's resources instead");

    private static final Map<String, String> FIXED_IN_JOBS =
            Map.of("command", "the operator sets the command", "args", "the operator sets the arguments");
    private static final String DIRECTIVE = "$patch";

    /** Lists in a pod's template whose items have a key. */
    private static final Map<String, String> KEYS = Map.of(
            "containers", "name",
            "initContainers", "name",
            "volumes", "name",
            "env", "name",
            "volumeMounts", "mountPath",
            "volumeDevices", "devicePath",
            "ports", "containerPort",
            "imagePullSecrets", "name",
            "hostAliases", "ip",
            "topologySpreadConstraints", "topologyKey");

    private static final ObjectMapper STRICT = new ObjectMapper()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .setAnnotationIntrospector(new JacksonAnnotationIntrospector() {
                // Refuses unknown fields, which the types of Kubernetes would drop.
                @Override
                public Boolean hasAnySetter(Annotated member) {
                    return false;
                }
            });

    private PodPatch() {}

    /** Names the problem of a patch and its solution. */
    public static final class RefusedException extends RuntimeException {
        RefusedException(String message) {
            super(message);
        }
    }

    /** @throws RefusedException if no node could run in such a pod */
    static PodTemplateSpec applied(PodTemplateSpec own, JsonNode patch) {
        JsonNode before = STRICT.valueToTree(own);
        JsonNode after = merged(before, patch);
        PodTemplateSpec patched = read(after);
        requireContainer(NODE, "it runs the Stator node", FIXED, before, after);
        requireNothingReserved(container(before, NODE), container(after, NODE));
        if (!item(after.at("/spec/volumes"), "name", Names.VOLUME).isMissingNode()) {
            throw new RefusedException(
                    "the volume " + Names.VOLUME + " is reserved for the node's data: choose another name");
        }
        return patched;
    }

    /** @throws RefusedException if the command could not run in such a pod */
    static PodTemplateSpec appliedToJob(PodTemplateSpec own, JsonNode patch) {
        JsonNode before = STRICT.valueToTree(own);
        JsonNode after = merged(before, patch);
        PodTemplateSpec patched = read(after);
        requireContainer(JobRun.CONTAINER, "it runs the command", FIXED_IN_JOBS, before, after);
        for (JsonNode container : after.at("/spec/containers")) {
            if (!container.hasNonNull("image")) {
                throw new RefusedException(
                        "the container " + container.path("name").asText()
                                + " has no image; the container of the command is named " + JobRun.CONTAINER);
            }
        }
        return patched;
    }

    /** Returns whether a patch adds a container or an init container to the pods of nodes. */
    static boolean addsContainer(JsonNode patch) {
        return Stream.of("/spec/containers", "/spec/initContainers")
                .flatMap(list -> patch.at(list).valueStream())
                .anyMatch(container -> !container.has(DIRECTIVE)
                        && !container.path("name").asText().equals(NODE));
    }

    /** Returns the value that a patch gives a variable of the node's container; empty if it gives none. */
    static String nodeVariable(JsonNode patch, String name) {
        return item(container(patch, NODE).path("env"), "name", name)
                .path("value")
                .asText("");
    }

    private static PodTemplateSpec read(JsonNode template) {
        try {
            return STRICT.treeToValue(template, PodTemplateSpec.class);
        } catch (JsonMappingException e) {
            String where = e.getPath().stream()
                    .map(step -> step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName())
                    .collect(Collectors.joining())
                    .replaceFirst("^\\.", "");
            throw new RefusedException(where + " is not valid in a pod template: " + e.getOriginalMessage());
        } catch (JsonProcessingException e) {
            throw new RefusedException(e.getOriginalMessage());
        }
    }

    /** Refuses a patch that changes the operator's container, or the volumes that it mounts. */
    private static void requireContainer(
            String name, String purpose, Map<String, String> fixed, JsonNode own, JsonNode patched) {
        JsonNode before = container(own, name);
        JsonNode after = container(patched, name);
        if (after.isMissingNode()) {
            throw new RefusedException("the container " + name + " cannot be removed: " + purpose);
        }
        fixed.forEach((field, instead) -> {
            if (!before.path(field).equals(after.path(field))) {
                throw new RefusedException(field + " of the container " + name + " cannot be changed: " + instead);
            }
        });
        requireKept("env", "name", before, after);
        requireKept("volumeMounts", "mountPath", before, after);
        requireKept("volumes", "name", own.path("spec"), patched.path("spec"));
    }

    private static JsonNode container(JsonNode template, String name) {
        return item(template.at("/spec/containers"), "name", name);
    }

    private static void requireNothingReserved(JsonNode before, JsonNode after) {
        for (JsonNode variable : after.path("env")) {
            String name = variable.path("name").asText();
            if (NodeEnvironment.isOwn(name)
                    && item(before.path("env"), "name", name).isMissingNode()) {
                throw new RefusedException("the variable " + name + " is reserved for the operator");
            }
        }
        for (JsonNode mount : after.path("volumeMounts")) {
            String path = mount.path("mountPath").asText();
            for (String taken : List.of(NodeEnvironment.DATA, NodeEnvironment.TLS, NodeEnvironment.INTERNODE)) {
                if (path.startsWith(taken + "/")) {
                    throw new RefusedException(
                            "nothing can be mounted at " + path + ": " + taken + " is reserved for the node");
                }
            }
        }
    }

    /** Refuses a patch that changes the operator's items of a list. Other items may be added. */
    private static void requireKept(String list, String key, JsonNode before, JsonNode after) {
        for (JsonNode item : before.path(list)) {
            String name = item.path(key).asText();
            if (!item.equals(item(after.path(list), key, name))) {
                throw new RefusedException(name + " in " + list + " is set by the operator and cannot be changed");
            }
        }
    }

    private static JsonNode item(JsonNode list, String key, String name) {
        for (JsonNode item : list) {
            if (item.path(key).asText().equals(name)) {
                return item;
            }
        }
        return MissingNode.getInstance();
    }

    /**
     * Applies a strategic merge patch to a pod's template, as {@code kubectl patch} does. Objects are merged, and null
     * removes a field. Lists are merged by the key of their items, or replaced if the items have none. An item with
     * {@code $patch: delete} is removed. Other directives are not supported.
     */
    private static JsonNode merged(JsonNode target, JsonNode patch) {
        if (!(patch instanceof ObjectNode changes)) {
            return patch;
        }
        ObjectNode merged =
                target instanceof ObjectNode object ? object.deepCopy() : JsonNodeFactory.instance.objectNode();
        for (Map.Entry<String, JsonNode> change : changes.properties()) {
            String field = change.getKey();
            JsonNode value = change.getValue();
            if (value.isNull()) {
                merged.remove(field);
            } else if (value.isArray() && KEYS.containsKey(field)) {
                merged.set(field, mergedList(merged.path(field), value, KEYS.get(field)));
            } else {
                merged.set(field, merged(merged.path(field), value));
            }
        }
        return merged;
    }

    /** Merges two lists. Existing items keep their place, and new items follow. */
    private static ArrayNode mergedList(JsonNode target, JsonNode patch, String key) {
        Map<JsonNode, JsonNode> items = new LinkedHashMap<>();
        target.forEach(item -> items.put(item.path(key), item));
        for (JsonNode item : patch) {
            if (item.path(DIRECTIVE).asText().equals("delete")) {
                items.remove(item.path(key));
            } else {
                items.put(item.path(key), merged(items.getOrDefault(item.path(key), item), item));
            }
        }
        return JsonNodeFactory.instance.arrayNode().addAll(items.values());
    }
}
