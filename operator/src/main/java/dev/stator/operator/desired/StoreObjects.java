package dev.stator.operator.desired;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreSpec;
import dev.stator.operator.api.NodePool;
import dev.stator.operator.api.NodeResources;
import dev.stator.operator.api.ObjectMetadata;
import dev.stator.operator.api.Storage;
import dev.stator.operator.plan.FixedSettings;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Reason;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds a store's StatefulSets, Services and NetworkPolicies. */
@ForReleasesWithout(Addition.ASKED_SETTINGS)
public final class StoreObjects {
    /**
     * Names volumes whose data may be lost with the host. Otherwise the cluster autoscaler would never remove that
     * host.
     */
    static final String SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";

    /** Lets {@code kubectl logs} choose this container, and not one that a webhook has put first. */
    static final String DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container";

    private final KeyValueStore store;
    private final Names names;
    private final String clusterId;
    private final String image;
    private final Map<String, StatefulSet> live;
    private final Platform platform;

    /**
     * @param defaultImage the image of the nodes, if the resource names none
     * @param live the store's current StatefulSets by pool
     */
    public StoreObjects(
            KeyValueStore store,
            String clusterId,
            String defaultImage,
            Map<String, StatefulSet> live,
            Platform platform) {
        this.platform = platform;
        this.live = new TreeMap<>(live);
        this.store = store;
        this.names = Names.of(store);
        this.clusterId = clusterId;
        this.image = Optional.ofNullable(store.getSpec().image()).orElse(defaultImage);
    }

    /**
     * Returns all objects, in the order of their creation.
     *
     * @param sizes nodes by pool
     * @param clients the current Service for clients, if there is one
     */
    public List<HasMetadata> all(SortedMap<String, Integer> sizes, Optional<Service> clients) {
        List<HasMetadata> all = new ArrayList<>();
        all.add(nodesService());
        all.add(ClientAccess.service(store, clients));
        Optional.ofNullable(store.getSpec().networkPolicy())
                .ifPresent(access -> all.add(NodeNetwork.policy(store, access)));
        NodeNetwork.ofJobs(store).ifPresent(all::add);
        for (NodePool pool : store.getSpec().nodePools()) {
            all.add(statefulSet(pool, sizes.getOrDefault(pool.name(), pool.replicas())));
        }
        leftPools()
                .forEach((pool, set) -> all.add(new StatefulSetBuilder()
                        .withMetadata(metadata(names.statefulSet(pool), names.poolLabels(pool)))
                        .withSpec(set.getSpec())
                        .editSpec()
                        .withReplicas(sizes.getOrDefault(pool, set.getSpec().getReplicas()))
                        .withTemplate(LeftPoolTemplate.of(store, set, clusterId, image))
                        .endSpec()
                        .build()));
        return all;
    }

    /** Returns why a pool's pods cannot have the settings of the resource. */
    public Optional<Hold> refusal() {
        for (NodePool pool : store.getSpec().nodePools()) {
            Optional<String> problem = Optional.ofNullable(pool.resources()).flatMap(NodeResources::problem);
            if (problem.isPresent()) {
                return Optional.of(
                        Hold.stuck(Reason.ResourcesRefused, "resources of pool " + pool.name() + ": " + problem.get()));
            }
            try {
                template(pool);
            } catch (PodPatch.RefusedException e) {
                return Optional.of(Hold.stuck(
                        Reason.PatchRefused,
                        "template.patch of pool " + pool.name() + " is refused: " + e.getMessage()));
            }
        }
        return Optional.empty();
    }

    /** Returns hashes of the pods' templates by pool. A pod with another hash is outdated. */
    public Map<String, String> templates() {
        Map<String, String> hashes = new TreeMap<>();
        for (NodePool pool : store.getSpec().nodePools()) {
            hashes.put(pool.name(), Digest.of(template(pool)));
        }
        leftPools()
                .forEach((pool, set) -> hashes.put(
                        pool,
                        Objects.requireNonNull(LeftPoolTemplate.of(store, set, clusterId, image)
                                .getMetadata()
                                .getAnnotations()
                                .get(Names.TEMPLATE))));
        return hashes;
    }

    /**
     * Returns whether the resource asks for another pod in place of this one. Otherwise only another version of the
     * operator does.
     */
    public boolean asksForAnother(Pod pod) {
        String name = pod.getMetadata().getLabels().get(Names.POOL);
        @Nullable Map<String, String> annotations = pod.getMetadata().getAnnotations();
        if (annotations == null || !annotations.containsKey(Names.ASKED)) { // an older operator has created the pod
            return store.getSpec().image() != null
                    || image.equals(PodParts.node(pod.getSpec()).getImage());
        }
        return store.getSpec().nodePools().stream()
                .anyMatch(pool -> pool.name().equals(name) && !asked(pool).equals(annotations.get(Names.ASKED)));
    }

    private String asked(NodePool pool) {
        KeyValueStoreSpec spec = store.getSpec();
        List<@Nullable Object> settings = new ArrayList<>(Arrays.<@Nullable Object>asList(
                spec.image(), spec.limits(), spec.hintedHandoff(), pool.resources(), pool.template(), restarts(pool)));
        Optional.ofNullable(spec.commonMetadata()).ifPresent(settings::add); // older operators have not hashed it
        return Digest.of(settings);
    }

    private Map<String, String> restarts(NodePool pool) {
        return Restarts.of(store, Optional.ofNullable(live.get(pool.name())));
    }

    private PodTemplateSpec template(NodePool pool) {
        return new NodePodTemplate(store, pool, Optional.ofNullable(live.get(pool.name())), platform)
                .build(clusterId, image);
    }

    /** Returns the StatefulSets of pools that the resource does not name. */
    private SortedMap<String, StatefulSet> leftPools() {
        SortedMap<String, StatefulSet> left = new TreeMap<>(live);
        store.getSpec().nodePools().forEach(pool -> left.remove(pool.name()));
        return left;
    }

    StatefulSet statefulSet(NodePool pool, int replicas) {
        PodTemplateSpec template = template(pool);
        String hash = Digest.of(template);
        Map<String, String> annotations = template.getMetadata().getAnnotations();
        annotations.put(Names.TEMPLATE, hash);
        annotations.put(Names.ASKED, asked(pool)); // from here on, nothing is in the hash
        annotations.put(Names.COMMON, commonSettings(store, clusterId, image));
        annotations.putIfAbsent(DEFAULT_CONTAINER, Names.NODE);
        annotations.putIfAbsent(SAFE_TO_EVICT, "tmp");
        template.getMetadata().getLabels().put(Names.IN_SERVICE, "true");
        return new StatefulSetBuilder()
                .withMetadata(metadata(names.statefulSet(pool.name()), names.poolLabels(pool.name())))
                .withNewSpec()
                .withReplicas(replicas)
                .withServiceName(names.nodesService())
                .withPodManagementPolicy("Parallel")
                .withNewUpdateStrategy()
                .withType("OnDelete") // the operator decides when a pod restarts
                .endUpdateStrategy()
                .withNewPersistentVolumeClaimRetentionPolicy()
                .withWhenDeleted("Retain") // the operator deletes volumes if the resource says so at its end
                .withWhenScaled("Retain")
                .endPersistentVolumeClaimRetentionPolicy()
                .withRevisionHistoryLimit(3)
                .withNewSelector()
                .withMatchLabels(names.poolSelector(pool.name()))
                .endSelector()
                .withTemplate(
                        NodeEnvironment.withRebalance(template, store.getSpec().rebalance()))
                .withVolumeClaimTemplates(volume(pool))
                .endSpec()
                .build();
    }

    private PersistentVolumeClaim volume(NodePool pool) {
        ObjectMetadata ofUser = ofVolumes(store, pool);
        Map<String, String> labels = new TreeMap<>(ofUser.labels());
        labels.putAll(names.poolLabels(pool.name()));
        labels.put(Names.CLUSTER_ID, clusterId);
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName(Names.VOLUME)
                .withLabels(labels)
                .addToAnnotations(ofUser.annotations())
                .addToAnnotations(Names.SETTINGS, FixedSettings.of(store.getSpec()))
                .addToAnnotations(
                        Names.ASKED_SIZE,
                        String.valueOf(Storage.bytesOf(pool.storage().size())))
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withStorageClassName(pool.storage().storageClassName())
                .withNewResources()
                .addToRequests("storage", new Quantity(pool.storage().size()))
                .endResources()
                .endSpec()
                .build();
    }

    /** Returns the user's labels and annotations of a pool's claims, with their hash if there are any. */
    public static ObjectMetadata ofVolumes(KeyValueStore store, NodePool pool) {
        ObjectMetadata given = common(store).with(pool.storage().metadata());
        Map<String, String> labels = new TreeMap<>(given.labels());
        labels.keySet().removeAll(Names.OWN_LABELS);
        return given.equals(ObjectMetadata.NONE)
                ? given
                : new ObjectMetadata(labels, given.annotations())
                        .with(new ObjectMetadata(Map.of(), Map.of(Names.ASKED, Digest.of(given))));
    }

    static ObjectMetadata common(KeyValueStore store) {
        return ObjectMetadata.NONE.with(store.getSpec().commonMetadata());
    }

    /**
     * Builds the Service that gives each pod its stable name, even before the pod is ready: nodes must find each other
     * first.
     */
    Service nodesService() {
        return new ServiceBuilder()
                .withMetadata(metadata(names.nodesService(), names.labels()))
                .withNewSpec()
                .withType("ClusterIP")
                .withClusterIP("None")
                .withPublishNotReadyAddresses(true)
                .withSelector(names.labels()) // some policies refuse two Services with equal selectors
                .withPorts(port("https", Names.HTTPS), port("internode", Names.INTERNODE), port("admin", Names.ADMIN))
                .endSpec()
                .build();
    }

    static ServicePort port(String name, int number) {
        return new ServicePortBuilder()
                .withName(name)
                .withPort(number)
                .withTargetPort(new IntOrString(name))
                .withProtocol("TCP")
                .build();
    }

    private ObjectMeta metadata(String name, Map<String, String> labels) {
        return metadata(store, name, labels);
    }

    /** Returns names, labels, and the resource as controller. Kubernetes deletes the objects with the resource. */
    static ObjectMeta metadata(KeyValueStore store, String name, Map<String, String> labels) {
        return new ObjectMetaBuilder()
                .withName(name)
                .withNamespace(store.getMetadata().getNamespace())
                .addToLabels(common(store).labels())
                .addToLabels(labels)
                .addToAnnotations(common(store).annotations())
                .withOwnerReferences(controller(store))
                .build();
    }

    /** Returns the cluster whose data the volumes of the StatefulSets hold. */
    public static Optional<String> clusterId(Collection<StatefulSet> statefulSets) {
        return statefulSets.stream()
                .flatMap(set -> set.getSpec().getVolumeClaimTemplates().stream())
                .map(claim -> claim.getMetadata().getLabels())
                .filter(labels -> labels != null && labels.containsKey(Names.CLUSTER_ID))
                .map(labels -> labels.get(Names.CLUSTER_ID))
                .findFirst();
    }

    /** Returns the resource as the controller of its objects. */
    public static OwnerReference controller(KeyValueStore store) {
        return new OwnerReferenceBuilder()
                .withApiVersion(HasMetadata.getApiVersion(KeyValueStore.class))
                .withKind(HasMetadata.getKind(KeyValueStore.class))
                .withName(store.getMetadata().getName())
                .withUid(store.getMetadata().getUid())
                .withController(true)
                .withBlockOwnerDeletion(true)
                .build();
    }

    /** Returns a hash of the settings that all pools have in common. */
    static String commonSettings(KeyValueStore store, String clusterId, String image) {
        NodeMemory usual = NodeMemory.of(null, store.getSpec().limits().maxValueBytes());
        return Digest.of(List.of(image, NodeEnvironment.of(store, clusterId, usual, ""), common(store)));
    }
}
