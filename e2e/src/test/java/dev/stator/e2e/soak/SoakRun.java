package dev.stator.e2e.soak;

import dev.stator.client.ClientConfig;
import dev.stator.client.StatorClient;
import dev.stator.e2e.large.Loader;
import dev.stator.e2e.large.LocalStore;
import dev.stator.e2e.large.Node;
import dev.stator.e2e.large.Progress;
import dev.stator.e2e.large.RunningCommands;
import dev.stator.e2e.large.Waiting;
import dev.stator.e2e.large.WorkDirectory;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One run, and the processes that it starts.
 *
 * <ol>
 *   <li>Two linked stores start as the last release, and the main one is loaded by puts. Half of its keys are
 *       put twice.
 *   <li>The clients begin, and each node is upgraded in turn.
 *   <li>Faults follow each other, each after the stores have recovered from the last. The first round is always
 *       completed. A last backup follows.
 *   <li>The clients stop. Both stores, and a restore of that backup, are compared with what the clients know.
 * </ol>
 */
final class SoakRun extends WorkDirectory {
    private static final long LOAD_STEP_KEYS = 100_000;
    private static final int SAMPLES_MAX = 720;
    private static final long SAMPLE_MILLIS_MIN = 2_000;
    private static final long LIMIT_MILLIS = 200;

    private final Settings settings;
    private final Path results;
    private final boolean keepsData;
    private final RunningCommands commands;
    private final Stores stores;
    private final Findings findings;
    private final Health health;
    private final Backups backups;
    private final KeySpace keys;
    private final ControlGroups limits;
    private final Traffic traffic = new Traffic();
    private final Traffic linkedTraffic = new Traffic();
    private final ScheduledExecutorService timers = Executors.newScheduledThreadPool(2);
    private final List<String> report = new ArrayList<>();

    /** @param results gets the picture, the findings and the logs, and holds the data during the run */
    SoakRun(Settings settings, Path release, Path checkout, Path results, Waiting waiting, boolean keepsData)
            throws IOException {
        super(results.resolve("data"));
        this.settings = settings;
        this.results = results;
        this.keepsData = keepsData;
        this.commands = new RunningCommands(Files.createDirectories(results.resolve("commands")), waiting);
        Programs programs = new Programs(release, checkout, path().resolve("checkout"), settings.mutants());
        this.stores = new Stores(settings, programs, commands, path());
        this.findings = new Findings(results.resolve("findings.txt"));
        this.health = new Health(stores, waiting, findings);
        this.backups = new Backups(stores.main(), path().resolve("backups"), findings);
        this.keys = new KeySpace(settings.data(), settings.requestsPerSecond());
        this.limits = new ControlGroups(settings.memoryBytes(), path().resolve("limits"));
    }

    /** Returns the lines of the report so far. */
    List<String> report() {
        return Stream.concat(report.stream(), findings.summary().stream()).toList();
    }

    /** Returns whether the stores have kept all promises. */
    boolean run() throws IOException, InterruptedException {
        closeOnSignal("the run and its stores");
        if (keepsData) {
            keep();
        }
        Future<?> limiting = limitNodes();
        stores.startReleased();
        Timeline timeline = new Timeline(stores, traffic, settings.heapBytesMax(), results, title());
        Future<?> sampling =
                repeat(Math.max(SAMPLE_MILLIS_MIN, settings.length().toMillis() / SAMPLES_MAX), timeline::sample);
        timeline.mark("load", this::load);
        serve(timeline);
        end(sampling);
        timeline.sample();
        timeline.draw();
        report.add(timeline.summary());
        report.add(traffic.summary());
        int failures = linkedTraffic.take().failures();
        report.add("the linked store, which may fail while its node restarts: " + failures + " failed of "
                + linkedTraffic.summary());
        judgeResources(timeline.underLoad());
        report.addAll(timeline.describeMemoryByAge());
        compare();
        end(limiting);
        health.checkLogs();
        return !findings.hasFailures();
    }

    private String title() {
        return String.format(
                Locale.ROOT,
                "Five nodes with %s GB of values and %d operations a second, seed %d",
                BigDecimal.valueOf(settings.gigabytes()).stripTrailingZeros().toPlainString(),
                settings.requestsPerSecond(),
                settings.seed());
    }

    private Future<?> limitNodes() throws IOException {
        if (!limits.arePossible()) {
            note("only the heaps are limited, since memory limits and CPU shares need root and control groups");
            return new CompletableFuture<>();
        }
        return repeat(LIMIT_MILLIS, () -> {
            for (LocalStore store : stores.all()) {
                limits.limit(store.nodes());
            }
        });
    }

    /** The overwrites leave garbage, which would otherwise grow throughout the run. */
    private void load() throws IOException, InterruptedException {
        ClientConfig config = stores.main().clientConfig(stores.main().nodes());
        try (StatorClient client = StatorClient.openWithCallbacksOnLoop(config.withTimeout(ClientConfig.TIMEOUT_MAX))) {
            Loader loader = new Loader(client, settings.data());
            loader.putAll(LOAD_STEP_KEYS);
            loader.overwriteHalf(LOAD_STEP_KEYS);
        }
        health.await();
    }

    private void serve(Timeline timeline) throws IOException, InterruptedException {
        SplittableRandom random = new SplittableRandom(settings.seed());
        Schedule schedule = new Schedule(settings, random.split());
        Injector injector = new Injector(settings, stores, backups, new Firewall(commands, path()), commands);
        try (Clients clients = new Clients(stores, keys, traffic, linkedTraffic, findings)) {
            Progress.say("the clients begin, and raise their rate to %d a second", settings.requestsPerSecond());
            double begun = timeline.seconds();
            clients.start(settings.requestsPerSecond(), random.split());
            recover(clients, timeline, begun);
            upgrade(clients, timeline);
            for (int round = 1; round == 1 || hasTime(timeline); round++) {
                for (Schedule.Step step : schedule.nextRound()) {
                    if (round == 1 || hasTime(timeline)) {
                        step(
                                clients,
                                timeline,
                                step.fault().word(),
                                () -> injector.inject(step, clients.recoveredMillis()));
                    }
                }
            }
            Progress.say("making the last backup");
            step(clients, timeline, Fault.BACKUP.word(), () -> backups.make(clients.recoveredMillis(), false));
            clients.stop();
        }
    }

    private boolean hasTime(Timeline timeline) {
        return timeline.seconds() < settings.length().toSeconds();
    }

    private void upgrade(Clients clients, Timeline timeline) throws IOException, InterruptedException {
        for (LocalStore store : List.of(stores.main(), stores.linked())) {
            for (Node node : store.nodes()) {
                Progress.say("upgrading %s", node.name());
                step(clients, timeline, "upgrade", () -> stores.upgrade(store, node.name()));
            }
        }
    }

    private void step(Clients clients, Timeline timeline, String name, Timeline.Action action)
            throws IOException, InterruptedException {
        double begun = timeline.seconds();
        timeline.mark(name, action);
        recover(clients, timeline, begun);
    }

    /** The stores then serve for a while without a fault, in which the purge can proceed. */
    private void recover(Clients clients, Timeline timeline, double begun) throws IOException, InterruptedException {
        double ended = timeline.seconds();
        clients.recovered(health.await());
        double recovered = timeline.seconds();
        timeline.sampleOldGenerations();
        TimeUnit.SECONDS.sleep(settings.faultSecondsMax() / 4);
        clients.requireRunning();
        Progress.say(
                "  minute %.0f of %d: %.0f s and %.0f s to recover; %s",
                recovered / 60, settings.length().toMinutes(), ended - begun, recovered - ended, timeline.since(begun));
    }

    private void judgeResources(List<Sample> samples) {
        for (Resource resource : Resource.values()) {
            report.add(resource.describe(samples));
            if (!resource.staysBelowLimit(samples) || (settings.mustLevelOff() && !resource.levelsOff(samples))) {
                findings.add(Finding.GROWTH, "the samples", resource.describe(samples));
            }
        }
        if (!settings.mustLevelOff()) {
            report.add("these need not level off in a run of less than an hour");
        }
    }

    private void compare() throws IOException, InterruptedException {
        Progress.say("the clients have stopped; comparing the stores with what they know");
        long stopped = System.currentTimeMillis();
        Thread.sleep(Region.LAG_MILLIS_MAX);
        long recovered = health.await();
        Comparison comparison = new Comparison(keys, findings);
        for (LocalStore store : List.of(stores.main(), stores.linked())) {
            String name = "the " + store.directory().getFileName() + " store";
            Region region = store.equals(stores.main()) ? Region.MAIN : Region.LINKED;
            note(comparison.run(store, Reading.between(name, region, stopped, stopped, recovered)));
            double purged = comparison.purgedShare(store);
            String sentence =
                    name + " has purged " + Math.round(100 * purged) + " % of the first third of the sessions";
            note(sentence);
            if (settings.hasPurgedTooFew(purged, keys.count(Family.SESSION))) {
                findings.add(Finding.GROWTH, name, sentence);
            }
        }
        if (!keepsData) {
            stores.deleteData();
        }
        Progress.say("restoring the last backup into a new store");
        LocalStore empty = stores.startEmpty();
        note(comparison.run(empty, backups.restoreInto(empty)));
    }

    private void note(String line) {
        Progress.say("%s", line);
        report.add(line);
    }

    private Future<?> repeat(long millis, Timeline.Action action) {
        return timers.scheduleAtFixedRate(
                () -> {
                    try {
                        action.run();
                    } catch (IOException | InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                },
                0,
                millis,
                TimeUnit.MILLISECONDS);
    }

    /** A repeated task is done before it is cancelled only if it has failed. */
    private static void end(Future<?> repeated) throws InterruptedException {
        if (!repeated.cancel(false)) {
            try {
                repeated.get();
            } catch (ExecutionException e) {
                throw new IllegalStateException("a measurement has stopped during the run", e.getCause());
            }
        }
    }

    @Override
    protected void stop() throws IOException {
        timers.shutdownNow();
        commands.killWith(stores.all());
        limits.delete();
        for (LocalStore store : stores.all()) {
            Path logs = store.directory().resolve("logs");
            if (Files.isDirectory(logs)) {
                Files.move(logs, results.resolve("logs-" + store.directory().getFileName()));
            }
        }
    }
}
