package dev.stator.operator.dependent;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.desired.Names;
import dev.stator.operator.plan.JobRun;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and ends the Jobs that back up or restore one store. Blocks; every failure of the API is an exception. */
public final class JobApi {
    private final KubernetesClient client;
    private final Names names;

    public JobApi(KubernetesClient client, KeyValueStore store) {
        this.client = client;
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

    /** Lets a Job fail by its deadline, and notes the cause in it; a conflict if it has changed since it was read. */
    public void end(Job job, String cause) {
        Map<String, Object> metadata = Map.of(
                "resourceVersion", job.getMetadata().getResourceVersion(), "annotations", Map.of(JobRun.ENDED, cause));
        String patch = Serialization.asJson(Map.of("metadata", metadata, "spec", Map.of("activeDeadlineSeconds", 1)));
        client.resource(job).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    private JobRun run(Job job, List<Pod> pods) {
        JobRun run = new JobRun(job, pods.stream().filter(pod -> owns(job, pod)).toList(), Optional.empty());
        if (run.isFinished()) {
            return run;
        }
        Optional<String> refusal = Refusals.newest(client.v1()
                .events()
                .inNamespace(names.namespace())
                .withField("involvedObject.uid", job.getMetadata().getUid())
                .list()
                .getItems());
        return new JobRun(job, run.pods(), refusal);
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
