package dev.stator.cli;

import dev.stator.testkit.GeneratedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Generates the reference of the commands from their help. */
class CommandsPageTest {
    private static final Path PAGE = Path.of("../docs/reference/COMMANDS.md");
    private static final String COMMAND = GeneratedFile.command("cli", "CommandsPageTest");
    private static final Pattern LISTED = Pattern.compile("(?m)^ {2}([a-z]+) {2}");

    @Test
    void pageIsCurrent() throws IOException {
        String overview = Called.with("--help").out();
        List<String> commands =
                LISTED.matcher(overview).results().map(line -> line.group(1)).toList();

        StringBuilder page = new StringBuilder("""
                # Commands

                This page has the help of `stator` and of each subcommand.

                <!-- Generated from the help of the commands by: %s -->

                ```text
                %s```
                """.formatted(COMMAND, overview));
        for (String command : commands) {
            page.append("\n## stator %s\n```text\n%s```\n"
                    .formatted(command, Called.with(command, "--help").out()));
        }

        GeneratedFile.assertCurrent(PAGE, page.toString().replaceAll(" +\n", "\n"), COMMAND);
    }
}
