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
        EXPIRED,
        DELETED
    }

    /** The store refuses this key or value, now and later. */
    record Refused(String reason) implements KeyResult {}

    /** A gateway does not accept the credentials. */
    record Denied(String reason) implements KeyResult {}

    /** The store cannot serve at present. The same may succeed later. */
    record Unavailable(String reason) implements KeyResult {}

    /** @param done the result of a write that was done */
    static KeyResult of(WriteResult result, Done done) {
        if (result instanceof WriteResult.Written) {
            return done;
        } else if (result instanceof WriteResult.Refused refused) {
            return ofFailure(refused.status(), refused.reason());
        } else if (result instanceof WriteResult.ConditionFalse condition) {
            return new Refused(condition.reason());
        } else if (result instanceof WriteResult.NotApplied not) {
            return new Unavailable(not.reason());
        } else if (result instanceof WriteResult.Unknown unknown) {
            return new Unavailable(unknown.reason());
        }
        throw new IllegalStateException("no such result: " + result);
    }

    /** @param status of a failed request; 0 without an answer */
    static KeyResult ofFailure(int status, String reason) {
        if (status == 401 || status == 403) {
            return new Denied(reason);
        }
        return status >= 400 && status < 500 && status != 429 ? new Refused(reason) : new Unavailable(reason);
    }
}
