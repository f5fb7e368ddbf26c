package dev.stator.cli.command.cluster;

import dev.stator.cli.command.DataOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.UsageException;
import dev.stator.cli.local.LocalCommands;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stator start NODE}. */
@Command(name = "start", description = "Starts a stopped node of the local cluster, and waits until it serves.")
public final class StartCommand extends Subcommand {
    @Parameters(paramLabel = "NODE", description = "The node's name, as 'stator status' shows it.")
    private String node = "";

    @Option(names = "--wipe", description = "Start with an empty disk. The other nodes copy the data to it.")
    private boolean isWipe;

    @Option(names = "--force", description = "With --wipe: even if no other node has the data, which is then lost.")
    private boolean isForced;

    @Option(
            names = "--accept-rollback",
            description = "Start a node that is quarantined (state 'in doubt') with its rolled-back or damaged data."
                    + " Writes that only this node held are lost, and deletes may be undone.")
    private boolean isRollbackAccepted;

    @Mixin
    private DataOption data = new DataOption();

    @Override
    public Integer call() throws Exception {
        if (isWipe && isRollbackAccepted) {
            throw new UsageException(
                    "--wipe and --accept-rollback exclude each other: an empty disk has no rollback to accept");
        }
        if (isForced && !isWipe) {
            throw new UsageException("--force needs --wipe");
        }
        if (isWipe) {
            terminal()
                    .out()
                    .println(LocalCommands.startWiped(
                            data.directory(), node, isForced, terminal().err()::println));
            return 0;
        }
        if (isRollbackAccepted) {
            LocalCommands.acceptRollback(data.directory(), node);
        }
        terminal().out().println(LocalCommands.start(data.directory(), node));
        return 0;
    }
}
