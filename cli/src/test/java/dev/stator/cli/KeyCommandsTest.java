package dev.stator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.cli.command.key.GetCommand;
import dev.stator.testkit.TestPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the output and the exit codes of get, put, patch and delete. */
class KeyCommandsTest {
    private static final String JSON = "application/json";
    private static final String PROBLEM = "application/problem+json";
    private static final String SIBLINGS = "{\"siblings\":[{\"version\":\"v1\",\"contentType\":\"text/plain\","
            + "\"lastModified\":\"2026-01-01T00:00:00Z\","
            + "\"size\":4,\"value\":\"bWlsaw==\"},{\"version\":\"v2\",\"contentType\":\"text/plain\","
            + "\"lastModified\":\"2026-01-01T00:00:01Z\",\"size\":4,\"value\":\"YmVlcg==\"}]}";

    @TempDir
    private Path directory;

    @AutoClose
    private FakeStore store;

    @BeforeEach
    void open() throws Exception {
        store = new FakeStore(directory);
    }

    @Test
    void getPrintsTheValueByteForByte() {
        store.answers(200, "text/plain", "milk\n\ttea");

        Called.with(store.called("get", "cart")).prints("milk\n\ttea");

        assertThat(store.asked()).extracting(FakeStore.Asked::path).containsExactly("/v1/keys/cart");
    }

    @ParameterizedTest
    @CsvSource({"a/b, /a/b", "'a b', /a%20b", "caf\u00e9, /caf%C3%A9", "a?b#c%d, /a%3Fb%23c%25d", "../x, ?key=%2E%2E/x"
    })
    void keysAreSentAsTheyAreTyped(String key, String path) {
        store.answers(200, "text/plain", "x");

        Called.with(store.called("get", key)).prints("x");

        assertThat(store.asked()).extracting(FakeStore.Asked::path).containsExactly("/v1/keys" + path);
    }

    /** Words that look like argument files, variables, options or quoted text are plain values. */
    @Test
    void valuesAreSentAsTheyAreTyped() throws Exception {
        String key = "@" + Files.writeString(directory.resolve("team1"), "milk");

        Called.with(store.called("delete", key)).prints("");
        for (String word : new String[] {key, "@@x", "@", "'x'", "\"x\"", "${env:HOME}", "%s", " x ", "-5", "a=b"}) {
            Called.with(store.called("put", "key", word)).prints("");
            assertThat(store.asked().getLast().body()).isEqualTo(word);
        }

        assertThat(store.asked().get(0).path()).endsWith("team1").startsWith("/v1/keys/%40/");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-x", "-h", "-V", "-help", "-fx", "--", "--context", "--file=x", "-", "@x"})
    void wordsAfterTwoDashesAreKeyAndValue(String word) {
        String[] options = store.called("put");
        String[] words = Arrays.copyOf(options, options.length + 3);
        System.arraycopy(new String[] {"--", word, word}, 0, words, options.length, 3);

        Called.withInput(word, words).prints("");

        assertThat(store.asked())
                .containsExactly(new FakeStore.Asked(
                        "PUT", "/v1/keys/" + word.replace("@", "%40").replace("=", "%3D"), "", "", word));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--json", "-h", "--", "--locate=x"})
    void ringLocatesAKeyThatLooksLikeAnOption(String key) {
        store.answers(200, JSON, "{\"partition\":0,\"owners\":[]}");

        assertThat(Called.with(store.called("ring", "--locate", key)).exit()).isZero();
        assertThat(Called.with(store.called("ring", "--locate=" + key)).exit()).isZero();

        assertThat(store.asked())
                .extracting(FakeStore.Asked::path)
                .containsOnly("/v1/ring/locate/" + key.replace("=", "%3D"));
    }

    @Test
    void patchTakesItsObjectFromAWordAFileOrStandardInput() throws Exception {
        String json = "{\"tea\":2}";
        Path file = Files.writeString(directory.resolve("changes.json"), json);

        Called.with(store.called("patch", "cart", json)).prints("");
        Called.with(store.called("patch", "cart", "-f", file.toString())).prints("");
        Called.withInput(json, store.called("patch", "cart", "-", "--ttl", "1h"))
                .prints("");

        assertThat(store.asked())
                .hasSize(3)
                .containsOnly(new FakeStore.Asked("PATCH", "/v1/keys/cart", "", "application/merge-patch+json", json));
        assertThat(store.ttl()).isEqualTo("3600000ms");
    }

    @Test
    void misusedPatchSendsNothing() {
        Called.with(store.called("patch", "cart")).isError(Main.MISUSED).says("give one of JSON, -f FILE");
        Called.with(store.called("patch", "cart", "{\"a\":", "1}"))
                .isError(Main.MISUSED)
                .says("needs quotes");
        Called.with(store.called("patch", "cart", "{}", "--ttl", "0s"))
                .isError(Main.MISUSED)
                .says("--ttl");
        Called.with(store.called("patch", "cart", "{}", "--context", "c"))
                .isError(Main.MISUSED)
                .says("no option");

        assertThat(store.asked()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "409, the key has a plain value, not written: the key has a plain value",
        "405, PATCH is not allowed on this path, upgrade the store"
    })
    void refusedPatchSaysWhy(int status, String detail, String said) {
        store.answers(status, PROBLEM, "{\"detail\":\"" + detail + "\"}");

        Called.with(store.called("patch", "cart", "{}")).isError(Main.FAILED).says(said);
    }

    @ParameterizedTest
    @CsvSource({
        "patch a {\"a\":\"\ud83d\"}",
        "put a \ud83d",
        "put --pairs a=\ud83d",
        "keys --prefix \ud83d",
        "get \ud83d"
    })
    void halfASurrogatePairIsRefused(String line) {
        Called.with(store.called(line.split(" "))).isError(2).says("is not text in UTF-8");

        assertThat(store.asked()).isEmpty();
    }

    @Test
    void getWritesTheValueToAFile() throws Exception {
        store.answers(200, "text/plain", "milk");
        Path file = directory.resolve("value");

        Called.with(store.called("get", "cart", "--out", file.toString())).prints("");

        assertThat(file).hasContent("milk");
        Called.with(store.called("get", "cart", "--out", directory + "/none/value"))
                .isError(Main.FAILED)
                .says(directory + "/none/value: no such file or directory");
    }

    @Test
    void getPrintsTheContextInsteadOfTheValueOnRequest() {
        store.answers(200, "text/plain", "milk");

        Called.with(store.called("get", "cart", "--context")).prints("seen\n");
    }

    @Test
    void aKeyWithoutValueEndsWithFour() {
        store.answers(404, PROBLEM, "{}");
        Called never = Called.with(store.called("get", "cart")).isError(GetCommand.NOT_FOUND);
        assertThat(never.out()).isEmpty();
        never.says("'cart' has no value");

        store.answers(404, PROBLEM, "{\"deleted\":true}");
        Called.with(store.called("get", "cart")).isError(GetCommand.NOT_FOUND).says("'cart' is expired or deleted");

        Called context = Called.with(store.called("get", "cart", "--context")).isError(GetCommand.NOT_FOUND);
        assertThat(context.out()).isEqualTo("seen\n");
    }

    @Test
    void severalVersionsArePrintedAsJsonAndEndWithFive() {
        store.answers(300, JSON, SIBLINGS);

        Called siblings = Called.with(store.called("get", "cart"));

        assertThat(siblings.exit()).isEqualTo(GetCommand.SEVERAL);
        assertThat(siblings.err()).isEmpty();
        assertThat(siblings.out()).isEqualTo(SIBLINGS + "\n");
        Called context = Called.with(store.called("get", "cart", "--context"));
        assertThat(context.exit()).isEqualTo(GetCommand.SEVERAL);
        assertThat(context.out()).isEqualTo("seen\n");
    }

    @Test
    void keysArePrintedOnePerLine() {
        store.servedBy(new MemoryKeys()
                .with("a/1", "x")
                .with("a/2\nb", "x")
                .with("a/3\u202e\u001b[2J", "x")
                .with("b", "x"));

        Called.with(store.called("keys")).prints("a/1\na/2\\u000ab\na/3\\u202e\\u001b[2J\nb\n");
        Called.with(store.called("keys", "--prefix", "a/2")).prints("a/2\\u000ab\n");
        Called.with(store.called("keys", "--prefix", "b", "--json"))
                .prints("{\"key\":\"b\",\"size\":0,\"lastModified\":\"2026-06-01T00:00:00Z\",\"siblings\":1}\n");
        Called.with(store.called("keys", "--prefix", "c")).prints("");
    }

    @Test
    void keyThatIsNoTextIsPrintedInBase64() {
        store.answers(200, "application/x-ndjson", "{\"keyBase64\":\"/3g=\",\"size\":1}\n");

        Called.with(store.called("keys")).prints("base64:/3g=\n");
    }

    @Test
    void storeThatDoesNotListItsKeysIsReported() {
        store.answers(400, PROBLEM, "{\"detail\":\"no\"}");

        Called.with(store.called("keys")).isError(Main.FAILED).says("cannot list the store's keys: no");
    }

    @Test
    void aStoreThatCannotBeReadIsAnError() {
        store.answers(400, PROBLEM, "{\"detail\":\"no\"}");
        Called.with(store.called("get", "cart")).isError(Main.FAILED).says("no");

        store.discouragesRetries().answers(503, PROBLEM, "{\"detail\":\"the node has no ring yet\"}");
        Called.with(store.called("get", "cart")).isError(Main.FAILED).says("the node has no ring yet");
    }

    @Test
    void getPrintsSeveralKeysOnALineEach() {
        store.answers(200, "text/plain", "milk");
        Called.with(store.called("get", "cart", "a b")).prints("cart\tmilk\na b\tmilk\n");

        store.answers(404, PROBLEM, "{}");
        Called none = Called.with(store.called("get", "a", "b"));
        assertThat(none)
                .isEqualTo(
                        new Called(GetCommand.NOT_FOUND, "", "stator: 'a' has no value\nstator: 'b' has no value\n"));

        store.answers(300, JSON, SIBLINGS);
        Called siblings = Called.with(store.called("get", "a", "b"));
        assertThat(siblings.exit()).isEqualTo(GetCommand.SEVERAL);
        assertThat(siblings.out()).isEqualTo("a\t" + SIBLINGS + "\nb\t" + SIBLINGS + "\n");

        store.answers(400, PROBLEM, "{\"detail\":\"no\"}");
        Called.with(store.called("get", "a", "b")).isError(Main.FAILED).says("stator: 'a': no");
    }

    @Test
    void putWritesPairs() {
        Called.with(store.called("put", "--pairs", "a=1", "b=", "c=x=y")).prints("");
        assertThat(store.asked())
                .containsExactly(
                        new FakeStore.Asked("PUT", "/v1/keys/a", "", "", "1"),
                        new FakeStore.Asked("PUT", "/v1/keys/b", "", "", ""),
                        new FakeStore.Asked("PUT", "/v1/keys/c", "", "", "x=y"));

        store.answers(400, PROBLEM, "{\"detail\":\"no\",\"outcome\":\"not-applied\"}");
        Called.with(store.called("put", "--pairs", "a=1", "b=2"))
                .isError(Main.FAILED)
                .says("'a': not written: no");
        assertThat(store.asked()).hasSize(4);
    }

    @Test
    void putTakesItsValueFromAWordAFileOrStandardInput() throws Exception {
        Path file = Files.writeString(directory.resolve("value"), "from a file");

        Called.with(store.called("put", "cart", "milk")).prints("");
        Called.with(store.called("put", "cart", "")).prints("");
        Called.with(store.called("put", "cart", "-f", file.toString())).prints("");
        Called.withInput("from input", store.called("put", "cart", "-")).prints("");
        Called.withInput("from input", store.called("put", "cart", "-f", "-")).prints("");

        assertThat(store.asked())
                .extracting(FakeStore.Asked::body)
                .containsExactly("milk", "", "from a file", "from input", "from input");
        assertThat(store.asked()).extracting(FakeStore.Asked::method).containsOnly("PUT");
        assertThat(store.asked()).extracting(FakeStore.Asked::context).containsOnly("");
    }

    @Test
    void writesSendTheirContextAndContentType() {
        Called.with(store.called("put", "cart", "x", "--context", "abc", "--content-type", "text/x"))
                .prints("");
        Called.with(store.called("delete", "cart", "--context", "abc")).prints("");
        Called.with(store.called("delete", "cart")).prints("");

        assertThat(store.asked())
                .containsExactly(
                        new FakeStore.Asked("PUT", "/v1/keys/cart", "abc", "text/x", "x"),
                        new FakeStore.Asked("DELETE", "/v1/keys/cart", "abc", "", ""),
                        new FakeStore.Asked("DELETE", "/v1/keys/cart", "", "", ""));
    }

    @Test
    void severalKeysAreDeletedInTurn() {
        Called.with(store.called("delete", "a", "b c")).prints("");

        assertThat(store.asked()).extracting(FakeStore.Asked::path).containsExactly("/v1/keys/a", "/v1/keys/b%20c");
        Called.with(store.called("delete", "a", "b", "--context", "abc"))
                .isError(Main.MISUSED)
                .says("--context is for one KEY");
        store.answers(507, PROBLEM, "{\"detail\":\"disks are full\",\"outcome\":\"not-applied\"}");
        Called.with(store.called("delete", "a", "b")).isError(Main.FAILED).says("'a': not written: disks are full");
    }

    @ParameterizedTest
    @CsvSource({"1500ms, 1500ms", "90s, 90000ms", "15m, 900000ms", "1h, 3600000ms", "30d, 2592000000ms"})
    void putSendsItsLifetime(String typed, String sent) {
        Called.with(store.called("put", "session", "x", "--ttl", typed)).prints("");

        assertThat(store.ttl()).isEqualTo(sent);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0s", "999ms", "3651d", "9999999999s"})
    void lifetimeBeyondTheLimitsIsWrongUsage(String typed) {
        Called.with(store.called("put", "session", "x", "--ttl", typed))
                .isError(Main.MISUSED)
                .says("--ttl must be from 1s to 3650d (ten years), not '" + typed + "'");

        assertThat(store.asked()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "h", "1.5h", "-1h", "1w", ""})
    void malformedLifetimeIsWrongUsage(String typed) {
        Called.with(store.called("put", "session", "x", "--ttl", typed))
                .isError(Main.MISUSED)
                .says("--ttl must be like 90s, 15m, 12h or 30d, not '" + typed + "'");

        assertThat(store.asked()).isEmpty();
    }

    @Test
    void failedWriteReportsWhetherItMayHaveBeenApplied() {
        store.answers(400, PROBLEM, "{\"detail\":\"Stator-Context: no\",\"outcome\":\"not-applied\"}");
        Called.with(store.called("put", "cart", "x", "--context", "abc"))
                .isError(Main.FAILED)
                .says("not written: Stator-Context: no");

        store.answers(507, PROBLEM, "{\"detail\":\"disks are full\",\"outcome\":\"not-applied\"}");
        Called.with(store.called("delete", "cart")).isError(Main.FAILED).says("not written: disks are full");

        store.discouragesRetries().answers(504, PROBLEM, "{\"detail\":\"1 of 2\",\"outcome\":\"unknown\"}");
        Called.with(store.called("put", "cart", "x")).isError(Main.FAILED).says("may have been done or not");
    }

    /** The launcher may have sent the write before, without a clear answer. */
    @Test
    void writeThatWasSentBeforeIsNotReportedAsNotWritten() {
        store.answers(507, PROBLEM, "{\"detail\":\"disks are full\",\"outcome\":\"not-applied\"}");
        System.setProperty("stator.sent", "id");
        try {
            Called.with(store.called("delete", "cart"))
                    .isError(Main.FAILED)
                    .says("the write may have been done or not: disks are full");
        } finally {
            System.clearProperty("stator.sent");
        }
    }

    @Test
    void commandWithoutAnEndpointUsesTheLocalCluster() throws Exception {
        Path data = store.asCluster(directory.resolve("cart"), Optional.of(1L));
        store.answers(200, "text/plain", "milk");

        Called.with("get", "cart", "--data", data.toString()).prints("milk");

        Called.with(
                        "get",
                        "cart",
                        "--data",
                        store.asCluster(data, Optional.empty()).toString())
                .isError(Main.FAILED)
                .says("no node of 'cart' runs");
    }

    @Test
    void untrustedCertificateIsReported() {
        failedGet(store.url()).isError(Main.FAILED).says("certificate is not trusted");
    }

    @Test
    void unknownHostIsReported() {
        String name = "x".repeat(64) + ".invalid"; // too long for DNS, so no query leaves the machine

        failedGet(name).isError(Main.FAILED).says("unknown host");
    }

    @Test
    void unreachableNodeIsReported() {
        String address = "127.0.0.1:" + TestPorts.free();

        failedGet(address).isError(Main.FAILED).says(address + ": Connection refused");
    }

    /** A get retries until its timeout. So this is short at first, and longer if the machine was too slow for it. */
    private static Called failedGet(String endpoint) {
        for (int millis = 100; ; millis *= 10) {
            Called called = Called.with("get", "cart", "--endpoint", endpoint, "--timeout", millis + "ms");
            if (millis == 10_000 || !called.err().matches("(?s).*(no answer in|timed out).*")) {
                return called;
            }
        }
    }
}
