package dev.stator.node.version;

import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;

/**
 * Spells a {@link VersionType} as one content type, as records, frames and write identities have it:
 *
 * <pre>
 * text/plain                  stator/patch;mode=merge      stator/replaced;name="tea"
 * stator/field;name="tea"     stator/patch;mode=replace    stator/removed;name="tea"
 * </pre>
 *
 * A version that expires has its TTL as a last parameter: {@code text/plain;stator-ttl=3600000}. So every node reads
 * the format, and one of a release without fields or TTLs keeps such a version as a plain value.
 */
@ForReleasesWithout(Addition.PATCHES)
public final class StoredType {
    /** Clients' content types must not contain this name. */
    public static final String TTL_NAME = "stator-ttl";

    private static final String TTL_START = ";" + TTL_NAME + "=";
    private static final int TTL_DIGITS_MAX = 12;

    /** How many characters a TTL adds at most. */
    public static final int TTL_LENGTH_MAX = TTL_START.length() + TTL_DIGITS_MAX;

    /** The longest TTL that the digits hold: 31 years. */
    static final long TTL_MILLIS_MAX = 999_999_999_999L;

    private static final String OF_OBJECTS = "stator/";
    private static final String NAME_END = "\"";

    private StoredType() {}

    public static String of(VersionType type) {
        FieldRole role = type.role();
        String text =
                role == FieldRole.NONE ? type.label() : start(role) + type.label() + (role.isNamed() ? NAME_END : "");
        if (type.ttlMillis() > TTL_MILLIS_MAX) {
            throw new IllegalArgumentException("a TTL of " + type.ttlMillis() + " ms cannot be stored");
        }
        return type.ttlMillis() == 0 ? text : text + TTL_START + type.ttlMillis();
    }

    /** Reads any text, and {@link #of} gives the same text back. What is no other type is that of a plain value. */
    public static VersionType parse(String text) {
        int ttlStart = ttlStartIn(text);
        int end = ttlStart < 0 ? text.length() : ttlStart;
        long ttl = ttlStart < 0 ? 0 : Long.parseLong(text, ttlStart + TTL_START.length(), text.length(), 10);
        FieldRole role = roleStarting(text);
        int from = start(role).length();
        if (role.isNamed() && end > from && text.startsWith(NAME_END, end - 1)) {
            return new VersionType(role, text.substring(from, end - 1), ttl);
        }
        return role.isPatch() && end == from
                ? new VersionType(role, "", ttl)
                : new VersionType(FieldRole.NONE, text.substring(0, end), ttl);
    }

    /** Could a node take a value of this content type for a part of an object? */
    public static boolean isOfObjects(String contentType) {
        return roleStarting(contentType) != FieldRole.NONE;
    }

    private static FieldRole roleStarting(String text) {
        if (text.startsWith(OF_OBJECTS)) {
            for (FieldRole role : FieldRole.values()) {
                if (role != FieldRole.NONE && text.startsWith(start(role))) {
                    return role;
                }
            }
        }
        return FieldRole.NONE;
    }

    private static String start(FieldRole role) {
        return switch (role) {
            case NONE -> "";
            case FIELD -> OF_OBJECTS + "field;name=\"";
            case MERGE_PATCH -> OF_OBJECTS + "patch;mode=merge";
            case WHOLE_OBJECT -> OF_OBJECTS + "patch;mode=replace";
            case REPLACED -> OF_OBJECTS + "replaced;name=\"";
            case REMOVED -> OF_OBJECTS + "removed;name=\"";
        };
    }

    /** Returns -1 without a TTL. Most types end with a letter, and are not searched. */
    private static int ttlStartIn(String text) {
        int digits = 0;
        while (digits < text.length() && isDigit(text.charAt(text.length() - 1 - digits))) {
            digits++;
        }
        int start = text.length() - digits - TTL_START.length();
        boolean isParameter = digits > 0
                && digits <= TTL_DIGITS_MAX
                && text.charAt(text.length() - digits) != '0'
                && text.startsWith(TTL_START, start);
        return isParameter ? start : -1;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
