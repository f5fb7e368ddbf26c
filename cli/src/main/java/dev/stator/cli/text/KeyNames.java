package dev.stator.cli.text;

import dev.stator.ring.Key;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names keys in one printable line, and reads such names back. A name has the codes of {@link PrintableText}. It is in
 * base64 if the key is not UTF-8, or if its codes would be read back as another key. Pure.
 */
public final class KeyNames {
    private static final String BASE64 = "base64:";
    private static final Pattern CODE = Pattern.compile("\\\\u[0-9a-f]{4,6}");

    private KeyNames() {}

    public static String of(Key key) {
        String text = key.toString();
        String name = PrintableText.all(text);
        boolean isText = Arrays.equals(text.getBytes(StandardCharsets.UTF_8), key.bytes());
        return isText && (name.equals(text) || withoutCodes(name).equals(text))
                ? name
                : BASE64 + Base64.getEncoder().encodeToString(key.bytes());
    }

    /** Returns the key that has this name and is not these very characters, if there can be one. */
    public static Optional<Key> decoded(String name) {
        try {
            Key key = name.startsWith(BASE64) && !name.contains("\\")
                    ? Key.of(Base64.getDecoder().decode(name.substring(BASE64.length())))
                    : Key.of(withoutCodes(name));
            return of(key).equals(name) && !key.toString().equals(name) ? Optional.of(key) : Optional.empty();
        } catch (IllegalArgumentException noKey) {
            return Optional.empty();
        }
    }

    private static String withoutCodes(String name) {
        return CODE.matcher(name).replaceAll(code -> Matcher.quoteReplacement(character(code.group())));
    }

    /** Decodes the shortest beginning that is the code of a character: the digits after it are text. */
    private static String character(String code) {
        for (int end = 6; end <= code.length(); end++) {
            int c = Integer.parseInt(code, 2, end, 16);
            if (Character.isValidCodePoint(c)
                    && PrintableText.all(Character.toString(c)).equals(code.substring(0, end))) {
                return Character.toString(c) + code.substring(end);
            }
        }
        return code;
    }
}
