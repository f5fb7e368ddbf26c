package dev.stator.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnvCommandTest {
    private static final Object RUNNING = ProcessHandle.current().pid();
    private static final Object STOPPED = new ObjectMapper().nullNode();

    /** No system has a process with this ID. */
    private static final Object VANISHED = Integer.MAX_VALUE;

    @TempDir
    private Path data;

    @Test
    void variablesNameOnlyRunningNodes() throws IOException {
        writeCluster("/ca.crt", STOPPED, RUNNING, VANISHED, RUNNING);

        Called env = Called.with("env", "--data", data.toString());

        assertThat(env.exit()).as(env.err()).isZero();
        assertThat(env.out()).isEqualTo("""
                export STORE_URL=https://127.0.0.1:8001
                export STORE_CA=/ca.crt
                export STORE_NODES='127.0.0.1:8001 127.0.0.1:8003'
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/my stores/ca", "/ada's/\"ca\"", "/$HOME/$(echo a)/`echo b`;*", "/a\nb\\n", "/a:~/b"})
    void shellGetsThePathOfTheCaUnchanged(String ca) throws Exception {
        writeCluster(ca, RUNNING);
        String printed = Called.with("env", "--data", data.toString()).out();

        Process shell = new ProcessBuilder("sh", "-c", "eval \"$1\" && printenv STORE_CA", "sh", printed).start();

        assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8)).isEqualTo(ca + "\n");
        assertThat(shell.waitFor()).isZero();
    }

    @Test
    void clusterWithoutARunningNodeIsAnErrorAndPrintsNoVariable() throws IOException {
        writeCluster("/ca.crt", STOPPED, VANISHED);

        Called env = Called.with("env", "--data", data.toString());

        env.isError(Main.FAILED).says("no node of 'cart' runs; start it with");
        assertThat(env.out()).isEmpty();
    }

    /** Writes the file of a cluster with one node for each process ID, on the ports from 8000. */
    private void writeCluster(String ca, Object... pids) throws IOException {
        List<Map<String, Object>> nodes = new ArrayList<>();
        for (Object pid : pids) {
            nodes.add(Map.of("pid", pid, "url", "https://127.0.0.1:" + (8000 + nodes.size())));
        }
        new ObjectMapper()
                .writeValue(data.resolve("cluster.json").toFile(), Map.of("name", "cart", "ca", ca, "nodes", nodes));
    }
}
