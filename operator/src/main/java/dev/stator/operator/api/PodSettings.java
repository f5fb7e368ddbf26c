package dev.stator.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Settings of the pods of a pool or a Job, as in Kubernetes. A local cluster has no pods and ignores them. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PodSettings(
        @JsonPropertyDescription("metadata adds labels and annotations to the pods.") @Nullable
        ObjectMetadata metadata,

        @JsonPropertyDescription("The pods run only on Kubernetes nodes with these labels.")
        Map<String, String> nodeSelector,

        @JsonPropertyDescription("The pods tolerate these taints.")
        List<Toleration> tolerations,

        @JsonPropertyDescription(
                "affinity sets the scheduling constraints of the pods. Without a podAntiAffinity, nodes"
                        + " spread over hosts and zones where possible.")
        @Nullable
        Affinity affinity,

        @JsonPropertyDescription("These constraints spread the pods over the topology of the Kubernetes cluster.")
        List<TopologySpreadConstraint> topologySpreadConstraints,

        @JsonPropertyDescription("The images of the pods are pulled with these Secrets.")
        List<LocalObjectReference> imagePullSecrets,

        @JsonPropertyDescription("The pods have this PriorityClass.") @Size(min = 1, max = 253) @Nullable
        String priorityClassName,

        @JsonPropertyDescription(
                "The pods run as this ServiceAccount, but get no token for the API server. The default is"
                        + " the namespace's default account.")
        @Size(min = 1, max = 253)
        @Nullable
        String serviceAccountName,

        @JsonPropertyDescription("securityContext sets the user and groups of the pods' processes and volumes.")
        @Nullable
        PodSecurity securityContext,

        @JsonPropertyDescription(
                "patch is a strategic merge patch of the pod template's spec, for all other settings, such"
                        + " as environment variables, volumes and sidecars. The container of a node is named node, and"
                        + " that of a backup or restore stator.")
        @Nullable
        JsonNode patch) {

    /** The settings of pods without a template. */
    public static final PodSettings NONE =
            new PodSettings(null, Map.of(), List.of(), null, List.of(), List.of(), null, null, null, null);

    public PodSettings {
        nodeSelector = nodeSelector == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(nodeSelector));
        tolerations = tolerations == null ? List.of() : List.copyOf(tolerations);
        topologySpreadConstraints =
                topologySpreadConstraints == null ? List.of() : List.copyOf(topologySpreadConstraints);
        imagePullSecrets = imagePullSecrets == null ? List.of() : List.copyOf(imagePullSecrets);
    }
}
