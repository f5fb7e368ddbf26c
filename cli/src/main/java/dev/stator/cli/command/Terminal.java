package dev.stator.cli.command;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.function.Consumer;

/**
 * The streams of a command: those of its process, or others in tests.
 *
 * @param isWatched whether output goes to a terminal, and not to a program or a file
 */
public record Terminal(InputStream in, Output out, PrintStream err, boolean isWatched) {
    /** The launcher passes on whether output goes to a terminal: from version 22 on, Java does not know. */
    public static Terminal ofThisProcess() {
        Output out = new Output(new FileOutputStream(FileDescriptor.out));
        return new Terminal(System.in, out, System.err, Boolean.getBoolean("stator.terminal"));
    }

    /** Returns what shows progress: it rewrites one line of a terminal, and prints nothing elsewhere, as in a log. */
    public Consumer<String> progress() {
        return line -> {
            if (isWatched) {
                err.print("\r\u001b[K" + line);
                err.flush();
            }
        };
    }

    /** Prints a line about input that is not heeded, or a result that may be less than the user expects. */
    public void warn(String text) {
        endProgress();
        err.println(warning(text));
    }

    public static String warning(String text) {
        return "stator: warning: " + CurrentProcess.withCommand(text);
    }

    /** Removes the line of the progress. */
    public void endProgress() {
        progress().accept("");
    }
}
