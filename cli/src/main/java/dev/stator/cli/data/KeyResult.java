package dev.stator.cli.data;

import dev.stator.client.WriteResult;

/** How the work on one key ended. */
sealed interface KeyResult {
    /** What was done. */
    enum Done implements KeyResult {
        WRITTEN,
        /** The store had this value already. */
        SAME,
        /** The store has a newer value, which stays. */
        KEPT,
        /** The same, but it is an object that lacks fields of the file, as after a delete and a later patch. */
        KEPT_WITHOUT_FIELDS,
        EXPIRED,
        DELETED
    }

    /** The store refuses this key or value, now and later. */
    record Refused(String reason) implements KeyResult {}

    /** The store cannot serve at present, or a gateway does not lead to it. The same may succeed later. */
    record Unavailable(String reason) implements KeyResult {}

    /** @param done the result of a write that was done */
    static KeyResult of(WriteResult result, Done done) {
        return switch (result) {
            case WriteResult.Written _ -> done;
            case WriteResult.Refused refused -> {
                boolean takesNoPatch = refused.status() == 405 || refused.status() == 409;
                yield takesNoPatch ? new Refused(refused.reason()) : ofFailure(refused.status(), refused.reason());
            }
            case WriteResult.ConditionFalse condition -> new Refused(condition.reason());
            case WriteResult.NotApplied not -> new Unavailable(not.reason());
            case WriteResult.Unknown unknown -> new Unavailable(unknown.reason());
        };
    }

    /** @param status of a failed request; 0 without an answer */
    static KeyResult ofFailure(int status, String reason) {
        return switch (status) {
            case 400, 413, 414, 415, 428, 431 -> new Refused(reason);
            default -> new Unavailable(reason);
        };
    }
}
