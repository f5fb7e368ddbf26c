package dev.stator.operator.desired;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.RestoreSource;
import dev.stator.operator.plan.backup.RestoreRecord;
import dev.stator.operator.plan.backup.RestoreStep;
import dev.stator.operator.plan.model.Volume;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds the Job that restores a store, and the ConfigMap with its {@link RestoreRecord}. */
public final class RestoreObjects {
    private static final String CLUSTER_ID = "clusterId";
    private static final String SOURCE = "source";
    private static final String BACKUP = "backup";
    private static final String BEFORE = "before";
    private static final String COMPLETED_AT = "completedAt";

    private RestoreObjects() {}

    /**
     * @param secret the Secret that the spec names, if it exists
     * @throws PodPatch.RefusedException if the patch of the spec would break the pods
     */
    public static Job job(JobTemplate template, RestoreSource spec, RestoreRecord record, Optional<Secret> secret) {
        List<String> command = new ArrayList<>(List.of("restore", "--from", record.source()));
        command.addAll(record.backup()
                .map(name -> List.of("--name", name))
                .orElse(List.of("--before", record.before().toString())));
        JobSpec job = template.of(command, spec.secretName(), spec.serviceAccountName(), spec.template());
        String version =
                secret.map(found -> found.getMetadata().getResourceVersion()).orElse("");
        return new JobBuilder(namedJob(template.store()))
                .editMetadata()
                .addToAnnotations(RestoreRecord.TASK, record.task())
                .addToAnnotations(RestoreStep.SETTINGS, Digest.of(List.of(job, version)))
                .endMetadata()
                .withSpec(job)
                .build();
    }

    /** Returns a Job with only its name, to look for it. */
    public static Job namedJob(KeyValueStore store) {
        return new JobBuilder().withMetadata(metadata(store)).build();
    }

    /** Returns a ConfigMap with only its name, to look for it. */
    public static ConfigMap namedRecord(KeyValueStore store) {
        return new ConfigMapBuilder().withMetadata(metadata(store)).build();
    }

    /** The volumes own the ConfigMap beside the store, so a resource that takes them over finds it. */
    public static ConfigMap record(KeyValueStore store, RestoreRecord record, List<Volume> volumes) {
        Map<String, String> data = new TreeMap<>();
        data.put(CLUSTER_ID, record.clusterId());
        data.put(SOURCE, record.source());
        data.put(BEFORE, record.before().toString());
        record.backup().ifPresent(name -> data.put(BACKUP, name));
        record.completedAt().ifPresent(end -> data.put(COMPLETED_AT, end.toString()));
        ConfigMap object =
                new ConfigMapBuilder(namedRecord(store)).withData(data).build();
        object.getMetadata().setOwnerReferences(KeptAuthority.owners(object.getMetadata(), volumes));
        return object;
    }

    /** Returns the record in a ConfigMap; empty if the operator did not write these texts. */
    public static Optional<RestoreRecord> read(ConfigMap object) {
        Map<String, String> data = object.getData();
        try {
            return Optional.of(new RestoreRecord(
                    data.getOrDefault(CLUSTER_ID, ""),
                    data.getOrDefault(SOURCE, ""),
                    Optional.ofNullable(data.get(BACKUP)),
                    Instant.parse(data.getOrDefault(BEFORE, "")),
                    Optional.ofNullable(data.get(COMPLETED_AT)).map(Instant::parse)));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static ObjectMeta metadata(KeyValueStore store) {
        Names names = Names.of(store);
        return StoreObjects.metadata(store, names.restore(), names.labels());
    }
}
