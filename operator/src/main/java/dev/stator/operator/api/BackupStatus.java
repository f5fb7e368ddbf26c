package dev.stator.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The results of a store's backups. They stay when Kubernetes deletes their Jobs. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record BackupStatus(
        @JsonPropertyDescription("lastSuccess describes the newest complete backup.") @Nullable
        Success lastSuccess,

        @JsonPropertyDescription(
                "lastFailure describes the newest failed attempt. Its Job may have succeeded with a later attempt.")
        @Nullable
        JobFailure lastFailure,

        @JsonPropertyDescription(
                "Backups have been expected since this time. It is absent while the store is new or stopped.")
        @Nullable
        String expectedSince,

        @JsonPropertyDescription("The next backup is overdue if it has not succeeded by this time.") @Nullable
        String dueBy,

        @JsonPropertyDescription("unfinished describes the backup that the next Job continues.") @Nullable
        Unfinished unfinished,

        @JsonPropertyDescription("recentSeconds has the durations of the last 30 complete backups, the newest last.")
        @Nullable
        List<Long> recentSeconds) {

    /** A complete backup. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Success(
            @JsonPropertyDescription("The backup completed at this time.")
            String time,

            @JsonPropertyDescription("The backup began at this time. It has all writes that were acknowledged earlier.")
            String startedAt,

            @JsonPropertyDescription("name is the name of the backup, for spec.restoreFrom.backup.")
            String name,

            @JsonPropertyDescription("destination is the location of the backup, for spec.restoreFrom.source.")
            String destination,

            @JsonPropertyDescription("warning has the warnings of the backup, such as that it may lack writes.")
            @Nullable
            String warning) {}

    /** A backup whose Job was ended by its time limit or by a dead host. */
    public record Unfinished(
            @JsonPropertyDescription("name is the name of the backup.")
            String name,

            @JsonPropertyDescription("The backup began at this time.")
            String startedAt,

            @JsonPropertyDescription("job is the name of the last Job that has worked on the backup.")
            String job,

            @JsonPropertyDescription("That Job was ended at this time, or came within ten minutes of its time limit.")
            String endedAt) {}
}
