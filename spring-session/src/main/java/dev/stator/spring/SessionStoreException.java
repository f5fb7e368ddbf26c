package dev.stator.spring;

/** The store has not served a request for a session. The session may well exist, and a write may have been applied. */
public final class SessionStoreException extends RuntimeException {
    SessionStoreException(String message) {
        super(message);
    }
}
