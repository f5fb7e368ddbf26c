package dev.stator.operator.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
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

    /** All templates have the same fields, so one section describes them. */
    private static final String TEMPLATE = "spec.nodePools[].template";

    /** A longer pattern is unreadable in a table, so the row refers to the CRD. */
    private static final int PATTERN_CHARS_MAX = 40;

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
        return isObject() && section().equals(path());
    }

    private String section() {
        return name.equals("template") ? TEMPLATE : path();
    }

    private boolean isObject() {
        return !element().fields().isEmpty() && !KUBERNETES_TYPES.containsKey(name);
    }

    String type() {
        return (isList() ? "list of " : "") + elementType();
    }

    String defaultValue() {
        return schema().defaultValue()
                .map(value -> value.isValueNode() ? code(value.asText()) : "see its fields")
                .orElse("");
    }

    String constraints() {
        List<String> all = new ArrayList<>();
        if (isRequired()) {
            all.add("required");
        }
        if (parent.rules().stream().anyMatch(rule -> rule.message().endsWith("." + name + " is immutable"))) {
            all.add("immutable");
        }
        range(schema(), "minItems", "maxItems").ifPresent(range -> all.add(range + " items"));
        schema().json().path("x-kubernetes-list-map-keys").forEach(key -> all.add("unique " + code(key.asText())));
        range(element(), "minimum", "maximum").ifPresent(all::add);
        range(element(), "minLength", "maxLength")
                .ifPresent(range -> all.add(range + " characters" + (isList() ? " each" : "")));
        element()
                .pattern()
                .map(Pattern::pattern)
                .ifPresent(text -> all.add(text.length() > PATTERN_CHARS_MAX ? "pattern in the CRD" : code(text)));
        return String.join(", ", all);
    }

    private boolean isList() {
        return schema().type().equals("array");
    }

    private String elementType() {
        Schema element = element();
        if (isObject()) {
            return "[object](#" + section().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "") + ")";
        }
        if (KUBERNETES_TYPES.containsKey(name)) {
            return "Kubernetes " + code(KUBERNETES_TYPES.get(name));
        }
        if (!element.allowed().isEmpty()) {
            return element.allowed().stream().map(ReferenceField::code).collect(Collectors.joining(" or "));
        }
        return element.type().equals("object") ? "map" : element.type();
    }

    private static Optional<String> range(Schema schema, String lower, String upper) {
        Optional<Long> min = schema.limit(lower);
        return schema.limit(upper)
                .map(max -> min.map(least -> least + " to " + max).orElse("at most " + max))
                .or(() -> min.map(least -> "at least " + least));
    }

    /** Within backticks, only the bar that would end a table cell needs an escape. */
    private static String code(String text) {
        return "`" + text.replace("|", "\\|") + "`";
    }
}
