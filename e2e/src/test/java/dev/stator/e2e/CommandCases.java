package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command, the console in Chromium, and the metrics of one running cluster. */
abstract class CommandCases {
    private static final Path BROWSER = Path.of("/usr/bin/chromium");
    private static final Pattern METRIC = Pattern.compile("\\bstator_[a-z0-9_]+");
    private static final Pattern HELP = Pattern.compile("(?m)^# HELP (stator_\\S+) (.*)$");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(stator_\\S+)` \\| (.*?) \\| .+ \\|$");

    private final Cluster cluster;
    private final Path manifest;

    @TempDir
    private Path directory;

    /** @param manifest the file from which the cluster was started */
    CommandCases(Cluster cluster, Path manifest) {
        this.cluster = cluster;
        this.manifest = manifest;
    }

    @Test
    void putGetDeleteEndWithTheCodesOfTheContract() throws Exception {
        Path value = Files.writeString(directory.resolve("value"), "from a file");

        assertThat(cluster.stator("get", "codes").exit()).isEqualTo(4);
        assertThat(cluster.stator("put", "codes", "milk").exit()).isZero();
        assertThat(cluster.stator("get", "codes").out()).isEqualTo("milk");
        assertThat(cluster.stator("put", "codes", "-f", value.toString(), "--timeout", "10s")
                        .exit())
                .isZero();
        assertThat(cluster.stator("get", "codes").out()).isEqualTo("from a file");
        assertThat(cluster.stator("delete", "codes").exit()).isZero();
        assertThat(cluster.stator("get", "codes").exit()).isEqualTo(4);
        assertThat(cluster.stator("get").exit()).isEqualTo(2);
    }

    @Test
    void valueWithATtlIsDeletedOnEveryNode() throws InterruptedException {
        Key key = Key.of("session");

        cluster.inProcess("put", "session", "x7f", "--ttl", "1h").orFail();
        for (Cluster.Node node : cluster.nodes()) {
            assertThat(read(node, key))
                    .isInstanceOfSatisfying(
                            ReadResult.Found.class,
                            found -> assertThat(found.expires()).isPresent());
        }
        cluster.inProcess("put", "session", "x7f", "--ttl", "2s").orFail();
        Thread.sleep(3_000);

        for (Cluster.Node node : cluster.nodes()) {
            assertThat(read(node, key))
                    .isInstanceOfSatisfying(
                            ReadResult.NotFound.class,
                            gone -> assertThat(gone.deleted()).isTrue());
        }
        assertThat(cluster.stator("get", "session").exit()).isEqualTo(4);
    }

    private ReadResult read(Cluster.Node node, Key key) {
        try (StatorClient client = cluster.patientClientOf(node)) {
            return client.get(key).join();
        }
    }

    @Test
    void severalVersionsArePrintedAsJsonWithExitFive() {
        String url = cluster.node(0).url() + "/v1/keys/sib";
        String curl = "curl -sS --cacert " + cluster.ca() + " ";
        String context =
                "ctx=$(" + curl + "-o /dev/null -D - " + url + " | tr -d '\\r' | sed -n 's/^stator-context: //ip'); ";
        Shell shell = new Shell(directory);
        shell.bash(
                        context + curl + "-X PUT -H \"Stator-Context: $ctx\" --data-binary one " + url + "; " + curl
                                + "-X PUT -H \"Stator-Context: $ctx\" --data-binary two " + url,
                        30)
                .orFail();

        Shell.Result read = cluster.stator("get", "sib");

        assertThat(read.exit()).isEqualTo(5);
        assertThat(read.out()).contains("\"siblings\"");
    }

    @Test
    void stoppedNodeStaysDownAndStartedNodeComesBack() {
        cluster.stator("put", "stays", "here").orFail();

        cluster.inProcess("stop", cluster.node(2).name()).orFail();
        assertThat(cluster.stator("get", "stays").out()).isEqualTo("here");
        assertThat(cluster.stator("put", "stays", "still").exit()).isZero();
        cluster.inProcess("start", cluster.node(2).name()).orFail();

        assertThat(cluster.stator("get", "stays").out()).isEqualTo("still");
        assertThat(cluster.inProcess("status", "--json").out()).contains("\"epoch\"");
    }

    @Test
    void aValueThatCouldNotBeWrittenIsAnError() {
        cluster.stator("put", "cut", "short").orFail();

        Shell.Result full = cluster.bash("./stator get cut > /dev/full");
        Shell.Result left = cluster.bash("set -o pipefail; ./stator ring | true");

        assertThat(full.exit()).isEqualTo(1);
        assertThat(full.errWithoutRetries())
                .containsExactly("stator: cannot write the output: No space left on device");
        assertThat(left.exit()).isEqualTo(1);
        assertThat(left.errWithoutRetries())
                .as("errors when the reader ends early, as head does")
                .isEmpty();
    }

    /** The manifest comes from {@code kubectl get -o yaml}, saved by an editor on Windows. */
    @Test
    void foregroundClusterEndsWithZeroOnASignalAndStartsAgainWithoutAManifest() throws Exception {
        String list = """
                apiVersion: v1
                items:
                - apiVersion: stator.dev/v1alpha1
                  kind: KeyValueStore
                  metadata: {name: single, resourceVersion: "4711", uid: 1e0f7a2c-6f0e-4d0b-9b43-0a6b3c1d5e7f}
                  spec:
                    replication: {factor: 1, readQuorum: 1, writeQuorum: 1}
                    partitions: 16
                    nodePools: [{name: std, replicas: 1}]
                  status: {quorum: 1/1/1}
                kind: List
                metadata: {resourceVersion: ""}
                """;
        Files.write(directory.resolve("list.yaml"), ("\ufeff" + list).getBytes(StandardCharsets.UTF_16LE));
        Shell shell = Shell.in(directory);

        try (Cluster single = Cluster.in(shell, "data").withReservedPorts("single")) {
            Shell.Result foreground = shell.bash(
                    "./stator up -f list.yaml --data data > up.log & up=$!; "
                            + "until grep -q 'Ctrl-C stops it' up.log || ! kill -0 $up; do sleep 0.1; done; "
                            + "kill -TERM $up; wait $up",
                    100);
            Shell.Result again = single.upAgain();
            Shell.Result down = single.inProcess("down");

            assertThat(foreground.exit()).as(foreground.err()).isZero();
            assertThat(again.orFail().out()).contains("The store 'single' serves:");
            assertThat(down.exit()).isZero();
        }
    }

    @Test
    @Tag("ci")
    void onlyReplicaIsWipedOnlyByForce() {
        String only = "cart-std-0";
        try (Cluster single = Cluster.up(Shell.in(directory), directory, Cluster.ONE)) {
            single.inProcess("put", "key", "milk", "--timeout", "10s").orFail();
            single.stop(0);

            Shell.Result refused = single.inProcess("start", only, "--wipe");
            single.start(0);
            Shell.Result kept = single.inProcess("get", "key", "--timeout", "10s");
            single.stop(0);
            single.inProcess("start", only, "--wipe", "--force").orFail();

            assertThat(refused.exit()).isEqualTo(1);
            assertThat(refused.err()).contains("has the only replica of its data", "--wipe --force");
            assertThat(kept.out()).isEqualTo("milk");
            Eventually.await("the new, empty partitions")
                    .until(() -> single.inProcess("get", "key").exit() == 4);
        }
    }

    @Test
    @Tag("ci")
    void secondNodeIsNotWipedBeforeTheFirstIsFilled() {
        String manifest = Cluster.ofNodes(2).replace("factor: 3", "factor: 2");
        try (Cluster pair = Cluster.up(Shell.in(directory), directory, manifest)) {
            pair.inProcess("put", "key", "milk", "--timeout", "10s").orFail();
            pair.awaitFullReplication();
            pair.stop(0);
            pair.stop(1);
            pair.inProcess("start", "cart-std-0", "--wipe").orFail();
            pair.stop(0);

            Shell.Result refused = pair.inProcess("start", "cart-std-1", "--wipe");
            pair.start(1);
            pair.start(0);

            assertThat(refused.exit()).isEqualTo(1);
            assertThat(refused.err()).contains("cart-std-0 was wiped and is still being filled", "--force");
            Eventually.await("the value of the node that was not wiped")
                    .until(() -> pair.inProcess("get", "key").out().equals("milk"));
        }
    }

    @Test
    void runningNodeIsNotWipedAndAnEqualManifestChangesNothing() throws IOException {
        String store = cluster.statusOf(0).path("storeId").asText();

        Shell.Result wipe = cluster.inProcess("start", cluster.node(0).name(), "--wipe");
        Shell.Result apply = cluster.inProcess("apply", "-f", manifest.toString());

        assertThat(wipe.exit()).isEqualTo(1);
        assertThat(wipe.err()).contains("is running; stop it first");
        assertThat(apply.exit()).isZero();
        assertThat(apply.out()).contains("no data moves");
        assertThat(cluster.statusOf(0).path("storeId").asText()).isEqualTo(store);
    }

    @Test
    void consoleShowsMembersAndTheVersionsOfAKeyAndKeepsTheirTextAsText() {
        assumeThat(Files.isExecutable(BROWSER))
                .as("no " + BROWSER + ": the console is not tested in a browser")
                .isTrue();
        String type = "text/x; a=\"<b id=bold>\"";
        cluster.inProcess("put", "<i id=key>", "milk", "--content-type", type).orFail();

        String page = cluster.bash("'" + BROWSER + "' --headless --no-sandbox --disable-gpu --user-data-dir=browser"
                        + " --virtual-time-budget=10000 --dump-dom '"
                        + cluster.node(0).admin() + "/#%3Ci%20id%3Dkey%3E'")
                .orFail()
                .out();

        for (int node = 0; node < 3; node++) {
            // On a busy machine, the page may rightly mark a member as slow.
            assertThat(page).containsPattern(cluster.node(node).name() + "(<span class=\"down\"> slow</span>)?</span>");
        }
        assertThat(page)
                .contains("&lt;b id=bold&gt;", "<td>4 B</td>", "33.3 %")
                .doesNotContain("<b id=\"bold\"", "milk");
    }

    @Test
    void nodesExportEveryMetricOfTheAlertsAndTheDashboardAndTheManualDescribesAll() throws IOException {
        Path monitoring = Path.of("..", "charts", "stator", "monitoring");
        Set<String> asked = new TreeSet<>(metrics(Files.readString(monitoring.resolve("rules.yaml"))));
        asked.addAll(metrics(Files.readString(monitoring.resolve("dashboard.json"))));
        asked.removeIf(name -> name.matches("stator_(operator|store|backup)_.*")); // the operator exports them
        assertThat(asked).hasSizeGreaterThan(10);

        String told = cluster.bash("curl -fsS -m 5 " + cluster.node(0).admin() + "/metrics")
                .orFail()
                .out();

        assertThat(metrics(told)).containsAll(asked);
        assertThat(rows(Files.readString(Path.of("../docs/reference/METRICS.md")), ROW))
                .as("the tables of docs/reference/METRICS.md")
                .isEqualTo(rows(told, HELP));
    }

    /** Returns each metric with its help text. RocksDB documents its own properties. */
    private static Map<String, String> rows(String text, Pattern row) {
        Map<String, String> rows = new TreeMap<>();
        row.matcher(text).results().forEach(found -> rows.put(found.group(1), found.group(2)));
        rows.keySet().removeIf(name -> name.endsWith("_created") || name.startsWith("stator_rocksdb_"));
        return rows;
    }

    private static Set<String> metrics(String text) {
        return METRIC.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }
}
