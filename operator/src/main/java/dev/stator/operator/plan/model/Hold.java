package dev.stator.operator.plan.model;

/**
 * The reason why the operator does not act: {@code reason} is a word for machines (a condition's reason), {@code
 * message} a sentence for people.
 *
 * @param isWarning whether a person has to act; otherwise the cause passes by itself
 */
public record Hold(String reason, String message, boolean isWarning) {

    /** The cause passes by itself. */
    public static Hold waiting(String reason, String message) {
        return new Hold(reason, message, false);
    }

    /** A person has to act. */
    public static Hold stuck(String reason, String message) {
        return new Hold(reason, message, true);
    }
}
