package dev.stator.node.version;

import java.util.regex.Pattern;

/**
 * Recognises the writes of imports and restores (docs/operate/IMPORT.md). Merges take a key beyond the limits, and its
 * backup must be restorable, so these writes have higher limits. The marks prevent accidents; they are no access
 * control.
 */
public final class ImportMarks {
    /** The commands of all releases send this form. */
    private static final Pattern WRITE_ID = Pattern.compile("import-[0-9a-f]{32}");

    /** Ends the content type of one version while an import writes the siblings of its key. */
    private static final String INCOMPLETE = ";stator-import=incomplete";

    private ImportMarks() {}

    public static boolean isWriteId(String writeId) {
        return WRITE_ID.matcher(writeId).matches();
    }

    public static boolean isIncomplete(String contentType) {
        return contentType.endsWith(INCOMPLETE);
    }

    /** Returns the type that a put stores. A client that writes back the type of a get must not keep the mark alive. */
    public static String storedType(String contentType, String writeId) {
        String type = contentType;
        while (isIncomplete(type) && !isWriteId(writeId)) {
            type = type.substring(0, type.length() - INCOMPLETE.length());
        }
        return type;
    }
}
