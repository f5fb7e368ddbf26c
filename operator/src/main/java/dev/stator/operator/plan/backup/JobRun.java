package dev.stator.operator.plan.backup;

import dev.stator.operator.api.JobFailure;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the state of a Job that backs up or restores a store.
 *
 * @param pods the pods of this Job that still exist
 * @param refusal why Kubernetes creates no pod for it
 * @param lostHosts since when hosts of its pods are not ready, by their names
 */
public record JobRun(Job job, List<Pod> pods, Optional<String> refusal, Map<String, Instant> lostHosts) {
    public static final String CONTAINER = "stator";

    /** The exit code of a command that has failed, and may succeed the next time. */
    public static final int FAILURE = 1;

    /** Annotation of a Job that the operator has ended: the cause, since the pods that showed it are deleted. */
    public static final String ENDED = "stator.dev/ended";

    /** Annotation of a Job: why the last pod had failed that the operator has evicted. */
    public static final String RETRIED = "stator.dev/retried";

    /** Annotation of a Job that the operator has completed: when its work was done. */
    public static final String COMPLETED = "stator.dev/completed";

    /** Annotation of such a Job: the warnings of its command. */
    public static final String WARNING = "stator.dev/warning";

    private static final String DEADLINE = "DeadlineExceeded";

    /** Kubernetes has this long to remove the pods of a Job whose result it has decided. */
    private static final Duration CLEANUP_MAX = Duration.ofMinutes(2);

    /** Hosts may be added for a pod, so a shorter wait for one is no failure. */
    private static final Duration WAIT_USUAL = Duration.ofMinutes(3);

    private static final Duration WAIT_MAX = Duration.ofMinutes(10);
    private static final int MESSAGE_CHARS_MAX = 1_000;

    public JobRun {
        pods = List.copyOf(pods);
        lostHosts = Map.copyOf(lostHosts);
    }

    public String name() {
        return job.getMetadata().getName();
    }

    /** Returns whether the result is decided. Pods may still exist. */
    public boolean isFinished() {
        return completedAt().isPresent() || failedAt().isPresent();
    }

    /** Returns whether Kubernetes counts the Job as active, and so starts no other of its CronJob. */
    public boolean isActive() {
        return condition("Complete").or(() -> condition("Failed")).isEmpty();
    }

    /**
     * Returns whether the Job stays active although its result is decided. From version 1.31 Kubernetes waits for the
     * end of all pods, which a dead host never reports.
     */
    public boolean isStuck(Instant now) {
        return isActive()
                && success()
                        .or(this::defeat)
                        .filter(end -> now.isAfter(time(end).plus(CLEANUP_MAX)))
                        .isPresent();
    }

    public boolean isOfBackups() {
        return arguments().indexOf("backup") == 0;
    }

    /** Returns the name of the backup that a Job of the CronJob writes. */
    public String backupName() {
        return annotation(UnfinishedBackup.NAME)
                .orElse(name() + "-" + job.getMetadata().getUid());
    }

    /** Returns the word after an option of the command. */
    public Optional<String> option(String name) {
        return arguments().stream()
                .dropWhile(word -> !word.equals(name))
                .skip(1)
                .findFirst();
    }

    private List<String> arguments() {
        return job.getSpec().getTemplate().getSpec().getContainers().stream()
                .filter(container -> CONTAINER.equals(container.getName()))
                .flatMap(container -> container.getArgs().stream())
                .toList();
    }

    /** Returns why no pod of the Job has worked for so long that it should make way for the next. */
    public Optional<String> stall(Instant now) {
        return waiting(WAIT_MAX, now)
                .filter(why -> readPods().noneMatch(JobPod::isRunning))
                .map(why -> "the Job was stopped after " + WAIT_MAX.toMinutes()
                        + " minutes without progress: "
                        + lost().or(() -> podFailure().map(JobFailure::message)).orElse(why));
    }

    Optional<String> annotation(String name) {
        return Optional.ofNullable(job.getMetadata().getAnnotations()).map(all -> all.get(name));
    }

    Instant startedAt() {
        return Instant.parse(Objects.requireNonNullElse(
                status().getStartTime(), job.getMetadata().getCreationTimestamp()));
    }

    Instant backupStartedAt() {
        return annotation(UnfinishedBackup.STARTED_AT).flatMap(JobRun::parsed).orElseGet(this::startedAt);
    }

    Optional<Instant> completedAt() {
        return annotation(COMPLETED).flatMap(JobRun::parsed).or(() -> success().map(JobRun::time));
    }

    Optional<Instant> failedAt() {
        return defeat().map(JobRun::time).filter(time -> completedAt().isEmpty());
    }

    /** Returns when the Job was ended by its time limit, or for a dead host. */
    Optional<Instant> interruptedAt() {
        boolean isLate =
                defeat().filter(end -> DEADLINE.equals(end.getReason())).isPresent();
        return failedAt().filter(time -> isLate && (annotation(ENDED).isEmpty() || lost().isPresent()));
    }

    /** Returns when an unfinished Job reaches the time limit that it was created with. */
    Optional<Instant> deadline() {
        return Optional.ofNullable(job.getSpec().getActiveDeadlineSeconds())
                .filter(seconds -> !isFinished() && annotation(ENDED).isEmpty())
                .map(startedAt()::plusSeconds);
    }

    /**
     * Returns when the command had succeeded in all shares. In a backup the last share is enough: it copies what the
     * others have left, and succeeds only with a complete backup.
     */
    Optional<Instant> workDoneAt() {
        int shares = job.getSpec().getCompletions();
        boolean isDone = IntStream.range(isOfBackups() ? shares - 1 : 0, shares).allMatch(this::hasSucceeded);
        return readPods()
                .filter(pod -> isDone && pod.hasExited(0))
                .map(JobPod::changedAt)
                .max(Comparator.naturalOrder());
    }

    /** Kubernetes lists the shares of pods that have succeeded as {@code 0,2-4}, also when the pods are deleted. */
    private boolean hasSucceeded(int share) {
        return readPods().anyMatch(pod -> pod.index() == share && pod.hasExited(0))
                || Stream.of(Objects.requireNonNullElse(status().getCompletedIndexes(), "")
                                .split(",", -1))
                        .filter(range -> !range.isEmpty())
                        .map(range -> range.split("-", -1))
                        .anyMatch(ends ->
                                Integer.parseInt(ends[0]) <= share && share <= Integer.parseInt(ends[ends.length - 1]));
    }

    Optional<String> warning() {
        String warnings = readPods().flatMap(JobPod::warnings).distinct().collect(Collectors.joining("; "));
        return annotation(WARNING).or(() -> Optional.of(shortened(warnings))).filter(text -> !text.isEmpty());
    }

    /** Returns the newest failure of a Job that has not succeeded, also while Kubernetes tries again. */
    Optional<JobFailure> failure(Instant now) {
        if (completedAt().isPresent()) {
            return Optional.empty();
        }
        return defeat().map(end -> failure(time(end), cause(end)))
                .or(this::podFailure)
                .or(() -> waiting(WAIT_USUAL, now).map(why -> failure(changedAt(), why)));
    }

    private String cause(JobCondition end) {
        return annotation(ENDED)
                .or(() -> podFailure()
                        .map(JobFailure::message)
                        .or(() -> annotation(RETRIED))
                        .filter(why -> !DEADLINE.equals(end.getReason())))
                .orElse(end.getReason() + ": " + end.getMessage());
    }

    private Optional<JobFailure> podFailure() {
        return readPods()
                .flatMap(pod -> pod.failure().map(why -> failure(pod.changedAt(), why)).stream())
                .max(Comparator.comparing(JobFailure::time));
    }

    /**
     * Returns why a pod is missing, if no pod has come or gone for this time and none works. The pod with the last
     * index does not count as working, since it may only wait for the others.
     */
    private Optional<String> waiting(Duration time, Instant now) {
        int shares = job.getSpec().getCompletions();
        List<JobPod> running = readPods().filter(JobPod::isRunning).toList();
        boolean isWaiting = !isFinished()
                && !Boolean.TRUE.equals(job.getSpec().getSuspend())
                && workDoneAt().isEmpty()
                && IntStream.range(0, shares).filter(this::hasSucceeded).count() + running.size() < shares
                && running.stream().allMatch(pod -> pod.index() == shares - 1)
                && now.isAfter(changedAt().plus(time));
        if (!isWaiting) {
            return Optional.empty();
        }
        return Optional.of(readPods()
                .flatMap(pod -> pod.unscheduled().stream())
                .findFirst()
                .or(this::lost)
                .or(() -> refusal.map(why -> "Kubernetes cannot create a pod: " + why))
                .orElse("a pod does not start: see 'kubectl describe pods -l job-name=" + name() + "'"));
    }

    private Instant changedAt() {
        return Stream.concat(Stream.of(startedAt()), readPods().map(JobPod::changedAt))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private Optional<String> lost() {
        return readPods().flatMap(pod -> pod.lost().stream()).findFirst();
    }

    private JobFailure failure(Instant time, String why) {
        return new JobFailure(time.toString(), name(), shortened(why));
    }

    private static String shortened(String text) {
        return text.length() <= MESSAGE_CHARS_MAX ? text : text.substring(0, MESSAGE_CHARS_MAX) + "…";
    }

    Stream<JobPod> readPods() {
        return pods.stream()
                .map(pod -> new JobPod(
                        pod,
                        Optional.ofNullable(pod.getSpec())
                                .map(PodSpec::getNodeName)
                                .map(lostHosts::get)));
    }

    /** Kubernetes sets the first condition when it has decided, and the second when all pods have ended. */
    private Optional<JobCondition> success() {
        return condition("SuccessCriteriaMet").or(() -> condition("Complete"));
    }

    private Optional<JobCondition> defeat() {
        return condition("FailureTarget").or(() -> condition("Failed"));
    }

    private static Instant time(JobCondition condition) {
        return Instant.parse(condition.getLastTransitionTime());
    }

    /** Users can change annotations and arguments. */
    static Optional<Instant> parsed(String time) {
        try {
            return Optional.of(Instant.parse(time));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private Optional<JobCondition> condition(String type) {
        return status().getConditions().stream()
                .filter(condition -> type.equals(condition.getType()) && "True".equals(condition.getStatus()))
                .findFirst();
    }

    private JobStatus status() {
        return Objects.requireNonNullElseGet(job.getStatus(), JobStatus::new);
    }
}
