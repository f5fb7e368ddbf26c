package dev.stator.operator.desired;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.NodePool;
import dev.stator.operator.api.NodeResources;
import dev.stator.operator.api.ObjectMetadata;
import dev.stator.operator.api.PodSecurity;
import dev.stator.operator.api.PodSettings;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.PodAntiAffinityBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.SecretVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTermBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the pods of a pool. They fit the {@code restricted} Pod Security level: no root, a read-only root file system,
 * no rights, and no token for the API server. They write only to their volume and to a small {@code /tmp}.
 */
@ForReleasesWithout(Addition.DEFAULT_REQUESTS)
final class NodePodTemplate {
    /** An account that no image has. It may write only to mounted volumes. */
    private static final long USER = 65532;

    /** Time for the last requests after the end is announced, the requests under way, and a last fsync. */
    private static final long GRACE_SECONDS = 60;

    /** Time for the replay of a long log after a crash. A node that answers has started. */
    private static final int START_SECONDS_MAX = 900;

    private final KeyValueStore store;
    private final NodePool pool;
    private final Names names;
    private final Optional<StatefulSet> live;
    private final Platform platform;

    /** @param live the pool's current StatefulSet */
    NodePodTemplate(KeyValueStore store, NodePool pool, Optional<StatefulSet> live, Platform platform) {
        this.store = store;
        this.pool = pool;
        this.names = Names.of(store);
        this.live = live;
        this.platform = platform;
    }

    /**
     * Returns the template without its own hash.
     *
     * @throws PodPatch.RefusedException if the pool's patch would break a node
     */
    PodTemplateSpec build(String clusterId, String image) {
        PodTemplateSpec own = unpatched(clusterId, image);
        return Optional.ofNullable(pool.template())
                .map(PodSettings::patch)
                .map(patch -> PodPatch.applied(own, patch))
                .orElse(own);
    }

    private PodTemplateSpec unpatched(String clusterId, String image) {
        Optional<PodSettings> extras = Optional.ofNullable(pool.template());
        ObjectMetadata metadata = StoreObjects.common(store)
                .with(extras.map(PodSettings::metadata).orElse(null));
        Map<String, String> labels = new TreeMap<>(metadata.labels());
        labels.putAll(names.poolLabels(pool.name()));
        labels.put(Names.CLUSTER_ID, clusterId);
        Map<String, String> annotations = new TreeMap<>(metadata.annotations());
        annotations.putAll(Restarts.of(store, live));
        return new PodTemplateSpecBuilder()
                .withNewMetadata()
                .withLabels(labels)
                .withAnnotations(annotations)
                .endMetadata()
                .withNewSpec()
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withTerminationGracePeriodSeconds(GRACE_SECONDS)
                .withSecurityContext(security(extras.map(PodSettings::securityContext)))
                .withPriorityClassName(
                        extras.map(PodSettings::priorityClassName).orElse(null))
                .withServiceAccountName(
                        extras.map(PodSettings::serviceAccountName).orElse(null))
                .withImagePullSecrets(extras.map(PodSettings::imagePullSecrets).orElse(List.of()))
                .withNodeSelector(extras.map(PodSettings::nodeSelector).orElse(Map.of()))
                .withTolerations(extras.map(PodSettings::tolerations).orElse(List.of()))
                .withAffinity(affinity(extras.map(PodSettings::affinity)))
                .withTopologySpreadConstraints(
                        extras.map(PodSettings::topologySpreadConstraints).orElse(List.of()))
                .withContainers(container(clusterId, image))
                .addToVolumes(PodParts.tmp(new Quantity("128Mi")))
                .addToVolumes(PodParts.secret(
                        "tls",
                        new SecretVolumeSourceBuilder()
                                .withSecretName(names.tls())
                                .build()))
                .addToVolumes(internode())
                .endSpec()
                .build();
    }

    /**
     * Returns the volume with the nodes' Secret, and a token of an audience that no server accepts. A node reads the
     * UID of its ServiceAccount there. Stores without links have it too, so that a first link restarts no pod.
     */
    private Volume internode() {
        return new VolumeBuilder()
                .withName("internode")
                .withNewProjected()
                .addNewSource()
                .withNewSecret()
                .withName(names.internode())
                .endSecret()
                .endSource()
                .addNewSource()
                .withNewServiceAccountToken()
                .withAudience("stator.dev/none")
                .withPath("account-token")
                .endServiceAccountToken()
                .endSource()
                .endProjected()
                .build();
    }

    private PodSecurityContext security(Optional<PodSecurity> given) {
        return restricted(given.orElse(PodSecurity.DEFAULT), isUserAssigned())
                .withFsGroupChangePolicy("OnRootMismatch")
                .build();
    }

    /** Begins a security context that fits the {@code restricted} level, for nodes and for the pods of Jobs. */
    static PodSecurityContextBuilder restricted(PodSecurity accounts, boolean isUserAssigned) {
        return new PodSecurityContextBuilder()
                .withRunAsNonRoot(true)
                .withRunAsUser(account(accounts.runAsUser(), isUserAssigned))
                .withRunAsGroup(account(accounts.runAsGroup(), isUserAssigned))
                .withFsGroup(account(accounts.fsGroup(), isUserAssigned))
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile();
    }

    private static @Nullable Long account(@Nullable Integer given, boolean isUserAssigned) {
        if (given != null) {
            return given.longValue();
        }
        return isUserAssigned ? null : USER;
    }

    /** Returns the user's affinity. Unless it has rules for pod anti-affinity, the operator's rules are added. */
    private Affinity affinity(Optional<Affinity> given) {
        return given.filter(own -> own.getPodAntiAffinity() != null)
                .orElseGet(() -> new AffinityBuilder(given.orElseGet(Affinity::new))
                        .withPodAntiAffinity(apart())
                        .build());
    }

    /**
     * Prefers different hosts, and then different zones, for all pods of the store. If there are too few, pods share
     * them.
     */
    private PodAntiAffinity apart() {
        return new PodAntiAffinityBuilder()
                .addToPreferredDuringSchedulingIgnoredDuringExecution(
                        apartBy("kubernetes.io/hostname", 100), apartBy("topology.kubernetes.io/zone", 50))
                .build();
    }

    private WeightedPodAffinityTerm apartBy(String topology, int weight) {
        return new WeightedPodAffinityTermBuilder()
                .withWeight(weight)
                .withNewPodAffinityTerm()
                .withTopologyKey(topology)
                .withNewLabelSelector()
                .withMatchLabels(names.selector())
                .endLabelSelector()
                .endPodAffinityTerm()
                .build();
    }

    private Container container(String clusterId, String image) {
        NodeMemory memory =
                NodeMemory.of(pool.resources(), store.getSpec().limits().maxValueBytes());
        String userOptions = Optional.ofNullable(pool.template())
                .map(PodSettings::patch)
                .map(patch -> PodPatch.nodeVariable(patch, NodeEnvironment.USER_JAVA_OPTIONS))
                .orElse("");
        return new ContainerBuilder()
                .withName(Names.NODE)
                .withImage(image)
                .withTerminationMessagePolicy("FallbackToLogsOnError") // status and events can show why the node ended
                .withEnv(NodeEnvironment.of(store, clusterId, memory, userOptions))
                .withPorts(port("https", Names.HTTPS), port("internode", Names.INTERNODE), port("admin", Names.ADMIN))
                .withResources(resources())
                .withStartupProbe(probe("/healthz", 1, START_SECONDS_MAX))
                .withLivenessProbe(probe("/healthz", 10, 6))
                .withReadinessProbe(probe("/readyz", 1, 3))
                .withSecurityContext(
                        PodParts.unprivileged().withRunAsNonRoot(true).build())
                .withVolumeMounts(
                        PodParts.writable(Names.VOLUME, NodeEnvironment.DATA),
                        PodParts.writable("tmp", "/tmp"),
                        PodParts.readOnly("tls", NodeEnvironment.TLS),
                        PodParts.readOnly("internode", NodeEnvironment.INTERNODE))
                .build();
    }

    private static ContainerPort port(String name, int number) {
        return new ContainerPortBuilder()
                .withName(name)
                .withContainerPort(number)
                .withProtocol("TCP")
                .build();
    }

    private ResourceRequirements resources() {
        NodeResources given =
                Optional.ofNullable(pool.resources()).orElseGet(() -> new NodeResources(Map.of(), Map.of()));
        Map<String, Quantity> requests = new TreeMap<>(given.requests());
        Map<String, Quantity> small = Map.of(
                "cpu",
                new Quantity("100m"),
                "memory", // the heap, which is less than half of the node's memory
                new Quantity(
                        NodeJavaOptions.heapMebibytes(store.getSpec().limits().maxValueBytes()) + "Mi"));
        if (isPlanned()) {
            small.forEach((name, amount) -> {
                if (!given.limits().containsKey(name)) { // otherwise Kubernetes requests the limit
                    requests.putIfAbsent(name, amount);
                }
            });
        }
        return new ResourceRequirementsBuilder()
                .withLimits(given.limits())
                .withRequests(requests)
                .build();
    }

    /** Returns a probe. All probes check only local facts, so a missing peer makes no node unready. */
    private static Probe probe(String path, int periodSeconds, int failures) {
        return new ProbeBuilder()
                .withNewHttpGet()
                .withPath(path)
                .withNewPort("admin")
                .withScheme("HTTP")
                .endHttpGet()
                .withPeriodSeconds(periodSeconds)
                .withTimeoutSeconds(5)
                .withSuccessThreshold(1)
                .withFailureThreshold(failures)
                .build();
    }

    /**
     * Returns whether Kubernetes chooses the user of the pods. Existing pods keep the operator's user, who owns their
     * files.
     */
    private boolean isUserAssigned() {
        return platform.assignsUsers()
                && live.map(set -> set.getSpec().getTemplate().getSpec().getSecurityContext())
                        .map(PodSecurityContext::getRunAsUser)
                        .isEmpty();
    }

    /**
     * Returns whether pods have requests by default, so that the scheduler counts them. Pods of older operators stay
     * without: their hosts may have no room for requests.
     */
    private boolean isPlanned() {
        return live.map(set -> PodParts.node(set.getSpec().getTemplate().getSpec()))
                .filter(node -> node.getResources() == null
                        || node.getResources().getRequests().isEmpty())
                .isEmpty();
    }
}
