package dev.stator.cli.formats;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import dev.stator.cli.text.Warnings;
import dev.stator.ring.Key;
import dev.stator.ring.Utf8;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the rows below a {@link TableHeader} as spreadsheets save them (RFC 4180), and lines of key and tab and value,
 * which have no header and no quotes. Cells are taken as they are, also their spaces unless the header has some. A row
 * that cannot be read ends with its first line, however many lines its quotes seem to take.
 */
final class TableRows implements Lines {
    private static final String ONE_BY_ONE = "; import the joined files one by one";
    private static final int CELL_CHARS_MAX = 16 << 20; // the largest value of a store
    private static final String LETTERS = "\\tnrbfv0";
    private static final String MEANINGS = "\\\t\n\r\b\f\u000b\0";
    private static final Pattern ESCAPED = Pattern.compile("(?:[^\\\\]|\\\\[\\\\tnrbfv0])*+", Pattern.DOTALL);
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)", Pattern.DOTALL);

    private final TableHeader header;
    private final TextLines text;
    private final Optional<Instant> modified;
    private final Optional<Boolean> hasEscapes;
    private final Warnings warnings;
    private final boolean hasQuotes;
    private final CsvSchema schema;
    private final CsvFactory csv;

    /**
     * @param text has the further lines of a row
     * @param modified when the values were written
     * @param hasEscapes whether backslashes escape; empty if the user has not told
     */
    TableRows(TableHeader header, TextLines text, Instant modified, Optional<Boolean> hasEscapes, Warnings warnings) {
        this.header = header;
        this.text = text;
        this.modified = Optional.of(modified);
        this.hasEscapes = hasEscapes;
        this.warnings = warnings;
        this.hasQuotes = header.isNamed() && !hasEscapes.orElse(false);
        CsvSchema cells = CsvSchema.emptySchema().withColumnSeparator(header.separator());
        this.schema = hasQuotes ? cells : cells.withoutQuoteChar();
        this.csv = CsvFactory.builder()
                .enable(CsvParser.Feature.WRAP_AS_ARRAY)
                .configure(CsvParser.Feature.TRIM_SPACES, header.isSpaced())
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxStringLength(CELL_CHARS_MAX)
                        .build())
                .build();
    }

    @Override
    public Optional<Line> next() throws IOException {
        for (Optional<String> line = text.nextFilled(); line.isPresent(); line = text.nextFilled()) {
            Optional<Line> row = row(text.number(), line.get());
            if (row.isPresent()) {
                return row;
            }
        }
        return Optional.empty();
    }

    /** Reads the row that begins with this line; empty if all its cells are. */
    private Optional<Line> row(long number, String line) throws IOException {
        StringBuilder row = new StringBuilder(line);
        List<String> more = new ArrayList<>();
        boolean isOpen = isOpen(line, false);
        while (isOpen && row.length() <= 2 * CELL_CHARS_MAX) {
            Optional<String> next = text.next();
            if (next.isEmpty()) {
                break;
            }
            more.add(next.get());
            row.append(next.get());
            isOpen = isOpen(next.get(), true);
        }
        try {
            List<String> cells = cells(row.toString());
            text.requireText(row.toString());
            return cells.stream().allMatch(String::isBlank)
                    ? Optional.empty()
                    : Optional.of(entry(number, cells, row.toString()));
        } catch (JsonProcessingException e) {
            text.takeBack(more);
            return Optional.of(new Line.Mistake(
                    number, "a cell with a quote in it must begin and end with quotes, and double the quote itself"));
        } catch (IllegalArgumentException e) {
            return Optional.of(new Line.Mistake(number, String.valueOf(e.getMessage())));
        }
    }

    /** Returns whether a quoted cell goes on after this line. */
    private boolean isOpen(String line, boolean wasOpen) {
        boolean isOpen = wasOpen;
        boolean mayOpen = hasQuotes; // at the start of a cell, and after a quote, which is then a doubled one
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c == '"' && (isOpen || mayOpen)) {
                isOpen = !isOpen;
                mayOpen = true;
            } else if (!isOpen) {
                mayOpen = hasQuotes && (c == header.separator() || mayOpen && c == ' ' && header.isSpaced());
            }
        }
        return isOpen;
    }

    private List<String> cells(String row) throws IOException {
        List<String> cells = new ArrayList<>(header.columns());
        try (CsvParser parser = csv.createParser(row)) {
            parser.setSchema(schema);
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token.isScalarValue()) {
                    cells.add(parser.getText());
                }
            }
        }
        return cells;
    }

    private Line entry(long number, List<String> cells, String row) {
        for (int i = 0; i < cells.size(); i++) {
            String cell = cells.get(i);
            if (!header.has(i) && !cell.isBlank()) {
                throw new IllegalArgumentException(tooMany());
            }
            if (i < Math.min(header.key(), header.value())
                    && !cell.strip().chars().allMatch(Character::isDigit)) {
                warnings.add("column " + (i + 1) + " has no name, and is ignored");
            }
            if (hasQuotes && !cell.startsWith("\"") && cell.strip().startsWith("\"")) {
                throw new IllegalArgumentException("there is a space before a quote; delete the space");
            }
            if (!hasQuotes && hasEscapes.isEmpty() && cell.startsWith("\"")) {
                throw new IllegalArgumentException("it has a quote in front; a first line 'key<TAB>value' tells that"
                        + " quotes are a spreadsheet's, and JSON Lines take them as text");
            }
        }
        if (cells.size() <= Math.max(header.key(), header.value())) {
            if (header.isNamed() && TableHeader.isHeader(row)) {
                throw new IllegalArgumentException("it is a second header, with another separator" + ONE_BY_ONE);
            }
            String missing = header.value() < header.key() ? "key" : "value";
            throw new IllegalArgumentException(
                    "it has no " + (header.isNamed() ? missing : "tab between key and value"));
        }
        if (header.isNamed() && header.isRepeatedBy(cells)) {
            warnings.add("a row repeats the header, as in joined files, and is taken as a key and a value");
        } else if (header.isNamed() && header.isReversedBy(cells)) {
            warnings.add("a second header has the columns in the other order, so the rows below it are taken with key"
                    + " and value exchanged" + ONE_BY_ONE);
        }
        Key key = Key.of(meaning(cells.get(header.key()), row));
        byte[] value = Utf8.bytes("the value", meaning(cells.get(header.value()), row));
        return new Line.Entry(number, key, List.of(new Version(value, "", modified, Optional.empty())));
    }

    private String tooMany() {
        if (!header.isNamed()) {
            return "it has more than one tab; take JSON Lines for values with tabs";
        }
        String separator = header.separator() == '\t' ? "a tab" : "'" + header.separator() + "'";
        return "it has more than two cells; a value with " + separator + " in it needs quotes";
    }

    private String meaning(String cell, String row) {
        boolean isPlain = cell.indexOf('\\') < 0 && !cell.equals("NULL");
        boolean isQuoted = !isPlain && hasQuotes && row.contains('"' + cell.replace("\"", "\"\"") + '"');
        return isPlain || isQuoted ? cell : meaning(cell, header.separator(), hasEscapes);
    }

    /**
     * Returns the text that a cell without quotes stands for. {@code jq @tsv}, {@code mysql -B} and {@code COPY} write
     * {@code \n} for a line break, {@code \\} for a backslash, and a marker where there is no value. A path such as
     * {@code C:\new} looks the same, so a cell with two meanings is refused until the user tells which it has.
     *
     * @param hasEscapes whether backslashes escape; empty if the user has not told, and then between commas they do not
     * @throws IllegalArgumentException if the cell stands for no text, or for one of two
     */
    private static String meaning(String cell, char separator, Optional<Boolean> hasEscapes) {
        if (hasEscapes.isPresent() && !hasEscapes.get()) {
            return cell;
        }
        if (cell.equals("\\N") || cell.equals("NULL")) {
            throw new IllegalArgumentException("it has " + cell + " for no value; --no-escapes takes it as text");
        }
        boolean isEscaped = ESCAPED.matcher(cell).matches();
        if (hasEscapes.isEmpty() && (separator != '\t' || !isEscaped)) {
            return cell;
        }
        if (hasEscapes.isEmpty()) {
            throw new IllegalArgumentException("it has a backslash: add --escapes if \\n is a line break and \\\\ a"
                    + " backslash, as jq, mysql and COPY write them, or --no-escapes if they are text");
        }
        if (!isEscaped) {
            throw new IllegalArgumentException(
                    "it has a backslash that is not an escape sequence; --no-escapes takes it as text");
        }
        return ESCAPE.matcher(cell)
                .replaceAll(found ->
                        Matcher.quoteReplacement(String.valueOf(MEANINGS.charAt(LETTERS.indexOf(found.group(1))))));
    }
}
