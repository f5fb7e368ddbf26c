package dev.stator.client;

/** The rest of a list of keys cannot be read, or the list has ended and may lack keys. The message says which. */
public final class ListingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ListingException(String reason) {
        super(reason);
    }
}
