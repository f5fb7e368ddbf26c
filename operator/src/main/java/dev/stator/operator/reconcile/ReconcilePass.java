package dev.stator.operator.reconcile;

import dev.stator.operator.admin.Nodes;
import dev.stator.operator.api.DeletionPolicy;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.dependent.EventLog;
import dev.stator.operator.dependent.Refusals;
import dev.stator.operator.dependent.StoreApi;
import dev.stator.operator.desired.DisruptionBudget;
import dev.stator.operator.desired.KeptAuthority;
import dev.stator.operator.desired.Names;
import dev.stator.operator.desired.NodeNetwork;
import dev.stator.operator.desired.Platform;
import dev.stator.operator.desired.StoreAddress;
import dev.stator.operator.desired.StoreObjects;
import dev.stator.operator.desired.TlsSecrets;
import dev.stator.operator.link.LinkStatus;
import dev.stator.operator.plan.Adoption;
import dev.stator.operator.plan.FixedSettings;
import dev.stator.operator.plan.RolloutDecision;
import dev.stator.operator.plan.StorePlan;
import dev.stator.operator.plan.absence.Absences;
import dev.stator.operator.plan.absence.LostDisks;
import dev.stator.operator.plan.backup.BackupReport;
import dev.stator.operator.plan.backup.RestoreReport;
import dev.stator.operator.plan.model.Budget;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.model.StoreEvent;
import dev.stator.operator.plan.model.Volume;
import dev.stator.operator.plan.ring.RingDecision;
import dev.stator.operator.plan.status.StatusReport;
import dev.stator.operator.plan.status.StoreEvents;
import dev.stator.ring.RingFormatException;
import dev.stator.ring.RingState;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One reconciliation of one store, which {@link StoreReconciler} runs: {@link Observer} reads the state, {@link
 * StorePlan} decides, the pass writes the objects, {@link DisruptiveStep} publishes a ring or replaces pods, and the
 * status comes last. A step that finds that the others cannot follow ends the pass with {@link EarlyEnd}.
 */
final class ReconcilePass {
    private static final Logger log = LoggerFactory.getLogger(ReconcilePass.class);
    private static final Duration AT_ONCE = Duration.ofMillis(100);
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration STUCK = Duration.ofSeconds(30);
    private static final Duration WORKING = Duration.ofSeconds(10);

    /** A node that is cut off is no event of Kubernetes, and must leave the Service within 45 s. */
    private static final Duration AT_REST = Duration.ofSeconds(20);

    /**
     * What all passes of an operator share.
     *
     * @param defaultImage the image of nodes whose store names none
     * @param refusedEviction the stores whose last eviction has failed, and when
     */
    record Shared(
            Nodes nodes,
            EventLog events,
            String defaultImage,
            UpgradeTurns turns,
            LastAnswers heard,
            StatusThrottle pace,
            ConditionEvents conditions,
            Map<Names, Instant> refusedEviction,
            Map<Names, BudgetWriter> budgets) {}

    /**
     * The objects that tell which data a store holds.
     *
     * @param budget is read first, so that its write fails after an eviction or a ring that the pass has not seen
     * @param head the ConfigMap of the ring
     */
    private record Found(
            Optional<PodDisruptionBudget> budget,
            Optional<ConfigMap> head,
            Optional<RingState> ring,
            Map<String, StatefulSet> statefulSets,
            List<PersistentVolumeClaim> claims,
            List<Volume> volumes) {}

    /** The pods of a store, how to call their nodes, and what these have answered. */
    record Running(List<Pod> pods, Nodes.Access access, Observed seen) {}

    private final Shared shared;
    private final KeyValueStore store;
    private final Names names;
    private final StoreApi api;
    private final Platform platform;
    private final Instant now;
    private final Certificates certificates;
    private final StoreJobs jobs;
    private final BudgetWriter budgetWriter;

    /** The objects that the store should have, in the order of writing, each with its current version. */
    private final Map<HasMetadata, Optional<? extends HasMetadata>> wanted = new LinkedHashMap<>();

    private Map<String, Secret> secrets = Map.of();
    private @Nullable StoreLinks links;
    private boolean hasActed;

    ReconcilePass(Shared shared, KeyValueStore store, StoreApi api, StoreJobs jobs, Platform platform, Instant now) {
        this.shared = shared;
        this.store = store;
        this.names = Names.of(store);
        this.api = api;
        this.jobs = jobs;
        this.platform = platform;
        this.now = now;
        this.certificates = new Certificates(store, api, platform, now);
        this.budgetWriter = shared.budgets().computeIfAbsent(names, first -> new BudgetWriter());
    }

    /** @return the time until the next check */
    Duration run() {
        try {
            return reconcile();
        } catch (EarlyEnd end) {
            return end.next;
        } catch (KubernetesClientException e) {
            if (!Refusals.isCauseOf(e)) {
                throw e;
            }
            return refuse(Hold.stuck(Reason.RefusedByKubernetes, WriteRefusal.message(e))).next;
        }
    }

    private Duration reconcile() throws EarlyEnd {
        // 1. Protect volumes and renew certificates, even if a later step fails.
        api.volumes().hold(store.getSpec().deletionPolicy() == DeletionPolicy.Delete);
        secrets = certificates.renew();

        // 2. Decide which data the volumes hold, and refuse a store that cannot be served.
        Found found = read();
        Adoption.Of data = adopt(found);
        StoreObjects objects = describe(data, found);
        TlsSecrets tls = certificates.wanted(data.clusterId(), secrets);

        // 3. Read the state of pods and nodes, and decide.
        Running running = observe(data.clusterId(), found, tls);
        Observed seen = running.seen();
        StorePlan plan = StorePlan.decide(store, seen, names::endpoint, objects.templates(), now);
        plan = inTurn(plan, objects, running.pods());
        Instant refusedAt = shared.refusedEviction().get(names);
        if (refusedAt != null) {
            plan = plan.afterRefusedEviction(now.isBefore(refusedAt.plus(STUCK)));
        }

        // 4. Read all objects with names of the store. If one belongs to another owner, change nothing.
        wantSecrets(tls, found.volumes());
        jobs.want(seen, wanted::put);
        wanted.put(DisruptionBudget.of(store, plan.budget(seen)), found.budget());
        ServingPods serving =
                new ServingPods(api, running.pods(), plan.absences().outOfService());
        for (HasMetadata object : objects.all(plan.sizes(), certificates.clients())) {
            if (object instanceof Service service
                    && service.getMetadata().getName().equals(names.store())) {
                serving.selectedBy(service);
            }
            wanted.put(links(seen).completed(object), find(object, found.statefulSets()));
        }
        requireOurs(existing());
        takeOverOrphans(found, seen, plan);
        requireStillCurrent(found, plan);

        // 5. Write objects, take one disruptive step at most, and let volumes grow.
        if (!store.getSpec().paused()) {
            plan = write(plan, data, found, running, serving);
            links(seen).write(tls, serving, this::record);
            jobs.write(running, StoreAddress.of(store, secrets, certificates.clients()), this::record);
        }

        // 6. Write the status, and events for what changed.
        return jobs.next(links(seen).next(finish(plan, seen)));
    }

    /** Decides about links once in a pass. */
    private StoreLinks links(Observed seen) {
        if (links == null) {
            links = new StoreLinks(store, api, secrets, seen, now);
        }
        return links;
    }

    private Found read() throws EarlyEnd {
        Optional<PodDisruptionBudget> budget = budgetWriter.read(store, api);
        Optional<ConfigMap> head = api.ringHead();
        Map<String, StatefulSet> statefulSets = api.statefulSets();
        requireOurs(Stream.concat(head.stream(), statefulSets.values().stream()));
        Optional<RingState> ring;
        try {
            ring = api.ring(head);
        } catch (RingFormatException e) {
            String cure =
                    "; deleting ConfigMap " + names.ring() + " makes the operator recover the ring from the nodes";
            throw refuse(Hold.stuck(Reason.RingUnreadable, e.getMessage() + cure));
        }
        List<PersistentVolumeClaim> claims = api.volumes().claims();
        api.volumes().keep(claims, statefulSets.values());
        for (StatefulSet set : statefulSets.values()) {
            if (VolumeSizes.isRemade(set)) { // it is made again, and takes its pods back
                throw VolumeSizes.overdue(set, now).map(this::refuse).orElseGet(() -> new EarlyEnd(SOON));
            }
        }
        if (!store.getSpec().paused() && api.volumes().removeDiskless(claims, statefulSets)) {
            throw new EarlyEnd(AT_ONCE);
        }
        return new Found(
                budget, head, ring, statefulSets, claims, api.volumes().volumes(claims, uids(statefulSets), now));
    }

    private Adoption.Of adopt(Found found) throws EarlyEnd {
        Optional<String> clusterId = found.ring()
                .map(RingState::clusterId)
                .or(() -> StoreObjects.clusterId(found.statefulSets().values()));
        Adoption adoption = Adoption.decide(
                store.getMetadata().getUid(), clusterId, FixedSettings.of(store.getSpec()), found.volumes());
        if (adoption instanceof Adoption.Refused refused) {
            throw refuse(refused.hold());
        }
        return (Adoption.Of) adoption;
    }

    private StoreObjects describe(Adoption.Of data, Found found) throws EarlyEnd {
        StoreObjects objects =
                new StoreObjects(store, data.clusterId(), shared.defaultImage(), found.statefulSets(), platform);
        Optional<Hold> refusal = objects.refusal();
        if (refusal.isPresent()) {
            throw refuse(refusal.get());
        }
        return objects;
    }

    private Running observe(String clusterId, Found found, TlsSecrets tls) {
        Nodes.Access access =
                new Nodes.Access(tls.operator(), tls.internodeAuthorities(), TlsSecrets.nodes(store, clusterId));
        List<Pod> pods = api.pods(uids(found.statefulSets()));
        Budget.Live budget =
                found.budget().filter(api::isOurs).map(DisruptionBudget::read).orElse(Budget.Live.MISSING);
        Observed seen = new Observer(store, api, shared.nodes(), shared.heard(), now)
                .observe(clusterId, found.ring(), found.statefulSets(), pods, found.volumes(), budget, access);
        return new Running(pods, access, seen);
    }

    /**
     * Pods that only the operator version asks for wait while another store has its turn. The store stays as declared.
     */
    private StorePlan inTurn(StorePlan plan, StoreObjects objects, List<Pod> pods) {
        if (store.getSpec().paused() || pods.stream().anyMatch(objects::asksForAnother)) {
            return plan;
        }
        Optional<Hold> hold = Optional.empty();
        if (plan.rollout().isEvicting()) {
            hold = shared.turns().take(store, api, now);
        } else if (plan.rollout() instanceof RolloutDecision.Wait wait && !UpgradeTurns.has(store)) {
            hold = Optional.of(wait.hold());
        }
        return hold.map(why -> plan.with(new RolloutDecision.Later(why))).orElse(plan);
    }

    private void wantSecrets(TlsSecrets tls, List<Volume> volumes) {
        for (Secret secret : tls.secrets()) {
            String name = secret.getMetadata().getName();
            wanted.put(
                    name.equals(names.caKey()) ? KeptAuthority.of(secret, volumes) : secret,
                    Optional.ofNullable(secrets.get(name)));
        }
    }

    /**
     * Returns a StatefulSet in the version that the decision about pods has read. So the write does not undo a later
     * request for a restart.
     */
    private Optional<? extends HasMetadata> find(HasMetadata object, Map<String, StatefulSet> statefulSets) {
        Optional<StatefulSet> read = statefulSets.values().stream()
                .filter(set -> object instanceof StatefulSet)
                .filter(set ->
                        set.getMetadata().getName().equals(object.getMetadata().getName()))
                .findFirst();
        return read.isPresent() ? read : api.find(object);
    }

    private static Set<String> uids(Map<String, StatefulSet> statefulSets) {
        return statefulSets.values().stream()
                .map(set -> set.getMetadata().getUid())
                .collect(Collectors.toSet());
    }

    private Stream<HasMetadata> existing() {
        return wanted.values().stream().flatMap(Optional::stream);
    }

    private void requireOurs(Stream<HasMetadata> objects) throws EarlyEnd {
        List<HasMetadata> foreignObjects =
                objects.filter(object -> !api.isOurs(object)).toList();
        if (!foreignObjects.isEmpty()) {
            throw refuse(api.nameTaken(foreignObjects));
        }
    }

    /** Takes over objects that have lost their controller. The next pass reads them anew. */
    private void takeOverOrphans(Found found, Observed seen, StorePlan plan) throws EarlyEnd {
        List<HasMetadata> objects = new ArrayList<>(found.statefulSets().values());
        existing().forEach(objects::add);
        OrphanedObjects orphans = new OrphanedObjects(api, found.head(), objects);
        if (orphans.names().isEmpty() || store.getSpec().paused()) {
            return;
        }
        if (!api.isStillThere()) {
            throw new EarlyEnd(AT_ONCE); // the resource was deleted without its objects, which must stay
        }
        Optional<String> denial = WriteRefusal.of(orphans::takeOver);
        if (denial.isPresent()) {
            report(seen, plan.denied(denial.get()));
            throw new EarlyEnd(STUCK);
        }
        record(StoreEvents.tookOver(orphans.names()));
        throw new EarlyEnd(AT_ONCE);
    }

    /** Reads again what must not have changed during the pass if it starts or stops pods. */
    private void requireStillCurrent(Found found, StorePlan plan) throws EarlyEnd {
        boolean startsPods = wanted.entrySet().stream()
                .anyMatch(object -> object.getKey() instanceof StatefulSet
                        && object.getValue().isEmpty());
        if (startsPods && !api.isStillThere()) {
            throw new EarlyEnd(AT_ONCE); // the resource was deleted, and new objects would start its pods again
        }
        boolean stopsPods = found.statefulSets().entrySet().stream()
                .anyMatch(set -> plan.sizes().getOrDefault(set.getKey(), 0)
                        < Objects.requireNonNullElse(set.getValue().getSpec().getReplicas(), 1));
        if (stopsPods && !api.isAsRead(found.head())) {
            throw new EarlyEnd(AT_ONCE); // the ring may have members again that had left it
        }
    }

    /** @return the plan with the writes that Kubernetes has refused */
    private StorePlan write(StorePlan plan, Adoption.Of data, Found found, Running running, ServingPods serving) {
        VolumeSizes sizes = new VolumeSizes(store, api, this::record, now);
        DisruptiveStep step = new DisruptiveStep(store, api, shared, budgetWriter, running, this::record, now);
        Optional<String> denial = WriteRefusal.of(() -> {
            applyBudget(plan, running.seen(), found);
            serving.label();
            noteLostHosts(plan.lostDisks());
            Absences absences = plan.absences();
            sizes.remake(
                    wanted,
                    running,
                    plan.growth(),
                    () -> budgetWriter.write(store, api, absences.closedForAll(), absences.laterFailures()));
            applyObjects(data);
            removeEmptyPools(plan, found.statefulSets());
            removeNetworkPolicy();
            if (!sizes.hasActed()) { // no pod is replaced in the pass that deletes a StatefulSet
                step.take(plan, found.head());
            }
            api.volumes().addMetadata(found.claims());
        });
        StorePlan written = denial.map(plan::denied).orElse(plan).with(sizes.grow(plan.growth()));
        hasActed |= sizes.hasActed() || step.hasActed();
        if (hasActed || denial.isPresent()) {
            secrets = certificates.read();
        }
        return step.kept().map(written::with).orElse(written);
    }

    /** The budget comes first: it must not wait for another write, and must be closed before a ring begins a refill. */
    private void applyBudget(StorePlan plan, Observed seen, Found found) {
        wanted.keySet().removeIf(PodDisruptionBudget.class::isInstance);
        if (plan.needsBudget(store, seen)) {
            Budget budget = plan.budget(seen);
            budgetWriter.write(store, api, budget, plan.absences().laterFailures());
            if (!budget.equals(seen.budget().budget())) {
                log.info(
                        "the PodDisruptionBudget {} store={}/{} exemptPods={} cause=\"{}\"",
                        budget.isOpen() ? "allows one eviction" : "protects all pods that are not exempt",
                        names.namespace(),
                        names.store(),
                        budget.exempt().size(),
                        plan.absences()
                                .hold()
                                .map(Hold::message)
                                .orElse(budget.isOpen() ? "no node is impaired" : "pods are being restarted"));
            }
            hasActed |= found.budget().isEmpty();
        } else {
            budgetWriter.delete(api);
        }
    }

    private void noteLostHosts(LostDisks disks) {
        disks.noticed().forEach(volume -> api.volumes().noteLostHost(volume, Optional.of(now)));
        disks.returned().forEach(volume -> api.volumes().noteLostHost(volume, Optional.empty()));
    }

    /** Creates or changes Secrets, Services and StatefulSets. That restarts no pod. */
    private void applyObjects(Adoption.Of data) {
        wanted.forEach((object, live) -> {
            if (object instanceof StatefulSet set
                    && live.orElse(null) instanceof StatefulSet now
                    && api.isScaledByOthers(now, set)) {
                record(StoreEvents.scaledByOthers(now, set.getSpec().getReplicas()));
            }
            boolean isMade = api.apply(object, live);
            if (isMade && object instanceof StatefulSet) {
                record(StoreEvents.created("StatefulSet", object.getMetadata().getName()));
                if (data.isAdopted()) {
                    record(StoreEvents.adopted(data.clusterId()));
                }
            }
            hasActed |= isMade;
        });
    }

    private void removeNetworkPolicy() {
        NodeNetwork.unwanted(store)
                .forEach(policy -> api.findIfAllowed(policy).filter(api::isOurs).ifPresent(api::delete));
    }

    private void removeEmptyPools(StorePlan plan, Map<String, StatefulSet> statefulSets) {
        for (String pool : plan.emptyPools()) {
            api.delete(Objects.requireNonNull(statefulSets.get(pool)));
            record(StoreEvents.poolLeft(pool));
            hasActed = true;
        }
    }

    private Duration finish(StorePlan plan, Observed seen) {
        if (plan.endsUpgradeTurn(seen)
                || store.getSpec().paused()
                || store.getSpec().stopped()) {
            UpgradeTurns.end(store, api);
        }
        api.recordAdmittedChanges();
        KeyValueStoreStatus status = report(seen, plan);
        if (store.getSpec().stopped()) {
            shared.heard().forget(seen.clusterId()); // otherwise all nodes count as silent when they start again
        }
        return plan.refused().isPresent() ? STUCK : hasActed ? AT_ONCE : nextCheck(store, plan, status);
    }

    /** Writes into the status why the operator changes nothing. */
    private EarlyEnd refuse(Hold hold) {
        Observed nothing = Observed.nothing(store.getMetadata().getUid());
        report(nothing, StorePlan.refused(store, nothing, hold));
        return new EarlyEnd(hold.isWarning() ? STUCK : SOON);
    }

    private KeyValueStoreStatus report(Observed seen, StorePlan plan) {
        List<Condition> before = Optional.ofNullable(store.getStatus())
                .map(KeyValueStoreStatus::conditions)
                .orElse(List.of());
        KeyValueStoreStatus status = StatusReport.of(
                store, seen, plan, names.url(store.getSpec().service().port()), certificates.report(secrets), now);
        status = jobs.addTo(links(seen).addTo(status));
        boolean isStep = plan.ring() instanceof RingDecision.Publish
                && plan.ring().changing().isPresent();
        if (isStep && shared.pace().isTooSoon(store, now) && StatusReport.isSameStory(store.getStatus(), status)) {
            return status; // the next pass follows soon, and writes it
        }
        shared.conditions().of(store, seen, before, status.conditions(), now).forEach(this::record);
        if (!status.equals(store.getStatus())) {
            LinkStatus.turned(store.getStatus(), status).forEach(this::record);
            RestoreReport.turned(store.getStatus(), status).forEach(this::record);
            BackupReport.turned(store.getStatus(), status).forEach(this::record);
            api.writeStatus(status);
            shared.pace().wrote(store, now);
        }
        return status;
    }

    private void record(StoreEvent event) {
        shared.events().record(store, event, now);
    }

    /** Ends a pass before its last step, with the time until the next check. */
    private static final class EarlyEnd extends Exception {
        private final Duration next;

        EarlyEnd(Duration next) {
            this.next = next;
        }
    }

    /** Returns the time until the next check, after a pass that has changed nothing. */
    private static Duration nextCheck(KeyValueStore store, StorePlan plan, KeyValueStoreStatus status) {
        if (plan.ring() instanceof RingDecision.Wait wait) {
            return wait.hold().isWarning() ? STUCK : SOON;
        }
        if (plan.ring() instanceof RingDecision.Send) {
            return SOON;
        }
        if (plan.ring() instanceof RingDecision.Changing changing) {
            boolean isMoving = changing.progress().replicas().moving() > 0;
            boolean needsPerson =
                    plan.ring().stuck().isPresent() || changing.progress().isUnapproved();
            return isMoving || !needsPerson ? SOON : WORKING;
        }
        boolean isSettled =
                StatusReport.areCopiesSettled(status) && plan.absences().hold().isEmpty()
                        || store.getSpec().stopped();
        return plan.isAtRest() && isSettled ? AT_REST : WORKING;
    }
}
