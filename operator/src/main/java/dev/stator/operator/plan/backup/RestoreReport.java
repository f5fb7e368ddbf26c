package dev.stator.operator.plan.backup;

import dev.stator.operator.api.JobFailure;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.api.RestoreStatus;
import dev.stator.operator.plan.model.ConditionType;
import dev.stator.operator.plan.model.ConditionValue;
import dev.stator.operator.plan.model.EventReason;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.model.StoreEvent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Composes {@code status.restore} and its events, and keeps Ready false until the restore has succeeded.
 *
 * @param record empty if the store was not new
 * @param trouble why the Job cannot be read or created
 */
public record RestoreReport(Optional<RestoreRecord> record, Optional<JobRun> job, Optional<Hold> trouble) {

    private static final String SUCCEEDED = "Succeeded";
    private static final String SKIPPED = "Skipped";

    /** Returns whether the store lacks data that it should get from the backup. */
    public boolean isUnfinished() {
        return record.filter(known -> known.completedAt().isEmpty()).isPresent();
    }

    /** Adds the restore to a new status of the store. */
    public KeyValueStoreStatus addTo(KeyValueStoreStatus status, KeyValueStore store, Instant now) {
        if (record.isEmpty()) {
            String message = "nothing is restored, since the store or its volumes existed before spec.restoreFrom:"
                    + " restore into a store of another name, or delete this one with its volumes first";
            return status.with(new RestoreStatus(SKIPPED, message, null, null));
        }
        String what = record.get().description();
        if (!isUnfinished()) {
            String end = record.get().completedAt().orElseThrow().toString();
            return status.with(new RestoreStatus(SUCCEEDED, "the store was restored from " + what, end, null));
        }
        Optional<JobRun> run = job.filter(record.get()::isTaskOf);
        Optional<JobFailure> failure = run.flatMap(found -> found.failure(now));
        Optional<JobFailure> last = failure.or(() -> of(store.getStatus()).map(RestoreStatus::lastFailure));
        Hold hold = trouble.or(() -> failure.map(cause -> failed(what, cause)))
                .orElse(Hold.waiting(
                        Reason.Restoring,
                        run.map(found -> "Job " + found.name() + " restores " + what)
                                .orElse("when all nodes are serving, a Job restores " + what)));
        String state = hold.isWarning() ? "Failed" : run.isPresent() ? "Running" : "Waiting";
        KeyValueStoreStatus held = status.with(new RestoreStatus(state, hold.message(), null, last.orElse(null)));
        boolean isOtherwiseReady = ConditionValue.find(status.conditions(), ConditionType.Ready)
                .filter(ready -> ready.getStatus().equals("True"))
                .isPresent();
        if (!isOtherwiseReady) {
            return held; // the nodes come first, since the restore needs them
        }
        ConditionValue progress = hold.isWarning() ? ConditionValue.no(hold) : ConditionValue.yes(hold);
        return held.with(ConditionValue.no(hold).as(ConditionType.Ready, store, now))
                .with(progress.as(ConditionType.Progressing, store, now));
    }

    /** Describes the end of a restore. Its start and its failures are events of Ready. */
    public static List<StoreEvent> turned(@Nullable KeyValueStoreStatus before, KeyValueStoreStatus after) {
        String was = of(before).map(RestoreStatus::state).orElse("");
        return of(after).stream()
                .filter(now ->
                        !now.state().equals(was) && List.of(SUCCEEDED, SKIPPED).contains(now.state()))
                .map(now -> now.state().equals(SUCCEEDED)
                        ? StoreEvent.normal(EventReason.RestoreSucceeded, now.message())
                        : StoreEvent.warning(EventReason.RestoreSkipped, now.message()))
                .toList();
    }

    public static StoreEvent givenUp(RestoreRecord record) {
        return StoreEvent.warning(
                EventReason.RestoreGivenUp,
                "spec.restoreFrom is removed, so the store may lack keys of " + record.description());
    }

    private static Hold failed(String what, JobFailure cause) {
        String field = cause.message().contains("--name") ? " (spec.restoreFrom.backup sets --name)" : "";
        return Hold.stuck(
                Reason.RestoreFailed,
                "the restore of " + what + " has failed, and is tried again: " + cause.message() + field);
    }

    private static Optional<RestoreStatus> of(@Nullable KeyValueStoreStatus status) {
        return Optional.ofNullable(status).map(KeyValueStoreStatus::restore);
    }
}
