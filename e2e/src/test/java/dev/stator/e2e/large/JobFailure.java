package dev.stator.e2e.large;

/** Tells that a job has no valid result. */
public final class JobFailure extends RuntimeException {
    public JobFailure(String message) {
        super(message);
    }

    /** The message says all, so the name of this class is left out. */
    @Override
    @SuppressWarnings("OverrideThrowableToString")
    public String toString() {
        return String.valueOf(getMessage());
    }
}
