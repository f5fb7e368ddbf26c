package dev.stator.operator.dependent;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.NodePool;
import dev.stator.operator.api.ObjectMetadata;
import dev.stator.operator.api.Storage;
import dev.stator.operator.desired.Names;
import dev.stator.operator.desired.StoreObjects;
import dev.stator.operator.plan.VolumeGrowth;
import dev.stator.operator.plan.model.Volume;
import dev.stator.operator.plan.ring.PoolSizes;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import dev.stator.ring.text.Times;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads and writes the volumes of one store's nodes. Blocks; every failure of the API is an exception. */
@ForReleasesWithout({Addition.KEPT_VOLUMES, Addition.LATER_RIGHTS, Addition.ASKED_SETTINGS})
public final class VolumeApi {
    private static final String FINALIZER = "stator.dev/volumes";
    private static final String ARGO_CD = "argocd.argoproj.io/sync-options";
    private static final String NEITHER = "Prune=false,Delete=false";
    private static final Set<String> GROWTH_ERRORS = Set.of("ControllerResizeError", "NodeResizeError");

    /** Annotation of a claim: when the operator asked for a larger size. */
    private static final String GROWING_SINCE = "stator.dev/growing-since";

    /** Annotation of a claim: when the operator first saw that the host of its disk is gone. */
    private static final String HOST_LOST_SINCE = "stator.dev/host-lost-since";

    private static final Duration GROWTH_MAX = Duration.ofMinutes(10);

    private final KubernetesClient client;
    private final KeyValueStore store;
    private final Names names;

    VolumeApi(KubernetesClient client, KeyValueStore store) {
        this.client = client;
        this.store = store;
        this.names = Names.of(store);
    }

    /**
     * Returns the claims with names of the store's nodes, also those of other owners, and those that removed pools have
     * left.
     */
    public List<PersistentVolumeClaim> claims() {
        Predicate<String> isOurs = Pattern.compile(
                        Pattern.quote(names.volume(names.store())) + "-[a-z][a-z0-9]*-[0-9]+")
                .asMatchPredicate();
        Set<String> pools =
                store.getSpec().nodePools().stream().map(NodePool::name).collect(Collectors.toSet());
        return client.persistentVolumeClaims().inNamespace(names.namespace()).list().getItems().stream()
                .filter(claim -> isOurs.test(claim.getMetadata().getName()))
                .filter(claim -> clusterId(claim).isPresent() || pools.contains(PoolSizes.poolOf(node(claim))))
                .toList();
    }

    /** @param statefulSets UIDs of the store's StatefulSets; a volume that belongs to another one is being deleted */
    public List<Volume> volumes(List<PersistentVolumeClaim> claims, Set<String> statefulSets, Instant now) {
        return claims.stream()
                .map(claim -> volume(claim, node(claim), isLeaving(claim, statefulSets), now))
                .toList();
    }

    private String node(PersistentVolumeClaim claim) {
        return claim.getMetadata().getName().substring(names.volume("").length());
    }

    private static Optional<String> clusterId(PersistentVolumeClaim claim) {
        return StoreApi.entry(claim.getMetadata().getLabels(), Names.CLUSTER_ID);
    }

    private boolean isLeaving(PersistentVolumeClaim claim, Set<String> statefulSets) {
        return claim.getMetadata().getDeletionTimestamp() != null
                || claim.getMetadata().getOwnerReferences().stream()
                        .filter(owner -> Set.of("StatefulSet", store.getKind()).contains(owner.getKind()))
                        .anyMatch(owner -> !isLiving(owner, statefulSets));
    }

    private boolean isLiving(OwnerReference owner, Set<String> statefulSets) {
        return statefulSets.contains(owner.getUid())
                || owner.getUid().equals(store.getMetadata().getUid());
    }

    /**
     * Lets nobody but the operator delete the volumes. Kubernetes would delete those of older operators with their
     * StatefulSet or with the resource, which own them. Argo CD would, since no repository names them.
     *
     * @param claims as they were read; a conflict if one has changed since
     */
    public void keep(List<PersistentVolumeClaim> claims, Collection<StatefulSet> statefulSets) {
        for (StatefulSet set : statefulSets) {
            @Nullable
            StatefulSetPersistentVolumeClaimRetentionPolicy policy =
                    set.getSpec().getPersistentVolumeClaimRetentionPolicy();
            if (policy != null && "Delete".equals(policy.getWhenDeleted())) {
                policy.setWhenDeleted("Retain");
                set.setMetadata(client.resource(set).update().getMetadata()); // the next write refers to this version
            }
        }
        Set<String> living =
                statefulSets.stream().map(set -> set.getMetadata().getUid()).collect(Collectors.toSet());
        for (PersistentVolumeClaim claim : claims) {
            List<OwnerReference> others = claim.getMetadata().getOwnerReferences().stream()
                    .filter(owner -> !isLiving(owner, living))
                    .toList();
            Map<String, String> annotations =
                    Objects.requireNonNullElse(claim.getMetadata().getAnnotations(), Map.of());
            boolean isKept =
                    others.size() == claim.getMetadata().getOwnerReferences().size()
                            && annotations.containsKey(ARGO_CD);
            if (clusterId(claim).isPresent() && !isLeaving(claim, living) && !isKept) {
                client.resource(new PersistentVolumeClaimBuilder(claim)
                                .editMetadata()
                                .withOwnerReferences(others)
                                .addToAnnotations(ARGO_CD, annotations.getOrDefault(ARGO_CD, NEITHER))
                                .endMetadata()
                                .build())
                        .update();
            }
        }
    }

    /**
     * Sets whether the resource stays after its deletion until the operator has decided about the volumes; a conflict
     * if the resource has changed since it was read. A namespace that is being deleted takes the volumes with it, and
     * may take the operator's rights first, so no resource stays there.
     */
    public void hold(boolean isDeletedWithVolumes) {
        boolean isHeld = isDeletedWithVolumes && !isNamespaceLeaving();
        List<String> finalizers = new ArrayList<>(store.getMetadata().getFinalizers());
        if (isHeld == finalizers.contains(FINALIZER)) {
            return;
        }
        if (isHeld) {
            finalizers.add(FINALIZER);
        } else {
            finalizers.remove(FINALIZER);
        }
        String patch = Serialization.asJson(Map.of(
                "metadata",
                Map.of("resourceVersion", store.getMetadata().getResourceVersion(), "finalizers", finalizers)));
        @Nullable KeyValueStore now = client.resource(store).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
        if (now != null) { // else the resource is gone
            store.setMetadata(now.getMetadata()); // the next write refers to this version
        }
    }

    private boolean isNamespaceLeaving() {
        try {
            @Nullable
            Namespace namespace =
                    client.namespaces().withName(names.namespace()).get();
            return namespace != null && namespace.getMetadata().getDeletionTimestamp() != null;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return false; // the rights are those of an older operator
            }
            throw e;
        }
    }

    /**
     * Deletes claims that never had a disk, since their storage class is missing or their size impossible, and that
     * their StatefulSet would make differently now. It makes them again. A claim that a person has made stays.
     *
     * @param statefulSets by pool
     * @return whether there were such claims
     */
    public boolean removeDiskless(List<PersistentVolumeClaim> claims, Map<String, StatefulSet> statefulSets) {
        List<PersistentVolumeClaim> diskless = claims.stream()
                .filter(VolumeApi::isDiskless)
                .filter(claim -> {
                    @Nullable StatefulSet set = statefulSets.get(PoolSizes.poolOf(node(claim)));
                    return set == null ? !hasPod(node(claim)) : isOfEarlierSize(claim, template(set));
                })
                .toList();
        diskless.forEach(claim -> client.resource(claim).lockResourceVersion().delete());
        return !diskless.isEmpty();
    }

    /** Returns whether two StatefulSets were asked for volumes of the same size. */
    public static boolean haveSameSize(StatefulSet one, StatefulSet other) {
        return askedSize(template(one)) == askedSize(template(other));
    }

    /** Returns whether two StatefulSets were asked for volumes with the same labels and annotations. */
    public static boolean haveSameMetadata(StatefulSet one, StatefulSet other) {
        return annotation(template(one), Names.ASKED).equals(annotation(template(other), Names.ASKED));
    }

    private static PersistentVolumeClaim template(StatefulSet set) {
        return set.getSpec().getVolumeClaimTemplates().stream()
                .filter(claim -> claim.getMetadata().getName().equals(Names.VOLUME))
                .findFirst()
                .orElseThrow();
    }

    private static Optional<String> annotation(PersistentVolumeClaim claim, String name) {
        return StoreApi.entry(claim.getMetadata().getAnnotations(), name);
    }

    /** Adds the user's labels and annotations to the claims that were made with others. It removes none. */
    public void addMetadata(List<PersistentVolumeClaim> claims) {
        for (NodePool pool : store.getSpec().nodePools()) {
            ObjectMetadata wanted = StoreObjects.ofVolumes(store, pool);
            Optional<String> digest = StoreApi.entry(wanted.annotations(), Names.ASKED);
            String patch = Serialization.asJson(Map.of("metadata", wanted));
            claims.stream()
                    .filter(claim -> PoolSizes.poolOf(node(claim)).equals(pool.name()) && !claim.isMarkedForDeletion())
                    .filter(claim -> digest.isPresent() && !digest.equals(annotation(claim, Names.ASKED)))
                    .forEach(claim -> client.resource(claim).patch(PatchContext.of(PatchType.JSON_MERGE), patch));
        }
    }

    private boolean hasPod(String node) {
        return client.pods().inNamespace(names.namespace()).withName(node).get() != null;
    }

    /** Returns whether the deleted resource waits for {@link #hold hold(false)}. */
    public boolean isHeld() {
        return store.getMetadata().getFinalizers().contains(FINALIZER);
    }

    /** Deletes the volumes with the data of a cluster. */
    public void delete(String clusterId) {
        for (PersistentVolumeClaim claim : claims()) {
            if (clusterId(claim).equals(Optional.of(clusterId))) {
                client.resource(claim).delete();
            }
        }
    }

    /** Deletes this claim, and no later one of its name. */
    public void delete(Volume volume) {
        Optional.ofNullable(claim(volume).get())
                .filter(claim -> claim.getMetadata().getUid().equals(volume.uid()))
                .ifPresent(claim -> client.resource(claim).lockResourceVersion().delete());
    }

    /** Records since when the host of the volume is gone, or that it is not. */
    public void noteLostHost(Volume volume, Optional<Instant> since) {
        String value = since.map(time -> "\"" + time.truncatedTo(ChronoUnit.SECONDS) + "\"")
                .orElse("null");
        claim(volume)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\":{\"annotations\":{\"%s\":%s}}}".formatted(HOST_LOST_SINCE, value));
    }

    private Resource<PersistentVolumeClaim> claim(Volume volume) {
        return client.persistentVolumeClaims().inNamespace(names.namespace()).withName(volume.name());
    }

    /** Returns whether volumes of the storage class may grow. */
    public boolean isGrowable(String storageClass) {
        StorageClass found =
                client.storage().v1().storageClasses().withName(storageClass).get();
        return found != null && Boolean.TRUE.equals(found.getAllowVolumeExpansion());
    }

    public void grow(VolumeGrowth.Growth growth, Instant now) {
        client.persistentVolumeClaims()
                .inNamespace(names.namespace())
                .withName(growth.volume())
                .edit(claim -> new PersistentVolumeClaimBuilder(claim)
                        .editMetadata()
                        .addToAnnotations(
                                GROWING_SINCE,
                                now.truncatedTo(ChronoUnit.SECONDS).toString())
                        .addToAnnotations(Names.ASKED_SIZE, String.valueOf(Storage.bytesOf(growth.size())))
                        .endMetadata()
                        .editSpec()
                        .editResources()
                        .addToRequests("storage", new Quantity(growth.size()))
                        .endResources()
                        .endSpec()
                        .build());
    }

    private static Volume volume(PersistentVolumeClaim claim, String node, boolean isLeaving, Instant now) {
        Optional<PersistentVolumeClaimStatus> status = Optional.ofNullable(claim.getStatus());
        return new Volume(
                claim.getMetadata().getName(),
                claim.getMetadata().getUid(),
                node,
                StoreApi.entry(claim.getMetadata().getLabels(), Names.CLUSTER_ID),
                StoreApi.entry(claim.getMetadata().getAnnotations(), Names.SETTINGS),
                isLeaving,
                status.filter(known -> "Bound".equals(known.getPhase())).isPresent(),
                askedSize(claim),
                bytes(status.map(known -> known.getCapacity())),
                Optional.ofNullable(claim.getSpec().getStorageClassName())
                        .filter(storageClass -> !storageClass.isEmpty()), // "" means a volume without a class
                status.flatMap(VolumeApi::growthError).or(() -> lowered(claim)).or(() -> silence(claim, now)),
                Optional.ofNullable(claim.getSpec().getVolumeName()),
                StoreApi.entry(claim.getMetadata().getAnnotations(), HOST_LOST_SINCE)
                        .flatMap(Times::parse));
    }

    /** Some storage classes say that volumes can grow, but nothing lets them grow or reports an error. */
    private static Optional<String> silence(PersistentVolumeClaim claim, Instant now) {
        return StoreApi.entry(claim.getMetadata().getAnnotations(), GROWING_SINCE)
                .filter(since -> Instant.parse(since).plus(GROWTH_MAX).isBefore(now))
                .map(since -> "the storage provider has not expanded it since " + since);
    }

    /** Returns whether a StatefulSet has made the claim, and it never had a disk. */
    private static boolean isDiskless(PersistentVolumeClaim claim) {
        boolean isPending =
                claim.getStatus() != null && "Pending".equals(claim.getStatus().getPhase());
        return isPending
                && claim.getMetadata().getDeletionTimestamp() == null
                && StoreApi.entry(claim.getMetadata().getAnnotations(), Names.SETTINGS)
                        .isPresent()
                && claim.getSpec().getVolumeName() == null
                && claim.getSpec().getDataSource() == null
                && claim.getSpec().getDataSourceRef() == null;
    }

    /** The template of an older operator does not say what was asked for, so a webhook may have changed the claim. */
    private static boolean isOfEarlierSize(PersistentVolumeClaim claim, PersistentVolumeClaim template) {
        return annotation(template, Names.ASKED_SIZE).isPresent() && askedSize(claim) != askedSize(template);
    }

    /** Returns the size that the operator has asked for, which a webhook may have rounded. */
    private static long askedSize(PersistentVolumeClaim claim) {
        return annotation(claim, Names.ASKED_SIZE)
                .filter(size -> size.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .orElseGet(() -> size(claim));
    }

    private static Optional<String> lowered(PersistentVolumeClaim claim) {
        return Optional.of(
                        "an admission webhook or a person has lowered the claim's request to " + size(claim) + " bytes")
                .filter(_ -> size(claim) < askedSize(claim));
    }

    private static long size(PersistentVolumeClaim claim) {
        return bytes(Optional.ofNullable(claim.getSpec().getResources()).map(resources -> resources.getRequests()));
    }

    private static long bytes(Optional<Map<String, Quantity>> amounts) {
        return amounts.map(all -> all.get("storage"))
                .map(amount -> Quantity.getAmountInBytes(amount).longValue())
                .orElse(0L);
    }

    private static Optional<String> growthError(PersistentVolumeClaimStatus status) {
        return status.getConditions().stream()
                .filter(condition ->
                        GROWTH_ERRORS.contains(condition.getType()) && "True".equals(condition.getStatus()))
                .map(condition -> condition.getType() + ": " + condition.getMessage())
                .findFirst();
    }
}
