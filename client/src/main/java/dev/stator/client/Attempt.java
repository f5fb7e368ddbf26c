package dev.stator.client;

/** The result of one attempt at a request. */
sealed interface Attempt {

    /** A node answered, or something else did. */
    record Answered(Answer answer) implements Attempt {}

    /** The node could not be reached: nothing was sent. */
    record NotSent(String reason) implements Attempt {}

    /** Nothing was sent, since the endpoint has asked to be left alone {@code until} that time. */
    record Held(int status, String reason, long until) implements Attempt {}

    /** The request was sent, and the connection broke before the answer. */
    record Lost(String reason) implements Attempt {}

    /** The request was sent, and no answer came in the time for one attempt. */
    record Slow(String reason) implements Attempt {}
}
