package dev.stator.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Labels and annotations that objects get besides the operator's own. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ObjectMetadata(
        @JsonPropertyDescription("The objects get these labels. The operator's own labels take precedence.")
        Map<String, String> labels,

        @JsonPropertyDescription("The objects get these annotations.")
        Map<String, String> annotations) {
    public static final ObjectMetadata NONE = new ObjectMetadata(Map.of(), Map.of());

    public ObjectMetadata {
        labels = labels == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(labels));
        annotations = annotations == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(annotations));
    }

    /** Returns these labels and annotations with further ones, which take precedence. */
    public ObjectMetadata with(@Nullable ObjectMetadata more) {
        return more == null ? this : new ObjectMetadata(both(labels, more.labels), both(annotations, more.annotations));
    }

    private static Map<String, String> both(Map<String, String> first, Map<String, String> second) {
        Map<String, String> both = new TreeMap<>(first);
        both.putAll(second);
        return both;
    }
}
