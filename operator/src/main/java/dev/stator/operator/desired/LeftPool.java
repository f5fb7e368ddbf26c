package dev.stator.operator.desired;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.NodeResources;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The pods of a pool that the resource does not name. Its nodes hold data until they have left the ring, so they get
 * new images and common settings like all others. Settings of the pool itself stay as its StatefulSet has them.
 */
final class LeftPool {
    private LeftPool() {}

    /** Returns the template for the pool's pods, with its hash. It is the current template if there is no change. */
    static PodTemplateSpec template(KeyValueStore store, StatefulSet live, String clusterId, String image) {
        PodTemplateSpec now = live.getSpec().getTemplate();
        Container node = now.getSpec().getContainers().get(0);
        NodeResources resources = node.getResources() == null
                ? new NodeResources(Map.of(), Map.of())
                : new NodeResources(
                        node.getResources().getLimits(), node.getResources().getRequests());
        NodeMemory memory = NodeMemory.of(resources, store.getSpec().limits().maxValueBytes());
        List<EnvVar> environment = new ArrayList<>(NodeEnvironment.of(store, clusterId, memory));
        node.getEnv().stream()
                .filter(variable -> !NodeEnvironment.isOwn(variable.getName()))
                .forEach(environment::add);
        Map<String, String> annotations =
                new HashMap<>(Objects.requireNonNullElse(now.getMetadata().getAnnotations(), Map.of()));
        annotations.putAll(Restarts.of(store, Optional.of(live)));
        if (image.equals(node.getImage())
                && said(environment).equals(said(node.getEnv()))
                && annotations.equals(now.getMetadata().getAnnotations())) {
            return NodeEnvironment.withRebalance(now, store.getSpec().rebalance());
        }
        annotations.remove(Names.TEMPLATE);
        PodTemplateSpec next = new PodTemplateSpecBuilder(now)
                .editMetadata()
                .withAnnotations(new TreeMap<>(annotations))
                .endMetadata()
                .editSpec()
                .setToContainers(
                        0,
                        new ContainerBuilder(node)
                                .withImage(image)
                                .withEnv(environment)
                                .build())
                .endSpec()
                .build();
        next.getMetadata().getAnnotations().put(Names.TEMPLATE, Digest.of(next));
        return NodeEnvironment.withRebalance(next, store.getSpec().rebalance());
    }

    /** Returns the variables whose change restarts a node. The API server drops empty values. */
    private static Map<String, String> said(List<EnvVar> variables) {
        Map<String, String> said = new HashMap<>();
        variables.stream()
                .filter(variable -> !NodeEnvironment.isOfRebalance(variable))
                .forEach(variable -> said.put(variable.getName(), Objects.requireNonNullElse(variable.getValue(), "")));
        return said;
    }
}
