package dev.stator.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** How far the restore of a store is. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RestoreStatus(
        @JsonPropertyDescription("Waiting, Running, Failed, Succeeded, or Skipped for a store that was not new.")
        String state,

        @JsonPropertyDescription("What is restored, or why not.")
        String message,

        @JsonPropertyDescription("When the restore succeeded.") @Nullable
        String completedAt,

        @JsonPropertyDescription("The newest attempt that failed. Absent once the restore has succeeded.") @Nullable
        JobFailure lastFailure) {}
