package dev.stator.operator.fake;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Does to the Jobs of a {@link FakeCluster} what users, controllers and kubelets do, one step at a time. */
public record FakeJobs(FakeCluster cluster) {

    public Optional<CronJob> cronJob() {
        return Optional.ofNullable(
                cluster.api().resources(CronJob.class).withName("cart-backup").get());
    }

    public Optional<Job> find(String name) {
        return Optional.ofNullable(
                cluster.api().resources(Job.class).withName(name).get());
    }

    public List<String> arguments(String name) {
        return job(name)
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .get(0)
                .getArgs();
    }

    public String uid(String name) {
        return job(name).getMetadata().getUid();
    }

    /** Creates a Job as {@code kubectl create job --from=cronjob/cart-backup} does, with these arguments if any. */
    public void start(String name, String... arguments) {
        CronJob cronJob = cronJob().orElseThrow();
        Job job = new JobBuilder()
                .withNewMetadata()
                .withName(name)
                .withLabels(cronJob.getSpec().getJobTemplate().getMetadata().getLabels())
                .withAnnotations(
                        cronJob.getSpec().getJobTemplate().getMetadata().getAnnotations())
                .withOwnerReferences(owner(cronJob))
                .endMetadata()
                .withSpec(cronJob.getSpec().getJobTemplate().getSpec())
                .build();
        if (arguments.length > 0) {
            job.getSpec().getTemplate().getSpec().getContainers().get(0).setArgs(List.of(arguments));
        }
        cluster.api().resource(job).create();
        begin(name);
    }

    /** Sets the start time of a Job, as its controller does. */
    public void begin(String name) {
        cluster.api()
                .resource(new JobBuilder(job(name))
                        .withNewStatus()
                        .withStartTime(cluster.now().toString())
                        .endStatus()
                        .build())
                .updateStatus();
    }

    /** @param condition Complete or Failed, or SuccessCriteriaMet or FailureTarget while pods have not ended */
    public void finish(String name, String condition) {
        finish(name, condition, "");
    }

    public void finish(String name, String condition, String reason) {
        cluster.api()
                .resource(new JobBuilder(job(name))
                        .editOrNewStatus()
                        .addNewCondition()
                        .withType(condition)
                        .withReason(reason)
                        .withStatus("True")
                        .withLastTransitionTime(cluster.now().toString())
                        .endCondition()
                        .endStatus()
                        .build())
                .updateStatus();
    }

    /** Adds a pod that has ended with status 1 and this log. */
    public void failPod(String name, String log) {
        addPod(name, 0, null, "Failed", List.of(exited(1, log)));
    }

    public void succeedPod(String name, int share) {
        addPod(name, share, null, "Succeeded", List.of(exited(0, "")));
    }

    public void runPod(String name, int share) {
        addPod(name, share, null, "Running", List.of(running("stator")));
    }

    /** Adds a pod whose command has ended with this code and message, while its container {@code proxy} runs. */
    public void exitBesideSidecar(String name, int share, int code, String message) {
        addPod(name, share, null, "Running", List.of(running("proxy"), exited(code, message)));
    }

    /** Adds a pod that ran when its host {@code dead} stopped answering, just now. */
    public void runOnDeadHost(String name, int share) {
        Node host = new NodeBuilder()
                .withNewMetadata()
                .withName("dead")
                .endMetadata()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus("Unknown")
                .withLastTransitionTime(cluster.now().toString())
                .endCondition()
                .endStatus()
                .build();
        cluster.api().resource(host).create();
        cluster.api().resource(host).updateStatus();
        addPod(name, share, "dead", "Running", List.of(running("stator")));
    }

    private void addPod(String name, int share, @Nullable String host, String phase, List<ContainerStatus> containers) {
        Job job = job(name);
        PodBuilder pod = new PodBuilder()
                .withNewMetadata()
                .withName(name + "-" + share)
                .withLabels(job.getSpec().getTemplate().getMetadata().getLabels())
                .addToAnnotations("batch.kubernetes.io/job-completion-index", String.valueOf(share))
                .withOwnerReferences(owner(job))
                .endMetadata()
                .withNewSpecLike(job.getSpec().getTemplate().getSpec())
                .withNodeName(host)
                .endSpec();
        cluster.api()
                .resource(new PodBuilder(cluster.api().resource(pod.build()).create())
                        .withNewStatus()
                        .withPhase(phase)
                        .withContainerStatuses(containers)
                        .endStatus()
                        .build())
                .updateStatus();
    }

    private ContainerStatus exited(int code, String message) {
        return new ContainerStatusBuilder()
                .withName("stator")
                .withNewState()
                .withNewTerminated()
                .withExitCode(code)
                .withMessage(message)
                .withFinishedAt(cluster.now().toString())
                .endTerminated()
                .endState()
                .build();
    }

    private ContainerStatus running(String container) {
        return new ContainerStatusBuilder()
                .withName(container)
                .withNewState()
                .withNewRunning(cluster.now().toString())
                .endState()
                .build();
    }

    public void delete(String name) {
        cluster.api().resource(job(name)).delete();
    }

    /** Creates or changes the Secret {@code s3}. */
    public void writeSecret(String key) {
        cluster.api()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName("s3")
                        .endMetadata()
                        .addToStringData("AWS_SECRET_ACCESS_KEY", key)
                        .build())
                .createOr(secret -> secret.update());
    }

    private Job job(String name) {
        return find(name).orElseThrow();
    }

    private static OwnerReference owner(HasMetadata object) {
        return new OwnerReferenceBuilder()
                .withApiVersion(object.getApiVersion())
                .withKind(object.getKind())
                .withName(object.getMetadata().getName())
                .withUid(object.getMetadata().getUid())
                .withController(true)
                .build();
    }
}
