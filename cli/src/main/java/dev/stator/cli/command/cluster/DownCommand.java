package dev.stator.cli.command.cluster;

import dev.stator.cli.command.DataOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.local.LocalCommands;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stator down}. */
@Command(name = "down", description = "Stops the local cluster. Its data is kept.")
public final class DownCommand extends Subcommand {
    @Mixin
    private DataOption data = new DataOption();

    @Override
    public Integer call() throws Exception {
        terminal().out().println(LocalCommands.down(data.directory()));
        return 0;
    }
}
