package dev.stator.spring;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;

/**
 * The objects of a store, by their keys without the prefix. Each method blocks, and may throw a {@link
 * SessionStoreException}.
 */
interface SessionObjects {
    /** Returns the fields of an object, or no fields if it does not exist. */
    ObjectNode read(String name);

    /** Sets fields or removes those that are null, and renews the others. Creates the object if needed. */
    void patch(String name, ObjectNode fields, Duration ttl);

    /** Patches as above, but leaves the expiry of the other fields. Returns false if the object has no room. */
    boolean patchWithoutRenewal(String name, ObjectNode fields, Duration ttl);

    /** Deletes the fields that exist now, and returns them. */
    ObjectNode delete(String name);
}
