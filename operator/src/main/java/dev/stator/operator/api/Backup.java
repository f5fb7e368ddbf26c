package dev.stator.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** When and where a store is backed up. */
@ValidationRule(value = Rules.SCHEDULE, message = Rules.SCHEDULE_MESSAGE, fieldPath = ".schedule")
@ValidationRule(value = Rules.DESTINATION, message = Rules.DESTINATION_MESSAGE, fieldPath = ".destination")
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Backup(
        @JsonPropertyDescription("When a backup begins, as in a CronJob, such as \"0 3 * * *\" or @hourly.")
        @Required
        @Size(max = 256)
        String schedule,

        @JsonPropertyDescription("Time zone of the schedule, such as Europe/Berlin.")
        @Size(min = 1, max = 64)
        @Default("UTC")
        String timeZone,

        @JsonPropertyDescription("Where the backups go: s3://bucket or s3://bucket/path. Give each store its own.")
        @Required
        @Size(max = 512)
        String destination,

        @JsonPropertyDescription(SECRET) @Size(max = 253) @Pattern(Rules.OBJECT_NAME_PATTERN) @Nullable
        String secretName,

        @JsonPropertyDescription(ACCOUNT) @Size(max = 253) @Pattern(Rules.OBJECT_NAME_PATTERN) @Nullable
        String serviceAccountName,

        @JsonPropertyDescription(
                "How many backups of this resource stay. Older ones are deleted after each backup. Default: all stay.")
        @Min(1)
        @Max(100_000)
        @Nullable
        Integer keep) {
    static final String SECRET = "Secret of this namespace with the variables for the object store, such as"
            + " AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION and AWS_ENDPOINT_URL.";
    static final String ACCOUNT = "Service account of the pods, for workload identity. They get no token for the API"
            + " server. Default: the namespace's default account.";
}
