package dev.stator.node.version;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognises the writes of imports and restores (docs/IMPORT.md). Merges take a key beyond the limits, and its backup
 * must be restorable, so these writes have higher limits. The marks prevent accidents; they are no access control.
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

    /**
     * Drops each marked version whose write was replaced under another dot (PROTOCOL rule 12). An import writes it with
     * a fixed context, so it cannot have replaced its own successor. Earlier releases also let plain puts store the
     * mark, and two of these can replace each other, so nothing is dropped if several writes are concerned.
     */
    static KeyState withoutReplaced(KeyState state) {
        if (state.live().size() < 2) {
            return state;
        }
        Set<Dot> replaced = new HashSet<>();
        Set<WriteIdentity> writes = new HashSet<>();
        for (Version version : state.live()) {
            Sibling sibling = version.sibling();
            if (isIncomplete(sibling.contentType())
                    && !KnownWrites.of(state.recent()).of(sibling.identity()).isEmpty()) {
                writes.add(sibling.identity());
                replaced.add(version.dot());
            }
        }
        return writes.size() == 1 && replaced.size() < state.live().size() ? state.without(replaced) : state;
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
