package dev.stator.operator.desired;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.NodePool;
import dev.stator.operator.api.NodeTemplate;
import dev.stator.operator.api.PodSecurity;
import dev.stator.operator.plan.JobRun;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.SecretEnvSource;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpecBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.PodFailurePolicy;
import io.fabric8.kubernetes.api.model.batch.v1.PodFailurePolicyBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds an Indexed Job whose pods share one run of the command {@code stator} against a store. The pods fit the {@code
 * restricted} Pod Security level, and no selector of the nodes matches them.
 *
 * @param image the image of the command
 * @param nodes the pods of the nodes, which also show the pull secrets that they got from their ServiceAccount
 */
public record JobTemplate(KeyValueStore store, String image, Platform platform, StoreAddress address, List<Pod> nodes) {
    private static final String CA = "/etc/stator/ca";
    private static final String SECRET = "/etc/stator/s3";

    private static final int SHARES_MIN = 2;
    private static final int SHARES_MAX = 8;
    private static final int NODES_PER_SHARE = 3;

    /** Kubernetes waits 10, 20, 40 and 80 seconds before these attempts, which outlasts the restart of a node. */
    private static final int RETRIES_MAX = 4;

    private static final int WRONG_USAGE = 2;

    /** @param command the arguments of the command, without those that name the share and the store */
    JobSpec of(List<String> command, @Nullable String secretName, @Nullable String serviceAccountName) {
        int shares = Math.max(SHARES_MIN, Math.min(SHARES_MAX, store.nodes().size() / NODES_PER_SHARE));
        List<String> arguments = new ArrayList<>(command);
        arguments.addAll(List.of("--share", "$(JOB_COMPLETION_INDEX)/" + shares));
        arguments.addAll(List.of("--endpoint", "$(STORE_URL)", "--ca", CA + "/ca.crt"));
        return new JobSpecBuilder()
                .withCompletionMode("Indexed")
                .withCompletions(shares)
                .withParallelism(shares)
                .withBackoffLimitPerIndex(RETRIES_MAX)
                .withMaxFailedIndexes(0)
                .withPodFailurePolicy(failures())
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(Names.of(store).jobLabels())
                .addToAnnotations(StoreObjects.SAFE_TO_EVICT, "tmp")
                .endMetadata()
                .withSpec(pod(arguments, Optional.ofNullable(secretName), serviceAccountName))
                .endTemplate()
                .build();
    }

    /** An evicted pod costs no attempt. Arguments that the command refuses get no second one. */
    private static PodFailurePolicy failures() {
        return new PodFailurePolicyBuilder()
                .addNewRule()
                .withAction("Ignore")
                .addNewOnPodCondition("True", "DisruptionTarget")
                .endRule()
                .addNewRule()
                .withAction("FailJob")
                .withNewOnExitCodes()
                .withContainerName(JobRun.CONTAINER)
                .withOperator("In")
                .withValues(WRONG_USAGE)
                .endOnExitCodes()
                .endRule()
                .build();
    }

    private PodSpec pod(List<String> arguments, Optional<String> secret, @Nullable String serviceAccountName) {
        return new PodSpecBuilder()
                .withRestartPolicy("Never")
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withServiceAccountName(serviceAccountName)
                .withSecurityContext(security())
                .withHostAliases(address.aliases())
                .withImagePullSecrets(nodes.stream()
                        .flatMap(node -> node.getSpec().getImagePullSecrets().stream())
                        .filter(reference -> reference.getName() != null)
                        .distinct()
                        .sorted(Comparator.comparing(LocalObjectReference::getName))
                        .toList())
                .withTolerations(pools().flatMap(pool -> pool.tolerations().stream())
                        .distinct()
                        .toList())
                .withContainers(container(arguments, secret))
                .addNewVolume()
                .withName("tmp")
                .withNewEmptyDir()
                .withSizeLimit(new Quantity("2Gi"))
                .endEmptyDir()
                .endVolume()
                .addToVolumes(new VolumeBuilder()
                        .withName("ca")
                        .withSecret(address.trusted())
                        .build())
                .addAllToVolumes(secret.map(JobTemplate::volume).stream().toList())
                .build();
    }

    /** The volume is optional, so that a missing Secret fails at the variables: only then the pod's status names it. */
    private static Volume volume(String secret) {
        return new VolumeBuilder()
                .withName("s3")
                .withNewSecret()
                .withSecretName(secret)
                .withOptional(true)
                .endSecret()
                .build();
    }

    /** The pods run as the first pool that names accounts, since a policy of the cluster may ask for these. */
    private PodSecurityContext security() {
        PodSecurity accounts = pools().map(NodeTemplate::securityContext)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(PodSecurity.DEFAULT);
        return NodePodTemplate.restricted(accounts, platform.assignsUsers()).build();
    }

    private Stream<NodeTemplate> pools() {
        return store.getSpec().nodePools().stream().map(NodePool::template).filter(Objects::nonNull);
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
                        field("JOB_NAME", "metadata.labels['batch.kubernetes.io/job-name']"),
                        field("JOB_UID", "metadata.labels['batch.kubernetes.io/controller-uid']"),
                        new EnvVar("STORE_URL", address.url(), null))
                .withNewResources()
                .addToRequests("cpu", new Quantity("100m"))
                .addToRequests("memory", new Quantity("512Mi"))
                .addToLimits("memory", new Quantity("512Mi"))
                .endResources()
                .withNewSecurityContext()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .endSecurityContext()
                .addNewVolumeMount()
                .withName("tmp")
                .withMountPath("/tmp")
                .endVolumeMount()
                .addToVolumeMounts(readOnly("ca", CA))
                .addAllToVolumeMounts(
                        secret.map(name -> readOnly("s3", SECRET)).stream().toList())
                .build();
    }

    private static EnvVar field(String name, String path) {
        return new EnvVarBuilder()
                .withName(name)
                .withNewValueFrom()
                .withNewFieldRef("v1", path)
                .endValueFrom()
                .build();
    }

    private static VolumeMount readOnly(String volume, String path) {
        return new VolumeMountBuilder()
                .withName(volume)
                .withMountPath(path)
                .withReadOnly(true)
                .build();
    }
}
