package dev.stator.operator.reconcile;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.api.RestoreSource;
import dev.stator.operator.dependent.JobApi;
import dev.stator.operator.dependent.StoreApi;
import dev.stator.operator.desired.JobTemplate;
import dev.stator.operator.desired.Names;
import dev.stator.operator.desired.PodPatch;
import dev.stator.operator.desired.RestoreObjects;
import dev.stator.operator.plan.backup.JobRun;
import dev.stator.operator.plan.backup.JobStep;
import dev.stator.operator.plan.backup.RestoreRecord;
import dev.stator.operator.plan.backup.RestoreReport;
import dev.stator.operator.plan.backup.RestoreStep;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.model.StoreEvent;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Carries out {@code spec.restoreFrom} in one pass. One pass writes the {@link RestoreRecord}, and only a later one
 * acts on it or reports its success. So a pass may end anywhere.
 */
final class StoreRestore {
    private final KeyValueStore store;
    private final StoreApi api;
    private final JobApi jobs;
    private final Observed seen;
    private final Instant now;
    private final Optional<RestoreSource> spec;
    private final Optional<ConfigMap> object;
    private final Optional<RestoreRecord> recorded;
    private final Optional<RestoreRecord> wanted;
    private Optional<JobRun> job = Optional.empty();
    private Optional<Hold> trouble = Optional.empty();

    StoreRestore(KeyValueStore store, StoreApi api, JobApi jobs, Observed seen, Instant now) {
        this.store = store;
        this.api = api;
        this.jobs = jobs;
        this.seen = seen;
        this.now = now;
        this.spec = Optional.ofNullable(store.getSpec().restoreFrom());
        this.object = api.find(RestoreObjects.namedRecord(store));
        this.recorded = object.flatMap(RestoreObjects::read);
        if (spec.isPresent()) {
            attempt(this::readJob);
        }
        boolean isNew = seen.knownRing().isEmpty()
                && seen.pools().isEmpty()
                && seen.volumes().isEmpty();
        this.wanted = spec.flatMap(source -> RestoreRecord.wanted(source, seen.clusterId(), isNew, recorded, job, now));
    }

    private void readJob() {
        Optional<Job> found = api.find(RestoreObjects.namedJob(store));
        job = found.filter(api::isOurs).map(jobs::run);
        if (found.isPresent() && job.isEmpty()) {
            trouble = Optional.of(Hold.stuck(
                    Reason.NameTaken,
                    "Job " + Names.of(store).restore()
                            + " belongs to another owner: the restore begins when it is gone"));
        }
    }

    /** Hands over the ConfigMap of the record with its current version. It must be written before any StatefulSet. */
    void want(BiConsumer<HasMetadata, Optional<? extends HasMetadata>> objects) {
        wanted.ifPresent(record -> objects.accept(RestoreObjects.record(store, record, seen.volumes()), object));
    }

    void write(JobTemplate template, boolean areNodesServing, Consumer<StoreEvent> events) {
        if (spec.isEmpty()) {
            attempt(() -> remove(events));
        } else if (isUnfinished() && wanted.equals(recorded) && trouble.isEmpty()) {
            Optional<JobStep> ending = job.flatMap(run -> JobStep.decide(run, now));
            attempt(() -> ending.ifPresentOrElse(
                    step -> jobs.take(step, job.orElseThrow(), events),
                    () -> step(template, spec.get(), recorded.orElseThrow(), areNodesServing)));
        }
    }

    private void step(JobTemplate template, RestoreSource source, RestoreRecord record, boolean areNodesServing) {
        Job next = RestoreObjects.job(
                template,
                source,
                record,
                Optional.ofNullable(source.secretName()).flatMap(api::secret));
        String settings = next.getMetadata().getAnnotations().getOrDefault(RestoreStep.SETTINGS, "");
        switch (RestoreStep.decide(record, job, settings, areNodesServing, now)) {
            case CREATE_JOB -> api.apply(next, Optional.empty());
            case DELETE_JOB -> api.delete(job.orElseThrow().job());
            case NONE -> {}
        }
    }

    /** The Job goes first, since only the record leads to it. */
    private void remove(Consumer<StoreEvent> events) {
        if (recorded.isEmpty() || !api.isOurs(object.orElseThrow())) {
            return;
        }
        api.findIfAllowed(RestoreObjects.namedJob(store)).filter(api::isOurs).ifPresent(api::delete);
        api.delete(object.get());
        recorded.filter(record ->
                        record.completedAt().isEmpty() && record.clusterId().equals(seen.clusterId()))
                .map(RestoreReport::givenUp)
                .ifPresent(events);
    }

    boolean isUnfinished() {
        return report().isUnfinished();
    }

    KeyValueStoreStatus addTo(KeyValueStoreStatus status) {
        return spec.isEmpty() ? status : report().addTo(status, store, now);
    }

    private RestoreReport report() {
        Optional<RestoreRecord> written =
                recorded.filter(record -> record.clusterId().equals(seen.clusterId()));
        return new RestoreReport(wanted.map(written::orElse), job, trouble);
    }

    private void attempt(Runnable requests) {
        try {
            WriteRefusal.of(requests)
                    .ifPresent(message -> trouble = Optional.of(Hold.stuck(Reason.RefusedByKubernetes, message)));
        } catch (PodPatch.RefusedException e) {
            trouble = Optional.of(
                    Hold.stuck(Reason.PatchRefused, "spec.restoreFrom.template.patch is refused: " + e.getMessage()));
        }
    }
}
