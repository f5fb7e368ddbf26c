package dev.stator.operator.dependent;

import dev.stator.operator.api.NodePool;
import dev.stator.operator.api.PodSettings;
import dev.stator.operator.plan.model.VolumeHost;
import dev.stator.operator.plan.model.VolumeHost.State;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeSpec;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.VolumeNodeAffinity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the Nodes of Kubernetes, which are called hosts here, and the hosts that volumes are bound to. Blocks. */
@ForReleasesWithout(Addition.LATER_RIGHTS)
public final class HostApi {
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String HOST = "kubernetes.io/hostname";
    private static final String NAME = "metadata.name";

    /** The keys by which local volumes name their host: those of Kubernetes, TopoLVM, OpenEBS and Azure. */
    private static final Set<String> OF_ONE_HOST = Set.of(
            HOST,
            NAME,
            "topology.topolvm.io/node",
            "topology.topolvm.cybozu.com/node",
            "topology.localdisk.csi.acstor.io/node",
            "openebs.io/nodename",
            "openebs.io/nodeid");

    /** The taints by which autoscalers cordon a host. */
    private static final Set<String> BEING_REMOVED = Set.of("ToBeDeletedByClusterAutoscaler", "karpenter.sh/disrupted");

    private static final long HOSTS_READ_MAX = 50;

    private final KubernetesClient client;

    HostApi(KubernetesClient client) {
        this.client = client;
    }

    /** Returns the host of this name; empty if there is none. */
    public Optional<Node> host(String name) {
        return Optional.ofNullable(client.nodes().withName(name).get());
    }

    /** Returns the failure domain of a host: its zone, or else its own name. Empty if there is no such host. */
    public Optional<String> zone(String host) {
        return host(host)
                .map(node -> label(node, ZONE).or(() -> label(node, HOST)).orElse(host));
    }

    private static Optional<String> label(Node host, String key) {
        return StoreApi.entry(host.getMetadata().getLabels(), key);
    }

    public static State state(Optional<Node> found) {
        if (found.isEmpty()) {
            return State.DELETED;
        }
        Node host = found.get();
        if (taints(host).anyMatch(taint -> taint.getKey().equals("node.kubernetes.io/out-of-service"))) {
            return State.OUT_OF_SERVICE;
        } else if (Stream.ofNullable(host.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .anyMatch(condition -> condition.getType().equals("Ready")
                        && !condition.getStatus().equals("True"))) {
            return State.NOT_READY;
        }
        return isCordoned(host) ? State.CORDONED : State.READY;
    }

    public static boolean isCordoned(Node host) {
        return host.getSpec() != null && Boolean.TRUE.equals(host.getSpec().getUnschedulable())
                || taints(host).anyMatch(taint -> BEING_REMOVED.contains(taint.getKey()));
    }

    private static Stream<Taint> taints(Node host) {
        return Stream.ofNullable(host.getSpec()).flatMap(spec -> spec.getTaints().stream());
    }

    /** Returns the host that a PersistentVolume is bound to; empty if the cluster has hosts to choose from. */
    public Optional<VolumeHost> ofVolume(String name) {
        return ifAllowed(() -> Optional.ofNullable(
                        client.persistentVolumes().withName(name).get())
                .map(PersistentVolume::getSpec)
                .flatMap(this::ofVolume));
    }

    private Optional<VolumeHost> ofVolume(PersistentVolumeSpec volume) {
        List<NodeSelectorTerm> terms = Optional.ofNullable(volume.getNodeAffinity())
                .map(VolumeNodeAffinity::getRequired)
                .map(NodeSelector::getNodeSelectorTerms)
                .orElse(List.of());
        if (terms.size() != 1) {
            return Optional.empty();
        }
        List<NodeSelectorRequirement> rules = new ArrayList<>(terms.get(0).getMatchFields());
        rules.addAll(terms.get(0).getMatchExpressions());
        boolean mayBeLocal = volume.getLocal() != null || volume.getHostPath() != null || volume.getCsi() != null;
        for (NodeSelectorRequirement rule : rules) {
            boolean namesOne =
                    rule.getOperator().equals("In") && rule.getValues().size() == 1;
            if (mayBeLocal && namesOne && OF_ONE_HOST.contains(rule.getKey())) {
                String value = rule.getValues().get(0);
                Optional<Node> host = (rule.getKey().equals(NAME)
                                ? Stream.<Node>empty()
                                : matching(Map.of(), List.of(rule)))
                        .findFirst()
                        .or(() -> host(value)); // a driver's label may be missing for a while
                return Optional.of(new VolumeHost(
                        host.map(node -> node.getMetadata().getName()).orElse(value), state(host)));
            }
        }
        String affinity = rules.stream()
                .map(rule -> rule.getKey() + " " + rule.getOperator() + " " + rule.getValues())
                .collect(Collectors.joining(", "));
        return matching(Map.of(), terms.get(0).getMatchExpressions()).findAny().isPresent()
                ? Optional.empty()
                : Optional.of(new VolumeHost(affinity, State.NO_MATCH));
    }

    /** Returns a zone beside these with a host that the pool's selector, node affinity and tolerations admit. */
    public Optional<String> zoneBeside(Set<String> used, NodePool pool) {
        Optional<PodSettings> settings = Optional.ofNullable(pool.template());
        List<Toleration> tolerations = settings.map(PodSettings::tolerations).orElse(List.of());
        List<NodeSelectorRequirement> elsewhere = List.of(
                new NodeSelectorRequirement(ZONE, "Exists", List.of()),
                new NodeSelectorRequirement(ZONE, "NotIn", List.copyOf(used)));
        return ifAllowed(() -> settings
                .map(PodSettings::affinity)
                .map(Affinity::getNodeAffinity)
                .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
                .map(NodeSelector::getNodeSelectorTerms)
                .orElse(List.of(new NodeSelectorTerm()))
                .stream()
                .flatMap(term -> matching(
                        settings.map(PodSettings::nodeSelector).orElse(Map.of()),
                        Stream.concat(elsewhere.stream(), term.getMatchExpressions().stream())
                                .toList()))
                .filter(host -> state(Optional.of(host)) == State.READY)
                .filter(host -> taints(host).allMatch(taint -> isTolerated(taint, tolerations)))
                .flatMap(host -> label(host, ZONE).stream())
                .min(String::compareTo));
    }

    private static boolean isTolerated(Taint taint, List<Toleration> tolerations) {
        return taint.getEffect().equals("PreferNoSchedule")
                || tolerations.stream()
                        .anyMatch(toleration -> isAnyOr(toleration.getKey(), taint.getKey())
                                && isAnyOr(toleration.getEffect(), taint.getEffect())
                                && ("Exists".equals(toleration.getOperator())
                                        || Objects.equals(toleration.getValue(), taint.getValue())));
    }

    private static boolean isAnyOr(@Nullable String tolerated, String actual) {
        return tolerated == null || tolerated.isEmpty() || tolerated.equals(actual);
    }

    /** Returns some of the hosts with these labels. fabric8's own selector would keep only one rule for each key. */
    private Stream<Node> matching(Map<String, String> labels, List<NodeSelectorRequirement> rules) {
        String selector = Stream.concat(
                        labels.entrySet().stream().map(label -> label.getKey() + "=" + label.getValue()),
                        rules.stream().flatMap(HostApi::selector))
                .collect(Collectors.joining(","));
        return client
                .nodes()
                .withLabelSelector(selector)
                .list(new ListOptionsBuilder().withLimit(HOSTS_READ_MAX).build())
                .getItems()
                .stream();
    }

    /** Rules that compare numbers exclude no host. */
    private static Stream<String> selector(NodeSelectorRequirement rule) {
        String values = " (" + String.join(",", rule.getValues()) + ")";
        return switch (rule.getOperator()) {
            case "In" -> Stream.of(rule.getKey() + " in" + values);
            case "NotIn" -> Stream.of(rule.getKey() + " notin" + values);
            case "Exists" -> Stream.of(rule.getKey());
            case "DoesNotExist" -> Stream.of("!" + rule.getKey());
            default -> Stream.empty();
        };
    }

    /** The role of an older operator may read neither volumes nor lists of hosts. */
    private static <T> Optional<T> ifAllowed(Supplier<Optional<T>> read) {
        try {
            return read.get();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
