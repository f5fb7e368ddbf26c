package dev.stator.operator.dependent;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.desired.Names;
import dev.stator.operator.plan.backup.JobRun;
import dev.stator.operator.plan.backup.JobStep;
import dev.stator.operator.plan.model.StoreEvent;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads and ends the Jobs that back up or restore one store. Blocks; every failure of the API is an exception. */
public final class JobApi {
    private final KubernetesClient client;
    private final StoreApi api;
    private final Names names;

    public JobApi(KubernetesClient client, KeyValueStore store) {
        this.client = client;
        this.api = new StoreApi(client, store);
        this.names = Names.of(store);
    }

    /** Returns the Jobs of a CronJob, also those of {@code kubectl create job --from}. */
    public List<JobRun> runsOf(CronJob cronJob) {
        List<Job> jobs = client.batch()
                .v1()
                .jobs()
                .inNamespace(names.namespace())
                .withLabels(names.jobLabels())
                .list()
                .getItems();
        List<Pod> pods = jobs.isEmpty() ? List.of() : pods();
        return jobs.stream()
                .filter(job -> owns(cronJob, job))
                .map(job -> run(job, pods))
                .toList();
    }

    public JobRun run(Job job) {
        return run(job, pods());
    }

    /** Returns why Kubernetes creates no Job for a CronJob, or no pod for a Job. */
    public Optional<String> refusal(HasMetadata owner) {
        return Refusals.of(client, owner);
    }

    /**
     * Takes a step, and notes in the Job what its pods have shown; a conflict if it has changed since it was read. An
     * Indexed Job without shares is complete, and one past its deadline has failed. Kubernetes deletes their pods.
     */
    public void take(JobStep step, JobRun run, Consumer<StoreEvent> events) {
        switch (step) {
            case JobStep.Complete done -> {
                Map<String, String> notes = Map.of(
                        JobRun.COMPLETED,
                        done.time().toString(),
                        JobRun.WARNING,
                        done.warning().orElse(""));
                patch(run.job(), notes, Map.of("completions", 0, "parallelism", 0));
                done.event(run).ifPresent(events);
            }
            case JobStep.Retry retry -> {
                Job noted = patch(run.job(), Map.of(JobRun.RETRIED, retry.cause()), Map.of());
                if (!api.evict(retry.pod())) {
                    end(noted, retry.cause());
                }
            }
            case JobStep.End end -> end(run.job(), end.cause());
        }
    }

    private void end(Job job, String cause) {
        patch(job, Map.of(JobRun.ENDED, cause), Map.of("activeDeadlineSeconds", 1));
    }

    private Job patch(Job job, Map<String, String> annotations, Map<String, Integer> spec) {
        Map<String, Object> metadata =
                Map.of("resourceVersion", job.getMetadata().getResourceVersion(), "annotations", annotations);
        String patch = Serialization.asJson(Map.of("metadata", metadata, "spec", spec));
        return client.resource(job).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    private JobRun run(Job job, List<Pod> pods) {
        List<Pod> own = pods.stream().filter(pod -> owns(job, pod)).toList();
        JobRun run = new JobRun(job, own, Optional.empty(), lostHosts(own));
        return run.isFinished() ? run : new JobRun(job, own, refusal(job), run.lostHosts());
    }

    private Map<String, Instant> lostHosts(List<Pod> pods) {
        Map<String, Instant> lost = new HashMap<>();
        pods.stream()
                .filter(pod -> pod.getStatus() != null
                        && !"Succeeded".equals(pod.getStatus().getPhase())
                        && !"Failed".equals(pod.getStatus().getPhase()))
                .flatMap(pod -> Stream.ofNullable(pod.getSpec().getNodeName()))
                .distinct()
                .forEach(name -> api.hosts().host(name).map(Node::getStatus).stream()
                        .flatMap(status -> status.getConditions().stream())
                        .filter(condition ->
                                "Ready".equals(condition.getType()) && !"True".equals(condition.getStatus()))
                        .flatMap(condition -> Stream.ofNullable(condition.getLastTransitionTime()))
                        .forEach(time -> lost.put(name, Instant.parse(time))));
        return lost;
    }

    private List<Pod> pods() {
        return client.pods()
                .inNamespace(names.namespace())
                .withLabels(names.jobLabels())
                .list()
                .getItems();
    }

    private static boolean owns(HasMetadata owner, HasMetadata object) {
        return object.hasOwnerReferenceFor(owner.getMetadata().getUid());
    }
}
