package dev.stator.operator.desired;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreSpec;
import dev.stator.operator.api.Rebalance;
import dev.stator.ring.change.RebalanceSettings;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the environment of a node's container: one variable per key of the node's configuration. */
@ForReleasesWithout({Addition.LISTS_AND_MOVES, Addition.LATER_SETTINGS, Addition.LINKS, Addition.RELOADED_SETTINGS})
final class NodeEnvironment {
    static final String DATA = "/data";
    static final String TLS = "/etc/stator/tls";
    static final String INTERNODE = "/etc/stator/internode";

    /** A stopped node serves for this time first, since load balancers notice the end of a pod late. */
    static final int LINGER_MILLIS = 5_000;

    /** The hint limit of nodes whose environment sets none. */
    private static final long HINT_BYTES_DEFAULT = 2L << 30;

    /** The variable with the user's options of the JVM. Java reads it first, so {@link #JAVA_OPTIONS} overrides it. */
    static final String USER_JAVA_OPTIONS = "JAVA_TOOL_OPTIONS";

    private static final String JAVA_OPTIONS = "JDK_JAVA_OPTIONS";
    private static final String SHARDS = "STATOR_SHARDS";

    /**
     * Lets the JVM count the requested processors, where it would count all of the host's. The threads of the
     * collector, the compiler and RocksDB follow that count, in nodes of every release. Kubelet fills in the variable,
     * and the JVM ignores the 0 of a pod without a request.
     */
    private static final String PROCESSORS = "-XX:ActiveProcessorCount=$(" + SHARDS + ")";

    /** Not a variable of the node, since older nodes refuse to start with one that they do not know. */
    private static final String NAMESPACE = "POD_NAMESPACE";

    private static final String TRANSFERS = "STATOR_MAX_CONCURRENT_TRANSFERS";
    private static final String TARGET_P99 = "STATOR_TARGET_P99MILLIS";

    /** The number of partitions that nodes copy at a time if their environment sets none. */
    private static final int TRANSFERS_DEFAULT = 2;

    private static final int TARGET_P99_DEFAULT = 50;

    private final List<EnvVar> variables = new ArrayList<>();

    private NodeEnvironment() {}

    /** @param userOptions the value of {@link #USER_JAVA_OPTIONS}; empty if the pod has none, or only refers to one */
    static List<EnvVar> of(KeyValueStore store, String clusterId, NodeMemory memory, String userOptions) {
        Names names = Names.of(store);
        KeyValueStoreSpec spec = store.getSpec();
        NodeEnvironment environment = new NodeEnvironment();
        environment.field("STATOR_NAME", "metadata.name");
        environment.field(NAMESPACE, "metadata.namespace");
        environment.add("STATOR_STORE", names.store());
        environment.add("STATOR_CLUSTER_ID", clusterId);
        environment.add( // so a pod that is copied to another namespace does not take itself for the original
                "STATOR_HOST",
                new Names(names.store(), "$(" + NAMESPACE + ")")
                        .endpoint("$(STATOR_NAME)")
                        .host());
        environment.add("STATOR_BIND", "0.0.0.0");
        environment.add("STATOR_DATA", DATA);
        environment.add("STATOR_FACTOR", spec.replication().factor());
        environment.add("STATOR_READ_QUORUM", spec.replication().readQuorum());
        environment.add("STATOR_WRITE_QUORUM", spec.replication().writeQuorum());
        environment.add("STATOR_QUORUM", spec.replication().quorum());
        environment.add("STATOR_PARTITIONS", spec.partitions());
        environment.add("STATOR_CONFLICT_RESOLUTION", spec.conflictResolution());
        environment.add("STATOR_DURABILITY", spec.durability());
        environment.add("STATOR_MAX_VALUE_BYTES", spec.limits().maxValueBytes());
        environment.add("STATOR_MAX_SIBLINGS", spec.limits().maxSiblings());
        if (spec.hintedHandoff().bytesMax() != HINT_BYTES_DEFAULT) { // older nodes do not know the variable
            environment.add("STATOR_HINT_BYTES_MAX", spec.hintedHandoff().bytesMax());
        }
        environment.add("STATOR_LINGER_MILLIS", LINGER_MILLIS);
        environment.shards();
        environment.add("STATOR_HTTP_CERTIFICATE", TLS + "/tls.crt");
        environment.add("STATOR_HTTP_KEY", TLS + "/tls.key");
        environment.add("STATOR_INTERNODE_CERTIFICATE", INTERNODE + "/tls.crt");
        environment.add("STATOR_INTERNODE_KEY", INTERNODE + "/tls.key");
        environment.add("STATOR_INTERNODE_CA", INTERNODE + "/ca.crt");
        environment.add(JAVA_OPTIONS, javaOptions(memory, NodeJavaOptions.split(userOptions)));
        return List.copyOf(environment.variables);
    }

    /** Returns whether only the operator may set a variable. */
    static boolean isOwn(String variable) {
        return variable.startsWith("STATOR_") || variable.equals(JAVA_OPTIONS) || variable.equals(NAMESPACE);
    }

    /** Returns whether a variable is one of {@link #withRebalance}. */
    static boolean isOfRebalance(EnvVar variable) {
        return variable.getName().equals(TRANSFERS) || variable.getName().equals(TARGET_P99);
    }

    /**
     * Adds the variables for {@code spec.rebalance} to a template that has its hash, so a change restarts no pod. Only
     * nodes of older releases need them, which read no {@link RebalanceSettings}. The nodes' defaults are left out,
     * since the first release refuses these variables.
     */
    static PodTemplateSpec withRebalance(PodTemplateSpec template, Rebalance rebalance) {
        NodeEnvironment environment = new NodeEnvironment();
        if (rebalance.maxConcurrentTransfers() != TRANSFERS_DEFAULT) {
            environment.add(TRANSFERS, rebalance.maxConcurrentTransfers());
        }
        if (rebalance.targetP99Millis() != TARGET_P99_DEFAULT) {
            environment.add(TARGET_P99, rebalance.targetP99Millis());
        }
        PodTemplateSpec next = new PodTemplateSpecBuilder(template).build();
        Container node = PodParts.node(next.getSpec());
        node.setEnv(Stream.concat(
                        node.getEnv().stream().filter(variable -> !isOfRebalance(variable)),
                        environment.variables.stream())
                .toList());
        return next;
    }

    /** Leaves out the settings of the collector and the processors that would override the user's. */
    private static String javaOptions(NodeMemory memory, List<String> userOptions) {
        Set<String> given =
                userOptions.stream().map(NodeEnvironment::optionName).collect(Collectors.toSet());
        Stream<String> defaults = Stream.concat(memory.collector().options(userOptions).stream(), Stream.of(PROCESSORS))
                .filter(option -> !given.contains(optionName(option)));
        return Stream.concat(Stream.of(memory.javaOptions()), defaults).collect(Collectors.joining(" "));
    }

    private static String optionName(String option) {
        return option.replaceFirst("^-XX:[+-]?", "").replaceFirst("=.*", "");
    }

    /**
     * Sets one shard per processor in the container's request, rounded up. Without a request it is 0, and the node
     * chooses.
     */
    private void shards() {
        variables.add(new EnvVarBuilder()
                .withName(SHARDS)
                .withNewValueFrom()
                .withNewResourceFieldRef()
                .withResource("requests.cpu")
                .withDivisor(new Quantity("1"))
                .endResourceFieldRef()
                .endValueFrom()
                .build());
    }

    private void field(String name, String path) {
        variables.add(PodParts.field(name, path));
    }

    private void add(String name, Object value) {
        variables.add(new EnvVar(name, String.valueOf(value), null));
    }
}
