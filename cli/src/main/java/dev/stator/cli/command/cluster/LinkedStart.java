package dev.stator.cli.command.cluster;

import dev.stator.cli.command.CurrentProcess;
import dev.stator.cli.command.DataOption;
import dev.stator.cli.command.UsageException;
import dev.stator.cli.local.ClusterDirectory;
import dev.stator.cli.local.ClusterFile;
import dev.stator.cli.local.Failure;
import dev.stator.cli.local.LocalCluster;
import dev.stator.cli.local.LocalCommands;
import dev.stator.cli.local.LocalLinks;
import dev.stator.cli.local.ManifestFile;
import dev.stator.operator.api.Manifest;
import dev.stator.ring.link.LinkReport;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Carries out {@code stator up --links}. Each store has a supervisor of its own, so that it stops and starts alone.
 * Stores that run already are linked as they are.
 */
final class LinkedStart {
    private static final int STORES_MAX = 16;
    private static final Duration CONNECT_MAX = Duration.ofSeconds(20);
    private static final long POLL_MILLIS = 200;

    private final List<LocalLinks.Store> stores = new ArrayList<>();
    /** The manifests of the stores that do not run yet. */
    private final Map<ClusterDirectory, String> starting = new LinkedHashMap<>();

    private final List<Process> supervisors = new CopyOnWriteArrayList<>();
    private final PrintStream out;
    private volatile boolean isWaiting;

    /**
     * @param links the value of {@code --links}
     * @param given the manifest of {@code --file}, for stores that do not exist yet
     */
    LinkedStart(String links, Optional<String> given, DataOption data, PrintStream out) throws Failure, UsageException {
        this.out = out;
        String usual = given.orElseGet(Manifest::exampleYaml);
        String prefix = ManifestOption.ofRunning(usual).getMetadata().getName() + "-";
        String[] words = links.split(",", -1);
        if (words.length < 2 || words.length > STORES_MAX) {
            throw new UsageException("--links needs 2 to " + STORES_MAX + " names, such as eu,us");
        }
        Set<String> names = new HashSet<>();
        Set<Path> roots = new HashSet<>();
        for (String word : words) {
            if (!word.matches("[a-z]([-a-z0-9]{0,28}[a-z0-9])?(=.+)?")) {
                throw new UsageException("--links: '" + word + "' is not a name of at most 30 characters (a-z, 0-9, -)"
                        + " that starts with a letter");
            }
            String[] parts = word.split("=", 2);
            ClusterDirectory directory =
                    parts.length == 2 ? new ClusterDirectory(Path.of(parts[1])) : data.below(prefix + word);
            if (!names.add(parts[0]) || !roots.add(directory.realPath())) {
                throw new UsageException("--links names a store twice: '" + word + "'");
            }
            boolean isRunning = LocalCommands.isRunning(directory);
            Optional<String> own = LocalCommands.manifest(directory);
            if (parts.length == 2 && own.isEmpty()) {
                throw new UsageException("--links: there is no store in " + directory.root());
            }
            String yaml = own.orElse(usual);
            stores.add(new LocalLinks.Store(parts[0], directory, ManifestFile.parse(yaml), isRunning));
            if (!isRunning) {
                starting.put(directory, yaml);
            }
        }
    }

    /** Links and starts the stores. A start that fails, or a signal, stops the stores that this command has started. */
    void run(boolean isDetached, boolean areOriginals) throws Failure, InterruptedException {
        LocalLinks.link(stores, areOriginals);
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop"));
        for (LocalLinks.Store store : stores) {
            String yaml = starting.get(store.directory());
            out.println(store.name() + (yaml == null ? " runs already" : " starts") + " in "
                    + store.directory().root());
            if (yaml != null) {
                DetachedSupervisor.start(store.directory(), yaml, out, supervisors::add);
            }
        }
        awaitLinks(areOriginals);
        if (isDetached) {
            supervisors.clear();
        }
        isWaiting = !supervisors.isEmpty();
        Welcome.linked(stores, CurrentProcess.command(), !isWaiting).forEach(out::println);
        for (Process supervisor : supervisors) {
            supervisor.waitFor();
        }
    }

    /** Waits a while for links to be in step, and prints the others. The stores serve without them. */
    private void awaitLinks(boolean areOriginals) throws Failure, InterruptedException {
        long begun = System.nanoTime();
        for (LocalLinks.Store store : stores) {
            ClusterFile cluster = ClusterFile.read(store.directory());
            List<LinkReport> links = ClusterStatus.read(cluster).links();
            while (links.stream().filter(link -> isSettled(link, areOriginals)).count() < stores.size() - 1
                    && System.nanoTime() - begun < CONNECT_MAX.toNanos()) {
                Thread.sleep(POLL_MILLIS);
                links = ClusterStatus.read(cluster).links();
            }
            links.stream()
                    .filter(link -> link.state() != LinkReport.State.InStep)
                    .forEach(link -> out.println(store.name() + ": " + StatusCommand.sentence(link)));
        }
    }

    /** The nodes of a former copy report a pause until they have read their links again. */
    private static boolean isSettled(LinkReport link, boolean areOriginals) {
        return link.state() == LinkReport.State.InStep || link.state() == LinkReport.State.Paused && !areOriginals;
    }

    private void stop() {
        supervisors.forEach(Process::destroy);
        try {
            for (Process supervisor : supervisors) {
                supervisor.waitFor(LocalCluster.STOP_MILLIS_MAX, TimeUnit.MILLISECONDS);
            }
            if (isWaiting) {
                Runtime.getRuntime().halt(0); // a signal is the usual way to stop
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
