package dev.stator.operator.reconcile;

import dev.stator.operator.api.Backup;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.dependent.JobApi;
import dev.stator.operator.dependent.StoreApi;
import dev.stator.operator.desired.BackupObjects;
import dev.stator.operator.desired.JobTemplate;
import dev.stator.operator.desired.Names;
import dev.stator.operator.plan.BackupReport;
import dev.stator.operator.plan.BackupSchedule;
import dev.stator.operator.plan.Hold;
import dev.stator.operator.plan.JobRun;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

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

    private Optional<Hold> missingSecret = Optional.empty();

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
                            "NameTaken",
                            "CronJob " + Names.of(store).backup() + " belongs to another owner, so spec.backup has no"
                                    + " effect: delete that CronJob, or give it another name"))
                    .or(() -> BackupSchedule.problem(backup, now));
            missingSecret = Optional.ofNullable(backup.secretName())
                    .filter(name -> api.secret(name).isEmpty())
                    .map(name -> Hold.stuck(
                            "SecretMissing", "there is no Secret " + name + ", which spec.backup.secretName names"));
        }));
    }

    /**
     * @param isRestoring whether the store lacks data of its restore. It has no CronJob then, since a backup of it
     *     would become the newest one
     */
    void write(JobTemplate template, boolean isRestoring, boolean isSuspended) {
        attempt(() -> {
            if (spec.isEmpty() || isRestoring) {
                api.findIfAllowed(BackupObjects.named(store))
                        .filter(api::isOurs)
                        .ifPresent(api::delete);
                return;
            }
            runs.forEach(run -> run.stall(now).ifPresent(cause -> jobs.end(run.job(), cause)));
            // A resource that was deleted without its objects must not become their owner again.
            if (obstacle.isEmpty() && (live.filter(api::controls).isPresent() || api.isStillThere())) {
                api.apply(BackupObjects.cronJob(template, spec.get(), isSuspended), live);
            }
        });
    }

    /** @param rest why no backup is expected now */
    KeyValueStoreStatus addTo(KeyValueStoreStatus status, Optional<Hold> rest) {
        return spec.map(backup -> new BackupReport(backup, runs, rest, obstacle.or(() -> missingSecret))
                        .addTo(status, store, now))
                .orElse(status);
    }

    boolean isRunning() {
        return runs.stream().anyMatch(run -> !run.isFinished());
    }

    private void attempt(Runnable requests) {
        WriteRefusal.of(requests)
                .ifPresent(message -> obstacle = Optional.of(Hold.stuck("RefusedByKubernetes", message)));
    }
}
