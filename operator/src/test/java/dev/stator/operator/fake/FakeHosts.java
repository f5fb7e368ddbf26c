package dev.stator.operator.fake;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Hosts that tests cordon, stop and delete, and a scheduler for them. A host has a name such as {@code a1}, whose
 * letter is its zone. Until a test calls {@link #use}, each pod runs on the host of its ordinal.
 */
public final class FakeHosts {
    /** The label of hosts to which a volume is bound. */
    public enum Volumes {
        LOCAL("kubernetes.io/hostname"),
        ZONAL("topology.kubernetes.io/zone");

        private final String label;

        Volumes(String label) {
            this.label = label;
        }
    }

    private final FakeApi api;
    private final KubernetesClient client;
    private Optional<Volumes> volumes = Optional.empty();

    FakeHosts(FakeApi api, KubernetesClient client) {
        this.api = api;
        this.client = client;
    }

    /** Replaces all hosts by these. */
    public void use(Volumes kind, String... names) {
        volumes = Optional.of(kind);
        names().forEach(this::delete);
        List.of(names).forEach(this::add);
    }

    boolean areUsed() {
        return volumes.isPresent();
    }

    public List<String> names() {
        return api.all(Node.class).stream().map(FakeHosts::name).toList();
    }

    public void add(String name) {
        client.resource(new NodeBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .addToLabels(Volumes.LOCAL.label, name)
                        .addToLabels(Volumes.ZONAL.label, name.substring(0, 1))
                        .endMetadata()
                        .withNewSpec()
                        .endSpec()
                        .build())
                .create();
    }

    public void delete(String name) {
        client.nodes().withName(name).delete();
    }

    public void cordon(String name, boolean isCordoned) {
        edit(name, host -> host.editSpec().withUnschedulable(isCordoned).endSpec());
    }

    public void taint(String name, String key) {
        edit(
                name,
                host -> host.editSpec().addNewTaint("NoExecute", key, null, "").endSpec());
    }

    public void power(String name, boolean isOn) {
        client.resource(new NodeBuilder(host(name).orElseThrow())
                        .withNewStatus()
                        .addNewCondition()
                        .withType("Ready")
                        .withStatus(isOn ? "True" : "Unknown")
                        .endCondition()
                        .endStatus()
                        .build())
                .updateStatus();
    }

    private void edit(String name, UnaryOperator<NodeBuilder> change) {
        client.resource(change.apply(new NodeBuilder(host(name).orElseThrow())).build())
                .update();
    }

    /** Returns the names of the pods on a host. */
    public List<String> podsOn(String host) {
        return api.all(Pod.class).stream()
                .filter(pod -> host.equals(pod.getSpec().getNodeName()))
                .map(pod -> pod.getMetadata().getName())
                .toList();
    }

    private Optional<Node> host(String name) {
        return api.all(Node.class).stream()
                .filter(host -> name(host).equals(name))
                .findFirst();
    }

    /** Returns whether the pod's host runs. */
    boolean runs(Pod pod) {
        return !areUsed()
                || host(pod.getSpec().getNodeName()).filter(FakeHosts::isOn).isPresent();
    }

    private static boolean isOn(Node host) {
        return host.getStatus() == null
                || host.getStatus().getConditions().stream()
                        .allMatch(ready -> ready.getStatus().equals("True"));
    }

    /** Removes the pods of hosts that are deleted or tainted, and schedules those without a host. */
    void work() {
        for (Pod pod : areUsed() ? api.all(Pod.class) : List.<Pod>of()) {
            if (pod.getSpec().getNodeName() == null) {
                schedule(pod);
            } else if (host(pod.getSpec().getNodeName())
                    .filter(host -> host.getSpec().getTaints().isEmpty())
                    .isEmpty()) {
                client.resource(pod).delete();
            }
        }
    }

    /** Prefers the host with the fewest pods, and then the zone with the fewest. */
    private void schedule(Pod pod) {
        PersistentVolumeClaim claim = api.all(PersistentVolumeClaim.class).stream()
                .filter(candidate -> candidate
                        .getMetadata()
                        .getName()
                        .equals("data-" + pod.getMetadata().getName()))
                .findFirst()
                .orElse(null);
        if (claim == null) {
            return;
        }
        Optional<NodeSelectorRequirement> affinity = api.all(PersistentVolume.class).stream()
                .filter(volume ->
                        volume.getMetadata().getName().equals(claim.getSpec().getVolumeName()))
                .map(volume -> volume.getSpec()
                        .getNodeAffinity()
                        .getRequired()
                        .getNodeSelectorTerms()
                        .get(0))
                .map(term -> term.getMatchExpressions().get(0))
                .findFirst();
        Optional<Node> chosen = api.all(Node.class).stream()
                .filter(host -> claim.getMetadata().getDeletionTimestamp() == null)
                .filter(host -> isOn(host) && host.getSpec().getTaints().isEmpty())
                .filter(host -> !Boolean.TRUE.equals(host.getSpec().getUnschedulable()))
                .filter(host ->
                        affinity.stream().allMatch(rule -> rule.getValues().contains(label(host, rule.getKey()))))
                .min(Comparator.comparingInt((Node host) -> podsOn(name(host)).size())
                        .thenComparingInt(host -> names().stream()
                                .filter(other -> other.charAt(0) == name(host).charAt(0))
                                .mapToInt(other -> podsOn(other).size())
                                .sum()));
        chosen.ifPresent(host -> {
            if (affinity.isEmpty()) {
                provision(claim, host);
            }
            client.resource(new PodBuilder(pod)
                            .editSpec()
                            .withNodeName(name(host))
                            .endSpec()
                            .build())
                    .update();
        });
    }

    private void provision(PersistentVolumeClaim claim, Node host) {
        String key = volumes.orElseThrow().label;
        String name = "pv-" + claim.getMetadata().getUid();
        client.resource(new PersistentVolumeBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .withNewSpec()
                        .withNewCsi()
                        .withDriver("test")
                        .endCsi()
                        .withNewNodeAffinity()
                        .withNewRequired()
                        .addNewNodeSelectorTerm()
                        .addToMatchExpressions(new NodeSelectorRequirement(key, "In", List.of(label(host, key))))
                        .endNodeSelectorTerm()
                        .endRequired()
                        .endNodeAffinity()
                        .endSpec()
                        .build())
                .create();
        client.resource(new PersistentVolumeClaimBuilder(claim)
                        .editSpec()
                        .withVolumeName(name)
                        .endSpec()
                        .build())
                .update();
    }

    private static String label(Node host, String key) {
        return Objects.requireNonNull(host.getMetadata().getLabels().get(key));
    }

    private static String name(Node host) {
        return host.getMetadata().getName();
    }
}
