package dev.stator.cli.command.cluster;

import dev.stator.cli.command.DataOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.local.LocalCommands;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stator stop NODE}. */
@Command(
        name = "stop",
        description = "Stops one node of the local cluster. It stays down until 'stator start' starts it.")
public final class StopCommand extends Subcommand {
    @Parameters(paramLabel = "NODE", description = "The node's name, as 'stator status' shows it.")
    private String node = "";

    @Option(names = "--kill", description = "Stop with SIGKILL, as in a crash.")
    private boolean isKill;

    @Mixin
    private DataOption data = new DataOption();

    @Override
    public Integer call() throws Exception {
        terminal().out().println(LocalCommands.stop(data.directory(), node, isKill));
        return 0;
    }
}
