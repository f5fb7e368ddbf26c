package dev.stator.cli.formats;

import dev.stator.cli.text.PrintableText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The header of a table: the row that names the columns {@code key} and {@code value}. Letter case and spaces do not
 * matter, and empty columns may follow. Pure.
 *
 * @param number its line, counted from 1
 * @param columns how many columns it names, with empty ones
 * @param key the index of the column with the keys
 * @param value the index of the column with the values
 * @param isSpaced whether it has a space after a separator, as people type it; then spaces around cells do not count
 */
record TableHeader(int number, char separator, int columns, int key, int value, boolean isSpaced) {
    /** Stands for the header of lines that have none: a key, a tab and a value. */
    static final TableHeader NONE = new TableHeader(0, '\t', 2, 0, 1, false);

    private static final char[] SEPARATORS = {',', ';', '\t'};
    private static final List<String> NAMES = List.of("key", "value");

    /** How many lines may stand above a header, such as a title. */
    static final int LINES_ABOVE_MAX = 20;

    boolean isNamed() {
        return number > 0;
    }

    /**
     * Returns whether a row may have something in this column. One without a name in front of the others numbers the
     * rows, as in tables of pandas and R.
     */
    boolean has(int column) {
        return column <= Math.min(key, value) || column == Math.max(key, value);
    }

    /** Returns whether a row has the names of the columns. */
    boolean isRepeatedBy(List<String> cells) {
        return name(cells.get(key)).equals("key") && name(cells.get(value)).equals("value");
    }

    /** Returns whether a row has the names of the columns in the other order. */
    boolean isReversedBy(List<String> cells) {
        return name(cells.get(key)).equals("value") && name(cells.get(value)).equals("key");
    }

    /** Returns whether a line names both columns, with any separator. */
    static boolean isHeader(String line) {
        for (char separator : SEPARATORS) {
            if (cells(line, separator).containsAll(NAMES)) {
                return true;
            }
        }
        return false;
    }

    /** Finds the header in the first lines of a file. */
    static Optional<TableHeader> in(List<String> lines) {
        for (int i = 0; i < lines.size() && i <= LINES_ABOVE_MAX; i++) {
            for (char separator : SEPARATORS) {
                List<String> names = cells(lines.get(i), separator);
                if (names.containsAll(NAMES)) {
                    requireNoOther(names, i + 1);
                    requireTitles(lines.subList(0, i), separator, i + 1);
                    boolean isSpaced = lines.get(i).contains(separator + " ");
                    return Optional.of(new TableHeader(
                            i + 1, separator, names.size(), names.indexOf("key"), names.indexOf("value"), isSpaced));
                }
            }
        }
        return Optional.empty();
    }

    private static void requireNoOther(List<String> names, int number) {
        List<String> others = new ArrayList<>(names);
        others.remove("key");
        others.remove("value");
        others.removeIf(String::isEmpty);
        if (!others.isEmpty()) {
            throw new IllegalArgumentException(
                    "line " + number + " names the column " + PrintableText.quoted(others.get(0))
                            + "; delete it: a table has one column 'key' and one column 'value'");
        }
    }

    /** Refuses rows above the header that could be data. */
    private static void requireTitles(List<String> above, char separator, int number) {
        for (int i = 0; i < above.size(); i++) {
            boolean isSetting = above.get(i).toLowerCase(Locale.ROOT).startsWith("sep=");
            long filled = cells(above.get(i), separator).stream()
                    .filter(cell -> !cell.isEmpty())
                    .count();
            if (filled > 1 && !isSetting) {
                throw new IllegalArgumentException("line " + (i + 1) + " stands above the header in line " + number
                        + "; delete it, or move it down");
            }
        }
    }

    private static List<String> cells(String line, char separator) {
        List<String> cells = new ArrayList<>();
        for (String cell : line.split(String.valueOf(separator), -1)) { // no separator has a meaning in a pattern
            cells.add(name(cell));
        }
        return cells;
    }

    /** Takes no-break spaces as spaces, and so the byte-order mark with which a joined file may begin. */
    private static String name(String cell) {
        String name = cell.replace('\u00a0', ' ')
                .replace('\u202f', ' ')
                .replace('\ufeff', ' ')
                .strip();
        boolean isQuoted = name.length() > 1 && name.startsWith("\"") && name.endsWith("\"");
        return (isQuoted ? name.substring(1, name.length() - 1).strip() : name).toLowerCase(Locale.ROOT);
    }
}
