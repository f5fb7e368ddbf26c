package dev.stator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.testkit.TestPorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which calls the launcher serves with curl, and which it passes to the program. The program is a script that
 * prints its arguments.
 */
class QuickTest {
    private static final String PROBLEM = "application/problem+json";

    @TempDir
    private Path directory;

    private FakeStore store;

    @BeforeEach
    void install() throws Exception {
        assumeThat(List.of(Path.of("/usr/bin/curl"), Path.of("/usr/bin/setpriv")))
                .as("curl and setpriv are installed")
                .allMatch(Files::isExecutable);
        store = new FakeStore(directory);
        Path launcher = Files.createDirectories(directory.resolve("program/launcher"));
        Files.copy(Path.of("src/main/launcher/quick.sh"), launcher.resolve("quick.sh"));
        Files.copy(Path.of("../stator"), directory.resolve("stator"));
        Path java = Files.createDirectories(directory.resolve("java/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\nprintf '%s\\n' \"java $*\"\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        cluster("https://127.0.0.1:" + TestPorts.free(), store.url());
        // The launcher gives curl 1.25 s, which a busy machine can miss. The last options count.
        curlIn("bin", "#!/bin/sh\nexec /usr/bin/curl \"$@\" --connect-timeout 60 --max-time 60\n");
        script("bin", "sleep", "#!/bin/sh\necho \"$@\" >> slept\n");
    }

    @AfterEach
    void close() {
        if (store != null) {
            store.close();
        }
    }

    @Test
    void getPrintsTheValueByteForByte() throws Exception {
        for (String value : List.of("milk", "", "a\0b\n\n", "\u00e4")) {
            store.answers(200, "text/plain", value);

            assertThat(stator("get", "cart")).isEqualTo(new Called(0, value, ""));
        }
        assertThat(stator(store.addressed("get", "cart"))).isEqualTo(new Called(0, "\u00e4", ""));
    }

    @Test
    void requestsEqualThoseOfTheProgram() throws Exception {
        String[][] calls = {
            {"put", "cart", "@x 'y'\n"},
            {"put", "..x/a", ""},
            {"delete", "a/b c"},
            {"put", "x..", "-1".repeat(2000).substring(1)},
            {"delete", "{a,b}[1]'\"$HOME`?#%d=&"}
        };
        for (String[] words : calls) {
            assertThat(stator(words)).isEqualTo(new Called(0, "", ""));
            Called.with(store.called(words)).prints("");
        }

        List<FakeStore.Asked> asked = store.asked().stream()
                .map(one -> new FakeStore.Asked(
                        one.method(), one.path().replace("%2E", "."), one.context(), one.type(), one.body()))
                .toList();
        assertThat(asked).hasSize(2 * calls.length);
        for (int i = 0; i < asked.size(); i += 2) {
            assertThat(asked.get(i)).isEqualTo(asked.get(i + 1));
        }
    }

    @Test
    void missingValueIsReportedInTheWordsOfTheProgram() throws Exception {
        for (String problem : List.of("{\"deleted\":true}", "{\"deleted\":false}")) {
            store.answers(404, PROBLEM, problem);

            assertThat(stator("get", "cart")).isEqualTo(Called.with(store.called("get", "cart")));
        }
    }

    @Test
    void otherCallsArePassedToTheProgram() throws Exception {
        for (String words : List.of(
                "get",
                "get a b",
                "get -- a",
                "get --help",
                "get \u00e4",
                "get a --timeout 1s",
                "get a --ca x",
                "get a --data x --data y",
                "get a --data",
                "get a --endpoint https://127.0.0.1:1",
                "get a --data none",
                "put a",
                "put a -",
                "put ../x y",
                "get a//b",
                "delete /a",
                "delete a\\u000ab",
                "get base64:/3g=",
                "put a b c",
                "put a \u00e4",
                "put a -f x",
                "delete a --context x",
                "status")) {
            Called called = stator(words.split(" "));

            assertThat(called.out()).startsWith("java ").endsWith("dev.stator.cli.Main " + words + "\n");
        }
        assertThat(store.asked()).isEmpty();
    }

    @Test
    void failedAnswersArePassedToTheProgram() throws Exception {
        for (int status : new int[] {300, 400}) {
            store.answers(status, PROBLEM, "{}");

            assertThat(stator("delete", "cart").out()).endsWith("dev.stator.cli.Main delete cart\n");
            assertThat(stator("get", "cart").out()).startsWith("java ").endsWith("dev.stator.cli.Main get cart\n");
        }
    }

    /** Without the id, the program would repeat a finished write, or report it as "not written". */
    @Test
    void programKnowsTheIdOfAWriteThatMayHaveBeenApplied() throws Exception {
        store.answers(504, PROBLEM, "{\"outcome\":\"unknown\"}");
        assertThat(stator("put", "cart", "milk").out()).contains("-Dstator.sent=");

        store.answers(503, PROBLEM, "{\"outcome\":\"not-applied\"}");
        assertThat(stator("put", "cart", "milk").out()).startsWith("java ").doesNotContain("-Dstator.sent=");

        cluster("https://127.0.0.1:" + TestPorts.free());
        assertThat(stator("put", "cart", "milk").out()).startsWith("java ").doesNotContain("-Dstator.sent=");
    }

    @Test
    void answerOfNoNodeIsPassedToTheProgram() throws Exception {
        for (int status : new int[] {200, 204, 404}) {
            answers(status, "X-Exposed", "Stator-Context: seen");

            assertThat(stator("get", "cart").out()).startsWith("java ");
            assertThat(stator("put", "cart", "milk").out()).contains("-Dstator.sent=");
            assertThat(stator("delete", "cart").out()).contains("-Dstator.sent=");
        }
    }

    @Test
    void pathOfTheEndpointIsUsed() throws Exception {
        for (String path : List.of("/eu/cart", "/eu/cart/")) {
            stator(
                            "delete",
                            "a",
                            "--endpoint",
                            store.url() + path,
                            "--ca",
                            store.ca().toString())
                    .prints("");
        }

        assertThat(store.asked()).extracting(FakeStore.Asked::path).containsOnly("/eu/cart/v1/keys/a");
    }

    @Test
    void retryAfterIsObeyedWithinTheTimeout() throws Exception {
        answers(429, "Retry-After", "1");
        assertThat(stator(store.addressed("put", "a", "b")).out())
                .contains("Main put --timeout 4s a b")
                .doesNotContain("-Dstator.sent=");
        assertThat(directory.resolve("slept")).hasContent("1");

        answers(429, "Retry-After", "30");
        stator(store.addressed("put", "a", "b")).isError(1).says("not written: ", "status 429", "retry after 30 s");

        answers(503, "Retry-After", "Fri, 01 Jan 2100 00:00:00 GMT");
        stator(store.addressed("put", "a", "b")).isError(1).says("may have been done or not: ", "status 503");
    }

    /** As that of a snap, which has a /tmp of its own. */
    @Test
    void aCurlThatWritesElsewhereIsNotTrusted() throws Exception {
        curlIn("snap", """
                #!/bin/bash
                for word; do case $word in /tmp/*) words+=(/dev/null) ;; *) words+=("$word") ;; esac; done
                exec bin/curl "${words[@]}"
                """);
        store.answers(200, "text/plain", "milk");
        String call = "PATH=$PWD/snap:$PATH TMPDIR=/tmp ./stator get cart";

        assertThat(run("bash", "-c", call).out()).startsWith("java ").endsWith("dev.stator.cli.Main get cart\n");
        store.answers(404, PROBLEM, "{\"deleted\":true}");
        assertThat(run("bash", "-c", call).out()).startsWith("java ").endsWith("dev.stator.cli.Main get cart\n");
    }

    @Test
    void curlOfAWriteEndsWithAKilledLauncher() throws Exception {
        curlIn("slow", "#!/bin/bash\nexec /bin/sleep 120 > connection\n");

        Called called = run("bash", "-c", """
                mkfifo connection
                PATH=$PWD/slow:$PATH TMPDIR=$PWD bash stator put cart milk &
                exec < connection
                kill -KILL $!
                timeout 60 cat
                """);

        assertThat(called.exit()).as("the end of the connection").isZero();
    }

    /** By default, curl trusts what it finds in /etc/ssl/certs beside the given authority. */
    @Test
    void theGivenAuthorityIsTheOnlyOne() throws Exception {
        curlIn("loud", "#!/bin/bash\necho \"$@\" > asked\n");

        assertThat(run("bash", "-c", "PATH=$PWD/loud:$PATH ./stator get cart").out())
                .startsWith("java ");

        assertThat(directory.resolve("asked")).content().contains("--cacert " + store.ca() + " --capath /dev/null ");
    }

    @ParameterizedTest
    @CsvSource({"1.8.0_392, 8", "21.0.2, 21", "24, 24"})
    void anOldJavaIsRefused(String version, String name) throws Exception {
        Files.writeString(directory.resolve("java/release"), "IMPLEMENTOR=\"X\"\nJAVA_VERSION=\"" + version + "\"\n");

        stator("status")
                .isError(1)
                .says("needs Java 25 or newer, and " + directory.toRealPath() + "/java/bin/java is Java " + name);
    }

    @Test
    void hintsNameTheCommandAsItIsTyped() throws Exception {
        assertThat(run("bash", "-c", "./stator status").out()).contains(" -Dstator.command=./stator ");
        assertThat(run("bash", "-c", "PATH=$PWD:$PATH stator status").out()).doesNotContain("-Dstator.command");
    }

    @Test
    void unwritableOutputIsPassedToTheProgram() throws Exception {
        store.answers(200, "text/plain", "milk");

        Called called = run("bash", "-c", "./stator get cart > /dev/full");

        assertThat(called.exit()).isNotZero();
        assertThat(called.err()).doesNotContain("cat");
    }

    @Test
    void aWrongJavaHomeIsNamed() throws Exception {
        run("bash", "-c", "JAVA_HOME=/nope ./stator status").isError(1).says("JAVA_HOME is '/nope'");
    }

    private void answers(int status, String header, String value) {
        store.servedBy(exchange -> {
            exchange.getResponseHeaders().set(header, value);
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
    }

    private void curlIn(String folder, String script) throws IOException {
        script(folder, "curl", script);
    }

    private void script(String folder, String name, String text) throws IOException {
        Path file = Files.createDirectories(directory.resolve(folder)).resolve(name);
        assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
    }

    private void cluster(String... urls) throws IOException {
        Path file = store.asCluster(directory.resolve(".stator/cart"), Optional.of(1L))
                .resolve("cluster.json");
        ObjectMapper json = new ObjectMapper();
        ObjectNode cluster = (ObjectNode) json.readTree(file.toFile());
        ArrayNode nodes = json.createArrayNode();
        for (String url : urls) {
            nodes.add(((ObjectNode) cluster.path("nodes").path(0)).deepCopy().put("url", url));
        }
        cluster.set("nodes", nodes);
        Files.writeString(file, cluster.toPrettyString()); // ClusterFile writes the same format
    }

    private Called stator(String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of("bash", "stator"));
        command.addAll(Arrays.asList(words));
        return run(command.toArray(String[]::new));
    }

    private Called run(String... command) throws Exception {
        Path out = directory.resolve("out");
        Path err = directory.resolve("err");
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("JAVA_HOME", directory.resolve("java").toString());
        builder.environment().put("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));
        builder.environment().put("LC_ALL", "C.UTF-8");
        Process process = builder.directory(directory.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
        return new Called(
                process.exitValue(),
                Files.readString(out, StandardCharsets.UTF_8),
                Files.readString(err, StandardCharsets.UTF_8));
    }
}
