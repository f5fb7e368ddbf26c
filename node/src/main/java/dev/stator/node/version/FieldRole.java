package dev.stator.node.version;

/** What a version is to an object that patches have written (PROTOCOL §7). */
public enum FieldRole {
    /** A value or tombstone of the whole key. */
    NONE,
    /** The value of one field. It has the identity of the patch that set it. */
    FIELD,
    /** An empty version for a merge patch itself. It says that the object exists, and makes a retry recognisable. */
    MERGE_PATCH,
    /** The same for a patch that has written a whole object. */
    WHOLE_OBJECT,
    /** A field tombstone: a later patch has set the field that the patch with this identity had set. */
    REPLACED,
    /** A field tombstone: the field that the patch with this identity had set was removed. */
    REMOVED;

    /** Does such a version stand for a patch itself? */
    public boolean isPatch() {
        return this == MERGE_PATCH || this == WHOLE_OBJECT;
    }

    /** Does such a version belong to one field? Several of them then share the identity of their patch. */
    public boolean isNamed() {
        return this != NONE && !isPatch();
    }

    public boolean isTombstone() {
        return this == REPLACED || this == REMOVED;
    }
}
