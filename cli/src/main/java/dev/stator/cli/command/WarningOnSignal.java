package dev.stator.cli.command;

import org.jspecify.annotations.Nullable;

/** Tells the user what goes on, or how to continue, if Ctrl-C or SIGTERM ends the command before this is closed. */
public final class WarningOnSignal implements AutoCloseable {
    private volatile @Nullable String goesOn;

    public WarningOnSignal(Terminal terminal) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> warn(terminal), "warning"));
    }

    /** To be called once the work has begun. */
    public void set(String text) {
        goesOn = text;
    }

    private void warn(Terminal terminal) {
        String text = goesOn;
        if (text != null) {
            terminal.warn("interrupted, but " + text);
        }
    }

    @Override
    public void close() {
        goesOn = null;
    }
}
