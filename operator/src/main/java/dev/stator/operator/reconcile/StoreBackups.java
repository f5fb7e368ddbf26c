package dev.stator.operator.reconcile;

import dev.stator.operator.api.Backup;
import dev.stator.operator.api.BackupStatus.Unfinished;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.dependent.JobApi;
import dev.stator.operator.dependent.StoreApi;
import dev.stator.operator.desired.BackupObjects;
import dev.stator.operator.desired.JobTemplate;
import dev.stator.operator.desired.Names;
import dev.stator.operator.desired.PodPatch;
import dev.stator.operator.plan.backup.BackupReport;
import dev.stator.operator.plan.backup.BackupSchedule;
import dev.stator.operator.plan.backup.JobRun;
import dev.stator.operator.plan.backup.JobStep;
import dev.stator.operator.plan.backup.UnfinishedBackup;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.model.StoreEvent;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps the CronJob of {@code spec.backup}, and reads its Jobs. What goes wrong here shows in BackedUp, and holds up
 * nothing else.
 */
final class StoreBackups {
    private final KeyValueStore store;
    private final StoreApi api;
    private final JobApi jobs;
    private final Instant now;
    private final Optional<Backup> spec;
    private Optional<CronJob> live = Optional.empty();
    private List<JobRun> runs = List.of();

    /** Why the CronJob is not written. One that exists goes on with what it has. */
    private Optional<Hold> obstacle = Optional.empty();

    /** Why the Jobs or pods of the CronJob will not start. */
    private Optional<Hold> trouble = Optional.empty();

    StoreBackups(KeyValueStore store, StoreApi api, JobApi jobs, Instant now) {
        this.store = store;
        this.api = api;
        this.jobs = jobs;
        this.now = now;
        this.spec = Optional.ofNullable(store.getSpec().backup());
    }

    void read() {
        spec.ifPresent(backup -> attempt(() -> {
            live = api.find(BackupObjects.named(store));
            runs = live.filter(api::isOurs).map(jobs::runsOf).orElse(List.of()).stream()
                    .filter(BackupObjects::isBackup)
                    .toList();
            obstacle = live.filter(found -> !api.isOurs(found))
                    .map(found -> Hold.stuck(
                            Reason.NameTaken,
                            "CronJob " + Names.of(store).backup() + " belongs to another owner, so spec.backup has no"
                                    + " effect: delete that CronJob, or give it another name"))
                    .or(() -> BackupSchedule.problem(backup, now));
            trouble = Optional.ofNullable(backup.secretName())
                    .filter(name -> api.secret(name).isEmpty())
                    .map(name -> Hold.stuck(
                            Reason.SecretMissing,
                            "there is no Secret " + name + ", which spec.backup.secretName names"))
                    .or(() -> live.flatMap(jobs::refusal)
                            .map(why ->
                                    Hold.stuck(Reason.RefusedByKubernetes, "Kubernetes cannot create a Job: " + why)));
        }));
    }

    /**
     * @param isRestoring whether the store lacks data of its restore. It has no CronJob then, since a backup of it
     *     would become the newest one
     */
    void write(JobTemplate template, boolean isRestoring, boolean isSuspended, Consumer<StoreEvent> events) {
        if (spec.isEmpty() || isRestoring) {
            attempt(() -> api.findIfAllowed(BackupObjects.named(store))
                    .filter(api::isOurs)
                    .ifPresent(api::delete));
            return;
        }
        // The CronJob comes first, since Kubernetes may start its next Job as soon as one is out of the way.
        attempt(() -> writeCronJob(template, spec.get(), isSuspended));
        attempt(() -> runs.forEach(run -> finish(run, events)));
    }

    private void writeCronJob(JobTemplate template, Backup backup, boolean isSuspended) {
        // A resource that was deleted without its objects must not become their owner again.
        if (obstacle.isPresent() || live.filter(api::controls).isEmpty() && !api.isStillThere()) {
            return;
        }
        try {
            Optional<Unfinished> unfinished = UnfinishedBackup.of(BackupReport.of(store.getStatus()), runs, now);
            api.apply(BackupObjects.cronJob(template, backup, isSuspended, unfinished), live);
        } catch (PodPatch.RefusedException e) {
            obstacle = Optional.of(
                    Hold.stuck(Reason.PatchRefused, "spec.backup.template.patch is refused: " + e.getMessage()));
        }
    }

    /** Gets a Job out of the way of later ones if Kubernetes does not. */
    private void finish(JobRun run, Consumer<StoreEvent> events) {
        if (run.isStuck(now) && BackupReport.isRecorded(run, BackupReport.of(store.getStatus()))) {
            api.delete(run.job());
        } else {
            JobStep.decide(run, now)
                    .or(() -> run.stall(now).map(JobStep.End::new))
                    .ifPresent(step -> jobs.take(step, run, events));
        }
    }

    /** @param rest why no backup is expected now */
    KeyValueStoreStatus addTo(KeyValueStoreStatus status, Optional<Hold> rest) {
        return spec.map(backup ->
                        new BackupReport(backup, runs, rest, obstacle.or(() -> trouble)).addTo(status, store, now))
                .orElse(status);
    }

    boolean isRunning() {
        return runs.stream().anyMatch(JobRun::isActive);
    }

    private void attempt(Runnable requests) {
        WriteRefusal.of(requests)
                .ifPresent(message -> obstacle = Optional.of(Hold.stuck(Reason.RefusedByKubernetes, message)));
    }
}
