package dev.stator.cli.text;

import java.nio.charset.StandardCharsets;

/** Writes the words of a command so that a user can paste them into a shell. Pure. */
public final class ShellWords {
    private ShellWords() {}

    public static String quoted(String word) {
        if (word.matches("[A-Za-z0-9_./:@%+,-][A-Za-z0-9_./:@%+,=-]*")) {
            return word;
        } else if (PrintableText.all(word).equals(word) && !word.contains("stator ")) { // messages rewrite 'stator ...'
            return "'" + word.replace("'", "'\\''") + "'";
        }
        StringBuilder escaped = new StringBuilder("$'");
        for (byte each : word.getBytes(StandardCharsets.UTF_8)) {
            escaped.append(
                    each > 0 && Character.isLetterOrDigit(each) ? Character.toString(each) : "\\x%02x".formatted(each));
        }
        return escaped + "'";
    }
}
