package dev.stator.operator.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A row of the {@link ReferencePage}. Its cells are Markdown.
 *
 * @param prefix the path of the parent with a dot at its end, or empty for a field of the resource itself
 */
record ReferenceField(String prefix, String name, Schema parent) {
    /** The types that Kubernetes documents, by field name. The page does not expand them. */
    private static final Map<String, String> KUBERNETES_TYPES = Map.of(
            "affinity", "Affinity",
            "clients", "NetworkPolicyPeer",
            "conditions", "Condition",
            "imagePullSecrets", "LocalObjectReference",
            "patch", "PodTemplateSpec",
            "tolerations", "Toleration",
            "topologySpreadConstraints", "TopologySpreadConstraint");

    /** All templates have the same fields, so the page lists only those of this one. */
    private static final String TEMPLATE = "spec.nodePools[].template";

    Schema schema() {
        return parent.field(name).orElseThrow();
    }

    /** Returns the schema of a list's items, or else of the field itself. */
    Schema element() {
        return isList() ? schema().items() : schema();
    }

    String path() {
        return prefix + name + (isList() ? "[]" : "");
    }

    boolean isRequired() {
        return parent.required().contains(name);
    }

    boolean hasSection() {
        return isObject() && (prefix.isEmpty() || prefix.equals("spec."));
    }

    /** Returns whether the page lists the fields of this one. */
    boolean isExpanded() {
        return isObject() && !isRepeatedTemplate() && !prefix.equals("status.");
    }

    String description() {
        return schema().json().path("description").asText();
    }

    /** Returns the type, followed by the default and by the constraints that the description does not state. */
    String type() {
        List<String> all = new ArrayList<>(List.of((isList() ? "list of " : "") + elementType()));
        if (isRequired()) {
            all.add("required");
        }
        schema().defaultValue()
                .filter(JsonNode::isValueNode)
                .ifPresent(value -> all.add("default " + code(value.asText())));
        List<String> constraints = new ArrayList<>();
        if (parent.rules().stream().anyMatch(rule -> rule.message().endsWith("." + name + " is immutable"))) {
            constraints.add("immutable");
        }
        range().ifPresent(constraints::add);
        constraints.stream().filter(text -> !description().contains(text)).forEach(all::add);
        return String.join(", ", all);
    }

    private boolean isObject() {
        return !element().fields().isEmpty() && !KUBERNETES_TYPES.containsKey(name);
    }

    private boolean isRepeatedTemplate() {
        return name.equals("template") && !path().equals(TEMPLATE);
    }

    private boolean isList() {
        return schema().type().equals("array");
    }

    private String elementType() {
        Schema element = element();
        if (isObject()) {
            return isRepeatedTemplate() ? "as " + code(TEMPLATE) : "object";
        }
        if (KUBERNETES_TYPES.containsKey(name)) {
            return code(KUBERNETES_TYPES.get(name));
        }
        if (!element.allowed().isEmpty()) {
            return element.allowed().stream().map(ReferenceField::code).collect(Collectors.joining(" or "));
        }
        return element.type().equals("object") ? "map" : element.type();
    }

    private Optional<String> range() {
        Optional<Long> min = element().limit("minimum");
        return element()
                .limit("maximum")
                .map(max -> min.map(least -> least + " to " + max).orElse("at most " + max))
                .or(() -> min.map(least -> "at least " + least));
    }

    /** Within backticks, only the bar that would end a table cell needs an escape. */
    private static String code(String text) {
        return "`" + text.replace("|", "\\|") + "`";
    }
}
