package dev.stator.operator.desired;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.operator.api.NodePool;
import dev.stator.operator.api.NodeResources;
import dev.stator.operator.api.ObjectMetadata;
import dev.stator.operator.api.PodSecurity;
import dev.stator.operator.api.PodSettings;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The settings that the pods of Jobs take from the pools, so that quotas and policies that admit the nodes admit them
 * too. Where pools differ, the first one with a setting decides. Only a placement must be that of all pools, since a
 * Job must not depend on the hosts of one zone.
 */
record PoolDefaults(List<NodePool> pools) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** These annotations name a container or a port that only nodes have. */
    private static final List<String> OF_NODES = List.of("container.apparmor.security.", "prometheus.io/");

    /** The fields of a patch that suit any pod. Containers, volumes and the host's network do not. */
    private static final List<String> OF_ANY_POD = List.of(
            "dnsConfig",
            "dnsPolicy",
            "hostAliases",
            "hostUsers",
            "runtimeClassName",
            "schedulerName",
            "securityContext");

    private static final Quantity CPU_REQUEST = new Quantity("100m");
    private static final Quantity CPU_LIMIT = new Quantity("1");
    private static final Quantity MEMORY = new Quantity("512Mi");
    private static final String DISK = "ephemeral-storage";

    /** Returns the labels without those by which nodes keep apart: a Job's pod must not count as a node there. */
    Map<String, String> labels() {
        Map<String, String> labels = new TreeMap<>(
                first(PodSettings::metadata).map(ObjectMetadata::labels).orElse(Map.of()));
        Stream<Object> terms = all(PodSettings::affinity)
                .map(Affinity::getPodAntiAffinity)
                .filter(Objects::nonNull)
                .map(PodAntiAffinity::getRequiredDuringSchedulingIgnoredDuringExecution);
        JsonNode rules = JSON.valueToTree(Stream.concat(terms, all(PodSettings::topologySpreadConstraints))
                .toList());
        rules.findValues("matchLabels").forEach(match -> match.fieldNames().forEachRemaining(labels::remove));
        rules.findValuesAsText("key").forEach(labels::remove);
        return labels;
    }

    Map<String, String> annotations() {
        Map<String, String> annotations = new TreeMap<>(
                first(PodSettings::metadata).map(ObjectMetadata::annotations).orElse(Map.of()));
        annotations.keySet().removeIf(name -> OF_NODES.stream().anyMatch(name::startsWith));
        return annotations;
    }

    Map<String, String> nodeSelector() {
        Map<String, String> common = new TreeMap<>(settings(pools.get(0)).nodeSelector());
        pools.forEach(pool ->
                common.entrySet().retainAll(settings(pool).nodeSelector().entrySet()));
        return common;
    }

    Optional<Affinity> nodeAffinity() {
        var all = pools.stream()
                .map(pool -> Optional.ofNullable(settings(pool).affinity()).map(Affinity::getNodeAffinity))
                .distinct()
                .toList();
        return all.get(0).filter(hosts -> all.size() == 1).map(hosts -> new Affinity(hosts, null, null));
    }

    Stream<Toleration> tolerations() {
        return all(PodSettings::tolerations).flatMap(List::stream);
    }

    Optional<String> priorityClassName() {
        return first(PodSettings::priorityClassName);
    }

    Optional<PodSecurity> accounts() {
        return first(PodSettings::securityContext);
    }

    /** Returns the part of a pool's patch that suits the pods of Jobs. */
    ObjectNode patchOfSpec() {
        return first(PodSettings::patch)
                .map(patch -> patch.path("spec"))
                .filter(JsonNode::isObject)
                .map(spec -> spec.<ObjectNode>deepCopy().retain(OF_ANY_POD))
                .orElseGet(JSON::createObjectNode);
    }

    /** The pods limit CPU and disk only if a pool does, since a quota or a policy may then demand it. */
    ResourceRequirements resources() {
        ResourceRequirementsBuilder resources = new ResourceRequirementsBuilder()
                .addToRequests("cpu", CPU_REQUEST)
                .addToRequests("memory", MEMORY)
                .addToLimits("memory", MEMORY);
        limit("cpu")
                .ifPresent(most -> resources
                        .addToLimits("cpu", smaller(most, CPU_LIMIT))
                        .addToRequests("cpu", smaller(most, CPU_REQUEST)));
        limit(DISK).ifPresent(_ -> resources.addToLimits(DISK, JobTemplate.TMP).addToRequests(DISK, JobTemplate.TMP));
        return resources.build();
    }

    private Optional<Quantity> limit(String resource) {
        return pools.stream()
                .map(NodePool::resources)
                .filter(Objects::nonNull)
                .map(NodeResources::limits)
                .flatMap(limits -> Stream.ofNullable(limits.get(resource)))
                .max(Comparator.naturalOrder());
    }

    private static Quantity smaller(Quantity one, Quantity other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private <T> Optional<T> first(Function<PodSettings, T> field) {
        return all(field).findFirst();
    }

    private <T> Stream<T> all(Function<PodSettings, T> field) {
        return pools.stream().map(PoolDefaults::settings).map(field).filter(Objects::nonNull);
    }

    private static PodSettings settings(NodePool pool) {
        return Objects.requireNonNullElse(pool.template(), PodSettings.NONE);
    }
}
