package dev.stator.cli.command.cluster;

import dev.stator.cli.command.DataOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.local.ClusterDirectory;
import dev.stator.cli.local.ClusterFile;
import dev.stator.cli.local.Failure;
import dev.stator.cli.local.LocalCommands;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stator env}. It prints nothing if it fails, so that a shell evaluates all variables or none. */
@Command(
        name = "env",
        description = "Prints the URL and the CA of the running local cluster as shell variables.",
        footer = {
            "",
            "STORE_URL is the URL of a running node, STORE_CA the file with the CA, and",
            "STORE_NODES the host:port of each running node, separated by spaces.",
            "",
            "Example:",
            "  eval \"$(stator env)\"",
            "  curl --cacert \"$STORE_CA\" \"$STORE_URL/v1/keys/cart\""
        })
public final class EnvCommand extends Subcommand {
    @Mixin
    private DataOption data = new DataOption();

    @Override
    public Integer call() throws Failure {
        ClusterDirectory directory = data.directory();
        ClusterFile cluster = ClusterFile.read(directory);
        List<String> urls = cluster.nodes().stream()
                .filter(EnvCommand::runs)
                .map(ClusterFile.Node::url)
                .toList();
        if (urls.isEmpty()) {
            throw LocalCommands.noNodeRuns(directory, cluster);
        }
        export("STORE_URL", urls.get(0));
        export("STORE_CA", cluster.ca().toAbsolutePath().toString());
        export("STORE_NODES", String.join(" ", urls).replace("https://", ""));
        return 0;
    }

    /** The file still names the processes after a reboot, or after the supervisor was killed. */
    private static boolean runs(ClusterFile.Node node) {
        return node.pid().stream().anyMatch(pid -> ProcessHandle.of(pid).isPresent());
    }

    private void export(String variable, String value) {
        terminal().out().println("export " + variable + "=" + Welcome.quoted(value));
    }
}
