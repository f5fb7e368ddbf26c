package dev.stator.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Quantity;
import org.jspecify.annotations.Nullable;

/**
 * The volume of each node of a pool. {@code size} is a string. As a Quantity it would be int-or-string in the schema,
 * and its rules would exceed the API server's cost budget.
 */
@ValidationRule(value = Rules.SIZE_POSITIVE, message = Rules.SIZE_POSITIVE_MESSAGE, fieldPath = ".size")
@ValidationRule(
        value = Rules.SIZE_GROWS,
        message = Rules.SIZE_GROWS_MESSAGE,
        fieldPath = ".size",
        reason = Rules.FORBIDDEN)
@ValidationRule(value = Rules.CLASS_FIXED, message = Rules.CLASS_FIXED_MESSAGE, reason = Rules.FORBIDDEN)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Storage(
        @JsonPropertyDescription(
                "size is the size of the volume, such as 10Gi. It can grow if the StorageClass allows that."
                        + " A volume never shrinks.")
        @Size(max = 20)
        @Pattern(Rules.QUANTITY_PATTERN)
        @Default("10Gi")
        String size,

        @JsonPropertyDescription(
                "storageClassName names the StorageClass. The default is the Kubernetes cluster's default"
                        + " class. It is immutable.")
        @JsonInclude(JsonInclude.Include.NON_NULL) // "" is a value: it means volumes without a class
        @Size(max = 253)
        @Nullable
        String storageClassName,

        @JsonPropertyDescription(
                "If allowSmallerSize is true, size may decrease, to revert a size that the volumes cannot"
                        + " reach. Existing volumes keep their size.")
        @Nullable
        Boolean allowSmallerSize,

        @JsonPropertyDescription(
                "metadata adds labels and annotations to the pool's PersistentVolumeClaims. Existing claims"
                        + " keep those that you remove.")
        @Nullable
        ObjectMetadata metadata) {
    /** Returns the bytes of a size such as 10Gi. */
    public static long bytesOf(String size) {
        return Quantity.getAmountInBytes(new Quantity(size)).longValue();
    }
}
