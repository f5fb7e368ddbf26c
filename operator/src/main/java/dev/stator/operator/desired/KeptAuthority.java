package dev.stator.operator.desired;

import dev.stator.operator.plan.model.Volume;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Keeps the authority that clients trust as long as the store has volumes. A store that is deleted and applied again
 * takes over both, so clients with a copy of {@code ca.crt} still trust it. The volumes are owners of the Secret beside
 * the store. Kubernetes deletes an object with its last owner, so the key is deleted with the data.
 */
public final class KeptAuthority {
    private KeptAuthority() {}

    /** @param secret the Secret with the authority and its key */
    public static Secret of(Secret secret, List<Volume> volumes) {
        return new SecretBuilder(secret)
                .editMetadata()
                .withOwnerReferences(owners(secret.getMetadata(), volumes))
                .endMetadata()
                .build();
    }

    /** Returns the owners of an object, and the volumes beside them. */
    static List<OwnerReference> owners(ObjectMeta object, List<Volume> volumes) {
        List<OwnerReference> owners = new ArrayList<>(object.getOwnerReferences());
        volumes.stream()
                .filter(volume -> !volume.isLeaving())
                .sorted(Comparator.comparing(Volume::name))
                .map(volume -> new OwnerReferenceBuilder()
                        .withApiVersion("v1")
                        .withKind("PersistentVolumeClaim")
                        .withName(volume.name())
                        .withUid(volume.uid())
                        .build())
                .forEach(owners::add);
        return owners;
    }
}
