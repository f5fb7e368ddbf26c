package dev.stator.operator.dependent;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.api.NodePool;
import dev.stator.operator.api.ObjectMetadata;
import dev.stator.operator.desired.DisruptionBudget;
import dev.stator.operator.desired.Names;
import dev.stator.operator.desired.RingDocument;
import dev.stator.operator.desired.StoreObjects;
import dev.stator.operator.plan.model.Budget;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Reason;
import dev.stator.ring.RingFormatException;
import dev.stator.ring.RingState;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the objects of one store. Calls block. Every failure of the API is an exception, and the caller
 * begins a new pass after it.
 */
public final class StoreApi {
    /** A page of a list is in memory several times while it is read. */
    public static final long LISTED_AT_A_TIME = 250;

    private static final int FIELDS_LOGGED_MAX = 5;
    private static final Logger log = LoggerFactory.getLogger(StoreApi.class);

    private final KubernetesClient client;
    private final KeyValueStore store;
    private final Names names;
    private final AdmittedChanges admitted;

    public StoreApi(KubernetesClient client, KeyValueStore store) {
        this.client = client;
        this.store = store;
        this.names = Names.of(store);
        this.admitted = new AdmittedChanges(store);
    }

    public VolumeApi volumes() {
        return new VolumeApi(client, store);
    }

    public DryRuns dryRuns() {
        return new DryRuns(client, names);
    }

    public HostApi hosts() {
        return new HostApi(client);
    }

    public Optional<PodDisruptionBudget> budget() {
        return find(DisruptionBudget.of(store, Budget.CLOSED));
    }

    /**
     * Does {@link #apply} for the budget. The status of a large store's budget changes during most passes, whenever a
     * pod starts or stops. That is a conflict only in an open budget, where it may record an eviction.
     *
     * @return the version that the budget has now
     */
    public PodDisruptionBudget applyBudget(PodDisruptionBudget wanted, Optional<PodDisruptionBudget> read) {
        return (PodDisruptionBudget)
                write(wanted, read.map(live -> admitted.isAsWanted(live, wanted) ? live : withLatestStatus(live)));
    }

    private PodDisruptionBudget withLatestStatus(PodDisruptionBudget read) {
        if (DisruptionBudget.read(read).budget().isOpen()) {
            return read;
        }
        return budget().filter(now -> differsInStatusAlone(now.getMetadata(), read.getMetadata()))
                .filter(now -> DisruptionBudget.read(now).evicted().isEmpty())
                .orElse(read);
    }

    private static boolean differsInStatusAlone(ObjectMeta now, ObjectMeta read) {
        return now.getUid().equals(read.getUid())
                && Objects.equals(now.getGeneration(), read.getGeneration())
                && now.getAnnotations().equals(read.getAnnotations());
    }

    /** Returns the ConfigMap with the ring, or with the names of its parts. */
    public Optional<ConfigMap> ringHead() {
        return Optional.ofNullable(configMap(names.ring()));
    }

    private @Nullable ConfigMap configMap(String name) {
        return client.configMaps().inNamespace(names.namespace()).withName(name).get();
    }

    /** Returns the existing Secrets among these names. */
    public Map<String, Secret> secrets(List<String> wanted) {
        Map<String, Secret> secrets = new HashMap<>();
        for (String name : wanted) {
            secret(name).ifPresent(secret -> secrets.put(name, secret));
        }
        return secrets;
    }

    /** Returns a Secret in the store's namespace, also one of another owner. */
    public Optional<Secret> secret(String name) {
        return Optional.ofNullable(
                client.secrets().inNamespace(names.namespace()).withName(name).get());
    }

    /** Returns the Service by which clients reach the store; empty also if an object of another owner has its name. */
    public Optional<Service> clientService() {
        return service(names.store()).filter(this::isOurs);
    }

    /** Returns a Service in the store's namespace, also one of another owner. */
    public Optional<Service> service(String name) {
        return Optional.ofNullable(
                client.services().inNamespace(names.namespace()).withName(name).get());
    }

    /**
     * Returns StatefulSets by pool: all of the store, also those of pools that the resource does not name, and those of
     * other owners with a pool's name.
     */
    public Map<String, StatefulSet> statefulSets() {
        Map<String, StatefulSet> sets = new HashMap<>();
        for (StatefulSet set : client.apps()
                .statefulSets()
                .inNamespace(names.namespace())
                .list()
                .getItems()) {
            Optional<String> named = store.getSpec().nodePools().stream()
                    .map(NodePool::name)
                    .filter(pool ->
                            names.statefulSet(pool).equals(set.getMetadata().getName()))
                    .findFirst();
            Optional<String> owned = isOurs(set) ? entry(set.getMetadata().getLabels(), Names.POOL) : Optional.empty();
            named.or(() -> owned).ifPresent(pool -> sets.put(pool, set));
        }
        return sets;
    }

    /** Returns the UID of a ServiceAccount; empty also if the operator may not read it. */
    public Optional<String> accountUid(String name) {
        return findIfAllowed(new ServiceAccountBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(names.namespace())
                        .endMetadata()
                        .build())
                .map(account -> account.getMetadata().getUid());
    }

    /** Returns whether the resource still exists. */
    public boolean isStillThere() {
        KeyValueStore now = client.resource(store).get();
        return now != null
                && now.getMetadata().getDeletionTimestamp() == null
                && now.getMetadata().getUid().equals(store.getMetadata().getUid());
    }

    /** Returns whether neither the resource nor the recorded ring has changed since they were read. */
    public boolean isAsRead(Optional<ConfigMap> head) {
        KeyValueStore now = client.resource(store).get();
        return now != null
                && Objects.equals(
                        now.getMetadata().getGeneration(), store.getMetadata().getGeneration())
                && ringHead()
                        .map(object -> object.getMetadata().getResourceVersion())
                        .equals(head.map(object -> object.getMetadata().getResourceVersion()));
    }

    /** Deletes an object of the store; a conflict if the object has changed since it was read. */
    public void delete(HasMetadata object) {
        client.resource(object).lockResourceVersion().delete();
        admitted.forget(object);
        logWrite("deleted", object, "");
    }

    /**
     * Makes a StatefulSet as much like its successor as it can be, and gives its pods the common metadata. Kubernetes
     * must update them all to pass the pods on, and would try without end if a policy refused that. Such a policy
     * refuses these writes first.
     */
    public void prepareSuccession(StatefulSet live, StatefulSet successor, List<Pod> pods) {
        StatefulSet last = (StatefulSet) Merge.merged(live, successor);
        last.getSpec().setReplicas(live.getSpec().getReplicas()); // new pods would get claims of the old template
        client.resource(last).update();
        String patch = Serialization.asJson(
                Map.of("metadata", commonPart(successor.getSpec().getTemplate().getMetadata())));
        pods.stream()
                .filter(pod -> isController(live, pod))
                .forEach(pod -> client.resource(pod).patch(PatchContext.of(PatchType.JSON_MERGE), patch));
    }

    /** Returns the entries whose keys {@code spec.commonMetadata} has, except those that tell the operator of a pod. */
    private ObjectMetadata commonPart(ObjectMeta wanted) {
        ObjectMetadata common = ObjectMetadata.NONE.with(store.getSpec().commonMetadata());
        BinaryOperator<Map<String, String>> part = (all, keys) -> all.entrySet().stream()
                .filter(entry ->
                        keys.containsKey(entry.getKey()) && !entry.getKey().startsWith("stator.dev/"))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return new ObjectMetadata(
                part.apply(wanted.getLabels(), common.labels()),
                part.apply(wanted.getAnnotations(), common.annotations()));
    }

    /** Deletes a StatefulSet and leaves its pods running. One of the same name takes them over. */
    public void deleteWithoutPods(StatefulSet set) {
        client.resource(set).withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
        logWrite("deleted", set, " pods=kept");
    }

    /** Writes the status; a conflict if the resource has changed since it was read. */
    public void writeStatus(KeyValueStoreStatus status) {
        store.setStatus(status);
        client.resource(store).updateStatus();
    }

    /** Removes an annotation from the resource; a conflict if the resource has changed since it was read. */
    public void takeAnnotation(String name) {
        patch("annotations", name, null);
    }

    /**
     * Records how webhooks have changed the writes so far; a conflict if the resource has changed since it was read.
     */
    public void recordAdmittedChanges() {
        String text = admitted.text();
        if (!text.equals(AdmittedChanges.recorded(store))) {
            patch("annotations", AdmittedChanges.ANNOTATION, text.isEmpty() ? null : text);
        }
    }

    /**
     * Sets a label of the resource, or removes it if the value is null; a conflict if the resource has changed since it
     * was read.
     */
    public void label(String name, @Nullable String value) {
        patch("labels", name, value);
    }

    private void patch(String field, String name, @Nullable String value) {
        String patch = "{\"metadata\":{\"resourceVersion\":\"%s\",\"%s\":{\"%s\":%s}}}"
                .formatted(store.getMetadata().getResourceVersion(), field, name, Serialization.asJson(value));
        KeyValueStore now = client.resource(store).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
        store.setMetadata(now.getMetadata()); // the next write refers to this version
    }

    /** Returns the current object of the kind and name of {@code wanted}. */
    @SuppressWarnings("unchecked")
    public <T extends HasMetadata> Optional<T> find(T wanted) {
        return Optional.ofNullable((T) client.resource((HasMetadata) wanted).get());
    }

    /**
     * Does the same for a kind that the operator may have no right to read. Without that right it cannot have created
     * one.
     */
    public <T extends HasMetadata> Optional<T> findIfAllowed(T wanted) {
        try {
            return find(wanted);
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Returns whether the object belongs to the store: the resource is its controller, or it has no controller but the
     * store's labels, as after a restore from a backup. The operator does not change any other object.
     */
    public boolean isOurs(HasMetadata object) {
        return controls(object) || isWithoutController(object);
    }

    /** Returns why objects that are not the store's hold it up. */
    public Hold nameTaken(List<HasMetadata> objects) {
        String listed = objects.stream()
                .map(object -> object.getKind() + " " + object.getMetadata().getName())
                .collect(Collectors.joining(", "));
        return objects.stream().allMatch(this::isPredecessors)
                ? Hold.waiting(
                        Reason.PredecessorLeaving,
                        "objects of a deleted KeyValueStore of this name still exist: " + listed)
                : Hold.stuck(
                        Reason.NameTaken,
                        "objects of these names belong to another owner, so the operator changes nothing: " + listed);
    }

    private boolean isWithoutController(HasMetadata object) {
        @Nullable Map<String, String> labels = object.getMetadata().getLabels();
        return controller(object).isEmpty()
                && labels != null
                && labels.entrySet().containsAll(names.labels().entrySet());
    }

    /**
     * Makes the resource the controller of an object that has none; a conflict if the object has changed since it was
     * read.
     */
    public void adopt(HasMetadata object) {
        HasMetadata copy = Serialization.clone(object);
        List<OwnerReference> owners = new ArrayList<>(copy.getMetadata().getOwnerReferences());
        owners.add(0, StoreObjects.controller(store));
        copy.getMetadata().setOwnerReferences(owners);
        client.resource(copy).update();
    }

    /**
     * Replaces the data of a Secret and keeps the rest of it; a conflict if the Secret has changed since it was read.
     */
    public void replaceData(Secret live, Map<String, String> data) {
        client.resource(new SecretBuilder(live).withData(data).build()).update();
    }

    /** Returns whether the resource is the object's controller. */
    public boolean controls(HasMetadata object) {
        return isController(store, object);
    }

    private static boolean isController(HasMetadata candidate, HasMetadata object) {
        return controller(object)
                .filter(owner -> owner.getUid().equals(candidate.getMetadata().getUid()))
                .isPresent();
    }

    /**
     * Returns whether an earlier resource of this name was the object's controller. Then Kubernetes soon deletes the
     * object.
     */
    private boolean isPredecessors(HasMetadata object) {
        return controller(object)
                .filter(owner -> owner.getKind().equals(store.getKind())
                        && owner.getName().equals(store.getMetadata().getName())
                        && !owner.getUid().equals(store.getMetadata().getUid()))
                .isPresent();
    }

    private static Optional<OwnerReference> controller(HasMetadata object) {
        return Stream.ofNullable(object.getMetadata().getOwnerReferences())
                .flatMap(List::stream)
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .findFirst();
    }

    /**
     * Creates the object, or changes it to the wanted state.
     *
     * @param live the object as it was read; the store must control it
     * @return whether the object was created
     */
    public boolean apply(HasMetadata wanted, Optional<? extends HasMetadata> live) {
        write(wanted, live);
        return live.isEmpty();
    }

    /** Returns the version that the object has now; a conflict if another client has created or changed it. */
    private HasMetadata write(HasMetadata wanted, Optional<? extends HasMetadata> live) {
        if (live.isPresent() && admitted.isAsWanted(live.get(), wanted)) {
            return live.get();
        }
        HasMetadata written = live.isEmpty()
                ? client.resource(Merge.stamped(wanted)).create()
                : client.resource(Merge.merged(live.get(), wanted)).update();
        admitted.note(written, wanted);
        logWrite(
                live.isEmpty() ? "created" : "changed",
                wanted,
                live.map(old -> changes(old, wanted, written)).orElse(""));
        return written;
    }

    private void logWrite(String verb, HasMetadata object, String details) {
        log.info(
                "{} {} {} store={}/{}{}",
                verb,
                object.getKind(),
                object.getMetadata().getName(),
                names.namespace(),
                names.store(),
                details);
    }

    /** Names some of the fields that differ, and no value, since that may be secret. */
    private static String changes(HasMetadata live, HasMetadata wanted, HasMetadata written) {
        Stream<String> removed =
                Merge.differences(written, live).keySet().stream().filter(path -> path.startsWith("/spec/"));
        return " fields="
                + Stream.concat(Merge.differences(live, wanted).keySet().stream(), removed)
                        .filter(path -> !path.equals(Names.WANTED))
                        .distinct()
                        .limit(FIELDS_LOGGED_MAX)
                        .toList();
    }

    /** Returns whether another client has set the number of pods. */
    public boolean isScaledByOthers(StatefulSet live, StatefulSet wanted) {
        return Merge.isOfThisWish(live, wanted)
                && !admitted.isAsWanted(live, wanted)
                && !Objects.equals(
                        live.getSpec().getReplicas(), wanted.getSpec().getReplicas());
    }

    static Optional<String> entry(@Nullable Map<String, String> map, String key) {
        return map == null ? Optional.empty() : Optional.ofNullable(map.get(key));
    }

    /**
     * Returns the pods of the store. One that has lost its StatefulSet belongs to the next one of that name.
     *
     * @param statefulSets UIDs of the store's StatefulSets, since pods of other owners may have the same labels
     */
    public List<Pod> pods(Set<String> statefulSets) {
        List<Pod> pods = new ArrayList<>();
        String next = null;
        do {
            PodList page = client.pods()
                    .inNamespace(names.namespace())
                    .withLabels(names.selector())
                    .list(new ListOptionsBuilder()
                            .withLimit(LISTED_AT_A_TIME)
                            .withContinue(next)
                            .build());
            pods.addAll(page.getItems());
            next = page.getMetadata() == null ? null : page.getMetadata().getContinue();
        } while (next != null && !next.isEmpty());
        return pods.stream()
                .filter(pod -> isWithoutController(pod)
                        || controller(pod)
                                .filter(owner -> statefulSets.contains(owner.getUid()))
                                .isPresent())
                .toList();
    }

    /**
     * Returns the recorded ring.
     *
     * @throws RingFormatException if the ConfigMaps hold no readable ring
     */
    public Optional<RingState> ring(Optional<ConfigMap> head) {
        if (head.isEmpty()) {
            return Optional.empty();
        }
        List<ConfigMap> parts = new ArrayList<>();
        for (String part : RingDocument.partsOf(head.get())) {
            ConfigMap found = configMap(part);
            if (found == null) {
                throw new RingFormatException("ConfigMap " + part + ", a part of the ring, is missing");
            }
            parts.add(found);
        }
        return Optional.of(RingDocument.read(head.get(), parts));
    }

    /** Returns the ConfigMaps with the ring: parts first, the head last. */
    public List<ConfigMap> ringObjects(ConfigMap head) {
        List<ConfigMap> objects = new ArrayList<>();
        for (String part : RingDocument.partsOf(head)) {
            Optional.ofNullable(configMap(part)).ifPresent(objects::add);
        }
        objects.add(head);
        return objects;
    }

    /**
     * Records a ring: writes the parts first, and then replaces the head, if it is still the version that was read.
     * Then it deletes all other parts, also those of an operator that was killed in between.
     */
    public void record(RingDocument document, Optional<ConfigMap> head) {
        for (ConfigMap part : document.parts()) {
            Optional<ConfigMap> live = find(part);
            if (live.isPresent() && !isOurs(live.get())) {
                throw new IllegalStateException(
                        "ConfigMap " + part.getMetadata().getName() + " belongs to another owner");
            }
            apply(part, live);
        }
        apply(document.head(), head);
        List<String> parts = RingDocument.partsOf(document.head());
        for (ConfigMap other : client.configMaps()
                .inNamespace(names.namespace())
                .withLabels(names.labels())
                .list()
                .getItems()) {
            String name = other.getMetadata().getName();
            if (name.startsWith(names.ring() + "-") && !parts.contains(name) && controls(other)) {
                delete(other);
            }
        }
    }

    /** Returns why Kubernetes does not create the missing pods of the StatefulSet, if its controller reports that. */
    public Optional<String> refusal(StatefulSet set) {
        return Refusals.of(client, set);
    }

    /** Returns the last warning of kubelet or a controller about a pod, as its reason and its message. */
    public Optional<String> lastWarning(Pod pod) {
        return Refusals.lastWarning(client, pod);
    }

    public void label(Pod pod, String name, String value) {
        client.resource(pod)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        Serialization.asJson(Map.of("metadata", Map.of("labels", Map.of(name, value)))));
        log.info(
                "labelled pod={}/{} {}={}", names.namespace(), pod.getMetadata().getName(), name, value);
    }

    /**
     * Evicts exactly this pod, and not a newer one of the same name.
     *
     * @return false if the PodDisruptionBudget refuses it, since another node is missing by now
     */
    public boolean evict(Pod pod) {
        String name = pod.getMetadata().getName();
        String uid = pod.getMetadata().getUid();
        try {
            return client.pods()
                    .inNamespace(names.namespace())
                    .withName(name)
                    .evict(new EvictionBuilder()
                            .withNewMetadata()
                            .withName(name)
                            .withNamespace(names.namespace())
                            .endMetadata()
                            .withDeleteOptions(new DeleteOptionsBuilder()
                                    .withNewPreconditions(null, uid)
                                    .build())
                            .build());
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
            return true; // the pod is already gone
        }
    }
}
