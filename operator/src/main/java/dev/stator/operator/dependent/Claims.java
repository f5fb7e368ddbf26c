package dev.stator.operator.dependent;

import dev.stator.operator.desired.Names;
import dev.stator.operator.plan.model.Volume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the properties of a node's volume from its PersistentVolumeClaim (pure). */
final class Claims {
    private static final Set<String> GROWTH_ERRORS = Set.of("ControllerResizeError", "NodeResizeError");

    /** Annotation of a claim: when the operator asked for a larger size. */
    static final String GROWING_SINCE = "stator.dev/growing-since";

    private static final Duration GROWTH_MAX = Duration.ofMinutes(10);

    private Claims() {}

    static Volume volume(PersistentVolumeClaim claim, String node, boolean isLeaving, Instant now) {
        Optional<PersistentVolumeClaimStatus> status = Optional.ofNullable(claim.getStatus());
        return new Volume(
                claim.getMetadata().getName(),
                claim.getMetadata().getUid(),
                node,
                StoreApi.entry(claim.getMetadata().getLabels(), Names.CLUSTER_ID),
                StoreApi.entry(claim.getMetadata().getAnnotations(), Names.SETTINGS),
                isLeaving,
                status.filter(known -> "Bound".equals(known.getPhase())).isPresent(),
                size(claim),
                bytes(status.map(known -> known.getCapacity())),
                Optional.ofNullable(claim.getSpec().getStorageClassName())
                        .filter(storageClass -> !storageClass.isEmpty()), // "" means a volume without a class
                status.flatMap(Claims::growthError).or(() -> silence(claim, now)));
    }

    /** Some storage classes say that volumes can grow, but nothing lets them grow or reports an error. */
    private static Optional<String> silence(PersistentVolumeClaim claim, Instant now) {
        return StoreApi.entry(claim.getMetadata().getAnnotations(), GROWING_SINCE)
                .filter(since -> Instant.parse(since).plus(GROWTH_MAX).isBefore(now))
                .map(since -> "the storage provider has not expanded it since " + since);
    }

    /** Returns whether a StatefulSet has made the claim, and it never had a disk. */
    static boolean isDiskless(PersistentVolumeClaim claim) {
        boolean isPending =
                claim.getStatus() != null && "Pending".equals(claim.getStatus().getPhase());
        return isPending
                && claim.getMetadata().getDeletionTimestamp() == null
                && StoreApi.entry(claim.getMetadata().getAnnotations(), Names.SETTINGS)
                        .isPresent()
                && claim.getSpec().getVolumeName() == null
                && claim.getSpec().getDataSource() == null
                && claim.getSpec().getDataSourceRef() == null;
    }

    /** Returns whether the StatefulSet makes claims of this size. */
    static boolean isMadeBy(StatefulSet set, PersistentVolumeClaim claim) {
        return set.getSpec().getVolumeClaimTemplates().stream().allMatch(template -> size(template) == size(claim));
    }

    static long size(PersistentVolumeClaim claim) {
        return bytes(Optional.ofNullable(claim.getSpec().getResources()).map(resources -> resources.getRequests()));
    }

    private static long bytes(Optional<Map<String, Quantity>> amounts) {
        return amounts.map(all -> all.get("storage"))
                .map(amount -> Quantity.getAmountInBytes(amount).longValue())
                .orElse(0L);
    }

    private static Optional<String> growthError(PersistentVolumeClaimStatus status) {
        return status.getConditions().stream()
                .filter(condition ->
                        GROWTH_ERRORS.contains(condition.getType()) && "True".equals(condition.getStatus()))
                .map(condition -> condition.getType() + ": " + condition.getMessage())
                .findFirst();
    }
}
