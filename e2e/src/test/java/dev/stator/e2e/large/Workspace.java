package dev.stator.e2e.large;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The directory and the processes of one job. Closing it, or a signal, kills the processes and deletes the stores,
 * unless they are kept. The logs of the last job of each name stay.
 *
 * <p>Kept stores stay where they ran, and get a symbolic link. A copy then sees that its original exists and takes new
 * ports, so several runs can use the same kept stores at once.
 */
final class Workspace implements AutoCloseable {
    private final Run run;
    private final String job;
    private final Path directory;
    private final List<Store> stores = new ArrayList<>();
    private final Commands commands;
    private boolean isKept;
    private boolean isClosed;

    private Workspace(Run run, String job) throws IOException {
        this.run = run;
        this.job = job;
        this.directory = Files.createTempDirectory(
                Files.createDirectories(run.directory()).toRealPath(), job + "-");
        this.commands = new Commands(directory, run.waiting());
    }

    static Workspace open(Run run, String job) throws IOException {
        Workspace workspace = new Workspace(run, job);
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(workspace::closeOnSignal, "stop"));
        } catch (IllegalStateException e) { // a signal is ending the JVM already
            workspace.close();
        }
        return workspace;
    }

    /** Returns a store that has no directory yet. */
    synchronized Store empty(String name) {
        Store store =
                new Store(commands, List.of(run.launcher().toString()), run.data()::manifest, directory.resolve(name));
        stores.add(store);
        return store;
    }

    /** Returns a stopped copy of a kept store. */
    synchronized Store copy(String kept, String name) throws IOException {
        requireOpen();
        Store store = empty(name);
        FileTrees.copy(run.directory().resolve(kept).resolve(name).toRealPath(), store.directory());
        return store;
    }

    /** Returns a running, settled copy of the loaded store. */
    Store loaded() throws IOException, InterruptedException {
        Store store = copy(LoadJob.LOADED, LoadJob.STORE);
        store.up();
        store.settle();
        return store;
    }

    /** Keeps the stopped stores under this name, unless others are kept under it already. */
    synchronized void keepAs(String name) throws IOException {
        requireOpen();
        Path link = run.directory().resolve(name);
        if (run.has(name)) {
            Progress.say("%s stays as it is; delete it and its target to keep new stores", link);
            return;
        }
        Files.writeString(directory.resolve("made-by.txt"), run.launcher() + "\n");
        Files.deleteIfExists(link); // its target was deleted
        Files.createSymbolicLink(link, directory.getFileName());
        isKept = true;
        Progress.say("kept as %s", link);
    }

    Subprocess stator(List<String> words) throws IOException {
        return start(Stream.concat(Stream.of(run.launcher().toString()), words.stream())
                .toList());
    }

    Subprocess start(List<String> words) throws IOException {
        return commands.start(words);
    }

    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        try {
            killAll();
            if (!isKept) {
                saveLogs();
                FileTrees.delete(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void closeOnSignal() {
        if (!isClosed) {
            Progress.say("a signal ends the job %s and its stores", job);
            close();
        }
    }

    private void requireOpen() {
        if (isClosed) {
            throw new JobFailure("the benchmark was stopped");
        }
    }

    private void killAll() throws IOException {
        List<ProcessHandle> parents = new ArrayList<>(commands.close());
        for (Store store : stores) {
            parents.addAll(store.processes());
        }
        Commands.kill(parents);
    }

    private void saveLogs() throws IOException {
        for (Store store : stores) {
            Path logs = store.directory().resolve("logs");
            Path saved = run.directory()
                    .resolve("logs")
                    .resolve(job + "-" + store.directory().getFileName());
            if (Files.isDirectory(logs)) {
                FileTrees.delete(saved);
                Files.createDirectories(run.directory().resolve("logs"));
                Files.move(logs, saved);
            }
        }
    }
}
