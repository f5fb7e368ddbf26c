package dev.stator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that wrong usage gives one line on standard error, which names the command's help, and exit code 2. */
class UsageExceptionTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nonsense | stator",
                "--nonsense | stator",
                "up now | stator up",
                "up --nonsense | stator up",
                "up -f | stator up",
                "up --links eu | stator up",
                "up --links eu, | stator up",
                "up --links eu,eu | stator up",
                "up --links eu,../us | stator up",
                "up --links eu,us= | stator up",
                "up --links eu=a,us=./a | stator up",
                "apply | stator apply",
                "down --nonsense | stator down",
                "stop | stator stop",
                "stop a b | stator stop",
                "start | stator start",
                "start a --kill | stator start",
                "status a | stator status",
                "ring --locate | stator ring",
                "get | stator get",
                "get a b --context | stator get",
                "get a b --out c | stator get",
                "get a --nonsense | stator get",
                "get a --timeout 5 | stator get",
                "get a --timeout s | stator get",
                "get a --timeout 1.5s | stator get",
                "get a --timeout 0s | stator get",
                "get a --timeout 11s | stator get",
                "get a --endpoint http://host:1 | stator get",
                "get a --endpoint https:// | stator get",
                "put | stator put",
                "put a | stator put",
                "put a b c | stator put",
                "put a b -f c | stator put",
                "put --pairs | stator put",
                "put --pairs a | stator put",
                "put --pairs =a | stator put",
                "put --pairs a=b c=d -f e | stator put",
                "put --pairs a=b --context c | stator put",
                "put a b --context | stator put",
                "put a b --content-type \u00e9 | stator put",
                "delete | stator delete",
                "completion fish | stator completion",
                "plan | stator plan",
                "plan a b | stator plan",
                "bench --workload Z | stator bench",
                "bench --workload E | stator bench",
                "bench --threads 0 | stator bench",
                "bench --threads x | stator bench",
                "bench --seconds -1 | stator bench",
                "bench --records 0 | stator bench",
                "bench --value-bytes -1 | stator bench",
                "bench --value-bytes 16777217 | stator bench",
                "bench --warmup -1 | stator bench",
                "bench --read-percent 101 | stator bench",
                "bench --overload 1 | stator bench"
            })
    void misuseIsOneLineThatNamesTheHelp(String words, String command) {
        Called result = Called.with(words.strip().split(" "));

        result.isError(Main.MISUSED).says("(see '" + command.strip() + " --help')");
        assertThat(result.out()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "stauts | there is no command 'stauts'; did you mean 'status'?",
                "nonsense | there is no command 'nonsense' (see",
                "supervisor | there is no command 'supervisor' (see", // the nearest command is hidden
                "status --jsn | there is no option '--jsn'; did you mean '--json'?",
                "get a --tiemout=5s | there is no option '--tiemout'; did you mean '--timeout'?",
                "--json status | the option '--json' comes after the command, as in 'stator status --json'",
                "put k --a | comes after '--', as in 'stator put -- KEY VALUE'",
                "put k -hello | comes after '--', as in 'stator put -- KEY VALUE'",
                "put k -Version | comes after '--', as in 'stator put -- KEY VALUE'",
                "get --a | comes after '--', as in 'stator get -- KEY'",
                "delete -x | comes after '--', as in 'stator delete -- KEY'",
                "put k two words | unexpected argument 'words'; text with spaces needs quotes"
            })
    void messageNamesTheNearestWord(String words, String message) {
        Called.with(words.strip().split(" ")).isError(Main.MISUSED).says(message.strip());
    }

    @ParameterizedTest
    @MethodSource
    void aKeyHas1To1024Bytes(List<String> words) {
        Called.with(words.toArray(String[]::new)).isError(Main.MISUSED).says("a key has 1 to 1024 bytes");
    }

    static Stream<List<String>> aKeyHas1To1024Bytes() {
        String tooLong = "\u00e9".repeat(513);
        return Stream.of("", tooLong)
                .flatMap(key -> Stream.of(
                        List.of("get", key),
                        List.of("put", key, "value"),
                        List.of("delete", key),
                        List.of("ring", "--locate", key)));
    }

    /** Java replaces bytes that it cannot decode by U+FFFD, so different keys would become one. */
    @ParameterizedTest
    @MethodSource
    void undecodableTextIsRefused(List<String> words) {
        Called.with(words.toArray(String[]::new)).isError(Main.MISUSED).says("not text in UTF-8");
    }

    static Stream<List<String>> undecodableTextIsRefused() {
        return Stream.of(
                List.of("get", "caf\ufffd"),
                List.of("put", "caf\ufffd", "value"),
                List.of("put", "key", "caf\ufffd"),
                List.of("delete", "caf\ufffd"),
                List.of("ring", "--locate", "caf\ufffd"));
    }

    /** An empty path mostly comes from an unset variable, and would mean the working directory. */
    @Test
    void emptyPathIsRefused() {
        for (String[] words : new String[][] {
            {"up", "--data", ""}, {"up", "-f", ""}, {"get", "a", "--out="}, {"get", "a", "--ca", ""}, {"plan", ""}
        }) {
            Called.with(words).isError(Main.MISUSED).says("the name of a file or directory is empty");
        }
    }

    @Test
    void contextWithSpacesIsRefused() {
        Called.with("put", "a", "b", "--context", "two words").isError(Main.MISUSED);
        Called.with("delete", "a", "--context", "").isError(Main.MISUSED);
    }
}
