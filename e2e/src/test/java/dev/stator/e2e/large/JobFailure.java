package dev.stator.e2e.large;

/** Tells that a job has no valid result. */
final class JobFailure extends RuntimeException {
    JobFailure(String message) {
        super(message);
    }
}
