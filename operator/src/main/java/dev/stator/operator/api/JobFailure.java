package dev.stator.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** A failed attempt at a backup or a restore. */
public record JobFailure(
        @JsonPropertyDescription("When the attempt failed.") String time,
        @JsonPropertyDescription("Name of its Job.") String job,
        @JsonPropertyDescription("The cause.") String message) {}
