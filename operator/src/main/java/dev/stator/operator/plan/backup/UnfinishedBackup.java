package dev.stator.operator.plan.backup;

import dev.stator.operator.api.BackupStatus;
import dev.stator.operator.api.BackupStatus.Success;
import dev.stator.operator.api.BackupStatus.Unfinished;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether the next Job continues a backup. It does so after a Job was ended by its time limit or by a dead
 * host. After other failures it begins anew, since their cause may be in the backup's files.
 */
public final class UnfinishedBackup {
    /** Annotation of a Job that continues a backup: its name. */
    public static final String NAME = "stator.dev/continues";

    /** Annotation of such a Job: when the first Job of the backup began. */
    public static final String STARTED_AT = "stator.dev/backup-started-at";

    /** Kubernetes may start the next Job as soon as it has ended one, so the CronJob must name the backup earlier. */
    private static final Duration NOTICE = Duration.ofMinutes(10);

    /** A backup is continued after a pause of this length, or of twice its duration. Later a new one is worth more. */
    private static final Duration PAUSE_USUAL = Duration.ofHours(12);

    private UnfinishedBackup() {}

    /** @param known the last status, which remembers Jobs that are deleted */
    public static Optional<Unfinished> of(Optional<BackupStatus> known, List<JobRun> runs, Instant now) {
        List<Success> successes = Stream.concat(
                        known.map(BackupStatus::lastSuccess).stream(),
                        runs.stream().flatMap(BackupReport::success))
                .toList();
        return Stream.concat(
                        known.map(BackupStatus::unfinished).stream(),
                        runs.stream().flatMap(run -> interrupted(run, now).stream()))
                .max(Comparator.comparing(UnfinishedBackup::endedAt))
                .filter(backup -> successes.stream().noneMatch(success -> replaces(success, backup)))
                .filter(backup -> runs.stream().noneMatch(run -> continues(run, backup)))
                .filter(backup -> now.isBefore(expiry(backup)));
    }

    private static Optional<Unfinished> interrupted(JobRun run, Instant now) {
        return run.interruptedAt()
                .or(() -> run.deadline().map(end -> end.minus(NOTICE)).filter(now::isAfter))
                .map(end ->
                        new Unfinished(run.backupName(), run.backupStartedAt().toString(), run.name(), end.toString()));
    }

    private static boolean replaces(Success success, Unfinished backup) {
        return success.name().equals(backup.name())
                || Instant.parse(success.startedAt()).isAfter(Instant.parse(backup.startedAt()));
    }

    private static boolean continues(JobRun run, Unfinished backup) {
        return run.backupName().equals(backup.name())
                && !run.name().equals(backup.job())
                && (!run.isFinished() || !run.startedAt().isBefore(endedAt(backup)));
    }

    private static Instant expiry(Unfinished backup) {
        Duration took = Duration.between(Instant.parse(backup.startedAt()), endedAt(backup));
        return endedAt(backup).plus(Collections.max(List.of(PAUSE_USUAL, took.multipliedBy(2))));
    }

    private static Instant endedAt(Unfinished backup) {
        return Instant.parse(backup.endedAt());
    }
}
