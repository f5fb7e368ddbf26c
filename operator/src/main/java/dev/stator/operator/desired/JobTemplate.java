package dev.stator.operator.desired;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.PodSecurity;
import dev.stator.operator.api.PodSettings;
import dev.stator.operator.plan.backup.JobRun;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodReadinessGate;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.SecretEnvSource;
import io.fabric8.kubernetes.api.model.SecretVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpecBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.PodFailurePolicy;
import io.fabric8.kubernetes.api.model.batch.v1.PodFailurePolicyBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.PodFailurePolicyRule;
import io.fabric8.kubernetes.api.model.batch.v1.PodFailurePolicyRuleBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds an Indexed Job whose pods share one run of the command {@code stator} against a store. The pods fit the {@code
 * restricted} Pod Security level, and no selector of the nodes matches them. Their settings are the operator's,
 * then the {@link PoolDefaults}, then those of the Job's own template.
 *
 * @param image the image of the command
 * @param nodes the pods of the nodes, which also show the pull secrets that they got from their ServiceAccount
 */
public record JobTemplate(KeyValueStore store, String image, Platform platform, StoreAddress address, List<Pod> nodes) {
    static final Quantity TMP = new Quantity("2Gi");

    /** No controller sets this condition, so a Service that selects the labels of nodes sends no client here. */
    private static final PodReadinessGate NEVER_READY = new PodReadinessGate("stator.dev/serves-clients");

    private static final String JAVA_OPTIONS = "JDK_JAVA_OPTIONS";
    private static final String CA = "/etc/stator/ca";
    private static final String SECRET = "/etc/stator/s3";

    private static final int SHARES_MIN = 2;
    private static final int SHARES_MAX = 8;
    private static final int NODES_PER_SHARE = 3;

    /** Kubernetes waits 10, 20, 40 and 80 seconds before these attempts, which outlasts the restart of a node. */
    private static final int RETRIES_MAX = 4;

    private static final int WRONG_USAGE = 2;

    /**
     * @param command the arguments of the command, without those that name the share and the store
     * @throws PodPatch.RefusedException if the patch in the settings would break the pods
     */
    JobSpec of(
            List<String> command,
            @Nullable String secretName,
            @Nullable String serviceAccountName,
            @Nullable PodSettings settings) {
        int shares = Math.max(SHARES_MIN, Math.min(SHARES_MAX, store.nodes().size() / NODES_PER_SHARE));
        List<String> arguments = new ArrayList<>(command);
        arguments.addAll(List.of("--share", "$(JOB_COMPLETION_INDEX)/" + shares));
        arguments.addAll(List.of("--endpoint", "$(STORE_URL)", "--ca", CA + "/ca.crt"));
        PodSettings own = Objects.requireNonNullElse(settings, PodSettings.NONE);
        PodSpec pod = pod(arguments, Optional.ofNullable(secretName), own);
        pod.setServiceAccountName(serviceAccountName == null ? own.serviceAccountName() : serviceAccountName);
        return new JobSpecBuilder()
                .withCompletionMode("Indexed")
                .withCompletions(shares)
                .withParallelism(shares)
                .withBackoffLimitPerIndex(RETRIES_MAX)
                .withMaxFailedIndexes(0)
                .withPodFailurePolicy(failures())
                .withTemplate(countingRequestedProcessors(patched(labelled(pod, own), own)))
                .build();
    }

    private PodTemplateSpec labelled(PodSpec pod, PodSettings own) {
        Map<String, String> labels = pools().labels();
        Map<String, String> annotations = pools().annotations();
        StoreObjects.common(store).labels().forEach(labels::putIfAbsent);
        StoreObjects.common(store).annotations().forEach(annotations::putIfAbsent);
        annotations.put(StoreObjects.SAFE_TO_EVICT, "tmp");
        annotations.put(StoreObjects.DEFAULT_CONTAINER, JobRun.CONTAINER);
        Optional.ofNullable(own.metadata()).ifPresent(metadata -> {
            labels.putAll(metadata.labels());
            annotations.putAll(metadata.annotations());
        });
        pod.setReadinessGates(labels.isEmpty() ? List.of() : List.of(NEVER_READY));
        labels.putAll(Names.of(store).jobLabels());
        return new PodTemplateSpecBuilder()
                .withNewMetadata()
                .withLabels(labels)
                .withAnnotations(annotations)
                .endMetadata()
                .withSpec(pod)
                .build();
    }

    private PodTemplateSpec patched(PodTemplateSpec pods, PodSettings own) {
        ObjectNode spec = pools().patchOfSpec();
        if (own.securityContext() != null) {
            spec.remove("securityContext");
        }
        PodTemplateSpec usual = PodPatch.appliedToJob(pods, spec.objectNode().set("spec", spec));
        return Optional.ofNullable(own.patch())
                .map(patch -> PodPatch.appliedToJob(usual, patch))
                .orElse(usual);
    }

    /**
     * Without a CPU limit, Java counts all processors of the host, and a restore takes memory for each. The command
     * then counts those that it requests, as a node does. Options of the user stay as they are.
     */
    private static PodTemplateSpec countingRequestedProcessors(PodTemplateSpec pods) {
        Container command = pods.getSpec().getContainers().stream()
                .filter(container -> container.getName().equals(JobRun.CONTAINER))
                .findFirst()
                .orElseThrow();
        ResourceRequirements resources =
                Objects.requireNonNullElseGet(command.getResources(), ResourceRequirements::new);
        if (!resources.getLimits().containsKey("cpu")
                && command.getEnv().stream().noneMatch(variable -> JAVA_OPTIONS.equals(variable.getName()))) {
            Quantity request = resources.getRequests().getOrDefault("cpu", new Quantity("1"));
            int processors = (int) Math.ceil(request.getNumericalAmount().doubleValue());
            command.getEnv().add(new EnvVar(JAVA_OPTIONS, "-XX:ActiveProcessorCount=" + Math.max(1, processors), null));
        }
        return pods;
    }

    /**
     * An evicted pod costs no attempt, unless its command had failed before, as when the operator evicts it for its
     * sidecar. Arguments that the command refuses get no second attempt.
     */
    private static PodFailurePolicy failures() {
        return new PodFailurePolicyBuilder()
                .addToRules(onExit(JobRun.FAILURE, "Count"))
                .addNewRule()
                .withAction("Ignore")
                .addNewOnPodCondition("True", "DisruptionTarget")
                .endRule()
                .addToRules(onExit(WRONG_USAGE, "FailJob"))
                .build();
    }

    private static PodFailurePolicyRule onExit(int code, String action) {
        return new PodFailurePolicyRuleBuilder()
                .withAction(action)
                .withNewOnExitCodes()
                .withContainerName(JobRun.CONTAINER)
                .withOperator("In")
                .withValues(code)
                .endOnExitCodes()
                .build();
    }

    private PodSpec pod(List<String> arguments, Optional<String> secret, PodSettings own) {
        boolean isPlaced = !own.nodeSelector().isEmpty() || own.affinity() != null;
        PodSecurity accounts =
                Optional.ofNullable(own.securityContext()).or(pools()::accounts).orElse(PodSecurity.DEFAULT);
        Stream<LocalObjectReference> pullSecrets =
                nodes.stream().flatMap(node -> node.getSpec().getImagePullSecrets().stream());
        return new PodSpecBuilder()
                .withRestartPolicy("Never")
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withSecurityContext(NodePodTemplate.restricted(accounts, platform.assignsUsers())
                        .build())
                .withHostAliases(address.aliases())
                .withImagePullSecrets(Stream.concat(pullSecrets, own.imagePullSecrets().stream())
                        .filter(reference -> reference.getName() != null)
                        .distinct()
                        .sorted(Comparator.comparing(LocalObjectReference::getName))
                        .toList())
                .withPriorityClassName(Optional.ofNullable(own.priorityClassName())
                        .or(pools()::priorityClassName)
                        .orElse(null))
                .withNodeSelector(isPlaced ? own.nodeSelector() : pools().nodeSelector())
                .withAffinity(isPlaced ? own.affinity() : pools().nodeAffinity().orElse(null))
                .withTopologySpreadConstraints(own.topologySpreadConstraints())
                .withTolerations(Stream.concat(pools().tolerations(), own.tolerations().stream())
                        .distinct()
                        .toList())
                .withContainers(container(arguments, secret))
                .addToVolumes(PodParts.tmp(TMP), PodParts.secret("ca", address.trusted()))
                .addAllToVolumes(secret.map(JobTemplate::volume).stream().toList())
                .build();
    }

    /** The volume is optional, so that a missing Secret fails at the variables: only then the pod's status names it. */
    private static Volume volume(String secret) {
        return PodParts.secret(
                "s3",
                new SecretVolumeSourceBuilder()
                        .withSecretName(secret)
                        .withOptional(true)
                        .build());
    }

    private PoolDefaults pools() {
        return new PoolDefaults(store.getSpec().nodePools());
    }

    private Container container(List<String> arguments, Optional<String> secret) {
        return new ContainerBuilder()
                .withName(JobRun.CONTAINER)
                .withImage(image)
                .withArgs(arguments)
                .withTerminationMessagePolicy("FallbackToLogsOnError") // the status shows the cause of a failure
                .withEnvFrom(secret.map(name -> new EnvFromSource(null, null, new SecretEnvSource(name, null))).stream()
                        .toList())
                .withEnv(
                        PodParts.field("JOB_NAME", "metadata.labels['batch.kubernetes.io/job-name']"),
                        PodParts.field("JOB_UID", "metadata.labels['batch.kubernetes.io/controller-uid']"),
                        new EnvVar("STORE_URL", address.url(), null),
                        new EnvVar("STATOR_WARNINGS_FILE", "/dev/termination-log", null))
                .withResources(pools().resources())
                .withSecurityContext(PodParts.unprivileged().build())
                .addToVolumeMounts(PodParts.writable("tmp", "/tmp"), PodParts.readOnly("ca", CA))
                .addAllToVolumeMounts(secret.map(name -> PodParts.readOnly("s3", SECRET)).stream()
                        .toList())
                .build();
    }
}
