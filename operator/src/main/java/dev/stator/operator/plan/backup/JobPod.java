package dev.stator.operator.plan.backup;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of a pod that runs the command {@code stator}, and the cause of its failure. The container of the
 * command decides, since the phase of the pod also depends on sidecars.
 *
 * @param hostLostAt since when the pod's host is not ready
 */
record JobPod(Pod pod, Optional<Instant> hostLostAt) {
    private static final String INDEX = "batch.kubernetes.io/job-completion-index";
    private static final String ERROR = "stator: ";
    private static final String WARNING = "stator: warning: ";

    /** A failed restore ends with the command that repeats it. In a Job that is the operator's task. */
    private static final String ADVICE = "; this command repeats or continues the restore: .*";

    private static final Set<String> STARTING = Set.of("ContainerCreating", "PodInitializing");

    boolean isRunning() {
        boolean hasStarted = "Running".equals(status().getPhase())
                || state().map(ContainerState::getRunning).isPresent();
        return hasStarted && exit().isEmpty() && !isRemoved() && hostLostAt.isEmpty();
    }

    boolean hasExited(int code) {
        return exit().filter(end -> end.getExitCode() == code).isPresent();
    }

    /** Returns the index of the pod's share. */
    int index() {
        return Integer.parseInt(pod.getMetadata().getAnnotations().getOrDefault(INDEX, "-1"));
    }

    /** Returns when the command ended; or else when the pod lost its host, was deleted or was created. */
    Instant changedAt() {
        ObjectMeta metadata = pod.getMetadata();
        return exit().map(ContainerStateTerminated::getFinishedAt)
                .map(Instant::parse)
                .or(() -> hostLostAt)
                .orElseGet(() -> Instant.parse(
                        Objects.requireNonNullElse(metadata.getDeletionTimestamp(), metadata.getCreationTimestamp())));
    }

    /** Returns the containers that keep the pod from ending, although the command has ended. */
    List<String> outliving() {
        return status().getContainerStatuses().stream()
                .filter(container -> exit().isPresent() && !isRemoved())
                .filter(container -> ended(container).isEmpty())
                .map(ContainerStatus::getName)
                .toList();
    }

    /** Returns the warnings of a command that has succeeded. It writes them as its termination message. */
    Stream<String> warnings() {
        return exit().filter(end -> end.getExitCode() == 0).map(ContainerStateTerminated::getMessage).stream()
                .flatMap(String::lines)
                .filter(line -> line.startsWith(WARNING))
                .map(line -> line.substring(WARNING.length()));
    }

    /** Returns why the command has failed or cannot start. A pod that is evicted or deleted has not failed. */
    Optional<String> failure() {
        if (isRemoved() || hasExited(0)) {
            return Optional.empty();
        }
        if ("Failed".equals(status().getPhase()) || exit().isPresent()) {
            return Optional.of(exit().filter(end -> status().getReason() == null)
                    .map(JobPod::cause)
                    .or(() -> status().getReason() == null ? initFailure() : Optional.empty())
                    .orElseGet(() -> text(status().getReason(), status().getMessage())));
        }
        return Stream.concat(
                        status().getInitContainerStatuses().stream().map(ContainerStatus::getState), state().stream())
                .filter(state -> state != null && !isRunning())
                .map(ContainerState::getWaiting)
                .filter(waiting ->
                        waiting != null && waiting.getReason() != null && !STARTING.contains(waiting.getReason()))
                .map(waiting -> "a pod cannot start: " + text(waiting.getReason(), waiting.getMessage()))
                .findFirst();
    }

    private Optional<String> initFailure() {
        return status().getInitContainerStatuses().stream()
                .flatMap(container -> ended(container).filter(end -> end.getExitCode() != 0).stream()
                        .map(end -> "the init container " + container.getName() + " exited with status "
                                + end.getExitCode() + ", " + text(end.getReason(), end.getMessage())))
                .findFirst();
    }

    /** Returns which host has failed under the pod. Kubernetes replaces no pod that may still run there. */
    Optional<String> lost() {
        return hostLostAt
                .filter(time -> exit().isEmpty())
                .map(time -> "the host " + pod.getSpec().getNodeName() + " of pod "
                        + pod.getMetadata().getName() + " is not ready");
    }

    /** Returns why no host takes the pod. */
    Optional<String> unscheduled() {
        return condition("PodScheduled", "False").map(why -> "a pod cannot be scheduled: " + why.getMessage());
    }

    private boolean isRemoved() {
        return pod.getMetadata().getDeletionTimestamp() != null
                || condition("DisruptionTarget", "True").isPresent();
    }

    /** The message of a failed container is the end of its log. */
    private static String cause(ContainerStateTerminated end) {
        List<String> lines = Objects.requireNonNullElse(end.getMessage(), "")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("NOTE: Picked up ")) // Java names its options
                .toList();
        String last = lines.isEmpty() ? null : lines.getLast();
        return lines.stream()
                .filter(line -> line.startsWith(ERROR) && !line.startsWith(WARNING))
                .reduce((earlier, later) -> later)
                .map(line -> line.substring(ERROR.length()).replaceFirst(ADVICE, ""))
                .orElse("a pod exited with status " + end.getExitCode() + ", " + text(end.getReason(), last));
    }

    private static String text(@Nullable String reason, @Nullable String message) {
        return Objects.requireNonNullElse(reason, "Error") + (message == null ? "" : ": " + message.strip());
    }

    private Optional<PodCondition> condition(String type, String status) {
        return status().getConditions().stream()
                .filter(condition -> type.equals(condition.getType()) && status.equals(condition.getStatus()))
                .findFirst();
    }

    private Optional<ContainerStateTerminated> exit() {
        return state().map(ContainerState::getTerminated);
    }

    private static Optional<ContainerStateTerminated> ended(ContainerStatus container) {
        return Optional.ofNullable(container.getState()).map(ContainerState::getTerminated);
    }

    private Optional<ContainerState> state() {
        return status().getContainerStatuses().stream()
                .filter(container -> JobRun.CONTAINER.equals(container.getName()))
                .findFirst()
                .map(ContainerStatus::getState);
    }

    private PodStatus status() {
        return Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
    }
}
