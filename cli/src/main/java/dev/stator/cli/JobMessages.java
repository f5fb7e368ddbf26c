package dev.stator.cli;

import dev.stator.cli.backup.Messages;
import dev.stator.cli.local.Failure;
import java.io.IOException;

/** Prints the messages of a backup or restore. They often run as jobs, so a log gets their progress too. */
final class JobMessages implements Messages {
    private static final long LOG_PAUSE_NANOS = 10_000_000_000L;

    private final Terminal terminal;
    private long loggedNanos = System.nanoTime();

    JobMessages(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public synchronized void say(String line) {
        terminal.endProgress();
        terminal.out().println(line);
        terminal.out().flush();
    }

    @Override
    public synchronized void warn(String text) {
        terminal.warn(text);
    }

    @Override
    public synchronized void progress(String line) {
        if (terminal.isWatched()) {
            terminal.progress().accept(line);
        } else if (System.nanoTime() - loggedNanos >= LOG_PAUSE_NANOS) {
            loggedNanos = System.nanoTime();
            terminal.err().println(line);
        }
    }

    Failure failure(IOException cause) {
        terminal.endProgress();
        return new Failure(String.valueOf(cause.getMessage()), cause);
    }
}
