package dev.stator.cli.command.cluster;

import dev.stator.cli.command.CurrentProcess;
import dev.stator.cli.command.DataOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.UsageException;
import dev.stator.cli.command.WarningOnSignal;
import dev.stator.cli.local.ClusterDirectory;
import dev.stator.cli.local.ClusterFile;
import dev.stator.cli.local.Failure;
import dev.stator.cli.local.LocalCluster;
import dev.stator.cli.local.LocalCommands;
import dev.stator.cli.local.ManifestFile;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.Manifest;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stator up}. */
@Command(
        name = "up",
        description =
                "Starts a local cluster from a KeyValueStore manifest: one process per node on 127.0.0.1, TLS on.",
        footer = {
            "",
            "Without --detach the command runs until Ctrl-C or SIGTERM, then stops its nodes and exits with 0. Data"
                    + " is kept between runs.",
            "STATOR_NODE_JAVA_OPTS adds options to the nodes' JVMs. Only this command reads it.",
            "A node that restarts later warms up for 20 s at most; the option -Dstator.warmUpMillis=0 turns that off.",
            "",
            "Examples:",
            "  stator up",
            "  stator up -f my-store.yaml --detach",
            "  stator up --links eu,us"
        })
public final class UpCommand extends Subcommand {
    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description =
                    "The manifest, - for standard input (default: the existing cluster's last manifest, else a store"
                            + " 'cart' of three nodes).")
    private @Nullable Path file;

    @Mixin
    private DataOption data = new DataOption();

    @Option(names = "--detach", description = "Return once the cluster serves, and leave it running.")
    private boolean detach;

    @Option(
            names = "--links",
            paramLabel = "NAMES",
            description = "For each name, start a store in .stator/STORE-NAME or below --data, and link"
                    + " them: each gets the writes of the others. NAME=DIR names a store that exists elsewhere.")
    private @Nullable String links;

    @Option(
            names = "--original",
            description = "With --links: directories that were copied or moved replace their originals permanently.")
    private boolean original;

    @Override
    public Integer call() throws Exception {
        if (links != null) {
            Optional<String> given =
                    file == null ? Optional.empty() : Optional.of(ManifestOption.read(file, terminal()));
            new LinkedStart(links, given, data, terminal().out()).run(detach, original);
            return 0;
        }
        if (original) {
            throw new UsageException("--original needs --links; 'stator status' of the copy shows the whole command");
        }
        String yaml;
        KeyValueStore store;
        ClusterDirectory directory;
        if (file == null) {
            String bundled = Manifest.exampleYaml();
            directory = data.presentOr(ManifestFile.parse(bundled).getMetadata().getName());
            yaml = LocalCommands.manifest(directory).orElse(bundled);
            store = ManifestFile.parse(yaml);
        } else {
            yaml = ManifestOption.read(file, terminal());
            store = ManifestOption.ofRunning(yaml);
            directory = data.directoryOf(store.getMetadata().getName());
        }
        if (detach) {
            startDetached(directory, yaml);
            Welcome.lines(directory, ClusterFile.read(directory), CurrentProcess.command(), true)
                    .forEach(terminal().out()::println);
        } else {
            run(directory, store);
        }
        return 0;
    }

    private void startDetached(ClusterDirectory directory, String yaml) throws Failure, InterruptedException {
        String goesOn = "the cluster " + (DetachedSupervisor.hasOwnSession() ? "goes" : "may go") + " on starting; "
                + directory.command("status") + " shows it, and " + directory.command("down") + " stops it";
        try (WarningOnSignal warning = new WarningOnSignal(terminal())) {
            DetachedSupervisor.start(directory, yaml, terminal().out(), supervisor -> warning.set(goesOn));
        }
    }

    private void run(ClusterDirectory directory, KeyValueStore store) throws Failure, InterruptedException {
        StopOnSignal signal = StopOnSignal.install();
        LocalCluster cluster = signal.start(directory, store, terminal().out()::println);
        ServingCheck.require(cluster.file());
        Welcome.lines(directory, cluster.file(), CurrentProcess.command(), false)
                .forEach(terminal().out()::println);
        signal.supervise(cluster, () -> {});
    }
}
