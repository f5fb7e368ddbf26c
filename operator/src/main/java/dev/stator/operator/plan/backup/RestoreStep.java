package dev.stator.operator.plan.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** What happens to the Job of a restore that has not succeeded. A Job cannot change, so another one replaces it. */
public enum RestoreStep {
    NONE,
    CREATE_JOB,
    DELETE_JOB;

    /** Annotation of the Job: a hash of its pods' template and of the version of its Secret. */
    public static final String SETTINGS = "stator.dev/attempt";

    /** The cause of a failure may end where the operator sees nothing: in the bucket, its policy or the network. */
    private static final Duration RETRY_AFTER = Duration.ofMinutes(10);

    /**
     * A Job that works goes on with its old settings. A Job that has failed gets new settings at once.
     *
     * @param settings the value of {@link #SETTINGS} that a new Job would have
     */
    public static RestoreStep decide(
            RestoreRecord record, Optional<JobRun> job, String settings, boolean areNodesServing, Instant now) {
        if (job.isEmpty()) {
            return areNodesServing ? CREATE_JOB : NONE;
        }
        JobRun run = job.get();
        boolean isCorrected =
                run.failure(now).isPresent() && !run.annotation(SETTINGS).equals(Optional.of(settings));
        boolean isRetryDue = run.stall(now).isPresent()
                || run.failedAt()
                        .filter(end -> now.isAfter(end.plus(RETRY_AFTER)))
                        .isPresent();
        return !record.isTaskOf(run) || areNodesServing && (isCorrected || isRetryDue) ? DELETE_JOB : NONE;
    }
}
