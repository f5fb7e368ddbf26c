package dev.stator.operator.reconcile;

import dev.stator.operator.admin.Nodes;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.dependent.EventLog;
import dev.stator.operator.dependent.Installation;
import dev.stator.operator.dependent.JobApi;
import dev.stator.operator.dependent.StoreApi;
import dev.stator.operator.desired.Names;
import dev.stator.operator.desired.Platform;
import dev.stator.operator.plan.status.StoreEvents;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.cache.ReducedStateItemStore;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * The operator's controller. The framework calls it whenever a store or one of its objects has changed, or a pass has
 * asked for it, and it runs one {@link ReconcilePass}. Each pass reads the state itself. Only the failure of a pod is
 * also taken from its event, for the {@link BudgetWriter}.
 */
@ControllerConfiguration(name = "keyvaluestore", triggerReconcilerOnAllEvents = true) // also for deleted stores
public final class StoreReconciler implements Reconciler<KeyValueStore> {
    private static final List<Class<? extends HasMetadata>> KINDS = List.of(
            StatefulSet.class,
            Pod.class,
            PersistentVolumeClaim.class,
            Service.class,
            ConfigMap.class,
            Secret.class,
            PodDisruptionBudget.class);

    private static final Duration LOOK_FOR_OTHER = Duration.ofMinutes(1);

    /** The API group of security context constraints, which give each namespace its own range of users. */
    private static final String OPENSHIFT = "security.openshift.io";

    private final KubernetesClient client;
    private final ReconcilePass.Shared shared;
    private final String cliImage;
    private final String domain;
    private volatile @Nullable Platform platform;
    private final Clock clock;
    private final Installation installation;
    private final Map<ResourceID, LastPass> lastPasses = new ConcurrentHashMap<>();
    private final Map<ResourceID, KeyValueStore> planned = new ConcurrentHashMap<>();
    private final Executor failedPods = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "failed-pods");
        thread.setDaemon(true);
        return thread;
    });

    /**
     * @param defaultImage the image of nodes whose store names none
     * @param cliImage the image of the pods that back up and restore stores
     * @param domain the domain of the Kubernetes cluster
     */
    public StoreReconciler(
            KubernetesClient client,
            Nodes nodes,
            String defaultImage,
            String cliImage,
            String domain,
            UpgradeTurns turns,
            Installation installation,
            Clock clock) {
        this.client = client;
        this.cliImage = cliImage;
        this.domain = domain;
        this.installation = installation;
        this.clock = clock;
        this.shared = new ReconcilePass.Shared(
                nodes,
                new EventLog(client),
                defaultImage,
                turns,
                new LastAnswers(),
                new StatusThrottle(),
                new ConditionEvents(),
                new ConcurrentHashMap<>(),
                new ConcurrentHashMap<>());
    }

    /** Returns the stores that this operator manages. */
    public Map<ResourceID, LastPass> lastPasses() {
        return Map.copyOf(lastPasses);
    }

    @Override
    public UpdateControl<KeyValueStore> reconcile(KeyValueStore known, Context<KeyValueStore> context) {
        ResourceID id = ResourceID.fromResource(known);
        if (context.isPrimaryResourceDeleted()) {
            planned.remove(id);
        } else {
            planned.put(id, known);
        }
        UpdateControl<KeyValueStore> control = UpdateControl.noUpdate();
        try {
            pass(known).ifPresent(control::rescheduleAfter);
        } catch (RuntimeException e) {
            lastPasses.put(id, LastPass.of(known, true));
            planned.put(id, known); // again, since LostPasses may have forgotten the store during the pass
            throw e;
        }
        return control;
    }

    /**
     * Returns whether the resource asks for something else. A written status does not count, since each pass would
     * cause the next.
     */
    public static boolean isNews(KeyValueStore now, KeyValueStore before) {
        ObjectMeta is = now.getMetadata();
        ObjectMeta was = before.getMetadata();
        return !Objects.equals(is.getUid(), was.getUid())
                || !Objects.equals(is.getGeneration(), was.getGeneration())
                || !Objects.equals(is.getAnnotations(), was.getAnnotations())
                || !Objects.equals(is.getDeletionTimestamp(), was.getDeletionTimestamp());
    }

    /**
     * Checks the store once, and takes the steps that follow.
     *
     * @return the time until the next check, unless something changes earlier; empty if the store is gone
     */
    public Optional<Duration> pass(KeyValueStore known) {
        KeyValueStore store = client.resource(known).get();
        Optional<String> other = store == null
                ? Optional.empty()
                : installation.other(store.getMetadata().getNamespace(), clock.instant());
        if (other.isPresent()) {
            shared.budgets().remove(Names.of(known));
            lastPasses.remove(ResourceID.fromResource(known));
            shared.events().record(store, StoreEvents.managedByOther(other.get()), clock.instant());
            return Optional.of(LOOK_FOR_OTHER);
        }
        if (store == null || store.getMetadata().getDeletionTimestamp() != null) {
            forget(known);
            if (store != null) {
                new StoreDeletion(store, new StoreApi(client, store)).finish();
            }
            return Optional.empty();
        }
        StoreApi api = new StoreApi(client, store);
        Instant now = clock.instant();
        StoreJobs jobs = new StoreJobs(store, api, new JobApi(client, store), cliImage, platform(), now);
        Duration next = new ReconcilePass(shared, store, api, jobs, platform(), now).run();
        lastPasses.put(ResourceID.fromResource(store), LastPass.of(store, false));
        return Optional.of(next);
    }

    private void forget(KeyValueStore deleted) {
        shared.pace().forget(deleted);
        shared.budgets().remove(Names.of(deleted));
        shared.conditions().forget(deleted);
        lastPasses.remove(ResourceID.fromResource(deleted));
        Optional.ofNullable(deleted.getStatus())
                .map(KeyValueStoreStatus::clusterId)
                .ifPresent(shared.heard()::forget);
    }

    /** Ends the exemptions that the store's budget must not have without this pod. It does not wait for a pass. */
    public void podFailed(Names store, String pod) {
        Optional.ofNullable(shared.budgets().get(store)).ifPresent(budget -> budget.podFailed(pod));
    }

    /** Accepts every event. Only a filter gets the whole object, and it must not block the informer. */
    private boolean noteFailure(HasMetadata object) {
        if (object instanceof Pod pod && (!Observer.isReady(pod) || pod.isMarkedForDeletion())) {
            String name = pod.getMetadata().getName();
            for (ResourceID id : storeOf(pod)) {
                Names store = new Names(id.getName(), pod.getMetadata().getNamespace());
                failedPods.execute(() -> podFailed(store, name));
            }
        }
        return true;
    }

    /**
     * Returns the platform. It is read with the first store, since an API server that does not answer must not count as
     * one without these resources.
     */
    private Platform platform() {
        Platform known = platform;
        if (known == null) {
            known = new Platform(domain, client.hasApiGroup(OPENSHIFT, true));
            platform = known;
        }
        return known;
    }

    @Override
    public List<EventSource<?, KeyValueStore>> prepareEventSources(EventSourceContext<KeyValueStore> context) {
        List<EventSource<?, KeyValueStore>> sources = new ArrayList<>();
        for (String namespace :
                context.getControllerConfiguration().getInformerConfig().getNamespaces()) {
            KINDS.forEach(kind -> sources.add(source(kind, namespace, context)));
        }
        sources.add(new LostPasses(planned, () -> context.getPrimaryCache().list(), this::forget));
        return sources;
    }

    /**
     * The cache needs only names and labels. Each namespace has its own source, since the informers of one source would
     * share that cache, and remove each other's objects from it.
     *
     * @param namespace a name, or the SDK's word for all namespaces
     */
    private <R extends HasMetadata> EventSource<?, KeyValueStore> source(
            Class<R> kind, String namespace, EventSourceContext<KeyValueStore> context) {
        InformerEventSourceConfiguration<R> events = InformerEventSourceConfiguration.from(kind, KeyValueStore.class)
                .withName(HasMetadata.getSingular(kind) + "/" + namespace)
                .withLabelSelector(Names.MANAGED_BY + "=" + Names.OPERATOR)
                .withNamespaces(Set.of(namespace))
                .withFollowControllerNamespacesChanges(false)
                .withInformerListLimit(StoreApi.LISTED_AT_A_TIME)
                .withSecondaryToPrimaryMapper(StoreReconciler::storeOf)
                .withGenericFilter(this::noteFailure)
                .withItemStore(new ReducedStateItemStore<>(
                        ReducedStateItemStore.NAME_KEY_STATE,
                        kind,
                        context.getClient().getKubernetesSerialization(),
                        "metadata.uid",
                        "metadata.labels"))
                .build();
        return new InformerEventSource<>(events, context);
    }

    /**
     * Returns the store in the instance label of an object. Pods and volumes have the label too, and no owner that
     * names the store.
     */
    private static Set<ResourceID> storeOf(HasMetadata object) {
        Map<String, String> labels = object.getMetadata().getLabels();
        return labels != null && labels.containsKey(Names.INSTANCE)
                ? Set.of(new ResourceID(
                        labels.get(Names.INSTANCE), object.getMetadata().getNamespace()))
                : Set.of();
    }
}
