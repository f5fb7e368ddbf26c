package dev.stator.cli.backup.format;

import dev.stator.cli.text.PrintableText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes and reads the names of backups. A default name tells the store and the time of an unreadable folder. Pure. */
public final class BackupNames {
    private static final Pattern VALID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");
    private static final Pattern DEFAULT = Pattern.compile("(.+)-([0-9]{8}T[0-9]{6}Z)(-[0-9]+)?");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private BackupNames() {}

    /** @throws IllegalArgumentException if no backup can have this name */
    public static String requireValid(String name) {
        if (!isValid(name)) {
            throw new IllegalArgumentException(
                    "the name of a backup begins with a letter or digit, and has up to 128 letters,"
                            + " digits, '.', '_' and '-', not "
                            + PrintableText.quoted(name));
        }
        return name;
    }

    public static boolean isValid(String name) {
        return VALID.matcher(name).matches();
    }

    public static String byDefault(String store, Instant began) {
        return store + "-" + TIME.format(began);
    }

    /** Returns the store in a default name. */
    public static Optional<String> store(String name) {
        return group(name, 1);
    }

    /** Returns the time in a default name. */
    public static Optional<Instant> time(String name) {
        try {
            return group(name, 2).map(text -> TIME.parse(text, Instant::from));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> group(String name, int number) {
        Matcher parts = DEFAULT.matcher(name);
        return parts.matches() ? Optional.of(parts.group(number)) : Optional.empty();
    }
}
