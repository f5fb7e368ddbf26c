package dev.stator.spring;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;

/** The objects of a store, by session ID. Each method blocks, and may throw a {@link SessionStoreException}. */
interface SessionObjects {
    /** Returns the fields of an object, or no fields if it does not exist. */
    ObjectNode read(String id);

    /** Sets fields or removes those that are null, and renews the others. Creates the object if needed. */
    void patch(String id, ObjectNode fields, Duration ttl);

    /** Deletes the fields that exist now. */
    void delete(String id);
}
