package dev.stator.operator.desired;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.NetworkAccess;
import dev.stator.operator.api.NodePool;
import dev.stator.operator.link.LinkState;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Limits connections to the nodes of a store. Port 8443 is open to the clients that the resource names, port 7000 to
 * the nodes and the operator, and port 9090 to all pods, for kubelet and Prometheus. Nodes connect to DNS and to each
 * other, also in a namespace that forbids all connections by default.
 */
public final class NodeNetwork {
    private static final Map<String, String> OPERATOR =
            Map.of("app.kubernetes.io/component", "operator", "app.kubernetes.io/name", "stator");

    /** Rules apply to the port of the DNS server's pod, which is the second one on OpenShift. */
    private static final List<Integer> DNS = List.of(53, 5353);

    private NodeNetwork() {}

    /** Returns the NetworkPolicy of a store that asks for one. */
    static NetworkPolicy policy(KeyValueStore store, NetworkAccess access) {
        Names names = Names.of(store);
        NetworkPolicyPeer nodes = new NetworkPolicyPeerBuilder()
                .withPodSelector(selector(names.selector()))
                .build();
        NetworkPolicyPeer operator = new NetworkPolicyPeerBuilder()
                .withNewNamespaceSelector()
                .endNamespaceSelector()
                .withPodSelector(selector(new TreeMap<>(OPERATOR)))
                .build();
        List<NetworkPolicyIngressRule> ingress = new ArrayList<>();
        if (access.clients() == null || !access.clients().isEmpty()) { // a rule without peers lets everyone in
            ingress.add(rule(Names.HTTPS, Objects.requireNonNullElse(access.clients(), List.of())));
        }
        if (hasJobs(store)) {
            ingress.add(rule(Names.HTTPS, List.of(new NetworkPolicyPeer(null, null, selector(names.jobLabels())))));
        }
        ingress.add(rule(Names.INTERNODE, List.of(nodes, operator)));
        ingress.add(rule(Names.ADMIN, List.of()));
        return new NetworkPolicyBuilder(named(store, names.store()))
                .withNewSpec()
                .withPodSelector(selector(names.selector()))
                .withPolicyTypes("Ingress", "Egress")
                .withIngress(ingress)
                .withEgress(hasOtherContainers(store) ? List.of(new NetworkPolicyEgressRule()) : egress(nodes))
                .endSpec()
                .build();
    }

    /**
     * Returns the NetworkPolicy of the pods that back up and restore. They may connect to anything, since a policy
     * cannot name the hosts of an object store or of its login. Nothing may connect to them.
     */
    static Optional<NetworkPolicy> ofJobs(KeyValueStore store) {
        if (store.getSpec().networkPolicy() == null || !hasJobs(store)) {
            return Optional.empty();
        }
        return Optional.of(new NetworkPolicyBuilder(named(store, Names.of(store).jobPolicy()))
                .withNewSpec()
                .withPodSelector(selector(Names.of(store).jobLabels()))
                .withPolicyTypes("Ingress", "Egress")
                .withEgress(new NetworkPolicyEgressRule())
                .endSpec()
                .build());
    }

    private static boolean hasJobs(KeyValueStore store) {
        return store.getSpec().backup() != null || store.getSpec().restoreFrom() != null;
    }

    private static LabelSelector selector(Map<String, String> labels) {
        return new LabelSelectorBuilder().withMatchLabels(labels).build();
    }

    /**
     * Opens a policy for links, by ports alone: load balancers hide the addresses of other stores. Rules may apply
     * before or after a Service has changed the port, so nodes may connect to both.
     */
    public static NetworkPolicy withLinks(NetworkPolicy policy, LinkState links) {
        if (links.name().isEmpty()) {
            return policy;
        }
        Set<Integer> ports = new TreeSet<>(Set.of(Names.LINK));
        links.stores().stream()
                .flatMap(store -> Stream.of(store.contact().address().split(",", -1)))
                .forEach(address -> ports.add(Integer.valueOf(address.substring(address.lastIndexOf(':') + 1))));
        NetworkPolicyEgressRuleBuilder egress = new NetworkPolicyEgressRuleBuilder();
        ports.forEach(port -> egress.addToPorts(port(port, "TCP")));
        return new NetworkPolicyBuilder(policy)
                .editSpec()
                .addToIngress(rule(Names.LINK, List.of()))
                .addToEgress(egress.build())
                .endSpec()
                .build();
    }

    /** A container that the user adds to the pods may connect to anything, since only the user knows what it needs. */
    private static boolean hasOtherContainers(KeyValueStore store) {
        return store.getSpec().nodePools().stream()
                .map(NodePool::template)
                .anyMatch(settings ->
                        settings != null && settings.patch() != null && PodPatch.addsContainer(settings.patch()));
    }

    private static List<NetworkPolicyEgressRule> egress(NetworkPolicyPeer nodes) {
        NetworkPolicyEgressRuleBuilder dns = new NetworkPolicyEgressRuleBuilder();
        for (int port : DNS) {
            dns.addToPorts(port(port, "UDP"));
            dns.addToPorts(port(port, "TCP"));
        }
        return List.of(dns.build(), new NetworkPolicyEgressRule(List.of(port(Names.INTERNODE, "TCP")), List.of(nodes)));
    }

    /** Returns the NetworkPolicies that the store should not have, with only their names, to look for them. */
    public static List<NetworkPolicy> unwanted(KeyValueStore store) {
        Names names = Names.of(store);
        if (store.getSpec().networkPolicy() == null) {
            return List.of(named(store, names.store()), named(store, names.jobPolicy()));
        }
        return hasJobs(store) ? List.of() : List.of(named(store, names.jobPolicy()));
    }

    private static NetworkPolicy named(KeyValueStore store, String name) {
        return new NetworkPolicyBuilder()
                .withMetadata(StoreObjects.metadata(store, name, Names.of(store).labels()))
                .build();
    }

    private static NetworkPolicyIngressRule rule(int port, List<NetworkPolicyPeer> from) {
        return new NetworkPolicyIngressRule(from, List.of(port(port, "TCP")));
    }

    private static NetworkPolicyPort port(int number, String protocol) {
        return new NetworkPolicyPort(null, new IntOrString(number), protocol);
    }
}
