package dev.stator.operator.fake;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.dependent.Refusals;
import dev.stator.operator.desired.Names;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Does the work of Kubernetes' own controllers and kubelets on a store's objects, in one step and at once. */
final class Controllers {
    private static final List<Class<? extends HasMetadata>> KINDS = List.of(
            StatefulSet.class,
            Pod.class,
            PersistentVolumeClaim.class,
            Service.class,
            ConfigMap.class,
            Secret.class,
            CronJob.class,
            Job.class,
            PodDisruptionBudget.class);

    private final FakeApi api;
    private final KubernetesClient client;
    private final FakeNodes nodes;
    private final FakeHosts hosts;
    private final Budgets budgets;

    /** @param client the client that writes; reads use the API's memory directly */
    Controllers(FakeApi api, KubernetesClient client, FakeNodes nodes, FakeHosts hosts, Budgets budgets) {
        this.api = api;
        this.client = client;
        this.nodes = nodes;
        this.hosts = hosts;
        this.budgets = budgets;
    }

    void work() {
        collectGarbage();
        removeDeletedVolumes();
        api.all(PersistentVolumeClaim.class).forEach(this::enlarge);
        for (StatefulSet set : api.all(StatefulSet.class)) {
            if (!set.getSpec().getVolumeClaimTemplates().isEmpty()) { // otherwise another owner has made it
                keep(set);
            }
        }
        hosts.work();
        nodes.leave();
        for (Pod pod : api.all(Pod.class)) {
            run(pod);
        }
        budgets.work();
    }

    private <T extends HasMetadata> Optional<T> find(Class<T> kind, String name) {
        return api.all(kind).stream()
                .filter(object -> object.getMetadata().getName().equals(name))
                .findFirst();
    }

    /** Deletes objects whose last owner is gone. */
    private void collectGarbage() {
        Set<String> living = new HashSet<>();
        List<HasMetadata> owned = new ArrayList<>();
        api.all(KeyValueStore.class)
                .forEach(store -> living.add(store.getMetadata().getUid()));
        for (Class<? extends HasMetadata> kind : KINDS) {
            for (HasMetadata object : api.all(kind)) {
                living.add(object.getMetadata().getUid());
                owned.add(object);
            }
        }
        for (HasMetadata object : owned) {
            List<OwnerReference> owners = object.getMetadata().getOwnerReferences();
            List<OwnerReference> left = owners.stream()
                    .filter(owner -> living.contains(owner.getUid()))
                    .toList();
            if (left.isEmpty() && !owners.isEmpty()) {
                client.resource(object).delete();
            } else if (left.size() < owners.size()) {
                HasMetadata copy = Serialization.clone(object);
                copy.getMetadata().setOwnerReferences(left);
                unlessRefused(() -> client.resource(copy).update());
            }
        }
    }

    /** A controller tries a refused write again later. */
    private static void unlessRefused(Runnable write) {
        try {
            write.run();
        } catch (KubernetesClientException e) {
            if (!Refusals.isCauseOf(e)) {
                throw e;
            }
        }
    }

    /** Removes the store from the owners of its objects. */
    void forget(KeyValueStore store) {
        for (Class<? extends HasMetadata> kind : KINDS) {
            for (HasMetadata object : api.all(kind)) {
                HasMetadata copy = Serialization.clone(object);
                boolean wasOwned = copy.getMetadata()
                        .getOwnerReferences()
                        .removeIf(owner ->
                                owner.getUid().equals(store.getMetadata().getUid()));
                if (wasOwned) {
                    client.resource(copy).update();
                }
            }
        }
    }

    /** Deletes volumes once their pods are gone (the finalizer {@code kubernetes.io/pvc-protection}). */
    private void removeDeletedVolumes() {
        for (PersistentVolumeClaim volume : api.all(PersistentVolumeClaim.class)) {
            boolean isInUse = isBound(volume)
                    && api.all(Pod.class).stream()
                            .filter(pod -> pod.getSpec().getNodeName() != null)
                            .anyMatch(pod -> volume.getMetadata()
                                    .getName()
                                    .equals("data-" + pod.getMetadata().getName()));
            if (volume.getMetadata().getDeletionTimestamp() != null && !isInUse) {
                client.resource(new PersistentVolumeClaimBuilder(volume)
                                .editMetadata()
                                .withFinalizers(List.of())
                                .endMetadata()
                                .build())
                        .update();
            }
        }
    }

    /** Gives a volume the size that it asks for, unless a test has set a reason against it. */
    private void enlarge(PersistentVolumeClaim volume) {
        if (!isBound(volume)) {
            return;
        }
        Map<String, Quantity> wanted = volume.getSpec().getResources().getRequests();
        boolean canGrow = find(StorageClass.class, volume.getSpec().getStorageClassName())
                .filter(of -> !of.getProvisioner().equals("kubernetes.io/no-provisioner"))
                .isPresent();
        if (canGrow
                && volume.getStatus().getConditions().isEmpty()
                && !wanted.equals(volume.getStatus().getCapacity())) {
            client.resource(new PersistentVolumeClaimBuilder(volume)
                            .editStatus()
                            .withCapacity(wanted)
                            .endStatus()
                            .build())
                    .updateStatus();
        }
    }

    private static boolean isBound(PersistentVolumeClaim volume) {
        return volume.getStatus() != null && "Bound".equals(volume.getStatus().getPhase());
    }

    private void keep(StatefulSet set) {
        int replicas = set.getSpec().getReplicas();
        for (int ordinal = 0; ordinal < replicas; ordinal++) {
            int next = ordinal;
            unlessRefused(() -> {
                volume(set, next);
                pod(set, next);
            });
        }
        for (Pod pod : api.all(Pod.class)) {
            String name = pod.getMetadata().getName();
            boolean isOurs = pod.getMetadata().getOwnerReferences().stream()
                    .anyMatch(owner -> owner.getUid().equals(set.getMetadata().getUid()));
            boolean isAdopted = pod.getMetadata().getOwnerReferences().isEmpty()
                    && name.matches(set.getMetadata().getName() + "-[0-9]+")
                    && pod.getMetadata().getLabels().containsKey(Names.CLUSTER_ID);
            if ((isOurs || isAdopted) && Integer.parseInt(name.substring(name.lastIndexOf('-') + 1)) >= replicas) {
                client.resource(pod).delete();
            }
        }
        boolean isObserved = set.getStatus() != null
                && set.getMetadata().getGeneration() != null
                && set.getMetadata().getGeneration().equals(set.getStatus().getObservedGeneration());
        if (!isObserved) {
            Long generation = set.getMetadata().getGeneration();
            client.resource(new StatefulSetBuilder(set)
                            .withNewStatus()
                            .withObservedGeneration(generation == null ? 0 : generation)
                            .endStatus()
                            .build())
                    .updateStatus();
        }
    }

    private void volume(StatefulSet set, int ordinal) {
        PersistentVolumeClaim template = set.getSpec().getVolumeClaimTemplates().get(0);
        String name = template.getMetadata().getName() + "-" + set.getMetadata().getName() + "-" + ordinal;
        Optional<PersistentVolumeClaim> live = find(PersistentVolumeClaim.class, name);
        boolean isDeletedWithTheSet = "Delete"
                .equals(set.getSpec().getPersistentVolumeClaimRetentionPolicy().getWhenDeleted());
        List<OwnerReference> owners = isDeletedWithTheSet ? List.of(owner(set)) : List.of();
        if (live.isEmpty()) {
            String storageClass = Objects.requireNonNullElse(template.getSpec().getStorageClassName(), "standard");
            boolean hasDisk = storageClass.isEmpty()
                    || find(StorageClass.class, storageClass).isPresent();
            client.resource(new PersistentVolumeClaimBuilder(template)
                            .editMetadata()
                            .withName(name)
                            .withNamespace(FakeCluster.NAMESPACE)
                            .withOwnerReferences(owners)
                            .withFinalizers("kubernetes.io/pvc-protection")
                            .endMetadata()
                            .editSpec()
                            .withStorageClassName(storageClass)
                            .endSpec()
                            .withNewStatus()
                            .withPhase(hasDisk ? "Bound" : "Pending")
                            .withCapacity(
                                    hasDisk ? template.getSpec().getResources().getRequests() : Map.of())
                            .endStatus()
                            .build())
                    .create();
        } else if (!live.get().getMetadata().getOwnerReferences().equals(owners)) {
            client.resource(new PersistentVolumeClaimBuilder(live.get())
                            .editMetadata()
                            .withOwnerReferences(owners)
                            .endMetadata()
                            .build())
                    .update();
        }
    }

    private void pod(StatefulSet set, int ordinal) {
        String name = set.getMetadata().getName() + "-" + ordinal;
        Optional<Pod> live = find(Pod.class, name);
        if (live.filter(pod -> pod.getMetadata().getOwnerReferences().isEmpty()
                        && pod.getMetadata().getLabels() != null
                        && pod.getMetadata()
                                .getLabels()
                                .entrySet()
                                .containsAll(set.getSpec()
                                        .getSelector()
                                        .getMatchLabels()
                                        .entrySet()))
                .isPresent()) {
            client.resource(new PodBuilder(live.get())
                            .editMetadata()
                            .withOwnerReferences(owner(set))
                            .endMetadata()
                            .build())
                    .update();
        } else if (live.isEmpty()) {
            client.resource(new PodBuilder()
                            .withMetadata(set.getSpec().getTemplate().getMetadata())
                            .editMetadata()
                            .withName(name)
                            .withNamespace(FakeCluster.NAMESPACE)
                            .withOwnerReferences(owner(set))
                            .addToLabels("statefulset.kubernetes.io/pod-name", name)
                            .endMetadata()
                            .withSpec(set.getSpec().getTemplate().getSpec())
                            .editSpec()
                            .withNodeName(hosts.areUsed() ? null : "host-" + ordinal)
                            .endSpec()
                            .build())
                    .create();
        }
    }

    private static OwnerReference owner(StatefulSet set) {
        return new OwnerReferenceBuilder()
                .withApiVersion("apps/v1")
                .withKind("StatefulSet")
                .withName(set.getMetadata().getName())
                .withUid(set.getMetadata().getUid())
                .withController(true)
                .build();
    }

    /** Runs the node of a pod. The node is ready once it has a ring, unless it is quarantined. */
    private void run(Pod pod) {
        String name = pod.getMetadata().getName();
        PersistentVolumeClaim volume =
                find(PersistentVolumeClaim.class, "data-" + name).orElse(null);
        if (volume == null || !pod.getMetadata().getLabels().containsKey(Names.CLUSTER_ID)) {
            return; // it waits for a claim, or belongs to another owner
        }
        if (pod.getSpec().getNodeName() == null || !isBound(volume) && pod.getStatus() == null) {
            return; // it waits for a host or a disk
        }
        String disk = volume.getMetadata().getUid();
        String address = "ip-of-" + name;
        String clusterId = pod.getSpec().getContainers().stream()
                .flatMap(container -> container.getEnv().stream())
                .filter(variable -> variable.getName().equals("STATOR_CLUSTER_ID"))
                .map(variable -> variable.getValue())
                .findFirst()
                .orElseThrow();
        if (hosts.runs(pod)) {
            nodes.serve(address, disk, clusterId);
        }
        String ready = hosts.runs(pod) && nodes.isReady(disk) ? "True" : "False";
        boolean isReported = pod.getStatus() != null
                && pod.getStatus().getConditions().stream()
                        .anyMatch(condition -> condition.getStatus().equals(ready));
        if (!isReported) {
            client.resource(new PodBuilder(pod)
                            .withNewStatus()
                            .withPhase("Running")
                            .withPodIP(address)
                            .addNewCondition()
                            .withType("Ready")
                            .withStatus(ready)
                            .endCondition()
                            .addNewContainerStatus()
                            .withName("node")
                            .withReady(nodes.isReady(disk))
                            .withNewState()
                            .withNewRunning()
                            .endRunning()
                            .endState()
                            .endContainerStatus()
                            .endStatus()
                            .build())
                    .updateStatus();
        }
    }
}
