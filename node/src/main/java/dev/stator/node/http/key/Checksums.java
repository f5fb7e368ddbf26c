package dev.stator.node.http.key;

import dev.stator.node.http.message.Refused;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Compares the body of a put with the checksums in its headers (RFC 9530, RFC 3230 and RFC 1864). */
public final class Checksums {
    private static final List<AsciiString> LISTS = List.of(
            AsciiString.cached("content-digest"), AsciiString.cached("repr-digest"), AsciiString.cached("digest"));
    private static final Map<String, String> ALGORITHMS =
            Map.of("md5", "MD5", "sha", "SHA-1", "sha-256", "SHA-256", "sha-512", "SHA-512");

    private Checksums() {}

    public static void verify(HttpHeaders headers, byte[] body) throws Refused {
        String md5 = RequestOptions.only(headers, HttpHeaderNames.CONTENT_MD5);
        if (md5 != null) {
            verify(HttpHeaderNames.CONTENT_MD5, Map.of("MD5", md5), body);
        }
        for (AsciiString header : LISTS) {
            if (headers.contains(header)) {
                verify(header, knownIn(String.join(",", headers.getAll(header))), body);
            }
        }
    }

    /** The checksums of a list like {@code sha-256=:...:, crc32c=:...:} that the node can compute, by algorithm. */
    public static Map<String, String> knownIn(String list) {
        Map<String, String> known = new HashMap<>();
        for (String item : list.split(",", -1)) {
            String[] parts = item.split("[=;]", 3);
            String algorithm = ALGORITHMS.get(parts[0].strip().toLowerCase(Locale.ROOT));
            if (algorithm != null) {
                known.put(algorithm, parts.length > 1 ? parts[1] : "");
            }
        }
        return known;
    }

    /** The standards ask for base64; hexadecimal digits are what md5sum and sha256sum print. */
    private static void verify(CharSequence header, Map<String, String> checksums, byte[] body) throws Refused {
        for (Map.Entry<String, String> checksum : checksums.entrySet()) {
            byte[] actual = digest(checksum.getKey(), body);
            String base64 = Base64.getEncoder().encodeToString(actual);
            String given = checksum.getValue().replaceAll("[:=\" ]", "");
            if (!given.equals(base64.replace("=", ""))
                    && !given.equalsIgnoreCase(HexFormat.of().formatHex(actual))) {
                throw Refused.badRequest(
                        header + " does not match the body, whose " + checksum.getKey() + " is " + base64);
            }
        }
    }

    private static byte[] digest(String algorithm, byte[] body) {
        try {
            return MessageDigest.getInstance(algorithm).digest(body);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("the JDK lacks " + algorithm, e);
        }
    }
}
