package dev.stator.cli.command.bulk;

import dev.stator.cli.command.CurrentProcess;
import dev.stator.cli.data.PrintableText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Writes the running command as a line that a user can paste into a shell. Pure. */
final class RepeatedCommand {
    private RepeatedCommand() {}

    /**
     * @param first the words that follow the name of the command
     * @param omitted the names of options that are left out
     */
    static String of(ParseResult parsed, List<String> first, Set<String> omitted) {
        List<String> words = new ArrayList<>(
                List.of(CurrentProcess.command(), parsed.commandSpec().name()));
        words.addAll(first);
        for (OptionSpec option : new LinkedHashSet<>(parsed.matchedOptions())) {
            String name = option.longestName();
            if (omitted.contains(name)) {
                continue;
            } else if (option.arity().max() == 0) {
                words.add(Boolean.FALSE.equals(option.getValue()) ? name + "=false" : name);
                continue;
            }
            for (String value : option.originalStringValues()) {
                String shown = name.equals("--endpoint") ? value.replaceFirst("[^/]*@", "") : value; // no password
                words.addAll(shown.startsWith("-") ? List.of(name + "=" + shown) : List.of(name, shown));
            }
        }
        return words.stream().map(RepeatedCommand::quoted).collect(Collectors.joining(" "));
    }

    static String quoted(String word) {
        if (word.matches("[A-Za-z0-9_./:@%+,-][A-Za-z0-9_./:@%+,=-]*")) {
            return word;
        } else if (PrintableText.all(word).equals(word) && !word.contains("stator ")) { // messages rewrite 'stator ...'
            return "'" + word.replace("'", "'\\''") + "'";
        }
        StringBuilder escaped = new StringBuilder("$'");
        for (byte each : word.getBytes(StandardCharsets.UTF_8)) {
            escaped.append(
                    each > 0 && Character.isLetterOrDigit(each) ? Character.toString(each) : "\\x%02x".formatted(each));
        }
        return escaped + "'";
    }
}
