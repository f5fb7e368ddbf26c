package dev.stator.cli.backup.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stator.cli.backup.format.KeyList;
import dev.stator.cli.data.KeyPages;
import dev.stator.ring.Key;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * A line of a page of keys. Only its first fields are parsed: the sum, if the node knows sums, and the key. A line
 * without values has no other field (docs/reference/API.md, "Lists of keys").
 *
 * @param from where in the page the field of the key begins
 * @param end where the next line begins
 */
record ListedLine(Key key, long sum, boolean hasValues, int from, int end) {
    private static final byte[] SUM = "{\"sum\":\"".getBytes(UTF_8);
    private static final byte[] KEY = "\"key\":\"".getBytes(UTF_8);
    private static final byte[] KEY_BASE64 = "\"keyBase64\":\"".getBytes(UTF_8);
    private static final int SUM_CHARS = 16;

    static List<ListedLine> of(KeyPages.Page page) throws IOException {
        List<ListedLine> lines = new ArrayList<>(page.keys());
        try {
            for (int start = 0; start < page.length(); ) {
                ListedLine line = at(page.body(), start);
                lines.add(line);
                start = line.end();
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException("the store has listed a line that does not begin with a key", e);
        }
        return lines;
    }

    private static ListedLine at(byte[] body, int start) throws IOException {
        long sum = KeyList.UNKNOWN_SUM;
        int from = start + 1;
        if (has(body, start, SUM)) {
            sum = HexFormat.fromHexDigitsToLong(new String(body, start + SUM.length, SUM_CHARS, UTF_8));
            from = start + SUM.length + SUM_CHARS + "\",".length();
        }
        boolean isPlain = has(body, from, KEY);
        if (!isPlain && !has(body, from, KEY_BASE64)) {
            throw new IllegalArgumentException("no key at byte " + from);
        }
        int name = from + (isPlain ? KEY : KEY_BASE64).length;
        int quote = name;
        while (body[quote] != '"') {
            isPlain &= body[quote] != '\\';
            quote += body[quote] == '\\' ? 2 : 1;
        }
        Key key = isPlain
                ? Key.of(Arrays.copyOfRange(body, name, quote))
                : KeyPages.key("{" + new String(body, from, quote + 1 - from, UTF_8) + "}");
        int end = quote;
        while (body[end] != '\n') {
            end++;
        }
        return new ListedLine(key, sum, body[quote + 1] == ',', from, end + 1);
    }

    private static boolean has(byte[] body, int at, byte[] text) {
        return Arrays.equals(body, at, Math.min(body.length, at + text.length), text, 0, text.length);
    }
}
