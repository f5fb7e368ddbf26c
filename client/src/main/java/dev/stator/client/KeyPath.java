package dev.stator.client;

import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;

/**
 * Builds the request target of a key: the path {@code /v1/keys/} and the key's bytes, percent-encoded where needed.
 * Proxies rewrite or refuse some paths, which would lead to another key, so such keys stand in the query.
 */
@ForReleasesWithout(Addition.KEYS_IN_QUERIES)
final class KeyPath {
    private static final String PREFIX = "/v1/keys/";
    private static final String QUERY = "/v1/keys?key=";
    private static final char[] HEX = "0123456789ABCDEF".toCharArray();

    private KeyPath() {}

    /** The target that arrives through any proxy. Nodes of the first releases know only {@link #of}. */
    static String target(Key key) {
        return isRewritten(key.bytes()) ? QUERY + encoded(key) : of(key);
    }

    static boolean isInQuery(String target) {
        return target.startsWith(QUERY);
    }

    static String of(Key key) {
        return PREFIX + encoded(key);
    }

    /** Whether the key has a segment that is empty, {@code .} or {@code ..}, a backslash, or a control character. */
    private static boolean isRewritten(byte[] key) {
        int begin = 0;
        boolean isOnlyDots = true;
        for (int i = 0; i <= key.length; i++) {
            if (i == key.length || key[i] == '/') {
                if (isOnlyDots && i - begin <= 2) {
                    return true;
                }
                begin = i + 1;
                isOnlyDots = true;
            } else if (key[i] == '\\' || key[i] >= 0 && key[i] < ' ') {
                return true;
            } else {
                isOnlyDots &= key[i] == '.';
            }
        }
        return false;
    }

    /** The key's bytes, for a path or a query. */
    static String encoded(Key key) {
        byte[] bytes = key.bytes();
        StringBuilder path = new StringBuilder(bytes.length + 16);
        for (int i = 0; i < bytes.length; i++) {
            char c = (char) (bytes[i] & 0xff);
            if (c == '.' ? !isDotOfASegment(bytes, i) : isPlain(c)) {
                path.append(c);
            } else {
                path.append('%').append(HEX[c >> 4]).append(HEX[c & 15]);
            }
        }
        return path.toString();
    }

    private static boolean isPlain(char c) {
        return c >= 'a' && c <= 'z'
                || c >= 'A' && c <= 'Z'
                || c >= '0' && c <= '9'
                || c == '-'
                || c == '_'
                || c == '~'
                || c == '/';
    }

    /** Returns whether the dot may belong to a segment {@code .} or {@code ..}, which a proxy would resolve. */
    private static boolean isDotOfASegment(byte[] bytes, int i) {
        return i == 0
                || i == bytes.length - 1
                || bytes[i - 1] == '/'
                || bytes[i + 1] == '/'
                || bytes[i - 1] == '.'
                || bytes[i + 1] == '.';
    }
}
