package dev.stator.cli;

import dev.stator.cli.command.Subcommand;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code stator completion SHELL}. */
@Command(
        name = "completion",
        description = "Prints a script that completes commands and options in a shell.",
        footer = {"", "Example, for .bashrc or .zshrc:", "  source <(stator completion bash)"})
final class CompletionCommand extends Subcommand {
    /** One script serves both. */
    private enum Shell {
        bash,
        zsh
    }

    @Spec
    private CommandSpec own = CommandSpec.create();

    @SuppressWarnings("UnusedVariable") // picocli checks the word
    @Parameters(paramLabel = "SHELL", description = "${COMPLETION-CANDIDATES}.")
    private Shell shell = Shell.bash;

    @Override
    public Integer call() {
        terminal().out().print(AutoComplete.bash("stator", own.root().commandLine()));
        return 0;
    }
}
