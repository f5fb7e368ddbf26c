package dev.stator.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stator.cli.command.Output;
import dev.stator.cli.command.Terminal;
import dev.stator.e2e.Shell;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;

/**
 * Runs the {@code stator} command in the JVM of a test, which saves the start of another JVM. The command has the
 * working directory, the environment and the class path of the test. So paths must be absolute, and {@code up} and
 * commands that use S3 need a {@link Shell}.
 */
public final class InProcessCommand {
    private InProcessCommand() {}

    public static Shell.Result run(String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal =
                new Terminal(InputStream.nullInputStream(), new Output(out), new PrintStream(err, true, UTF_8), false);
        int exit = Main.run(terminal, words);
        return new Shell.Result(exit, out.toString(UTF_8), err.toString(UTF_8));
    }
}
