package dev.stator.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The results of a store's backups. They stay when Kubernetes deletes their Jobs. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record BackupStatus(
        @JsonPropertyDescription("The newest complete backup.") @Nullable
        Success lastSuccess,

        @JsonPropertyDescription("The newest attempt that failed. Its Job may have succeeded with a later attempt.")
        @Nullable
        JobFailure lastFailure,

        @JsonPropertyDescription("Since when backups are expected. Absent while the store is new or stopped.") @Nullable
        String expectedSince,

        @JsonPropertyDescription("When the next backup is overdue, unless it has succeeded by then.") @Nullable
        String dueBy) {

    /** A complete backup. */
    public record Success(
            @JsonPropertyDescription("When the backup was complete.")
            String time,

            @JsonPropertyDescription("When it began. It has all writes that were acknowledged before.")
            String startedAt,

            @JsonPropertyDescription("Its name, for spec.restoreFrom.backup.")
            String name,

            @JsonPropertyDescription("Where it is, for spec.restoreFrom.source.")
            String destination) {}
}
