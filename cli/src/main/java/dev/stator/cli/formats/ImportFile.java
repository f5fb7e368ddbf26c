package dev.stator.cli.formats;

import com.github.luben.zstd.ZstdIOException;
import dev.stator.cli.files.Compression;
import dev.stator.cli.files.TextReader;
import dev.stator.cli.text.PrintableText;
import dev.stator.cli.text.Warnings;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.zip.ZipException;

/**
 * Reads a file with keys and values, as exports, people, spreadsheets and databases write it. The format is found in
 * its first lines: {@link JsonDocuments} and {@link JsonLines} begin with a bracket or a brace, and a {@link TableRows}
 * has a {@link TableHeader} or a tab.
 */
public final class ImportFile implements AutoCloseable {
    private static final int FIRST_CHARS = 1 << 15;

    /** A NUL after the bracket shows UTF-16 without a byte-order mark, which is reported as for a table. */
    private static final Pattern JSON_START = Pattern.compile("\\s*+(\\z|[\\[{](?!\\x00))");

    private final TextLines text;
    private final Warnings warnings;
    private final Lines format;
    private final AtomicLong bytesRead;
    private final long bytes;
    private long last;

    private ImportFile(TextLines text, Format how, AtomicLong bytesRead, long bytes, Warnings warnings)
            throws IOException {
        this.text = text;
        this.warnings = warnings;
        this.format = format(how);
        this.bytesRead = bytesRead;
        this.bytes = bytes;
    }

    /**
     * What a file does not say of itself.
     *
     * @param encoding of text without a byte-order mark
     * @param hasEscapes whether backslashes escape; empty if the user has not told
     * @param written when the file was written: the age of values that come without a time; empty for the present
     * @param clock that of the store
     */
    public record Format(
            Charset encoding, Optional<Boolean> hasEscapes, Optional<Instant> written, InstantSource clock) {}

    /**
     * @param bytes the length of the file; 0 if it is not known
     * @throws IOException if the file cannot be read, or has none of the formats; the message says why
     */
    public static ImportFile open(InputStream file, Format how, long bytes, Warnings warnings) throws IOException {
        AtomicLong bytesRead = new AtomicLong();
        InputStream counted = new BufferedInputStream(file, 1 << 16) {
            @Override
            public synchronized int read(byte[] to, int from, int length) throws IOException {
                int count = super.read(to, from, length);
                bytesRead.addAndGet(Math.max(0, count));
                return count;
            }
        };
        try {
            TextReader text = new TextReader(Compression.unpack(counted), how.encoding());
            String encoding = text.encoding().name();
            if (!how.encoding().equals(StandardCharsets.UTF_8)
                    && !encoding.startsWith(how.encoding().name())) {
                warnings.add("--encoding is ignored: the file has the byte-order mark of " + encoding);
            }
            return new ImportFile(new TextLines(text), how, bytesRead, bytes, warnings);
        } catch (EOFException | ZipException | ZstdIOException e) {
            throw new IOException("it is incomplete or damaged: " + reason(e), e);
        }
    }

    private Lines format(Format how) throws IOException {
        // Last-Modified has whole seconds: a file that was written in the second of a value counts as newer.
        Instant modified = how.written().orElseGet(how.clock()::instant).plus(Duration.ofSeconds(1));
        String start = text.peek(FIRST_CHARS);
        if (!JSON_START.matcher(start).lookingAt()) {
            return table(how, modified);
        }
        how.hasEscapes().ifPresent(has -> warnings.add((has ? "--escapes" : "--no-escapes") + " is ignored in JSON"));
        JsonEntries entries = new JsonEntries(modified, how.clock(), warnings);
        return JsonDocuments.START.matcher(start).lookingAt()
                ? new JsonDocuments(text, entries, warnings)
                : new JsonLines(text, entries);
    }

    private Lines table(Format how, Instant modified) throws IOException {
        List<String> first = firstLines();
        String start = first.stream()
                .filter(line -> !line.isBlank())
                .findFirst()
                .orElse("")
                .stripTrailing();
        Optional<TableHeader> header;
        try {
            if (start.indexOf('\0') >= 0) {
                text.requireText(start);
            }
            header = TableHeader.in(first);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
        if (header.isEmpty() && start.indexOf('\t') < 0) {
            throw new IOException("it begins with " + PrintableText.quoted(start)
                    + "; a table needs the header key,value, other files are JSON or lines of key<TAB>value");
        }
        for (int i = 0; i < header.map(TableHeader::number).orElse(0); i++) {
            text.next();
        }
        return new TableRows(header.orElse(TableHeader.NONE), text, modified, how.hasEscapes(), warnings);
    }

    /** Returns the lines that may have the header, and leaves the reader at the start. */
    private List<String> firstLines() throws IOException {
        List<String> first = new ArrayList<>();
        int length = 0;
        while (first.size() <= TableHeader.LINES_ABOVE_MAX && length < FIRST_CHARS) {
            Optional<String> line = text.next();
            if (line.isEmpty()) {
                break;
            }
            first.add(line.get());
            length += line.get().length();
        }
        text.takeBack(first);
        return first;
    }

    /**
     * Returns the next key or mistake; empty at the end.
     *
     * @throws IOException if the rest of the file cannot be read
     */
    public Optional<Line> next() throws IOException {
        try {
            Optional<Line> line = format.next();
            if (line.isPresent()) {
                last = line.get().number();
            } else if (last == 0) {
                warnings.add("the file is empty: it has no keys");
            }
            return line;
        } catch (EOFException | ZipException | ZstdIOException e) {
            throw new IOException("it is incomplete or damaged after " + place(last) + ": " + reason(e), e);
        }
    }

    /** The end of a file within the header or the trailer of gzip has no message. */
    private static String reason(IOException damage) {
        return Objects.requireNonNullElse(damage.getMessage(), "it ends too early");
    }

    /** Names the place of a {@link Line#number} in messages. */
    public String place(long number) {
        return format.place(number);
    }

    /** Returns how much of the file has been read, from 0 to 1; empty if its length is not known. */
    public Optional<Double> fractionRead() {
        return bytes == 0 ? Optional.empty() : Optional.of(Math.min(1, bytesRead.get() / (double) bytes));
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
