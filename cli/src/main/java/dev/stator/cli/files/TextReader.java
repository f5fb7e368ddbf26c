package dev.stator.cli.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/**
 * Reads text of users: UTF-8, or UTF-16 with a byte-order mark, which is dropped. A byte that is no text becomes half
 * of a surrogate pair, U+DC00 and the byte, which no text has. So the reader goes on after it, and {@link #mistake}
 * finds it.
 */
public final class TextReader extends Reader {
    public static final char BYTE_ORDER_MARK = '\ufeff';

    private static final char NO_TEXT = '\udc00';
    private static final int SAMPLE_MAX = 12;
    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final Map<Charset, byte[]> MARKS = Map.of(
            StandardCharsets.UTF_8, new byte[] {(byte) 0xef, (byte) 0xbb, (byte) 0xbf},
            StandardCharsets.UTF_16LE, new byte[] {(byte) 0xff, (byte) 0xfe},
            StandardCharsets.UTF_16BE, new byte[] {(byte) 0xfe, (byte) 0xff});

    private final InputStream in;
    private final CharsetDecoder decoder;
    private final ByteBuffer bytes = ByteBuffer.allocate(1 << 16).limit(0);
    private final CharBuffer text = CharBuffer.allocate(1 << 15).limit(0);
    private boolean isEnd;

    /**
     * What is wrong with a piece of text.
     *
     * @param reason such as "is not text in UTF-8"
     * @param sample the place as text in windows-1252, the most frequent encoding of such files; perhaps empty
     */
    public record Mistake(String reason, String sample) {}

    /** @param expected the encoding of text without a mark */
    public TextReader(InputStream in, Charset expected) throws IOException {
        this.in = in;
        fill();
        this.decoder = marked(expected).newDecoder();
        decode();
        if (text.hasRemaining() && text.get(text.position()) == BYTE_ORDER_MARK) {
            text.get();
        }
    }

    private Charset marked(Charset expected) {
        for (Map.Entry<Charset, byte[]> mark : MARKS.entrySet()) {
            byte[] wanted = mark.getValue();
            if (bytes.remaining() >= wanted.length
                    && bytes.slice(0, wanted.length).equals(ByteBuffer.wrap(wanted))) {
                return mark.getKey();
            }
        }
        return expected;
    }

    public Charset encoding() {
        return decoder.charset();
    }

    /** Looks for what is no text in a piece that was read here. */
    public Optional<Mistake> mistake(String piece) {
        if (piece.indexOf('\0') >= 0) { // in UTF-16 without a mark, each second byte
            return Optional.of(
                    new Mistake("has a NUL character: it is not text, or UTF-16 without a byte-order mark", ""));
        }
        for (int i = 0; i < piece.length(); i++) {
            if (Character.isHighSurrogate(piece.charAt(i))) {
                i++; // with its other half
            } else if (Character.isLowSurrogate(piece.charAt(i))) {
                return Optional.of(
                        new Mistake("is not text in " + decoder.charset().name(), sample(piece, i)));
            }
        }
        return Optional.empty();
    }

    @Override
    public int read(char[] to, int from, int length) throws IOException {
        while (!text.hasRemaining() && length > 0) {
            if (isEnd && !bytes.hasRemaining()) {
                return -1;
            }
            fill();
            decode();
        }
        int count = Math.min(length, text.remaining());
        text.get(to, from, count);
        return count;
    }

    /** Reads bytes until the buffer is full or the input ends. */
    private void fill() throws IOException {
        bytes.compact();
        while (!isEnd && bytes.hasRemaining()) {
            int count = in.read(bytes.array(), bytes.position(), bytes.remaining());
            if (count < 0) {
                isEnd = true;
            } else {
                bytes.position(bytes.position() + count);
            }
        }
        bytes.flip();
    }

    private void decode() {
        text.clear();
        CoderResult result = decoder.decode(bytes, text, isEnd);
        while (result.isError() && text.remaining() >= result.length()) {
            for (int i = 0; i < result.length(); i++) {
                text.put((char) (NO_TEXT + Byte.toUnsignedInt(bytes.get())));
            }
            result = decoder.decode(bytes, text, isEnd);
        }
        text.flip();
    }

    /** Returns the damaged word. */
    private static String sample(String piece, int place) {
        int from = place;
        while (from > 0 && place - from < SAMPLE_MAX && !isBreak(piece.charAt(from - 1))) {
            from--;
        }
        StringBuilder sample = new StringBuilder(piece.substring(from, place));
        for (int i = place; i < piece.length() && i - place < SAMPLE_MAX && !isBreak(piece.charAt(i)); i++) {
            char c = piece.charAt(i);
            sample.append(c >> 8 == NO_TEXT >> 8 ? new String(new byte[] {(byte) c}, WINDOWS) : String.valueOf(c));
        }
        return sample.indexOf("\ufffd") < 0 ? sample.toString() : "";
    }

    private static boolean isBreak(char character) {
        return character < ' ' || character == ',' || character == ';' || character == '"';
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
