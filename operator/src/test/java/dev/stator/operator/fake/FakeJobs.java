package dev.stator.operator.fake;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.List;
import java.util.Optional;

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
                .withOwnerReferences(owner(cronJob))
                .endMetadata()
                .withSpec(cronJob.getSpec().getJobTemplate().getSpec())
                .build();
        if (arguments.length > 0) {
            job.getSpec().getTemplate().getSpec().getContainers().get(0).setArgs(List.of(arguments));
        }
        cluster.api()
                .resource(new JobBuilder(cluster.api().resource(job).create())
                        .withNewStatus()
                        .withStartTime(cluster.now().toString())
                        .endStatus()
                        .build())
                .updateStatus();
    }

    /** @param condition Complete or Failed */
    public void finish(String name, String condition) {
        cluster.api()
                .resource(new JobBuilder(job(name))
                        .editOrNewStatus()
                        .addNewCondition()
                        .withType(condition)
                        .withStatus("True")
                        .withLastTransitionTime(cluster.now().toString())
                        .endCondition()
                        .endStatus()
                        .build())
                .updateStatus();
    }

    /** Adds a pod that has ended with status 1 and this log. */
    public void failPod(String name, String log) {
        Job job = job(name);
        PodBuilder pod = new PodBuilder()
                .withNewMetadata()
                .withName(name + "-" + cluster.now().getEpochSecond())
                .withLabels(job.getSpec().getTemplate().getMetadata().getLabels())
                .withOwnerReferences(owner(job))
                .endMetadata()
                .withSpec(job.getSpec().getTemplate().getSpec());
        cluster.api()
                .resource(new PodBuilder(cluster.api().resource(pod.build()).create())
                        .withNewStatus()
                        .withPhase("Failed")
                        .addNewContainerStatus()
                        .withName("stator")
                        .withNewState()
                        .withNewTerminated()
                        .withExitCode(1)
                        .withMessage(log)
                        .withFinishedAt(cluster.now().toString())
                        .endTerminated()
                        .endState()
                        .endContainerStatus()
                        .endStatus()
                        .build())
                .updateStatus();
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
