package dev.stator.cli.bench;

import dev.stator.client.ReadResult;
import dev.stator.client.WriteResult;
import org.jspecify.annotations.Nullable;

/** Describes in a line why an operation failed. */
final class FailureText {
    private FailureText() {}

    static String of(@Nullable Object result, @Nullable Throwable failure) {
        if (failure != null) {
            return failure.getMessage() == null ? failure.toString() : failure.getMessage();
        }
        return switch (result) {
            case WriteResult.Refused refused -> worded(refused.status(), refused.reason());
            case WriteResult.NotApplied not -> worded(not.status(), not.reason());
            case WriteResult.Unknown unknown -> worded(unknown.status(), unknown.reason());
            case WriteResult.ConditionFalse condition -> condition.reason();
            case ReadResult.Failed failed -> worded(failed.status(), failed.reason());
            case null, default -> throw new IllegalStateException("not a failure: " + result);
        };
    }

    /** @param status the HTTP status, or 0 without an answer */
    private static String worded(int status, String reason) {
        return status == 0 ? reason : status + ", " + reason;
    }
}
