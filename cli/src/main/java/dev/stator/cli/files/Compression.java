package dev.stator.cli.files;

import com.github.luben.zstd.ZstdInputStream;
import com.github.luben.zstd.ZstdOutputStream;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

/** The compression of a file. The end of the name decides it for written files, and the first bytes for read ones. */
public enum Compression {
    NONE("", ""),
    GZIP(".gz", "1f8b"),
    ZSTD(".zst", "28b52ffd");

    private static final int BUFFER_BYTES = 1 << 16;

    /** Files of other programs that users take for text. */
    private record Foreign(String magic, String advice) {}

    private static final List<Foreign> FOREIGN = List.of(
            new Foreign("504b0304", "a ZIP file or a workbook; unpack it, or save the sheet as CSV UTF-8"),
            new Foreign("d0cf11e0", "a workbook; save the sheet as CSV UTF-8"),
            new Foreign("fd377a58", "compressed with xz; decompress it first"),
            new Foreign("425a68", "compressed with bzip2; decompress it first"),
            new Foreign("04224d18", "compressed with lz4; decompress it first"),
            new Foreign("377abcaf", "compressed with 7-Zip; decompress it first"));

    /** Zstandard allows frames to be skipped; {@code pzstd} begins with one. */
    private static final String SKIPPED = "5[0-9a-f]2a4d18";

    private final String ending;
    private final String magic; // the first bytes of such a file, in hexadecimal

    Compression(String ending, String magic) {
        this.ending = ending;
        this.magic = magic;
    }

    static Compression ofName(String name) {
        String lower = name.toLowerCase(java.util.Locale.ROOT);
        return lower.endsWith(GZIP.ending) ? GZIP : lower.endsWith(ZSTD.ending) ? ZSTD : NONE;
    }

    OutputStream pack(OutputStream to) throws IOException {
        return switch (this) {
            case NONE -> to;
            case GZIP -> new GZIPOutputStream(to, BUFFER_BYTES);
            case ZSTD -> new ZstdOutputStream(to).setChecksum(true);
        };
    }

    /** @throws IOException if the file cannot be read, or belongs to another program, which the message names */
    public static InputStream unpack(InputStream from) throws IOException {
        Joined in = new Joined(from);
        in.mark(4);
        String first = HexFormat.of().formatHex(in.readNBytes(4));
        in.reset();
        for (Foreign foreign : FOREIGN) {
            if (first.startsWith(foreign.magic())) {
                throw new IOException("it is " + foreign.advice());
            }
        }
        if (first.startsWith(GZIP.magic)) {
            return new Parts(in);
        }
        return first.startsWith(ZSTD.magic) || first.matches(SKIPPED) ? new ZstdInputStream(in) : in;
    }

    /**
     * Unpacks all parts of a file that was joined from several. GZIPInputStream drops them from a damaged header on.
     */
    private static final class Parts extends GZIPInputStream {
        private static final int TRAILER_BYTES = 8;

        private final Joined from;
        private long filledAt;

        Parts(Joined from) throws IOException {
            super(from, BUFFER_BYTES);
            this.from = from;
        }

        @Override
        protected void fill() throws IOException {
            super.fill();
            filledAt = from.taken;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            int count = super.read(to, offset, length);
            int rest = inf.getRemaining() - TRAILER_BYTES; // may go on in what was read past the buffer
            if (count < 0 && rest + from.taken - filledAt > 0 && !isPadding(rest)) {
                throw new ZipException("unexpected data follows the compressed stream");
            }
            return count;
        }

        /** Tapes and block devices fill the last block with zeros. */
        private boolean isPadding(int bytes) {
            return bytes > 0 && IntStream.range(len - bytes, len).allMatch(i -> buf[i] == 0);
        }
    }

    /**
     * Reports only at the end that no bytes are available. GZIPInputStream asks for that after each part of a file that
     * was joined from several, and would otherwise end in the middle of a pipe.
     */
    private static final class Joined extends BufferedInputStream {
        private long taken;

        Joined(InputStream from) {
            super(from, BUFFER_BYTES);
        }

        @Override
        public synchronized int read() throws IOException {
            int one = super.read();
            taken += one < 0 ? 0 : 1;
            return one;
        }

        @Override
        public synchronized int read(byte[] to, int offset, int length) throws IOException {
            int count = super.read(to, offset, length);
            taken += Math.max(0, count);
            return count;
        }

        @Override
        public synchronized int available() throws IOException {
            if (pos == count) {
                mark(1);
                if (super.read() < 0) {
                    return 0;
                }
                reset();
            }
            return count - pos;
        }
    }
}
