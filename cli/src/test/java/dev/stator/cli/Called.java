package dev.stator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.cli.command.Output;
import dev.stator.cli.command.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Runs the command in this process and checks its result. */
record Called(int exit, String out, String err) {
    static Called with(String... words) {
        return withInput("", words);
    }

    static Called withInput(String input, String... words) {
        return call(input, new Disk(Integer.MAX_VALUE), false, words);
    }

    /** Runs the command at a terminal where a person types this. */
    static Called atTerminal(String typed, String... words) {
        return call(typed, new Disk(Integer.MAX_VALUE), true, words);
    }

    /** Runs the command with its output on a disk that has this many free bytes. */
    static Called withRoomFor(int bytes, String... words) {
        return call("", new Disk(bytes), false, words);
    }

    private static Called call(String input, Disk out, boolean isWatched, String... words) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new Output(out),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                isWatched);
        int exit = Main.run(terminal, words);
        return new Called(exit, out.bytes.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** Checks the exit code, and that one line on standard error is the only output. */
    Called isError(int code) {
        assertThat(err).startsWith("stator: ").endsWith("\n");
        assertThat(err.strip()).as("one line").doesNotContain("\n");
        assertThat(exit).as(err).isEqualTo(code);
        return this;
    }

    Called says(String... parts) {
        assertThat(err).contains(parts);
        return this;
    }

    /** Checks that the command has succeeded with one warning. */
    Called warns(String part) {
        return isError(0).says("stator: warning: ", part);
    }

    Called prints(String whole) {
        assertThat(exit).as(err).isZero();
        assertThat(err).isEmpty();
        assertThat(out).isEqualTo(whole);
        return this;
    }

    private static final class Disk extends OutputStream {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final int bytesMax;

        Disk(int bytesMax) {
            this.bytesMax = bytesMax;
        }

        @Override
        public void write(int one) throws IOException {
            if (bytes.size() >= bytesMax) {
                throw new IOException("No space left on device");
            }
            bytes.write(one);
        }
    }
}
