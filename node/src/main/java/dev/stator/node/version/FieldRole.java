package dev.stator.node.version;

/**
 * What a version is to an object that patches have written (PROTOCOL §7). The role and the name of the field stand in
 * the stored content type, as in {@code stator/field;name="tea"}, so records and frames need no other format. A name is
 * always the text between the quotes of its JSON form.
 */
public enum FieldRole {
    /** A value or tombstone of the whole key. */
    NONE(""),
    /** The value of one field. It has the identity of the patch that set it. */
    FIELD("stator/field;name=\""),
    /** An empty version for the patch itself. It says that the object exists, and makes a retry recognisable. */
    PATCH("stator/patch"),
    /** A field tombstone: a later patch has set the field that the patch with this identity had set. */
    REPLACED("stator/replaced;name=\""),
    /** A field tombstone: the field that the patch with this identity had set was removed. */
    REMOVED("stator/removed;name=\"");

    /** The content type of a write that merges its bytes into the object, as RFC 7396 says. */
    public static final String MERGE_TYPE = "stator/patch;mode=merge";

    /** The content type of a write that replaces versions as a put does, with the fields of a whole object. */
    public static final String REPLACE_TYPE = "stator/patch;mode=replace";

    /** The index of the first character in which all stored types differ. */
    private static final int DISTINCT_AT = 9;

    private final String start;

    FieldRole(String start) {
        this.start = start;
    }

    public static FieldRole of(String storedType) {
        if (storedType.length() < PATCH.start.length()) {
            return NONE;
        }
        FieldRole role =
                switch (storedType.charAt(DISTINCT_AT)) {
                    case 'e' -> FIELD;
                    case 't' -> PATCH;
                    case 'p' -> REPLACED;
                    case 'm' -> REMOVED;
                    default -> NONE;
                };
        if (role == NONE || !storedType.startsWith(role.start)) {
            return NONE;
        }
        boolean isComplete = role == PATCH
                ? storedType.startsWith(MERGE_TYPE) || storedType.startsWith(REPLACE_TYPE)
                : storedType.lastIndexOf('"') >= role.start.length();
        return isComplete ? role : NONE;
    }

    /** Does such a version belong to one field? Several of them then share the identity of their patch. */
    boolean isNamed() {
        return this != NONE && this != PATCH;
    }

    boolean isTombstone() {
        return this == REPLACED || this == REMOVED;
    }

    String typeOf(String name) {
        return start + name + '"';
    }

    String nameIn(String storedType) {
        return storedType.substring(start.length(), storedType.lastIndexOf('"'));
    }
}
