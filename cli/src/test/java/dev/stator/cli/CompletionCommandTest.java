package dev.stator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompletionCommandTest {
    @TempDir
    private Path directory;

    @Test
    void scriptCompletesCommandsAndOptionsInBash() throws Exception {
        Called script = Called.with("completion", "bash");
        assertThat(script.exit()).isZero();
        assertThat(Called.with("completion", "zsh")).isEqualTo(script);
        Files.writeString(directory.resolve("script"), script.out());

        assertThat(completed("stator", "st"))
                .contains("stop", "start", "status")
                .doesNotContain("supervise", "get");
        assertThat(completed("stator", "put", "--con")).contains("--context", "--content-type");
        assertThat(completed("stator", "pa")).contains("patch");
        assertThat(completed("stator", "touch", "--")).contains("--ttl", "--expires");
    }

    /** Returns what bash offers for the last word. */
    private String completed(String... words) throws Exception {
        String script =
                "source ./script; COMP_WORDS=(" + String.join(" ", words) + "); COMP_CWORD=" + (words.length - 1)
                        + "; $(complete -p stator | sed 's/.*-F \\([^ ]*\\).*/\\1/'); echo \"${COMPREPLY[@]}\"";
        Path out = directory.resolve("out");
        Process bash = new ProcessBuilder("bash", "-c", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(out.toFile())
                .start();
        assertThat(bash.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return Files.readString(out);
    }
}
