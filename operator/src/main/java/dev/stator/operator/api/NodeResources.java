package dev.stator.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The resources of a node's container, as in Kubernetes. A local cluster has no containers and ignores them. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record NodeResources(
        @JsonPropertyDescription(
                "limits caps the resources of the container, such as {cpu: 2, memory: 2Gi}. A node sizes"
                        + " its heap, buffers and caches by limits.memory. Without that limit, the heap is small, or"
                        + " 40% of requests.memory if that is more.")
        @JsonDeserialize(contentUsing = AnyAmount.class)
        Map<String, Quantity> limits,

        @JsonPropertyDescription("The scheduler reserves these resources. A node runs one shard (event loop) per CPU of"
                + " requests.cpu, rounded up, as far as its memory allows. Without a CPU request or limit, a"
                + " node requests 100m.")
        @JsonDeserialize(contentUsing = AnyAmount.class)
        Map<String, Quantity> requests) {

    public NodeResources {
        limits = limits == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(limits));
        requests = requests == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(requests));
    }

    /** Returns the first entry that is no amount. The definition accepts any value, since it cannot name fractions. */
    public Optional<String> problem() {
        return Stream.of(Map.entry("limits", limits), Map.entry("requests", requests))
                .flatMap(field -> field.getValue().entrySet().stream()
                        .filter(entry -> entry.getValue() == null
                                || !String.valueOf(entry.getValue()).matches(Rules.QUANTITY_PATTERN))
                        .map(entry -> field.getKey() + "." + entry.getKey() + " is " + entry.getValue()
                                + ", which is not a quantity such as 500m or 2Gi"))
                .findFirst()
                .or(this::tinyMemoryLimit);
    }

    /** No container starts with such a limit, and its pod does not say why. */
    private Optional<String> tinyMemoryLimit() {
        return Optional.ofNullable(limits.get("memory"))
                .filter(limit -> limit.compareTo(new Quantity("1Mi")) < 0
                        && limit.getNumericalAmount().signum() > 0)
                .map(limit -> "limits.memory is " + limit + ", which is "
                        + limit.getNumericalAmount().stripTrailingZeros().toPlainString()
                        + " bytes: mebibytes are written as in 700Mi");
    }

    /** Reads also what is no amount. Otherwise one such resource would keep the operator from reading all others. */
    static final class AnyAmount extends JsonDeserializer<Quantity> {
        @Override
        public Quantity deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            JsonNode value = parser.readValueAsTree();
            String text = value.isValueNode() ? value.asText() : value.toString();
            try {
                return new Quantity(text);
            } catch (IllegalArgumentException e) {
                Quantity unread = new Quantity();
                unread.setAmount(text);
                return unread;
            }
        }
    }
}
