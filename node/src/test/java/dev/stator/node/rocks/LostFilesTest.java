package dev.stator.node.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.node.port.Storage.Lookup;
import dev.stator.node.rocks.directory.DataDirectory;
import dev.stator.node.rocks.encoding.Family;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node that lost a file, or has a damaged one, is never created again. It serves with all of its data, or serves
 * nothing and changes nothing.
 */
class LostFilesTest {
    private static final int RECORDS = 60;
    private static final String WHAT_TO_DO = "docs/OPERATIONS.md, \"A node that cannot open its files\"";

    /** Files that a node needs to know its data. */
    private static final List<String> NEEDED = List.of("store", "db/CURRENT", "db/MANIFEST-", "db/.sst");

    private Path store;
    private Path copy;

    /** Creates a data directory with several starts. Its tables hold the first records, and its log the last ones. */
    @BeforeEach
    void makeStore(@TempDir Path temporary) throws IOException {
        store = temporary.resolve("store");
        copy = temporary.resolve("copy");
        for (int start = 0; start < 3; start++) {
            int first = start * RECORDS / 3;
            open(store, (directory, shard) -> {
                directory.saveRing(TestRecords.ring(first + 1));
                for (int i = first; i < first + RECORDS / 3; i++) {
                    shard.write("k" + i, "v" + i).awaitSettled();
                }
            });
        }
    }

    @Test
    void missingNeededFileIsReportedAtEachStartAndCanBeRestored() throws IOException {
        for (String name : NEEDED) {
            Path file = copyWithout(name, Files::delete);

            assertIsRefusedTwice(name, String.valueOf(file.getFileName()));

            Files.copy(store.resolve(copy.relativize(file)), file);
            open(copy, (directory, shard) -> assertHasAllRecords(shard));
        }
    }

    @Test
    void damagedFileThatIsNeededIsNamedAtEachStart() throws IOException {
        Map<String, UnaryOperator<byte[]>> damages = Map.of(
                "emptied", bytes -> new byte[0],
                "cut", bytes -> Arrays.copyOf(bytes, bytes.length / 2),
                "altered", LostFilesTest::altered);
        for (String name : NEEDED) {
            for (UnaryOperator<byte[]> damage : damages.values()) {
                Path file = copyWithout(name, path -> Files.write(path, damage.apply(Files.readAllBytes(path))));

                assertIsRefusedTwice(name, String.valueOf(file.getFileName()).replaceAll("[0-9]+$", ""));
            }
        }
    }

    /** RocksDB opens some such databases, and deletes the tables that the rest of the file does not list. */
    @Test
    void manifestThatWasCutAnywhereIsReportedAtEachStart() throws IOException {
        Path manifest = copyWithout("db/MANIFEST-", file -> {});
        byte[] whole = Files.readAllBytes(manifest);

        for (int length = 0; length < whole.length; length += 41) {
            Files.write(manifest, Arrays.copyOf(whole, length));

            assertIsRefusedTwice("the end of MANIFEST", "MANIFEST");
        }
    }

    /** RocksDB never returns from opening some such databases. */
    @Test
    void manifestWithAFlippedBitIsReportedAtEachStart() throws IOException {
        Path manifest = copyWithout("db/MANIFEST-", file -> {});
        byte[] whole = Files.readAllBytes(manifest);
        int second = 7 + whole[4]; // a header has four bytes of checksum, two of length, and the type

        for (int at : new int[] {second, second + 5, second + 6, whole.length / 2, whole.length - 1}) {
            byte[] flipped = whole.clone();
            flipped[at] ^= 4;
            Files.write(manifest, flipped);

            assertIsRefusedTwice("a bit of MANIFEST", "MANIFEST");
        }
    }

    @Test
    void intactManifestOfSeveralBlocksIsAccepted() throws IOException {
        String longKey = "k".repeat(1_000); // the MANIFEST has the first and the last key of each new table
        openEngine(store, engine -> {
            try (TestShard shard = new TestShard(engine)) {
                for (int i = 0; i < 40; i++) {
                    shard.write(longKey + i, "milk").awaitSettled();
                    assertThatCode(() -> engine.database().compact(Family.RECORDS, null, null))
                            .doesNotThrowAnyException();
                }
                shard.write("last", "bread").awaitSettled();
            }
        });
        assertThat(Files.size(copyWithout("db/MANIFEST-", file -> {}))).isGreaterThan(32 << 10);

        open(copy, (directory, shard) -> assertHasAllRecords(shard));
    }

    @Test
    void missingDatabaseIsNotCreatedUntilTheLossIsAccepted() throws IOException {
        copyWithout("db/CURRENT", current -> delete(copy.resolve("db")));
        assertIsRefusedTwice("db", copy.resolve("db") + " is missing");

        Files.createFile(copy.resolve("accept-rollback"));

        openEngine(copy, engine -> {
            assertThat(engine.lost()).isEmpty();
            assertThat(engine.groupsAtStart()).isGreaterThan(1L << 40); // above all numbers that other nodes remember
        });
        openEngine(copy, engine -> assertThat(engine.lost()).isEmpty());
    }

    /** A new database beside the files of an old one would delete them. */
    @Test
    void remainsOfADatabaseAreKeptEvenIfTheLossIsAccepted() throws IOException {
        copyWithout("db/CURRENT", Files::delete);
        Files.createFile(copy.resolve("accept-rollback"));

        assertIsRefusedTwice("db/CURRENT", "CURRENT is missing");
    }

    @Test
    void missingUnneededFileLosesNoData() throws IOException {
        for (String name :
                List.of("ring", "ring.previous", "boots", "synced", "manifest", "db/IDENTITY", "db/OPTIONS-")) {
            copyWithout(name, Files::delete);

            open(copy, (directory, shard) -> {
                assertHasAllRecords(shard);
                assertThat(directory.ring()).as("ring without %s", name).isPresent();
            });
            openEngine(copy, engine -> assertThat(engine.lost()).isEmpty());
        }
    }

    @Test
    void nodeWithoutAnyRingStartsAndWaitsForOne() throws IOException {
        copyWithout("ring", ring -> {
            Files.delete(ring);
            Files.delete(copy.resolve("ring.previous"));
        });

        open(copy, (directory, shard) -> {
            assertHasAllRecords(shard);
            assertThat(directory.ring()).isEmpty();
        });
    }

    @Test
    void interruptedFirstStartIsRepeated(@TempDir Path path) throws IOException {
        DataDirectory.open(path, TestRecords.SETTINGS).close();
        Files.createDirectory(path.resolve("db"));
        Files.write(path.resolve("db").resolve("MANIFEST-000001"), new byte[10]);

        open(path, (directory, shard) -> shard.write("cart", "milk").awaitSettled());

        open(
                path,
                (directory, shard) ->
                        assertThat(shard.read("cart")).isEqualTo(new Lookup.Found(TestRecords.record("milk"))));
        assertThat(path.resolve("first-start")).doesNotExist();
    }

    private void assertIsRefusedTwice(String name, String inMessage) throws IOException {
        Map<String, Integer> before = contents();
        for (int start = 0; start < 2; start++) {
            if (name.equals("store")) { // without its disk ID, a node cannot run in quarantine
                assertThatThrownBy(() -> openEngine(copy, engine -> {}))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining(inMessage)
                        .hasMessageContaining(WHAT_TO_DO);
            } else {
                openEngine(
                        copy,
                        engine -> assertThat(engine.lost().orElse(""))
                                .as(name)
                                .contains("its disk is damaged", inMessage));
            }
            assertThat(contents())
                    .as("files after start %d without %s", start, name)
                    .isEqualTo(before);
        }
    }

    /** Returns the files of the directory, without those that hold no data. */
    private Map<String, Integer> contents() throws IOException {
        Map<String, Integer> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(copy)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = copy.relativize(file).toString();
                if (Stream.of("db/LO", "native", "stand-in", "accept-rollback").noneMatch(name::startsWith)) {
                    contents.put(name, Arrays.hashCode(Files.readAllBytes(file)));
                }
            }
        }
        return contents;
    }

    /** Copies the directory, and damages the last file whose name contains the part behind the slash. */
    private Path copyWithout(String name, Damage damage) throws IOException {
        delete(copy);
        try (Stream<Path> files = Files.walk(store)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(store.relativize(file)));
            }
        }
        int slash = name.indexOf('/');
        if (slash < 0) {
            damage.happenTo(copy.resolve(name));
            return copy.resolve(name);
        }
        try (Stream<Path> files = Files.list(copy.resolve(name.substring(0, slash)))) {
            Path file = files.filter(path -> String.valueOf(path.getFileName()).contains(name.substring(slash + 1)))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            damage.happenTo(file);
            return file;
        }
    }

    private static byte[] altered(byte[] bytes) {
        byte[] altered = bytes.clone();
        altered[bytes.length - 2] ^= 4;
        return altered;
    }

    private static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static void assertHasAllRecords(TestShard shard) {
        for (int i = 0; i < RECORDS; i++) {
            assertThat(shard.read("k" + i)).isEqualTo(new Lookup.Found(TestRecords.record("v" + i)));
        }
    }

    private static void open(Path path, Use use) throws IOException {
        try (DataDirectory directory = DataDirectory.open(path, TestRecords.SETTINGS);
                RocksEngine engine = RocksEngine.open(directory, TestRecords.OPTIONS, fatal -> {});
                TestShard shard = new TestShard(engine)) {
            directory.countBoot();
            use.with(directory, shard);
        }
    }

    private static void openEngine(Path path, Consumer<RocksEngine> test) throws IOException {
        try (DataDirectory directory = DataDirectory.open(path, TestRecords.SETTINGS);
                RocksEngine engine = RocksEngine.open(directory, TestRecords.OPTIONS, fatal -> {})) {
            test.accept(engine);
        }
    }

    private interface Damage {
        void happenTo(Path file) throws IOException;
    }

    private interface Use {
        void with(DataDirectory directory, TestShard shard) throws IOException;
    }
}
