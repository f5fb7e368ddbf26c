package dev.stator.cli.command.bulk;

import dev.stator.cli.backup.Messages;
import dev.stator.cli.command.Terminal;
import dev.stator.cli.local.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Prints the messages of a backup or restore. They often run as jobs, so a log gets their progress too. */
final class JobMessages implements Messages {
    private static final long LOG_PAUSE_NANOS = 10_000_000_000L;
    private static final int WARNINGS_SAVED_MAX = 8;

    private final Terminal terminal;
    private final List<String> warnings = new ArrayList<>();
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
        if (warnings.size() < WARNINGS_SAVED_MAX) {
            warnings.add(Terminal.warning(text));
        }
    }

    /** Writes the first warnings to the file that the operator names, which shows them in the store's status. */
    synchronized void saveWarnings() {
        String file = System.getenv().getOrDefault("STATOR_WARNINGS_FILE", "");
        if (!file.isEmpty() && !warnings.isEmpty()) {
            try {
                Files.write(Path.of(file), warnings);
            } catch (IOException e) {
                terminal.warn(
                        String.valueOf(Failure.of("cannot write " + file, e).getMessage()));
            }
        }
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
