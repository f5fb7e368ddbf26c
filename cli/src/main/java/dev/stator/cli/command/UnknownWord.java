package dev.stator.cli.command;

import dev.stator.ring.text.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Explains a call with a word that is no command, option or parameter, and names the nearest one. Pure. */
public final class UnknownWord {
    private UnknownWord() {}

    /** Describes what is wrong with a call: its unknown word, else the message of picocli. */
    public static String description(ParameterException mistake) {
        CommandLine command = mistake.getCommandLine();
        List<String> unknown = mistake instanceof UnmatchedArgumentException unmatched
                ? unmatched.getUnmatched()
                : command.getUnmatchedArguments(); // picocli reports only the missing parameter where there is one
        if (unknown.isEmpty()) {
            return String.valueOf(mistake.getMessage());
        }
        String word = unknown.get(0);
        if (word.startsWith("-") && word.length() > 1) {
            return option(command, word);
        }
        return command.getSubcommands().isEmpty()
                ? unexpected(word)
                : "there is no command '" + word + "'" + meant(word, commands(command));
    }

    /** Describes a word after the last parameter of a command. */
    public static String unexpected(String word) {
        return "unexpected argument '" + word + "'; text with spaces needs quotes";
    }

    /**
     * Refuses a word such as {@code -hello}: picocli takes it for {@code -h} and shows the help, and a put would not be
     * done.
     */
    public static void requireNoneIsTakenForHelp(ParseResult parsed) {
        ParseResult last = parsed;
        while (last.hasSubcommand()) {
            last = last.subcommand();
        }
        if (last.isUsageHelpRequested() || last.isVersionHelpRequested()) {
            Optional<String> word = last.originalArgs().stream()
                    .takeWhile(any -> !any.equals("--"))
                    .filter(any -> any.matches("(?s)-[hV]+[^hV].*"))
                    .findFirst();
            if (word.isPresent()) {
                throw new UnmatchedArgumentException(last.commandSpec().commandLine(), List.of(word.get()));
            }
        }
    }

    private static String option(CommandLine command, String word) {
        String name = word.contains("=") ? word.substring(0, word.indexOf('=')) : word;
        for (Map.Entry<String, CommandLine> sub : command.getSubcommands().entrySet()) {
            if (options(sub.getValue()).contains(name)) {
                return "the option '" + name + "' comes after the command, as in 'stator " + sub.getKey() + " " + name
                        + "'";
            }
        }
        String description = "there is no option '" + name + "'" + meant(name, options(command));
        List<String> texts = command.getCommandSpec().positionalParameters().stream()
                .map(parameter -> parameter.paramLabel())
                .filter(label -> label.equals("KEY") || label.equals("VALUE"))
                .toList();
        return texts.isEmpty()
                ? description
                : description + "; a " + String.join(" or ", texts) + " that begins with '-' comes after '--', as in '"
                        + command.getCommandSpec().qualifiedName() + " -- " + String.join(" ", texts) + "'";
    }

    private static List<String> options(CommandLine command) {
        return new ArrayList<>(command.getCommandSpec().optionsMap().keySet());
    }

    private static List<String> commands(CommandLine command) {
        return command.getSubcommands().entrySet().stream()
                .filter(entry ->
                        !entry.getValue().getCommandSpec().usageMessage().hidden())
                .map(Map.Entry::getKey)
                .toList();
    }

    private static String meant(String word, List<String> names) {
        Optional<String> nearest = Spelling.nearest(word, names);
        return nearest.isEmpty() ? "" : "; did you mean '" + nearest.get() + "'?";
    }
}
