package dev.stator.operator.plan.backup;

import dev.stator.operator.plan.model.EventReason;
import dev.stator.operator.plan.model.StoreEvent;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the operator does to a Job that Kubernetes would not finish. Kubernetes waits for all containers of all pods, so
 * a sidecar or a dead host holds a Job up for good. The operator goes by the exit codes of the command instead.
 */
public sealed interface JobStep {
    /** Kubernetes has this long to notice the end of a pod, and a sidecar to end by itself. */
    Duration GRACE = Duration.ofSeconds(15);

    /**
     * Lets the Job complete, since its work is done.
     *
     * @param warning what the command has warned of, since the pods that show it are deleted
     * @param sidecars the containers that have outlived the command
     */
    record Complete(Instant time, Optional<String> warning, List<String> sidecars) implements JobStep {
        public Optional<StoreEvent> event(JobRun run) {
            return Optional.of(String.join(", ", sidecars))
                    .filter(names -> !names.isEmpty())
                    .map(names -> StoreEvent.warning(
                            EventReason.SidecarStopped,
                            "the command of Job " + run.name() + " has succeeded, but " + names + " kept running, so"
                                    + " the operator deletes the pods; they keep their logs if the sidecar is an init"
                                    + " container with restartPolicy Always"));
        }
    }

    /** Evicts a pod whose command has failed, so that Kubernetes counts the attempt and begins the next. */
    record Retry(Pod pod, String cause) implements JobStep {}

    /** Lets the Job fail. */
    record End(String cause) implements JobStep {}

    static Optional<JobStep> decide(JobRun run, Instant now) {
        if (run.isFinished()) {
            return Optional.empty();
        }
        Optional<Instant> done = run.workDoneAt();
        if (done.isPresent()) {
            List<String> sidecars = run.readPods()
                    .flatMap(pod -> pod.outliving().stream())
                    .distinct()
                    .toList();
            return done.filter(time -> now.isAfter(time.plus(GRACE)))
                    .map(time -> new Complete(time, run.warning(), sidecars));
        }
        return run.readPods()
                .filter(pod -> !pod.outliving().isEmpty()
                        && now.isAfter(pod.changedAt().plus(GRACE)))
                .flatMap(pod -> pod.failure().map(cause -> afterFailure(pod, cause)).stream())
                .findFirst();
    }

    /** An evicted pod counts as an attempt only with {@link JobRun#FAILURE}. Any other would be repeated for ever. */
    private static JobStep afterFailure(JobPod pod, String cause) {
        return pod.hasExited(JobRun.FAILURE) ? new Retry(pod.pod(), cause) : new End(cause);
    }
}
