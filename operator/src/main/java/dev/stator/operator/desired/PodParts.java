package dev.stator.operator.desired;

import io.fabric8.kubernetes.api.model.Capabilities;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.SecretVolumeSource;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.List;

/** Builds the parts that the pods of nodes and of Jobs have in common. */
final class PodParts {
    private PodParts() {}

    /** Returns the container of the node. Webhooks may have put others before it. */
    static Container node(PodSpec pod) {
        return pod.getContainers().stream()
                .filter(container -> container.getName().equals(Names.NODE))
                .findFirst()
                .orElseGet(Container::new);
    }

    static SecurityContextBuilder unprivileged() {
        return new SecurityContextBuilder()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withCapabilities(new Capabilities(List.of(), List.of("ALL")));
    }

    static Volume tmp(Quantity sizeLimit) {
        return new VolumeBuilder()
                .withName("tmp")
                .withNewEmptyDir()
                .withSizeLimit(sizeLimit)
                .endEmptyDir()
                .build();
    }

    static Volume secret(String name, SecretVolumeSource source) {
        return new VolumeBuilder().withName(name).withSecret(source).build();
    }

    static VolumeMount writable(String volume, String path) {
        return new VolumeMountBuilder().withName(volume).withMountPath(path).build();
    }

    static VolumeMount readOnly(String volume, String path) {
        return writable(volume, path).edit().withReadOnly(true).build();
    }

    static EnvVar field(String name, String path) {
        return new EnvVarBuilder()
                .withName(name)
                .withNewValueFrom()
                .withNewFieldRef("v1", path)
                .endValueFrom()
                .build();
    }
}
