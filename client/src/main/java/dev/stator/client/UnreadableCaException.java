package dev.stator.client;

/** Thrown where a client is opened with a CA that is no certificate in PEM, or whose file cannot be read. */
public final class UnreadableCaException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    UnreadableCaException(String message, Exception cause) {
        super(message, cause);
    }
}
