package dev.stator.operator.desired;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.NodeResources;
import dev.stator.operator.api.ObjectMetadata;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Builds the pods of a pool that the resource does not name. Its nodes hold data until they have left the ring, so they
 * get new images and common settings. Those of the pool stay as its StatefulSet has them. Only a hash shows whether the
 * common settings have changed, since webhooks may have changed the container.
 */
final class LeftPoolTemplate {
    private LeftPoolTemplate() {}

    /** Returns the template with its hash. */
    static PodTemplateSpec of(KeyValueStore store, StatefulSet live, String clusterId, String image) {
        PodTemplateSpec next = new PodTemplateSpecBuilder(live.getSpec().getTemplate()).build();
        Map<String, String> annotations = new TreeMap<>(next.getMetadata().getAnnotations());
        annotations.putAll(Restarts.of(store, Optional.of(live)));
        annotations.put(Names.COMMON, StoreObjects.commonSettings(store, clusterId, image));
        if (!annotations.equals(next.getMetadata().getAnnotations())) {
            Container node = PodParts.node(next.getSpec());
            node.setImage(image);
            node.setEnv(environment(store, clusterId, node));
            ObjectMetadata common = StoreObjects.common(store);
            common.labels().forEach(next.getMetadata().getLabels()::putIfAbsent);
            common.annotations().forEach(annotations::putIfAbsent);
            annotations.remove(Names.TEMPLATE);
            next.getMetadata().setAnnotations(annotations);
            annotations.put(Names.TEMPLATE, Digest.of(next));
        }
        return NodeEnvironment.withRebalance(next, store.getSpec().rebalance());
    }

    private static List<EnvVar> environment(KeyValueStore store, String clusterId, Container node) {
        NodeResources resources = node.getResources() == null
                ? null
                : new NodeResources(
                        node.getResources().getLimits(), node.getResources().getRequests());
        NodeMemory memory = NodeMemory.of(resources, store.getSpec().limits().maxValueBytes());
        String userOptions = node.getEnv().stream()
                .filter(variable -> variable.getName().equals(NodeEnvironment.USER_JAVA_OPTIONS))
                .flatMap(variable -> Stream.ofNullable(variable.getValue()))
                .findFirst()
                .orElse("");
        List<EnvVar> environment = new ArrayList<>(NodeEnvironment.of(store, clusterId, memory, userOptions));
        node.getEnv().stream()
                .filter(variable -> !NodeEnvironment.isOwn(variable.getName()))
                .forEach(environment::add);
        return environment;
    }
}
