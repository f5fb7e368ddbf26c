package dev.stator.cli.command;

import dev.stator.cli.local.Failure;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Writes standard output in UTF-8 and keeps the cause of the first failed write, which a {@link PrintStream} drops. */
public final class Output extends PrintStream {
    private final Sink sink;

    public Output(OutputStream to) {
        this(new Sink(to));
    }

    private Output(Sink sink) {
        super(sink, true, StandardCharsets.UTF_8);
        this.sink = sink;
    }

    /** Returns the stream itself, whose writes fail at once. Nothing may be printed meanwhile. */
    public OutputStream bytes() {
        return sink;
    }

    /** Returns whether the reader has taken what it wanted and has gone, as {@code head} does. */
    public boolean isReaderGone() {
        IOException reason = sink.failure;
        return reason != null && "Broken pipe".equals(reason.getMessage());
    }

    /** @throws Failure if something that was printed could not be written: the disk is full, or the reader has gone */
    public void requireWritten() throws Failure {
        flush();
        IOException reason = sink.failure;
        if (reason != null) {
            throw Failure.of("cannot write the output", reason);
        }
    }

    private static final class Sink extends OutputStream {
        private final OutputStream to;
        private volatile @Nullable IOException failure;

        Sink(OutputStream to) {
            this.to = to;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            try {
                to.write(bytes, from, length);
            } catch (IOException e) {
                failure = failure == null ? e : failure;
                throw e;
            }
        }

        @Override
        public void flush() throws IOException {
            to.flush();
        }
    }
}
