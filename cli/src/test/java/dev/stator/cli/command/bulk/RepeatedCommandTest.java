package dev.stator.cli.command.bulk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.cli.command.CurrentProcess;
import dev.stator.cli.text.ShellWords;
import java.io.OutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RepeatedCommandTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "it's", "$(id) `id` *", "~", "caf\u00e9\n\u001b[2J", "stator x", "a\\n;b"})
    void shellReadsAWordAsTheUserGaveIt(String word) throws Exception {
        String line = CurrentProcess.withCommand("printf %s " + ShellWords.quoted(word));

        Process shell = new ProcessBuilder("bash").start();
        try (OutputStream script = shell.getOutputStream()) {
            script.write(line.getBytes(UTF_8));
        }

        assertThat(line).doesNotContain("\n", "\u001b");
        assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8)).isEqualTo(word);
    }
}
