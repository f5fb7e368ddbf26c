package dev.stator.cli;

import dev.stator.cli.command.CurrentProcess;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.Terminal;
import dev.stator.cli.command.UnknownWord;
import dev.stator.cli.command.UsageException;
import dev.stator.cli.command.bulk.BackupCommand;
import dev.stator.cli.command.bulk.ExportCommand;
import dev.stator.cli.command.bulk.ImportCommand;
import dev.stator.cli.command.bulk.RestoreCommand;
import dev.stator.cli.command.cluster.ApplyCommand;
import dev.stator.cli.command.cluster.DownCommand;
import dev.stator.cli.command.cluster.EnvCommand;
import dev.stator.cli.command.cluster.StartCommand;
import dev.stator.cli.command.cluster.StatusCommand;
import dev.stator.cli.command.cluster.StopCommand;
import dev.stator.cli.command.cluster.SuperviseCommand;
import dev.stator.cli.command.cluster.UpCommand;
import dev.stator.cli.command.key.DeleteCommand;
import dev.stator.cli.command.key.GetCommand;
import dev.stator.cli.command.key.KeysCommand;
import dev.stator.cli.command.key.PatchCommand;
import dev.stator.cli.command.key.PutCommand;
import dev.stator.cli.command.key.RingCommand;
import dev.stator.cli.command.key.TouchCommand;
import dev.stator.cli.command.sizing.BenchCommand;
import dev.stator.cli.command.sizing.PlanCommand;
import dev.stator.cli.data.ListingFailed;
import dev.stator.cli.local.Failure;
import dev.stator.cli.text.PrintableText;
import dev.stator.node.build.Build;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * Runs the {@code stator} command. Exit codes: 0 done, 1 failed, 2 wrong usage, 4 the key has no value, 5 the key has
 * several versions.
 */
@Command(
        name = "stator",
        description = "A leaderless, replicated key-value store: runs a local cluster, and is a client for any store.",
        mixinStandardHelpOptions = true,
        versionProvider = Subcommand.Version.class,
        footer = {
            "",
            "Start here:",
            "  stator up --detach        three nodes on this machine",
            "  stator put cart milk",
            "  stator get cart",
            "  stator status",
            "  stator down",
            "",
            "Exit codes: 0 success, 1 failure, 2 wrong usage; for 'get' and 'touch'",
            "also 4 no value, and for 'get' 5 several versions. Errors are one line on",
            "standard error."
        })
public final class Main implements Callable<Integer>, Supplier<Terminal> {
    static final int FAILED = 1;
    static final int MISUSED = 2;

    /** In the order of the help. */
    private static final List<String> COMMANDS =
            List.of(("up down stop start status env ring get put patch touch delete keys import export backup restore"
                            + " plan bench apply completion help supervise")
                    .split(" "));

    private final Terminal terminal;

    @Spec
    private CommandSpec own = CommandSpec.create();

    private Main(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Terminal get() {
        return terminal;
    }

    public static void main(String[] args) {
        // Log lines of libraries would mix with the output, and loading a logger takes a tenth of a command's run time.
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        System.exit(run(Terminal.ofThisProcess(), args));
    }

    /** Runs one command and returns its exit code. */
    static int run(Terminal terminal, String... args) {
        CommandLine line = new CommandLine(new Main(terminal));
        needed(args).forEach(name -> line.addSubcommand(command(name)));
        int code = line.setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8))
                .setExpandAtFiles(false) // keys and values are taken as they are typed
                .setTrimQuotes(false)
                .registerConverter(Path.class, Main::path)
                .registerConverter(Charset.class, Main::encoding)
                .setExecutionStrategy(parsed -> {
                    UnknownWord.requireNoneIsTakenForHelp(parsed);
                    return new CommandLine.RunLast().execute(parsed);
                })
                .setParameterExceptionHandler(
                        (mistake, given) -> misused(mistake.getCommandLine(), UnknownWord.description(mistake)))
                .setExecutionExceptionHandler(
                        (failure, command, parsed) -> terminal.out().isReaderGone() ? FAILED : failed(command, failure))
                .execute(args);
        return code == FAILED || code == MISUSED ? code : written(terminal, line, code);
    }

    /** Refuses an empty path: it mostly comes from an unset variable, and would mean the working directory. */
    private static Path path(String text) {
        if (text.isEmpty()) {
            throw new CommandLine.TypeConversionException("the name of a file or directory is empty");
        }
        return Path.of(text);
    }

    private static Charset encoding(String name) {
        try {
            return Charset.forName(name.equalsIgnoreCase("macintosh") ? "x-MacRoman" : name);
        } catch (IllegalArgumentException e) {
            throw new CommandLine.TypeConversionException("there is no encoding " + PrintableText.quoted(name)
                    + "; common ones are UTF-8, UTF-16LE, windows-1252, ISO-8859-15, macintosh and Shift_JIS");
        }
    }

    /** Turns a success into a failure where the output could not be written completely. */
    private static int written(Terminal terminal, CommandLine line, int code) {
        try {
            terminal.out().requireWritten();
            if (line.getParseResult().asCommandLineList().stream().anyMatch(CommandLine::isVersionHelpRequested)) {
                terminal.err().println("commit " + Build.COMMIT); // scripts read the version's one line of output
            }
            return code;
        } catch (Failure e) {
            if (!terminal.out().isReaderGone()) {
                printError(line, String.valueOf(e.getMessage()));
            }
            return FAILED;
        }
    }

    /** Returns only the command that is called, if the others do not matter: picocli is slow to read a command. */
    private static List<String> needed(String... args) {
        if (args.length == 1 && args[0].matches("-V|--version")) {
            return List.of();
        }
        boolean isOne = args.length > 0 && COMMANDS.contains(args[0]) && !args[0].matches("completion|help");
        return isOne ? List.of(args[0]) : COMMANDS;
    }

    private static Subcommand command(String name) {
        return switch (name) {
            case "up" -> new UpCommand();
            case "down" -> new DownCommand();
            case "stop" -> new StopCommand();
            case "start" -> new StartCommand();
            case "status" -> new StatusCommand();
            case "env" -> new EnvCommand();
            case "ring" -> new RingCommand();
            case "get" -> new GetCommand();
            case "put" -> new PutCommand();
            case "patch" -> new PatchCommand();
            case "touch" -> new TouchCommand();
            case "delete" -> new DeleteCommand();
            case "keys" -> new KeysCommand();
            case "import" -> new ImportCommand();
            case "export" -> new ExportCommand();
            case "backup" -> new BackupCommand();
            case "restore" -> new RestoreCommand();
            case "plan" -> new PlanCommand();
            case "bench" -> new BenchCommand();
            case "apply" -> new ApplyCommand();
            case "completion" -> new CompletionCommand();
            case "help" -> new HelpCommand();
            case "supervise" -> new SuperviseCommand();
            default -> throw new IllegalStateException("no such command: " + name);
        };
    }

    private static int misused(CommandLine command, String mistake) {
        String help = command.getCommandSpec().qualifiedName() + " --help";
        printError(command, mistake + " (see '" + help + "')");
        return MISUSED;
    }

    private static int failed(CommandLine command, Exception failure) throws Exception {
        if (failure instanceof UsageException) {
            return misused(command, String.valueOf(failure.getMessage()));
        }
        if (failure instanceof Failure || failure instanceof ListingFailed) {
            printError(command, String.valueOf(failure.getMessage()));
            return FAILED;
        }
        if (failure instanceof InterruptedException) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
        throw failure;
    }

    /** Prints an error in one line. Messages in the form of kubectl list several problems on lines of their own. */
    private static void printError(CommandLine command, String text) {
        String line = CurrentProcess.withCommand(text.strip())
                .replaceAll(":\\s*\n\\* ", ": ")
                .replaceAll("\\s*\n\\* ", "; ")
                .replaceAll("\\s*\\n(?=The KeyValueStore )", "; ")
                .replaceAll("\\s*\n\\s*", " ");
        command.getErr().println("stator: " + line);
    }

    /** Prints the help, which lists all commands. */
    @Override
    public Integer call() {
        own.commandLine().usage(terminal.out());
        return 0;
    }
}
