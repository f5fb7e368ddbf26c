package dev.stator.cli;

import dev.stator.cli.command.Subcommand;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code stator help [COMMAND]}. */
@Command(name = "help", description = "Lists the commands, or describes one.")
final class HelpCommand extends Subcommand {
    @Spec
    private CommandSpec own = CommandSpec.create();

    @Parameters(arity = "0..1", paramLabel = "COMMAND", description = "The command to describe.")
    private @Nullable String name;

    @Override
    public Integer call() {
        CommandLine stator = own.root().commandLine();
        CommandLine wanted = name == null ? stator : stator.getSubcommands().get(name);
        if (wanted == null) {
            throw new CommandLine.UnmatchedArgumentException(stator, List.of(String.valueOf(name)));
        }
        wanted.usage(terminal().out());
        return 0;
    }
}
