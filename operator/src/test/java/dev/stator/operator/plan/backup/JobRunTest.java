package dev.stator.operator.plan.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.JobFailure;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the operator reads from a Job of two shares that began at midnight, and from its pods. */
class JobRunTest {
    private static final String RUNNING = "{phase: Running}";
    private static final String UNSCHEDULED =
            "{phase: Pending, conditions: [{type: PodScheduled, status: 'False', message: Insufficient memory}]}";

    @Test
    void causeIsTheLastErrorOfTheCommand() {
        Pod pod = ended("exitCode: 1, message: \"3 of 64\\nstator: access denied\\nstator: warning: slow\\n\"");

        assertThat(failure(run("{}", pod), 1)).contains("access denied");
    }

    @Test
    void causeLacksTheCommandThatAUserWouldRepeat() {
        String log = "stator: a part is short; this command repeats or continues the restore: stator restore --name a";

        assertThat(failure(run("{}", ended("exitCode: 1, message: '" + log + "'")), 1))
                .contains("a part is short");
    }

    @Test
    void podThatSaysNothingIsExplainedByKubernetes() {
        assertThat(failure(run("{}", ended("exitCode: 137, reason: OOMKilled")), 1))
                .contains("a pod exited with status 137, OOMKilled");
        assertThat(failure(run("{}", pod(0, "{phase: Failed, reason: Evicted, message: tmp is too full}")), 1))
                .contains("Evicted: tmp is too full");
    }

    @Test
    void missingImageShowsAtOnceAndEndsTheJobAfterTenMinutes() {
        JobRun run = run("{}", waiting("ErrImagePull"));

        assertThat(failure(run, 0)).contains("a pod cannot start: ErrImagePull");
        assertThat(run.stall(minute(10))).isEmpty();
        assertThat(run.stall(minute(11)).orElseThrow()).endsWith("ErrImagePull");
    }

    @Test
    void evictedOrStartingPodIsNoFailure() {
        Pod evicted = pod(0, "{phase: Failed, conditions: [{type: DisruptionTarget, status: 'True'}]}");

        assertThat(failure(run("{}", evicted, waiting("ContainerCreating")), 1)).isEmpty();
    }

    @Test
    void podWithoutAHostFailsOnlyIfNoOtherWorks() {
        JobRun lastWaits = run("{}", pod(0, UNSCHEDULED), pod(1, RUNNING));
        JobRun firstWorks = run("{}", pod(0, RUNNING), pod(1, UNSCHEDULED));

        assertThat(failure(lastWaits, 2)).isEmpty();
        assertThat(failure(lastWaits, 4)).contains("a pod cannot be scheduled: Insufficient memory");
        assertThat(firstWorks.stall(minute(600))).isEmpty();
    }

    @Test
    void lastPodMayWorkLongAfterTheOthers() {
        assertThat(run("{completedIndexes: '0'}", pod(1, RUNNING)).stall(minute(600)))
                .isEmpty();
    }

    @Test
    void lastPodGoesOnWithoutTheOthersSinceItTakesOverTheirWork() {
        assertThat(run("{}", pod(0, UNSCHEDULED), pod(1, RUNNING)).stall(minute(600)))
                .isEmpty();
    }

    @Test
    void podThatIsDrainedAfterHoursLeavesTimeForItsReplacement() {
        Pod drained = pod(1, RUNNING);
        drained.getMetadata().setDeletionTimestamp(minute(600).toString());

        assertThat(run("{completedIndexes: '0'}", drained).stall(minute(601))).isEmpty();
    }

    @Test
    void initContainerOfAPolicyIsNamedAsTheCause() {
        String init = "{phase: %s, initContainerStatuses: [{name: mesh, state: %s}]}";
        Pod failed = pod(0, init.formatted("Failed", "{terminated: {exitCode: 3}}"));
        Pod waits = pod(0, init.formatted("Pending", "{waiting: {reason: ErrImagePull}}"));

        assertThat(failure(run("{}", failed), 0)).contains("the init container mesh exited with status 3, Error");
        assertThat(failure(run("{}", waits), 0)).contains("a pod cannot start: ErrImagePull");
    }

    @Test
    void refusedPodsAreExplained() {
        JobRun run = new JobRun(job("{}"), List.of(), Optional.of("exceeded quota"), Map.of());

        assertThat(failure(run, 4)).contains("Kubernetes cannot create a pod: exceeded quota");
    }

    @Test
    void deadlineIsTheCauseEvenIfAPodFailedBefore() {
        String status = "{conditions: [{type: Failed, status: 'True', reason: DeadlineExceeded, message: too long,"
                + " lastTransitionTime: '2026-01-04T00:00:00Z'}]}";

        assertThat(failure(run(status, ended("exitCode: 1")), 5_000)).contains("DeadlineExceeded: too long");
    }

    private static Optional<String> failure(JobRun run, int minute) {
        return run.failure(minute(minute)).map(JobFailure::message);
    }

    private static Instant minute(int number) {
        return Instant.parse("2026-01-01T00:00:00Z").plusSeconds(60L * number);
    }

    private static JobRun run(String status, Pod... pods) {
        return new JobRun(job(status), List.of(pods), Optional.empty(), Map.of());
    }

    private static Job job(String status) {
        return Serialization.unmarshal("""
                metadata: {name: nightly, creationTimestamp: '2026-01-01T00:00:00Z'}
                spec: {completions: 2, template: {spec: {containers: [{name: stator, args: [backup]}]}}}
                status: %s
                """.formatted(status), Job.class);
    }

    private static Pod ended(String fields) {
        return pod(0, "{phase: Failed, containerStatuses: [{name: stator, state: {terminated: {" + fields + "}}}]}");
    }

    private static Pod waiting(String reason) {
        return pod(0, "{containerStatuses: [{name: stator, state: {waiting: {reason: " + reason + "}}}]}");
    }

    private static Pod pod(int index, String status) {
        return Serialization.unmarshal("""
                metadata:
                  creationTimestamp: '2026-01-01T00:00:00Z'
                  annotations: {batch.kubernetes.io/job-completion-index: '%d'}
                status: %s
                """.formatted(index, status), Pod.class);
    }
}
