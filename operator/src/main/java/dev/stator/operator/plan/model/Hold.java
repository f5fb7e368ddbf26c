package dev.stator.operator.plan.model;

/**
 * Why the operator does not act: the reason of a condition, and a sentence for people.
 *
 * @param isWarning whether a person has to act; otherwise the cause passes by itself
 */
public record Hold(Reason reason, String message, boolean isWarning) {

    /** The cause passes by itself. */
    public static Hold waiting(Reason reason, String message) {
        return new Hold(reason, message, false);
    }

    /** A person has to act. */
    public static Hold stuck(Reason reason, String message) {
        return new Hold(reason, message, true);
    }
}
