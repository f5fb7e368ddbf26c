package dev.stator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HelpTest {
    private static final String[] COMMANDS = {
        "up",
        "down",
        "stop",
        "start",
        "status",
        "env",
        "ring",
        "get",
        "put",
        "patch",
        "touch",
        "delete",
        "keys",
        "import",
        "export",
        "plan",
        "bench",
        "apply",
        "completion"
    };

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "up | -f, --file=FILE; --data=DIR; --detach; Ctrl-C; Examples:",
                "apply | -f, --file=FILE; --data=DIR; Example:",
                "stop | NODE; --kill; --data=DIR",
                "start | NODE; --wipe; --data=DIR",
                "down | --data=DIR; data is kept",
                "status | --json; --data=DIR",
                "env | --data=DIR; STORE_URL; STORE_CA; STORE_NODES; Example:",
                "ring | --locate=KEY; --json; --data=DIR; --endpoint=URL; --ca=FILE",
                "get | KEY; --context; --out=FILE; --endpoint=URL; --ca=FILE; --data=DIR; --timeout=DURATION; Exit "
                        + "codes:",
                "put | KEY [VALUE]; -f, --file=FILE; --context=TOKEN; --content-type=TYPE; --endpoint=URL; --ca=FILE",
                "patch | KEY [JSON]; -f, --file=FILE; --ttl=DURATION; --renew; --endpoint=URL; --ca=FILE; Examples:",
                "touch | KEY...; --ttl=DURATION; --expires=TIME; --endpoint=URL; Exit codes:; Examples:",
                "delete | KEY; --prefix=P; --yes; --context=TOKEN; --endpoint=URL; --ca=FILE; --data=DIR",
                "keys | --prefix=P; --json; --endpoint=URL; --ca=FILE; --data=DIR; Examples:",
                "import | FILE; --replace; --encoding=NAME; --endpoint=URL; --data=DIR; Examples:",
                "export | --prefix=P; -f, --file=FILE; --endpoint=URL; --data=DIR; Examples:",
                "plan | SCENARIO.json; --json; \"partitions\"",
                "bench | --workload=A..F; --threads; --seconds; --records; --value-bytes; --json; Example:",
                "completion | SHELL; bash, zsh; Example"
            })
    void eachCommandHasHelp(String command, String parts) {
        Called help = Called.with(command.strip(), "--help");

        assertThat(help.exit()).isZero();
        assertThat(help.err()).isEmpty();
        assertThat(help.out())
                .startsWith("Usage: stator " + command.strip())
                .contains(parts.strip().split("; "));
        assertThat(help.out().lines().mapToInt(String::length).max().orElse(0))
                .as("the longest line")
                .isLessThanOrEqualTo(80);
        assertThat(help.out().lines()).as("names such as .gz stay whole").noneMatch(line -> line.endsWith(" ."));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "-h", "help", ""})
    void helpListsTheCommandsInTheOrderOfTheirUse(String word) {
        Called help = word.isEmpty() ? Called.with() : Called.with(word);

        assertThat(help.exit()).isZero();
        assertThat(help.out())
                .startsWith("Usage: stator")
                .contains("Start here:")
                .doesNotContain("supervise");
        int last = 0;
        for (String command : COMMANDS) {
            int at = help.out().indexOf("\n  " + command + " ");
            assertThat(at).as(command).isGreaterThan(last);
            last = at;
        }
    }

    @Test
    void helpWorksWithoutRequiredParameters() {
        assertThat(Called.with("get", "--help").exit()).isZero();
        assertThat(Called.with("put", "-h").exit()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--version", "-V"})
    void theVersionIsOneLineAndTheCommitIsAMessage(String word) {
        Called called = Called.with(word);

        assertThat(called.out()).matches("stator \\S+\n");
        assertThat(called.err())
                .matches(Files.exists(Path.of("../.git")) ? "commit [0-9a-f]{8,}(-dirty)?\n" : "commit unknown\n");
    }

    @Test
    void subcommandPrintsTheVersion() {
        assertThat(Called.with("get", "-V").out())
                .isEqualTo(Called.with("-V").out())
                .isNotEmpty();
    }

    @Test
    void helpIsACommand() {
        Called.with("help", "put").prints(Called.with("put", "--help").out());
        Called.with("help", "statsu").isError(Main.MISUSED).says("did you mean 'status'?");
    }
}
