package dev.stator.e2e.compare;

import dev.stator.e2e.large.DataSet;
import dev.stator.e2e.large.Generator;
import dev.stator.e2e.large.Interval;
import dev.stator.e2e.large.JobFailure;
import dev.stator.e2e.large.MemoryLimit;
import dev.stator.e2e.large.Pace;
import dev.stator.e2e.large.Proc;
import dev.stator.e2e.large.Progress;
import dev.stator.e2e.large.RunningCommands;
import dev.stator.e2e.large.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One system of the comparison, and its directory. Three files there let a later run continue: {@code started} has the
 * settings of the running nodes, {@code loaded} the name of the data set, and {@code warm} the pids of
 * the nodes that became flat.
 */
final class Contender {
    private static final long QUIET_MILLIS = 1_000;

    /** Three idle nodes use less than this share of a core, and a flush or a compaction uses more. */
    private static final double QUIET_CORES = 0.15;

    private final SystemSpec spec;
    private final DataSet data;
    private final Path directory;
    private final RunningCommands commands;
    private final Servers servers;
    private final Map<Workload.Write, Background> backgrounds = new EnumMap<>(Workload.Write.class);
    private List<Long> pids = List.of();
    private @Nullable Client client;
    private volatile boolean isStartedHere;
    private volatile boolean isLoaded;

    Contender(SystemSpec spec, DataSet data, Path parent, Waiting waiting) throws IOException {
        this.spec = spec;
        this.data = data;
        this.directory = Files.createDirectories(parent.resolve(spec.name())).toRealPath();
        this.commands = new RunningCommands(directory, waiting);
        this.servers = spec.isCassandra()
                ? new CassandraServers(spec, commands, directory)
                : new StatorServers(spec, data, commands, directory);
    }

    /** Returns whether a run has started a system in this directory. */
    static boolean livesIn(Path directory) {
        return Files.exists(directory.resolve("started"));
    }

    String name() {
        return spec.name();
    }

    String description() {
        return spec.description();
    }

    List<Long> pids() {
        return pids;
    }

    /** Refuses a directory whose data or running nodes differ from what this run asks for. */
    void requireMatch(boolean restarts) throws IOException {
        String loaded = note("loaded");
        if (!loaded.isEmpty() && !loaded.equals(data.name())) {
            throw new JobFailure(directory + " has the data set " + loaded + ", not " + data.name()
                    + "; give the same --keys, --value-bytes and --partitions, or another --dir");
        }
        if (!restarts && !servers.processes().isEmpty() && !note("started").equals(description())) {
            throw new JobFailure(name() + " runs with other settings (" + note("started") + "); give those, or add"
                    + " --restart " + name());
        }
    }

    /** Starts the nodes unless all of them run, loads them if they are new, and prefers their {@link Compilers}. */
    void prepare(boolean restarts) throws IOException, InterruptedException {
        if (restarts || servers.nodePids().size() < Servers.NODES) {
            stop();
            Progress.say("starting %s: %s", name(), description());
            isStartedHere = true;
            Files.writeString(directory.resolve("started"), description());
            if (spec.memoryBytes().isPresent()) {
                new MemoryLimit(directory)
                        .create(Servers.NODES * spec.memoryBytes().get());
            }
            servers.start();
        } else {
            Progress.say("%s runs already", name());
        }
        pids = servers.nodePids();
        if (!new Compilers(pids).prefer()) {
            Progress.say("the compiler threads of %s keep their priority, so it warms more slowly", name());
        }
        if (note("loaded").isEmpty()) {
            Progress.say("loading %,d keys into %s", data.keys(), name());
            servers.load(data);
            Files.writeString(directory.resolve("loaded"), data.name());
        }
        isLoaded = true;
        client = servers.connect();
    }

    /** Loads the further keys that these workloads need. */
    void loadKeysOf(List<Workload> workloads) {
        if (workloads.stream().anyMatch(Workload.ON_OBJECTS::contains)) {
            Progress.say("loading %,d objects of each kind into %s", data.keys(), name());
            Objects.requireNonNull(client).objects().load(data.keys());
        }
        if (workloads.stream().anyMatch(Workload.ON_EXPIRING::contains)) {
            Progress.say("loading %,d values with a TTL into %s", data.keys(), name());
            Objects.requireNonNull(client).expiring().load(data);
        }
    }

    boolean isWarm() throws IOException {
        return note("warm").equals(pids.toString());
    }

    void markWarm() throws IOException {
        Files.writeString(directory.resolve("warm"), pids.toString());
    }

    /** Sends requests beside the {@link Probes}, and waits for the work that the nodes have deferred. */
    Turn takeTurn(Workload workload, Pace pace, Duration length, long requestsMin)
            throws IOException, InterruptedException {
        BackgroundThreads threads = new BackgroundThreads(pids);
        try (Probes probes = new Probes(directory, servers.dataDirectories(), threads)) {
            long writtenBefore = Proc.machineWrittenBytes();
            Turn sent = send(workload, pace, length, requestsMin);
            Interval time = Interval.last((long) (1e6 * sent.answers().seconds()));
            double deferredSeconds = awaitQuiet();
            Turn.Disk disk = new Turn.Disk(
                    probes.diskBytesMax() / (double) data.liveBytes(), Proc.machineWrittenBytes() - writtenBefore);
            Tail tail = new Tail(time, sent.answers().slowest(), events(probes));
            Background background =
                    threads.take((1 - workload.readShare()) * sent.answers().served());
            backgrounds.merge(workload.write(), background, Background::plus);
            return new Turn(
                    sent.answers(), sent.cpu(), deferredSeconds, disk, background, background, Optional.of(tail));
        }
    }

    /** Returns the flushes and compactions of all turns so far whose writes are of the kind of this workload's. */
    Background backgroundOfAllLike(Workload workload) {
        return backgrounds.getOrDefault(workload.write(), Background.NONE);
    }

    private List<Event> events(Probes probes) throws IOException {
        List<Event> events = new ArrayList<>(probes.stalls());
        events.addAll(servers.jobs());
        for (int node = 1; node <= pids.size(); node++) {
            events.addAll(EventLogs.pauses(node, directory, pids.get(node - 1)));
        }
        return events;
    }

    /** Sends requests, and does not wait for work that the nodes defer. */
    Turn send(Workload workload, Pace pace, Duration length, long requestsMin)
            throws IOException, InterruptedException {
        CpuTimes before = CpuTimes.read(pids);
        Generator.Answers answers = Generator.run(
                new WorkloadRequests(Objects.requireNonNull(client), data, workload), pace, length, requestsMin);
        Turn turn = new Turn(
                answers,
                CpuTimes.read(pids).minus(before),
                0,
                Turn.Disk.UNKNOWN,
                Background.NONE,
                Background.NONE,
                Optional.empty());
        if (answers.errors() > 0) {
            Progress.say("%s had %,d errors, the last: %s", name(), answers.errors(), answers.lastError());
        }
        if (answers.served() == 0) {
            throw new JobFailure(name() + " has served no request; see its logs in " + directory);
        }
        return turn;
    }

    /** Waits for a second in which the nodes are quiet, and returns their processor time before it, in seconds. */
    double awaitQuiet() throws IOException, InterruptedException {
        CpuTimes begun = CpuTimes.read(pids);
        AtomicReference<CpuTimes> busyUntil = new AtomicReference<>(begun);
        commands.waiting().until(name() + " to finish its background work", () -> {
            CpuTimes before = CpuTimes.read(pids);
            Thread.sleep(QUIET_MILLIS);
            CpuTimes after = CpuTimes.read(pids);
            double cores = (after.nodes() - before.nodes()) / (after.clock() - before.clock());
            busyUntil.set(before);
            return Waiting.unless(cores < QUIET_CORES, String.format(Locale.ROOT, "it uses %.2f cores", cores));
        });
        return Objects.requireNonNull(busyUntil.get()).minus(begun).nodes();
    }

    /** Stops the nodes if this run has started them, unless they are to be kept and are loaded. */
    void leave(boolean keeps) throws IOException {
        commands.killWith(List.of());
        if (isStartedHere && !(keeps && isLoaded)) {
            stop();
        } else if (!servers.processes().isEmpty()) {
            Progress.say("%s keeps running in %s; --stop with the same --dir stops it", name(), directory);
        }
    }

    void stop() throws IOException {
        List<ProcessHandle> processes = servers.processes();
        if (!processes.isEmpty()) {
            Progress.say("stopping %s", name());
            RunningCommands.terminate(processes);
        }
        new MemoryLimit(directory).delete();
    }

    private String note(String name) throws IOException {
        Path file = directory.resolve(name);
        return Files.exists(file) ? Files.readString(file) : "";
    }
}
