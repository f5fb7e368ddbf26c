package dev.stator.e2e.soak;

/** What a client does with a key. */
enum Operation {
    GET,
    PUT,
    PUT_WITH_TTL,
    PUT_FOR_A_DAY,
    /** A get, and a put with its context. */
    UPDATE,
    PATCH,
    TOUCH,
    DELETE,
    /** A get, and a delete with its context. */
    DELETE_SEEN
}
