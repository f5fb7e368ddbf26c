package dev.stator.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Settings that a pool adds to its pods, as in Kubernetes. A local cluster has no pods and ignores them. */
@ValidationRule(value = Rules.NODE_KEPT, message = Rules.NODE_KEPT_MESSAGE, fieldPath = ".patch")
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record NodeTemplate(
        @JsonPropertyDescription("Labels and annotations for the pods.") @Nullable
        Metadata metadata,

        @JsonPropertyDescription("Labels that a Kubernetes node must have to run pods of this pool.")
        Map<String, String> nodeSelector,

        @JsonPropertyDescription("Taints that the pods tolerate.")
        List<Toleration> tolerations,

        @JsonPropertyDescription(
                "Affinity of the pods. Without a podAntiAffinity they spread over hosts and zones where possible.")
        @Nullable
        Affinity affinity,

        @JsonPropertyDescription("How the pods spread over the topology of the Kubernetes cluster.")
        List<TopologySpreadConstraint> topologySpreadConstraints,

        @JsonPropertyDescription("Secrets with which the nodes' image is pulled.")
        List<LocalObjectReference> imagePullSecrets,

        @JsonPropertyDescription("Priority class of the pods.") @Size(min = 1, max = 253) @Nullable
        String priorityClassName,

        @JsonPropertyDescription("Service account of the pods. They get no token for the API server. Default:"
                + " the namespace's default account.")
        @Size(min = 1, max = 253)
        @Nullable
        String serviceAccountName,

        @JsonPropertyDescription("Accounts that the processes and volumes of the pods belong to.") @Nullable
        PodSecurity securityContext,

        @JsonPropertyDescription(
                "A strategic merge patch of the pods' template, for all else: variables, volumes, further containers. "
                        + "The node's own container is called node.")
        @Nullable
        JsonNode patch) {

    public NodeTemplate {
        nodeSelector = nodeSelector == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(nodeSelector));
        tolerations = tolerations == null ? List.of() : List.copyOf(tolerations);
        topologySpreadConstraints =
                topologySpreadConstraints == null ? List.of() : List.copyOf(topologySpreadConstraints);
        imagePullSecrets = imagePullSecrets == null ? List.of() : List.copyOf(imagePullSecrets);
    }

    /** Labels and annotations that the pods get besides the operator's own. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Metadata(
            @JsonPropertyDescription("Labels for the pods. Those of the operator win.")
            Map<String, String> labels,

            @JsonPropertyDescription("Annotations for the pods.")
            Map<String, String> annotations) {

        public Metadata {
            labels = labels == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(labels));
            annotations = annotations == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(annotations));
        }
    }
}
