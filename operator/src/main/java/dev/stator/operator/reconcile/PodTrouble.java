package dev.stator.operator.reconcile;

import dev.stator.operator.desired.Names;
import dev.stator.operator.plan.model.VolumeHost;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains in a few words why the node in a pod does not serve, or why the operator gets no answer from it. It never
 * advises the deletion of a volume: {@code LostDisks} knows whether that loses data. Pure.
 */
final class PodTrouble {
    private static final int CHARS_MAX = 300;
    private static final String OUT_OF_MEMORY = "OOMKilled";
    private static final Set<String> STARTING = Set.of("ContainerCreating", "PodInitializing");

    /** Lines of a log that do not describe an error: the JVM's banner, and the frames of a stack trace. */
    private static final Pattern NOISE = Pattern.compile(
            "|(NOTE: )?Picked up .*|OpenJDK .* warning: .*|at \\S+\\(.*|\\.\\.\\. \\d+ (more|common frames omitted)");

    private static final Pattern ERROR = Pattern.compile("\\S+Z ERROR \\S+ (.*)");

    private PodTrouble() {}

    /**
     * @param host the host that the pod is on, or that it waits for because of its volume
     * @param isHeard whether the node answers the operator
     */
    static Optional<String> of(Pod pod, Optional<VolumeHost> host, boolean isHeard) {
        return host.flatMap(node -> ofHost(pod, node))
                .or(() -> ofPod(pod))
                .or(() -> isHeard ? Optional.empty() : ofWay(pod));
    }

    static List<PodCondition> conditions(Pod pod) {
        return pod.getStatus() == null ? List.of() : pod.getStatus().getConditions();
    }

    private static Optional<String> ofHost(Pod pod, VolumeHost host) {
        return pod.getSpec().getNodeName() == null ? ofAwaitedHost(host) : ofOwnHost(host);
    }

    /** A host that is off keeps its pods and their volumes until a person confirms that it is off. */
    private static Optional<String> ofOwnHost(VolumeHost host) {
        String name = host.name();
        return switch (host.state()) {
            case NOT_READY ->
                Optional.of("its host " + name + " is not ready; if the host is permanently shut down, "
                        + "'kubectl taint nodes " + name
                        + " node.kubernetes.io/out-of-service=nodeshutdown:NoExecute' lets the pod start elsewhere");
            case OUT_OF_SERVICE, DELETED ->
                Optional.of("its host " + name + " is gone, and Kubernetes is about to replace the pod");
            case READY, CORDONED, NO_MATCH -> Optional.empty();
        };
    }

    private static Optional<String> ofAwaitedHost(VolumeHost host) {
        String place = "its volume is on host " + host.name();
        return switch (host.state()) {
            case READY -> Optional.empty();
            case CORDONED ->
                Optional.of(place + ", which is cordoned: 'kubectl uncordon " + host.name() + "' lets it start");
            case NOT_READY -> Optional.of(place + ", which is not ready");
            case OUT_OF_SERVICE -> Optional.of(place + ", which is out of service");
            case DELETED -> Optional.of(place + ", whose Node is deleted");
            case NO_MATCH -> Optional.of("no host matches the node affinity of its volume, " + host.name());
        };
    }

    private static Optional<String> ofPod(Pod pod) {
        for (PodCondition condition : conditions(pod)) {
            if (condition.getType().equals("PodScheduled")
                    && condition.getStatus().equals("False")) {
                return Optional.of(text(condition.getReason(), condition.getMessage()));
            }
        }
        return Stream.concat(
                        initContainers(pod).stream().flatMap(init -> named("init container", init).stream()),
                        Stream.concat(
                                node(pod).flatMap(PodTrouble::ofContainer).stream(),
                                sidecars(pod).flatMap(sidecar -> named("container", sidecar).stream())))
                .findFirst()
                .or(() -> ofUnreadySidecar(pod));
    }

    private static Optional<String> named(String kind, ContainerStatus container) {
        return ofContainer(container).map(why -> "its " + kind + " " + container.getName() + " fails: " + why);
    }

    private static Optional<String> ofContainer(ContainerStatus container) {
        Optional<ContainerState> state = Optional.ofNullable(container.getState());
        return state.map(ContainerState::getTerminated)
                .filter(end -> !Integer.valueOf(0).equals(end.getExitCode()))
                .or(() -> Optional.ofNullable(container.getLastState()).map(ContainerState::getTerminated))
                .filter(end -> !Boolean.TRUE.equals(container.getReady()))
                .map(end -> ended(container.getName(), end))
                .or(() -> state.map(ContainerState::getWaiting)
                        .filter(waiting -> !STARTING.contains(String.valueOf(waiting.getReason())))
                        .map(waiting -> text(waiting.getReason(), waiting.getMessage())));
    }

    private static Optional<String> ofUnreadySidecar(Pod pod) {
        return node(pod)
                .filter(node -> Boolean.TRUE.equals(node.getReady()))
                .flatMap(node -> Stream.concat(initContainers(pod).stream(), sidecars(pod))
                        .filter(sidecar -> !Boolean.TRUE.equals(sidecar.getReady()))
                        .findFirst())
                .map(sidecar -> "the node is ready, but its container " + sidecar.getName() + " is not");
    }

    /** Returns the status of the node's own container. */
    static Optional<ContainerStatus> node(Pod pod) {
        return containers(pod)
                .filter(container -> Names.NODE.equals(container.getName()))
                .findFirst();
    }

    /** Returns whether the pod has a host, and kubelet has not started the node yet. Its events may say why. */
    static boolean isBeingCreated(Pod pod) {
        return node(pod)
                .map(ContainerStatus::getState)
                .map(ContainerState::getWaiting)
                .filter(waiting -> STARTING.contains(String.valueOf(waiting.getReason())))
                .isPresent();
    }

    private static Stream<ContainerStatus> sidecars(Pod pod) {
        return containers(pod).filter(container -> !Names.NODE.equals(container.getName()));
    }

    private static Stream<ContainerStatus> containers(Pod pod) {
        return Stream.ofNullable(pod.getStatus()).flatMap(status -> status.getContainerStatuses().stream());
    }

    private static List<ContainerStatus> initContainers(Pod pod) {
        return pod.getStatus() == null ? List.of() : pod.getStatus().getInitContainerStatuses();
    }

    private static String ended(String container, ContainerStateTerminated end) {
        String limit = Names.NODE.equals(container) ? "resources.limits.memory" : "its own limit";
        return OUT_OF_MEMORY.equals(end.getReason())
                ? OUT_OF_MEMORY + ": it used more memory than " + limit
                : text(end.getReason(), end.getMessage() == null ? null : lastError(end.getMessage()));
    }

    /**
     * Returns the part of a log's end that explains why the process ended: the last error, and the last line, which
     * names its cause. Without an error it returns all lines.
     */
    static String lastError(String log) {
        List<String> lines = new ArrayList<>();
        String error = "";
        for (String line : log.lines().map(String::strip).toList()) {
            Matcher logged = ERROR.matcher(line);
            if (logged.matches()) {
                error = logged.group(1);
                lines.add(error);
            } else if (!NOISE.matcher(line).matches()) {
                lines.add(line);
            }
        }
        if (error.isEmpty()) {
            String all = String.join(" ", lines);
            return all.length() <= CHARS_MAX ? all : "…" + all.substring(all.length() - CHARS_MAX);
        }
        String last = lines.getLast();
        return last.startsWith(error) ? last : error + ": " + last;
    }

    /** Explains a node that answers kubelet but not the operator. */
    private static Optional<String> ofWay(Pod pod) {
        boolean isStarted = node(pod).map(ContainerStatus::getStarted).orElse(false);
        return isStarted && pod.getMetadata().getDeletionTimestamp() == null
                ? Optional.of("it runs, but the operator cannot reach its port " + Names.ADMIN
                        + ": the node hangs, or a NetworkPolicy or a service mesh forbids that")
                : Optional.empty();
    }

    static String text(@Nullable String reason, @Nullable String message) {
        String all = (reason == null ? "" : reason) + (message == null ? "" : ": " + message.strip());
        return all.length() <= CHARS_MAX ? all : all.substring(0, CHARS_MAX) + "…";
    }
}
