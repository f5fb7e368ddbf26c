package dev.stator.operator.dependent;

import dev.stator.operator.desired.Names;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.regex.Pattern;

/**
 * Asks the API server whether it would create an object, before the operator deletes the present one of that name.
 * Validation and admission come before the check of the name, so a conflict means yes. A refusal is an exception, as
 * that of a write is. Blocks.
 */
public final class DryRuns {
    /** The present pod still counts towards a quota, and the operator may create pods only if a user allows it. */
    private static final Pattern SAYS_NOTHING_OF_A_POD = Pattern.compile("exceeded quota|cannot create resource");

    private final KubernetesClient client;
    private final Names names;

    DryRuns(KubernetesClient client, Names names) {
        this.client = client;
        this.names = names;
    }

    public void requireAdmitted(HasMetadata wanted) {
        try {
            client.resource(wanted).dryRun().create();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    /** Asks for the pod that the StatefulSet would create in place of this one. */
    public void requireSuccessorAdmitted(Pod pod) {
        StatefulSet set = client.apps()
                .statefulSets()
                .inNamespace(names.namespace())
                .withName(names.statefulSet(pod.getMetadata().getLabels().getOrDefault(Names.POOL, "")))
                .require();
        try {
            requireAdmitted(successor(pod.getMetadata().getName(), set));
        } catch (KubernetesClientException e) {
            if (!SAYS_NOTHING_OF_A_POD.matcher(String.valueOf(e.getMessage())).find()) {
                throw e;
            }
        }
    }

    private Pod successor(String name, StatefulSet set) {
        PodTemplateSpec template = set.getSpec().getTemplate();
        return new PodBuilder()
                .withNewMetadataLike(template.getMetadata())
                .withName(name)
                .withNamespace(names.namespace())
                .addNewOwnerReference()
                .withApiVersion(set.getApiVersion())
                .withKind(set.getKind())
                .withName(set.getMetadata().getName())
                .withUid(set.getMetadata().getUid())
                .withController(true)
                .endOwnerReference()
                .endMetadata()
                .withNewSpecLike(template.getSpec())
                .addNewVolume()
                .withName(Names.VOLUME)
                .withNewPersistentVolumeClaim(names.volume(name), false)
                .endVolume()
                .endSpec()
                .build();
    }
}
