package dev.stator.cli.command.cluster;

import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.TextFile;
import dev.stator.cli.local.ClusterDirectory;
import dev.stator.cli.local.LocalCluster;
import dev.stator.cli.local.ManifestFile;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Supervises a cluster in the background. {@code stator up --detach} runs this command; users do not. */
@Command(name = "supervise", hidden = true)
public final class SuperviseCommand extends Subcommand {
    @Option(names = "--data", required = true)
    private Path data = Path.of("");

    @Option(names = "-f", required = true)
    private Path file = Path.of("");

    @Override
    public Integer call() throws Exception {
        StopOnSignal signal = StopOnSignal.install();
        LocalCluster cluster = signal.start(
                new ClusterDirectory(data),
                ManifestFile.parse(TextFile.read(file, terminal().in())),
                terminal().out()::println);
        ServingCheck.require(cluster.file());
        signal.supervise(cluster, () -> terminal().out().println(DetachedSupervisor.SERVING));
        return 0;
    }
}
