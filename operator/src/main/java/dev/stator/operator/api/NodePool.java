package dev.stator.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A group of equal nodes; on Kubernetes one StatefulSet {@code <store>-<pool>}. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record NodePool(
        @JsonPropertyDescription("name identifies the pool within the store. It is a lower-case letter followed by"
                + " lower-case letters and digits. The pool's nodes are named <store>-<pool>-<ordinal>.")
        @Required
        @Size(max = 20)
        @Pattern("^[a-z][a-z0-9]*$") // without '-', so that <store>-<pool>-<ordinal> is unambiguous
        String name,

        @JsonPropertyDescription("replicas is the number of nodes (pods) in the pool. When it grows, all new nodes join"
                + " together. When it shrinks, the nodes with the highest ordinals leave.")
        @Required
        @Min(0)
        @Max(10_000)
        int replicas,

        @JsonPropertyDescription("capacityWeight is the capacity of each node of the pool relative to other nodes, 1 to"
                + " 10000. A node of weight 200 holds twice the data of a node of weight 100. It may change at"
                + " any time.")
        @Min(1)
        @Max(10_000)
        @Default("100")
        int capacityWeight,

        @JsonPropertyDescription("A node override gives one node another weight than its pool has.") @Size(max = 1000)
        List<NodeOverride> nodeOverrides,

        @JsonPropertyDescription("resources sets the CPU and memory of each node.") @Nullable
        NodeResources resources,

        @JsonPropertyDescription("storage configures the persistent volume of each node.")
        @Default("{\"size\": \"10Gi\"}")
        Storage storage,

        @JsonPropertyDescription("template sets the scheduling, the metadata and other settings of the pool's pods.")
        @ValidationRule(value = Rules.NODE_KEPT, message = Rules.NODE_KEPT_MESSAGE, fieldPath = ".patch")
        @Nullable
        PodSettings template) {

    public NodePool {
        nodeOverrides = nodeOverrides == null ? List.of() : List.copyOf(nodeOverrides);
    }

    /** Returns the weight of one node: its override, or else the pool's weight. */
    public int capacityWeightOf(int ordinal) {
        return nodeOverrides.stream()
                .filter(override -> override.ordinal() == ordinal)
                .findFirst()
                .map(NodeOverride::capacityWeight)
                .orElse(capacityWeight);
    }
}
