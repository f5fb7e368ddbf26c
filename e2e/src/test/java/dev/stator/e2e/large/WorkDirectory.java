package dev.stator.e2e.large;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The directory in which a measurement runs its processes. Closing it, or a signal, stops them and deletes the
 * directory, unless it is kept. A subclass starts processes in synchronized methods, so that closing misses none.
 */
public abstract class WorkDirectory implements AutoCloseable {
    private final Path path;
    private boolean isKept;
    private boolean isClosed;

    protected WorkDirectory(Path path) throws IOException {
        this.path = Files.createDirectories(path).toRealPath();
    }

    /** Makes a directory with a new name. */
    protected static Path newIn(Path parent, String name) throws IOException {
        return Files.createTempDirectory(Files.createDirectories(parent), name + "-");
    }

    /** Stops the processes. It runs once, before the directory is deleted. */
    protected abstract void stop() throws IOException;

    protected final Path path() {
        return path;
    }

    protected final synchronized void keep() {
        isKept = true;
    }

    protected final synchronized boolean isKept() {
        return isKept;
    }

    protected final synchronized void requireOpen() {
        if (isClosed) {
            throw new JobFailure("the run was stopped");
        }
    }

    /**
     * Lets a signal close the directory. The measurement fails when its nodes end under it. Those errors would mislead,
     * so they are not printed.
     *
     * @param what names the measurement in the last message
     */
    protected final void closeOnSignal(String what) {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> signalled(what), "stop"));
        } catch (IllegalStateException e) { // a signal is ending the JVM already
            close();
        }
    }

    @Override
    public final synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        try {
            stop();
            if (!isKept) {
                FileTrees.delete(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void signalled(String what) {
        if (!isClosed) {
            Progress.say("a signal ends %s", what);
            close();
            System.err.close();
        }
    }
}
