package dev.stator.cli.formats;

import dev.stator.cli.files.TextReader;
import dev.stator.cli.text.PrintableText;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Reads a text line by line, and takes lines back to read them again. Each has its end: LF, CR LF, or CR. */
final class TextLines implements Closeable {
    private final TextReader source;
    private final BufferedReader text;
    private final Deque<String> again = new ArrayDeque<>();
    private final char[] piece = new char[256];
    private long number;

    TextLines(TextReader text) {
        this.source = text;
        this.text = new BufferedReader(text, 1 << 16);
    }

    /** Returns the next line; empty at the end. */
    Optional<String> next() throws IOException {
        String line = again.isEmpty() ? read() : again.remove();
        number += line.isEmpty() ? 0 : 1;
        return Optional.of(line).filter(any -> !any.isEmpty());
    }

    /** Returns the next line that is not blank, without the byte-order mark of a joined file; empty at the end. */
    Optional<String> nextFilled() throws IOException {
        Optional<String> line;
        do {
            line = next().map(read -> read.charAt(0) == TextReader.BYTE_ORDER_MARK ? read.substring(1) : read);
        } while (line.isPresent() && line.get().isBlank());
        return line;
    }

    /** Returns the characters after the furthest line that was read, and leaves them unread. */
    String peek(int charsMax) throws IOException {
        char[] chars = new char[charsMax];
        text.mark(charsMax + 1);
        int count = text.read(chars);
        text.reset();
        return new String(chars, 0, Math.max(0, count));
    }

    /** Returns the text to a caller that reads no lines. */
    Reader whole() {
        return text;
    }

    /** Returns the number of the line that was read last, counted from 1. */
    long number() {
        return number;
    }

    /** Takes back the lines that were read last, in their order. */
    void takeBack(List<String> lines) {
        for (int i = lines.size() - 1; i >= 0; i--) {
            again.addFirst(lines.get(i));
        }
        number -= lines.size();
    }

    /** @throws IllegalArgumentException if a piece of what was read is no text */
    void requireText(String piece) {
        Optional<TextReader.Mistake> mistake = source.mistake(piece);
        if (mistake.isPresent()) {
            String sample = mistake.get().sample();
            throw new IllegalArgumentException("it " + mistake.get().reason() + "; "
                    + (sample.isEmpty()
                            ? ""
                            : "if " + PrintableText.quoted(sample) + " looks right, add --encoding windows-1252, else ")
                    + "save the file as UTF-8");
        }
    }

    private String read() throws IOException {
        StringBuilder line = new StringBuilder();
        boolean isEnded = false;
        while (!isEnded) {
            isEnded = readPiece(line);
        }
        if (!line.isEmpty() && line.charAt(line.length() - 1) == '\r' && peek(1).equals("\n")) {
            line.append((char) text.read());
        }
        return line.toString();
    }

    /** Appends characters up to the first LF or CR, and returns whether the line has ended. Each read takes a lock. */
    private boolean readPiece(StringBuilder line) throws IOException {
        text.mark(piece.length + 1);
        int count = text.read(piece);
        for (int i = 0; i < count; i++) {
            if (piece[i] == '\n' || piece[i] == '\r') {
                text.reset();
                line.append(piece, 0, text.read(piece, 0, i + 1));
                return true;
            }
        }
        line.append(piece, 0, Math.max(0, count));
        return count < 0;
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
