package dev.stator.operator.desired;

import dev.stator.operator.api.Backup;
import dev.stator.operator.api.BackupStatus.Unfinished;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.plan.backup.JobRun;
import dev.stator.operator.plan.backup.UnfinishedBackup;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds the CronJob that backs up a store, and recognizes its Jobs. */
public final class BackupObjects {
    /** All pods of a Job begin a backup of this name, and no other Job does, not even one of the same name. */
    private static final String NAME = "$(JOB_NAME)-$(JOB_UID)";

    /** Kubernetes looks back only this far, so it never counts the 100 missed times at which it may give up. */
    private static final Duration START_DELAY_MAX = Duration.ofHours(1);

    /** Ends a Job that hangs unnoticed, since it keeps all later ones from starting. */
    private static final Duration RUN_MAX = Duration.ofDays(3);

    private BackupObjects() {}

    /**
     * @param unfinished the backup that the next Job continues
     * @throws PodPatch.RefusedException if the patch of the spec would break the pods
     */
    public static CronJob cronJob(
            JobTemplate template, Backup backup, boolean isSuspended, Optional<Unfinished> unfinished) {
        KeyValueStore store = template.store();
        List<String> command = new ArrayList<>(List.of("backup", "--to", backup.destination(), "--name"));
        command.addAll(unfinished.map(left -> List.of(left.name(), "--resume")).orElse(List.of(NAME)));
        Map<String, String> annotations =
                new TreeMap<>(StoreObjects.common(store).annotations());
        unfinished.ifPresent(left -> {
            annotations.put(UnfinishedBackup.NAME, left.name());
            annotations.put(UnfinishedBackup.STARTED_AT, left.startedAt());
        });
        command.addAll(List.of("--owner", store.getMetadata().getUid()));
        Optional.ofNullable(backup.keep()).ifPresent(keep -> command.addAll(List.of("--keep", keep.toString())));
        if (Boolean.TRUE.equals(backup.full())) {
            command.add("--full");
        }
        JobSpec job = template.of(command, backup.secretName(), backup.serviceAccountName(), backup.template());
        job.setActiveDeadlineSeconds(RUN_MAX.toSeconds());
        return new CronJobBuilder(named(store))
                .withNewSpec()
                .withSchedule(backup.schedule())
                .withTimeZone(backup.timeZone())
                .withSuspend(isSuspended)
                .withConcurrencyPolicy("Forbid")
                .withStartingDeadlineSeconds(START_DELAY_MAX.toSeconds())
                .withNewJobTemplate()
                .withNewMetadata()
                .addToLabels(StoreObjects.common(store).labels())
                .addToLabels(Names.of(store).jobLabels())
                .withAnnotations(annotations)
                .endMetadata()
                .withSpec(job)
                .endJobTemplate()
                .endSpec()
                .build();
    }

    /** Returns a CronJob with only its name, to look for it. */
    public static CronJob named(KeyValueStore store) {
        Names names = Names.of(store);
        return new CronJobBuilder()
                .withMetadata(StoreObjects.metadata(store, names.backup(), names.labels()))
                .build();
    }

    /** Returns whether a Job of the CronJob makes a backup. Users also create such Jobs with other arguments. */
    public static boolean isBackup(JobRun run) {
        return run.isOfBackups()
                && run.option("--name")
                        .filter(name -> name.equals(NAME) || name.equals(run.backupName()))
                        .isPresent();
    }
}
