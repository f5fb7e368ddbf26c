package dev.stator.e2e.large;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Starts commands, each with a log in one directory, and knows which of them still run. */
public final class RunningCommands {
    private static final long EXIT_SECONDS = 30;

    private final Path directory;
    private final Waiting waiting;
    private final List<Process> started = new ArrayList<>();
    private boolean isClosed;

    public RunningCommands(Path directory, Waiting waiting) {
        this.directory = directory;
        this.waiting = waiting;
    }

    public Waiting waiting() {
        return waiting;
    }

    /** Starts a command in a session of its own. Ctrl-C does not end it, so its children can still be found. */
    public synchronized Subprocess start(List<String> words) throws IOException {
        if (isClosed) {
            throw new JobFailure("the run was stopped");
        }
        Path output = directory.resolve("command-" + started.size() + ".log");
        Process process = new ProcessBuilder(
                        Stream.concat(Stream.of("setsid"), words.stream()).toList())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        started.add(process);
        return new Subprocess(words, process, output, waiting);
    }

    /** Refuses further commands. Kills those that still run, and the processes of these stores. */
    public void killWith(List<? extends LocalStore> stores) throws IOException {
        List<ProcessHandle> parents = new ArrayList<>(close());
        for (LocalStore store : stores) {
            parents.addAll(store.processes());
        }
        kill(parents);
    }

    private synchronized List<ProcessHandle> close() {
        isClosed = true;
        return started.stream().filter(Process::isAlive).map(Process::toHandle).toList();
    }

    /** Kills parents before their children, so that no supervisor starts a node again. */
    private static void kill(List<ProcessHandle> parents) {
        List<ProcessHandle> all = Stream.concat(
                        parents.stream(), parents.stream().flatMap(ProcessHandle::descendants))
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
        awaitExit(all);
    }

    /** Asks processes to end, and kills those that have not ended after half a minute. */
    public static void terminate(List<ProcessHandle> processes) {
        processes.forEach(ProcessHandle::destroy);
        awaitExit(processes);
        kill(processes.stream().filter(ProcessHandle::isAlive).toList());
    }

    private static void awaitExit(List<ProcessHandle> processes) {
        CompletableFuture.allOf(processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, EXIT_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
