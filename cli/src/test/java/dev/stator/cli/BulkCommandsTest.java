package dev.stator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests import, export and delete of many keys. */
class BulkCommandsTest {
    @TempDir
    private Path directory;

    private final MemoryKeys keys = new MemoryKeys();

    @AutoClose
    private FakeStore store;

    @BeforeEach
    void open() throws Exception {
        store = new FakeStore(directory).servedBy(keys);
    }

    @ParameterizedTest
    @ValueSource(strings = {"all.jsonl", "all.jsonl.gz", "all.jsonl.zst"})
    void anExportIsImportedWithAllVersions(String name) throws IOException {
        keys.with("a/b c", "1")
                .with("cart", "milk")
                .with("cart", "tea")
                .with("caf\u00e9\u009b", "")
                .with("z", "9");
        Map<String, String> before = keys.values();
        String file = directory.resolve(name).toString();

        Called.with(store.called("export", "-f", file)).prints("4 keys in " + file + "\n");
        MemoryKeys other = new MemoryKeys();
        store.servedBy(other);
        Called.with(store.called("import", file)).prints("4 keys written\n");

        assertThat(other.values()).isEqualTo(before).containsEntry("cart", "milk|tea");
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files.filter(any -> any.toString().endsWith(".part"))).isEmpty();
        }
    }

    @Test
    void anExportPrintsTheKeysOfAPrefixWithoutControlCharacters() {
        keys.with("a", "0").with("user/1\u009b\u202e", "x").with("user/2", "y").with("user/3", "z");

        Called export = Called.with(store.called("export", "--prefix", "user/"));

        assertThat(export.exit()).isZero();
        assertThat(export.out().lines()).hasSize(3).first().asString().startsWith("{\"key\":\"user/1\\u009b\\u202e\"");
    }

    @Test
    void anExportThatFailsLeavesTheEarlierFile() throws IOException {
        Path file = Files.writeString(directory.resolve("all.jsonl"), "earlier");
        store.servedBy(exchange -> {
            exchange.sendResponseHeaders(404, -1);
            exchange.close();
        });

        Called.with(store.called("export", "-f", file.toString()))
                .isError(Main.FAILED)
                .says("cannot list the store's keys: something other than a node answered (status 404");

        assertThat(file).hasContent("earlier");
        Called.with(store.called("export", "-f", directory + "/none/x"))
                .isError(Main.FAILED)
                .says("/none/x");
    }

    @Test
    void listThatMayLackKeysIsNoSuccessOfAnExportOrADeletion() throws IOException {
        keys.with("a/1", "1").with("a/2", "2").with("a/3", "3");
        Path file = Files.writeString(directory.resolve("all.jsonl"), "earlier");
        store.servedBy(exchange -> {
            if (!String.valueOf(exchange.getRequestURI().getRawQuery()).contains("after=")) {
                exchange.getResponseHeaders().add("Stator-Incomplete", "keys may be missing: n1 is full");
            }
            keys.handle(exchange);
        });

        Called list = Called.with(store.called("keys"));
        Called printed = Called.with(store.called("export"));
        Called saved = Called.with(store.called("export", "-f", file.toString()));
        Called deleted = Called.with(store.called("delete", "--prefix", "a/", "--yes"));

        assertThat(list.exit()).isZero();
        assertThat(list.out().lines()).hasSize(3);
        assertThat(List.of(list, printed, saved, deleted))
                .allMatch(called -> called.err().contains("keys may be missing: n1 is full"));
        assertThat(List.of(printed, saved, deleted)).allMatch(called -> called.exit() == Main.FAILED);
        assertThat(printed.out()).hasLineCount(3).contains("exportStart").doesNotContain("exportKeys");
        assertThat(file).hasContent("earlier");
        assertThat(keys.values()).isEmpty();
    }

    @Test
    void anImportCanBeRepeated() throws IOException {
        String file = table("key,value\na,1\nb,2\n");
        Called.with(store.called("import", file)).prints("2 keys written\n");

        Called.with(store.called("import", file)).prints("0 keys written, 2 unchanged\n");

        assertThat(keys.writes()).isEqualTo(2);
    }

    @Test
    void importKeepsNewerValuesUnlessAnOptionReplacesThem() throws IOException {
        String file = table("key,value\nold,from the file\nnew,from the file\n");
        Files.setLastModifiedTime(Path.of(file), FileTime.from(Instant.parse("2026-03-01T00:00:00Z")));
        keys.at(Instant.parse("2026-02-01T00:00:00Z"));
        keys.with("old", "x");
        keys.at(Instant.parse("2026-04-01T00:00:00Z"));
        keys.with("new", "y");

        Called.with(store.called("import", file))
                .prints("1 key written, 1 kept, since the store has newer values (--replace replaces them)\n");
        assertThat(keys.values()).containsEntry("old", "from the file").containsEntry("new", "y");

        Called.with(store.called("import", "--replace", file)).prints("1 key written, 1 unchanged\n");
        assertThat(keys.values()).containsEntry("new", "from the file");
    }

    @Test
    void importRestoresADeletedKey() throws IOException {
        String file = table("a\t1\n");

        for (int i = 0; i < 3; i++) {
            Called.with(store.called("import", file)).prints("1 key written\n");
            assertThat(keys.values()).containsEntry("a", "1");
            Called.with(store.called("delete", "a")).prints("");
        }
    }

    @Test
    void anInterruptedImportIsCompleted() {
        keys.with("cart", "milk");
        String line = "{\"key\":\"cart\",\"versions\":[{\"contentType\":\"text/plain\",\"value\":\"bWlsaw==\"},"
                + "{\"contentType\":\"text/plain\",\"value\":\"dGVh\"}]}";

        Called.withInput(line, store.called("import", "-")).prints("1 key written\n");

        assertThat(keys.values()).containsEntry("cart", "milk|tea");
    }

    @Test
    void aPutThatOneDiskMayHoldIsSentAgainUntilItIsAcknowledged() {
        keys.doubt(3);

        Called.withInput("a\t1\nb\t2\n", store.called("import", "-")).prints("2 keys written\n");

        assertThat(keys.acknowledged()).containsExactlyInAnyOrder("a", "b");
        assertThat(keys.writes())
                .as("one write a key, however often it is sent")
                .isEqualTo(2);
    }

    @Test
    void anEqualValueWithAnotherLifetimeIsAnotherValue() throws IOException {
        keys.with("shorter", "x", "60000ms").with("equal", "x", "600000ms").with("endless", "x");
        Instant end = Instant.now().plusSeconds(600);
        String lines = "";
        for (String key : new String[] {"shorter", "equal", "endless"}) {
            lines += "{\"key\":\"" + key + "\",\"versions\":[{\"contentType\":\"text/plain\",\"value\":\"eA==\","
                    + "\"lastModified\":\"2026-05-01T00:00:00Z\",\"expires\":\"" + end + "\"}]}\n";
        }

        Called.withInput(lines, store.called("import", "-"))
                .prints("0 keys written, 1 unchanged, 2 kept, since the store has newer values"
                        + " (--replace replaces them)\n");
        Called.withInput(lines, store.called("import", "--replace", "-")).prints("2 keys written, 1 unchanged\n");

        assertThat(keys.values().values()).allSatisfy(value -> assertLastsUntil(value.substring(1), end, 600_000));
    }

    /** @param millisMax the lifetime before the import began */
    private static void assertLastsUntil(String ttl, Instant end, long millisMax) {
        assertThat(ttl.replace("ms", ""))
                .asLong()
                .isBetween(Duration.between(Instant.now(), end).toMillis(), millisMax);
    }

    @Test
    void valuesKeepTheRestOfTheirLifetime() {
        Instant future = Instant.now().plusSeconds(1_000);
        String lines = "{\"key\":\"a\",\"versions\":[{\"value\":\"\",\"expires\":\"2026-01-01T00:00:00Z\"}]}\n"
                + "{\"key\":\"b\",\"versions\":[{\"value\":\"\",\"expires\":\"" + future + "\"}]}\n";

        Called.withInput(lines, store.called("import", "-")).prints("1 key written, 1 expired\n");

        assertLastsUntil(String.valueOf(keys.values().get("b")), future, 999_999);
    }

    @Test
    void eachFailedLineIsReportedWithItsReason() throws IOException {
        keys.refuse("big");
        String file = table("key,value\na,1\nbig,2\na,3\n,4\n");

        Called called = Called.with(store.called("import", file));

        assertThat(called.exit()).isEqualTo(Main.FAILED);
        assertThat(called.out()).isEqualTo("1 key written\n");
        assertThat(called.err().lines())
                .containsExactlyInAnyOrder(
                        "line 3: the value is too large\\u001b[2J",
                        "line 4: line 2 has the key 'a' already",
                        "line 5: a key has 1 to 1024 bytes, not 0",
                        "stator: 3 keys of " + file + " failed");
        assertThat(keys.values()).containsOnlyKeys("a").containsValue("1");
    }

    @Test
    void aFileThatCannotBeReadIsNamed() throws IOException {
        Path file = Files.write(
                directory.resolve("old.csv"),
                "key,value\nb,tea\na,caf\u00e9\n".getBytes(java.nio.charset.StandardCharsets.ISO_8859_1));

        Called.with(store.called("import", directory + "/none"))
                .isError(Main.FAILED)
                .says("/none: no such file or directory");
        Called wrong = Called.with(store.called("import", file.toString())).isError(Main.FAILED);
        wrong.says(
                "1 key of " + file,
                "line 3: it is not text in UTF-8; if 'caf\u00e9' looks right, add --encoding windows-1252");
        assertThat(wrong.out()).isEqualTo("1 key written\n");
        Called.with(store.called("import", file.toString(), "--encoding", "windows-1252"))
                .prints("1 key written, 1 unchanged\n");
        assertThat(keys.values()).containsEntry("a", "caf\u00e9");
        Called.with(store.called("import", file.toString(), "--encoding", "latin"))
                .isError(Main.MISUSED)
                .says("there is no encoding 'latin'; common ones are UTF-8,");
    }

    @Test
    void deletingAPrefixNeedsAConfirmation() {
        keys.with("s/1", "x").with("s/2", "x").with("s/3", "x").with("t", "x");

        Called.with(store.called("delete", "--prefix", "s/"))
                .isError(Main.FAILED)
                .says("3 keys begin with 's/'; --yes deletes them without asking");
        Called no = Called.atTerminal("\n", store.called("delete", "--prefix", "s/"));
        assertThat(no.exit()).isEqualTo(Main.FAILED);
        assertThat(no.err()).contains("3 keys begin with 's/'. Delete? [y/N] ", "nothing is deleted");
        assertThat(keys.values()).hasSize(4);

        Called yes = Called.atTerminal("y\n", store.called("delete", "--prefix", "s/"));

        assertThat(yes.out()).isEqualTo("3 keys deleted\n");
        assertThat(keys.values()).containsOnlyKeys("t");
        Called.with(store.called("delete", "--prefix", "t", "--yes")).prints("1 key deleted\n");
        Called.with(store.called("delete", "--prefix", "t")).prints("0 keys deleted\n");
    }

    @Test
    void deletingNeedsAKeyOrAPrefix() {
        Called.with(store.called("delete")).isError(Main.MISUSED).says("give a KEY, or --prefix P");
        Called.with(store.called("delete", "--prefix", ""))
                .isError(Main.MISUSED)
                .says("would delete all keys");
        Called.with(store.called("delete", "a", "--prefix", "b"))
                .isError(Main.MISUSED)
                .says("cannot be combined with KEY");
    }

    @Test
    void getOfManyKeysNamesTheFirstThatFails(@TempDir Path other) throws Exception {
        String[] words = Stream.concat(
                        Stream.of("get"), IntStream.range(0, 3_000).mapToObj(i -> "k" + i))
                .toArray(String[]::new);

        try (FakeStore failing = new FakeStore(other).answers(507, "text/plain", "no room")) {
            Called.with(failing.called(words)).isError(1).says("'k0': ", "no room");
        }
    }

    @Test
    void aPrintedNameIsReadAndDeleted() {
        keys.with("a\nb", "1").with("\u2028".repeat(300), "1");

        for (String name : Called.with(store.called("keys")).out().lines().toList()) {
            Called.with(store.called("get", name, "--out", "-")).prints("1");
            Called.with(store.called("delete", name)).prints("");
        }

        assertThat(keys.values()).isEmpty();
    }

    @Test
    void theKeyAsTypedGoesBeforeTheOneThatIsPrintedSo() {
        keys.with("a\nb", "1");

        Called.with(store.called("put", "a\\u000ab", "2")).warns("is taken as it is typed");
        Called.with(store.called("delete", "a\\u000ab")).warns("two keys have the name");

        assertThat(keys.values()).isEqualTo(Map.of("a\nb", "1"));
    }

    @Test
    void noListHasUnicodeLineSeparators() {
        keys.with("a\u2028\u2029\u0085b", "1");

        for (String words : new String[] {"keys", "keys --json", "export"}) {
            assertThat(Called.with(store.called(words.split(" "))).out()).contains("a\\u2028\\u2029\\u0085b");
        }
    }

    private String table(String text) throws IOException {
        return Files.writeString(directory.resolve("table"), text).toString();
    }
}
