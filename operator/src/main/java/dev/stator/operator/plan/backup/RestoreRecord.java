package dev.stator.operator.plan.backup;

import dev.stator.operator.api.RestoreSource;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Says that the data of a store comes from a backup, and whether all of it has arrived. The record is written before
 * the store's first pod, and lasts as long as its volumes. Nothing is restored without an unfinished record, so a lost
 * status, Job or resource causes no second restore.
 *
 * @param before without a named backup, all pods of all attempts take the newest one that ended before this time
 */
public record RestoreRecord(
        String clusterId, String source, Optional<String> backup, Instant before, Optional<Instant> completedAt) {

    /** Annotation of the Job: the {@link #task} that it carries out. */
    public static final String TASK = "stator.dev/restores";

    /**
     * Returns the record that a store should have; empty if it held data before any restore began.
     *
     * @param isNew whether the store has no ring, StatefulSet or volume yet
     * @param found the record that exists, which may be that of an earlier store of this name
     */
    public static Optional<RestoreRecord> wanted(
            RestoreSource spec,
            String clusterId,
            boolean isNew,
            Optional<RestoreRecord> found,
            Optional<JobRun> job,
            Instant now) {
        RestoreRecord fresh = new RestoreRecord(
                clusterId,
                spec.source(),
                Optional.ofNullable(spec.backup()),
                now.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1),
                Optional.empty());
        Optional<JobRun> own = job.filter(run -> run.annotation(TASK).orElse("").startsWith(clusterId + " "));
        Optional<Instant> end = own.flatMap(JobRun::completedAt);
        if (found.isEmpty() || !found.get().clusterId.equals(clusterId)) {
            RestoreRecord lost = own.flatMap(run -> run.option("--before"))
                    .flatMap(JobRun::parsed)
                    .map(time -> new RestoreRecord(clusterId, fresh.source, fresh.backup, time, Optional.empty()))
                    .filter(record -> record.isTaskOf(own.orElseThrow()))
                    .orElse(fresh);
            return isNew || own.isPresent() ? Optional.of(lost.completed(end)) : Optional.empty();
        }
        RestoreRecord known = found.get();
        if (known.completedAt.isPresent()) {
            return found;
        }
        if (end.isPresent() && known.isTaskOf(own.orElseThrow())) {
            return Optional.of(known.completed(end));
        }
        return known.source.equals(fresh.source) && known.backup.equals(fresh.backup) ? found : Optional.of(fresh);
    }

    /** Returns a text that differs whenever another backup or another store is meant. */
    public String task() {
        return clusterId + " " + description();
    }

    boolean isTaskOf(JobRun run) {
        return run.annotation(TASK).equals(Optional.of(task()));
    }

    String description() {
        return backup.map(name -> "backup " + name + " in " + source)
                .orElse("the newest backup in " + source + " that ended before " + before);
    }

    private RestoreRecord completed(Optional<Instant> end) {
        return new RestoreRecord(clusterId, source, backup, before, end);
    }
}
