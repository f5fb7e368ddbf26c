package dev.stator.cli.command.cluster;

import dev.stator.cli.command.DataOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.WarningOnSignal;
import dev.stator.cli.local.ChangeState;
import dev.stator.cli.local.ClusterDirectory;
import dev.stator.cli.local.ClusterFile;
import dev.stator.cli.local.Failure;
import dev.stator.cli.local.LocalCommands;
import dev.stator.operator.plan.status.FullReplication;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stator apply}. */
@Command(
        name = "apply",
        description = "Applies a manifest to a running local cluster: adds and removes nodes, and rebalances the data.",
        footer = {
            "",
            "Shows the plan, then the progress, and exits when all replicas are in sync. The cluster serves"
                    + " requests throughout. The change continues when this command is interrupted: 'stator apply'"
                    + " with the same manifest shows its progress again, and with the old manifest reverts it."
                    + " It begins at once, also with"
                    + " 'rebalance: {mode: Manual}': approvals are for Kubernetes.",
            "",
            "Example:",
            "  stator apply -f my-store.yaml"
        })
public final class ApplyCommand extends Subcommand {
    private static final long POLL_MILLIS = 250;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            required = true,
            description = "The manifest, - for standard input.")
    private Path file = Path.of("");

    @Mixin
    private DataOption data = new DataOption();

    @Override
    public Integer call() throws Exception {
        String manifest = ManifestOption.read(file, terminal());
        String store = ManifestOption.ofRunning(manifest).getMetadata().getName();
        ClusterDirectory directory = data.directoryOf(store);
        terminal().out().println("plan: " + LocalCommands.apply(directory, manifest));
        try (WarningOnSignal warning = new WarningOnSignal(terminal())) {
            warning.set("the change continues; the same command shows its progress again");
            return follow(store, directory);
        }
    }

    private int follow(String store, ClusterDirectory directory) throws Failure, InterruptedException {
        Optional<String> applied = LocalCommands.recorded(directory);
        ChangeProgress progress = new ChangeProgress(terminal());
        while (true) {
            ChangeState state = LocalCommands.change(directory);
            progress.show(state);
            if (!LocalCommands.recorded(directory).equals(applied)) {
                progress.end("another manifest was applied meanwhile");
                throw new Failure(store + " no longer follows this manifest");
            }
            if (state.phase() == ChangeState.Phase.DONE && isFullyReplicated(directory, progress)) {
                progress.end(store + " matches the manifest, and all replicas are in sync");
                return 0;
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static boolean isFullyReplicated(ClusterDirectory directory, ChangeProgress progress) throws Failure {
        FullReplication.Verdict verdict =
                ClusterStatus.read(ClusterFile.read(directory)).fullReplication();
        progress.compare(verdict.message());
        return verdict.answer() == FullReplication.Answer.YES;
    }
}
