package dev.stator.cli.text;

import com.fasterxml.jackson.core.JsonProcessingException;

/**
 * Makes text of users fit for a terminal and a log: characters that would move the cursor, start a line or change the
 * direction of text are shown as their codes. Pure.
 */
public final class PrintableText {
    private static final int CHARS_MAX = 80;
    private static final int ZERO_WIDTH_NON_JOINER = 0x200c; // part of Persian words
    private static final int ZERO_WIDTH_JOINER = 0x200d; // and of emoji

    private PrintableText() {}

    /** Returns the whole text. */
    public static String all(String text) {
        StringBuilder shown = new StringBuilder(text.length());
        text.codePoints().forEach(c -> {
            if (isPlain(c)) {
                shown.appendCodePoint(c);
            } else {
                shown.append(String.format("\\u%04x", c));
            }
        });
        return shown.toString();
    }

    /** Returns the beginning of the text in quotes. */
    public static String quoted(String text) {
        return "'" + all(text.length() > CHARS_MAX ? text.substring(0, CHARS_MAX) + "…" : text) + "'";
    }

    /** Returns a line of JSON with the same content, in which such characters are escaped. */
    public static String json(String line) {
        if (line.chars().allMatch(c -> c < 0x7f)) { // a store escapes the control characters of ASCII
            return line;
        }
        StringBuilder shown = new StringBuilder(line.length());
        line.chars()
                .forEach(
                        c -> { // both halves of other characters are kept
                            if (isPlain(c) || Character.isSurrogate((char) c)) {
                                shown.append((char) c);
                            } else {
                                shown.append(String.format("\\u%04x", c));
                            }
                        });
        return shown.toString();
    }

    /** Returns what is wrong with a user's JSON, without Jackson's hints about its settings. */
    public static String problem(JsonProcessingException mistake) {
        return all(mistake.getOriginalMessage()
                .split("\n| \\((start marker|for \\w+ start|not recognized)|: enable `", 2)[0]);
    }

    private static boolean isPlain(int c) {
        if (c == ZERO_WIDTH_NON_JOINER || c == ZERO_WIDTH_JOINER) {
            return true;
        }
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE,
                    Character.UNASSIGNED -> false;
            default -> true;
        };
    }
}
