package dev.stator.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The backup that fills a new store. */
@ValidationRule(value = Rules.SOURCE, message = Rules.SOURCE_MESSAGE, fieldPath = ".source")
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RestoreSource(
        @JsonPropertyDescription("The backups are read from this location, s3://bucket or s3://bucket/path.")
        @Required
        @Size(max = 512)
        String source,

        @JsonPropertyDescription(
                "backup names the backup to restore. The default is the newest one that was complete when"
                        + " the store was created.")
        @Size(max = 128)
        @Pattern("^[A-Za-z0-9][A-Za-z0-9._-]*$")
        @Nullable
        String backup,

        @JsonPropertyDescription(Backup.SECRET) @Size(max = 253) @Pattern(Rules.OBJECT_NAME_PATTERN) @Nullable
        String secretName,

        @JsonPropertyDescription(Backup.ACCOUNT) @Size(max = 253) @Pattern(Rules.OBJECT_NAME_PATTERN) @Nullable
        String serviceAccountName,

        @JsonPropertyDescription(Backup.TEMPLATE) @Nullable PodSettings template) {}
