package dev.stator.e2e.large;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * The stores and commands of one job. The logs of the last job of each name stay.
 *
 * <p>Kept stores stay where they ran, and get a symbolic link. A copy then sees that its original exists and takes new
 * ports, so several runs can use the same kept stores at once.
 */
final class Workspace extends WorkDirectory {
    private final Run run;
    private final String job;
    private final List<MeasuredStore> stores = new ArrayList<>();
    private final RunningCommands commands;

    private Workspace(Run run, String job) throws IOException {
        super(newIn(run.directory(), job));
        this.run = run;
        this.job = job;
        this.commands = new RunningCommands(path(), run.waiting());
    }

    static Workspace open(Run run, String job) throws IOException {
        Workspace workspace = new Workspace(run, job);
        workspace.closeOnSignal("the job " + job + " and its stores");
        return workspace;
    }

    /** Returns a store that has no directory yet. */
    MeasuredStore empty(String name) {
        return add(name, List.of(), run.data()::manifest);
    }

    private synchronized MeasuredStore add(String name, List<String> prefix, IntFunction<String> manifest) {
        List<String> launcher = new ArrayList<>(prefix);
        launcher.add(run.launcher().toString());
        MeasuredStore store = new MeasuredStore(commands, launcher, manifest, path().resolve(name));
        stores.add(store);
        return store;
    }

    /** Returns a stopped copy of a kept store. */
    MeasuredStore copy(String kept, String name) throws IOException {
        return copy(kept, name, empty(name));
    }

    private synchronized MeasuredStore copy(String kept, String name, MeasuredStore store) throws IOException {
        requireOpen();
        FileTrees.copy(run.directory().resolve(kept).resolve(name).toRealPath(), store.directory());
        return store;
    }

    /** Returns a running, settled copy of the loaded store. */
    MeasuredStore loaded() throws IOException, InterruptedException {
        MeasuredStore store = copy(LoadJob.LOADED, LoadJob.STORE);
        store.up();
        store.settle();
        return store;
    }

    /**
     * Returns a running copy of the loaded store, with hinted handoff.
     *
     * @param prefix the words before each {@code stator} command
     */
    MeasuredStore loadedWithHints(List<String> prefix) throws IOException, InterruptedException {
        MeasuredStore store =
                copy(LoadJob.LOADED, LoadJob.STORE, add(LoadJob.STORE, prefix, run.data()::manifestWithHints));
        store.up();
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
        Files.writeString(path().resolve("made-by.txt"), run.launcher() + "\n");
        Files.deleteIfExists(link); // its target was deleted
        Files.createSymbolicLink(link, path().getFileName());
        keep();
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
    protected void stop() throws IOException {
        commands.killWith(stores);
        if (!isKept()) {
            saveLogs();
        }
    }

    private void saveLogs() throws IOException {
        for (MeasuredStore store : stores) {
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
