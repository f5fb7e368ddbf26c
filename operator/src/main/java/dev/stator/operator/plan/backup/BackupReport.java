package dev.stator.operator.plan.backup;

import dev.stator.operator.api.Backup;
import dev.stator.operator.api.BackupStatus;
import dev.stator.operator.api.BackupStatus.Success;
import dev.stator.operator.api.JobFailure;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.plan.model.ConditionType;
import dev.stator.operator.plan.model.ConditionValue;
import dev.stator.operator.plan.model.EventReason;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.model.StoreEvent;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Composes {@code status.backup}, the condition BackedUp and their events. No other condition depends on backups.
 *
 * @param runs the Jobs of backups that still exist
 * @param rest why no backup is expected now
 * @param trouble why the CronJob is not as declared, or its pods will not start
 */
public record BackupReport(Backup spec, List<JobRun> runs, Optional<Hold> rest, Optional<Hold> trouble) {
    private static final ConditionType CONDITION = ConditionType.BackedUp;

    /** A backup is overdue this long after its time in the schedule, plus twice the longest recent duration. */
    private static final Duration DELAY_MAX = Duration.ofHours(1);

    /** One of so many backups is a full one, which takes far longer than the incremental ones. */
    private static final int DURATIONS_MAX = 30;

    /** Adds the backups to a new status of the store. Results of Jobs that are gone come from its last status. */
    public KeyValueStoreStatus addTo(KeyValueStoreStatus status, KeyValueStore store, Instant now) {
        Optional<BackupStatus> before = of(store.getStatus());
        Optional<Success> success = newest(
                before.map(BackupStatus::lastSuccess), runs.stream().flatMap(BackupReport::success), Success::time);
        Optional<JobFailure> failure = newest(
                before.map(BackupStatus::lastFailure),
                runs.stream().flatMap(run -> run.failure(now).stream()),
                JobFailure::time);
        Optional<String> since = Optional.of(before.map(BackupStatus::expectedSince)
                        .orElse(now.truncatedTo(ChronoUnit.SECONDS).toString()))
                .filter(time -> rest.isEmpty());
        List<Long> seconds = recentSeconds(before, success);
        Optional<Instant> due = since.map(time -> dueBy(Instant.parse(time), success, seconds));
        return status.with(new BackupStatus(
                        success.orElse(null),
                        failure.orElse(null),
                        since.orElse(null),
                        due.map(Instant::toString).orElse(null),
                        UnfinishedBackup.of(before, runs, now).orElse(null),
                        seconds.isEmpty() ? null : seconds))
                .with(finding(success, failure, due.filter(now::isAfter)).as(CONDITION, store, now));
    }

    /** Describes new results, and new reasons why there are none. */
    public static List<StoreEvent> turned(@Nullable KeyValueStoreStatus before, KeyValueStoreStatus after) {
        List<StoreEvent> events = new ArrayList<>();
        Optional<String> told = of(before).map(BackupStatus::lastFailure).map(BackupReport::sentence);
        of(after)
                .map(BackupStatus::lastFailure)
                .map(BackupReport::sentence)
                .filter(sentence -> !told.equals(Optional.of(sentence)))
                .ifPresent(sentence -> events.add(StoreEvent.warning(Reason.BackupFailed, sentence)));
        of(after)
                .map(BackupStatus::lastSuccess)
                .filter(success -> !of(before).map(BackupStatus::lastSuccess).equals(Optional.of(success)))
                .ifPresent(success -> events.add(
                        success.warning() == null
                                ? StoreEvent.normal(Reason.BackupSucceeded, sentence(success))
                                : StoreEvent.warning(EventReason.BackupWarning, sentence(success))));
        Optional<String> reason = Optional.ofNullable(before)
                .flatMap(old -> ConditionValue.find(old.conditions(), CONDITION))
                .map(old -> old.getReason());
        ConditionValue.find(after.conditions(), CONDITION)
                .filter(now -> now.getStatus().equals("False") && !Reason.BackupFailed.isOf(now))
                .filter(now -> !reason.equals(Optional.of(now.getReason())))
                .ifPresent(now -> events.add(StoreEvent.warning(now)));
        return events;
    }

    /** Returns whether a status has the result of a finished Job, or a later one of its kind. */
    public static boolean isRecorded(JobRun run, Optional<BackupStatus> status) {
        Optional<String> known = run.completedAt().isPresent()
                ? status.map(BackupStatus::lastSuccess).map(Success::time)
                : status.map(BackupStatus::lastFailure).map(JobFailure::time);
        return run.completedAt()
                .or(run::failedAt)
                .flatMap(end -> known.filter(time -> !isLater(end.toString(), time)))
                .isPresent();
    }

    public static Optional<BackupStatus> of(@Nullable KeyValueStoreStatus status) {
        return Optional.ofNullable(status).map(KeyValueStoreStatus::backup);
    }

    /** The known result stays unless another is later, so its words stay when the pods of its Job are deleted. */
    private static <T> Optional<T> newest(Optional<T> known, Stream<T> found, Function<T, String> time) {
        return Stream.concat(known.stream(), found)
                .reduce((one, other) -> isLater(time.apply(other), time.apply(one)) ? other : one);
    }

    private static boolean isLater(String time, String other) {
        return Instant.parse(time).isAfter(Instant.parse(other));
    }

    static Stream<Success> success(JobRun run) {
        return run.completedAt().stream()
                .map(end -> new Success(
                        end.toString(),
                        run.backupStartedAt().toString(),
                        run.backupName(),
                        run.option("--to").orElse(""),
                        run.warning().orElse(null)));
    }

    private static List<Long> recentSeconds(Optional<BackupStatus> before, Optional<Success> last) {
        List<Long> seconds =
                new ArrayList<>(before.map(BackupStatus::recentSeconds).orElse(List.of()));
        last.filter(success -> seconds.isEmpty() || !last.equals(before.map(BackupStatus::lastSuccess)))
                .map(success -> Duration.between(Instant.parse(success.startedAt()), Instant.parse(success.time())))
                .ifPresent(took -> seconds.add(took.toSeconds()));
        return List.copyOf(seconds.subList(Math.max(0, seconds.size() - DURATIONS_MAX), seconds.size()));
    }

    /** With a schedule that cannot be used, a backup is overdue at once. */
    private Instant dueBy(Instant since, Optional<Success> last, List<Long> recentSeconds) {
        Instant from = last.map(success -> Instant.parse(success.time()))
                .filter(since::isBefore)
                .orElse(since);
        Duration took =
                Duration.ofSeconds(recentSeconds.stream().max(Long::compare).orElse(0L));
        return BackupSchedule.next(spec, from)
                .map(next -> next.plus(DELAY_MAX).plus(took.multipliedBy(2)))
                .orElse(from);
    }

    private ConditionValue finding(Optional<Success> success, Optional<JobFailure> failure, Optional<Instant> missed) {
        Optional<JobFailure> current = failure.filter(
                last -> success.isEmpty() || isLater(last.time(), success.get().time()));
        if (trouble.isPresent()) {
            return ConditionValue.no(trouble.get());
        } else if (current.isPresent()) {
            return ConditionValue.no(Reason.BackupFailed, sentence(current.get()));
        } else if (missed.isPresent()) {
            return ConditionValue.no(Reason.BackupOverdue, "a backup should have succeeded by " + missed.get());
        } else if (rest.isPresent()) {
            return ConditionValue.unknown(rest.get());
        } else if (success.isPresent()) {
            return ConditionValue.yes(Reason.BackupSucceeded, sentence(success.get()));
        } else {
            return ConditionValue.unknown(Reason.NoBackupYet, "no backup has finished yet");
        }
    }

    private static String sentence(Success success) {
        return "backup " + success.name() + " in " + success.destination() + " is complete"
                + (success.warning() == null ? "" : ", with a warning: " + success.warning());
    }

    private static String sentence(JobFailure failure) {
        return "an attempt of Job " + failure.job() + " has failed: " + failure.message();
    }
}
