package dev.stator.node.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.node.rocks.directory.DataDirectory;
import dev.stator.node.rocks.directory.DataDirectoryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** FAILURES 105: files are taken away from a running node, which keeps them open and could write on. */
class TakenFilesTest {
    @TempDir
    private Path temporary;

    private interface Mishap {
        void happenTo(Path data) throws IOException;
    }

    @Test
    void nodeNoticesThatItsDirectoryIsGoneOrAnother() throws IOException {
        assertIsNoticed("was replaced", data -> delete(data));
        assertIsNoticed("was replaced", data -> Files.move(data, temporary.resolve("renamed")));
        assertIsNoticed("was replaced", data -> {
            Files.move(data, temporary.resolve("old"));
            Files.createDirectory(data);
        });
        assertIsNoticed("was replaced", data -> {
            Files.move(data, temporary.resolve("original"));
            copy(temporary.resolve("original"), data);
        });
    }

    @Test
    void nodeNoticesThatAFileWithDataIsGone() throws IOException {
        assertIsNoticed("files in it were deleted", data -> Files.delete(data.resolve("store")));
        assertIsNoticed("CURRENT", data -> delete(data.resolve("db")));
        for (String name : List.of("CURRENT", "MANIFEST-.*", ".*\\.sst")) {
            assertIsNoticed(name.replaceAll("\\W*", ""), data -> Files.delete(file(data, name)));
        }
        assertIsNoticed("the log", data -> Files.delete(file(data, ".*\\.log")));
    }

    @Test
    void filesThatTheNextStartWritesAnewMayGo() throws IOException {
        for (String name : List.of("LOG", "IDENTITY", "OPTIONS-.*")) {
            run(engine -> {
                Files.delete(file(engine.data(), name));
                engine.open().requireFiles();
            });
        }
    }

    /** A ring in the new directory would look like the rest of a data directory, and the next start would refuse it. */
    @Test
    void nodeWritesNothingIntoADirectoryThatHasReplacedItsOwn() throws IOException {
        run(store -> {
            Files.move(store.data(), temporary.resolve("moved"));
            Files.createDirectory(store.data());

            assertThatThrownBy(() -> store.directory().saveRing(TestRecords.ring(2)))
                    .isInstanceOf(DataDirectoryException.class);
            assertThatThrownBy(() -> store.directory().raiseBoots(9)).isInstanceOf(DataDirectoryException.class);

            assertThat(store.data()).isEmptyDirectory();
        });
    }

    private record Store(Path data, DataDirectory directory, RocksEngine open) {}

    private interface Use {
        void with(Store store) throws IOException;
    }

    private void assertIsNoticed(String message, Mishap mishap) throws IOException {
        run(store -> {
            assertThatCode(store.open()::requireFiles).doesNotThrowAnyException();

            mishap.happenTo(store.data());

            assertThatThrownBy(store.open()::requireFiles)
                    .isInstanceOf(DataDirectoryException.class)
                    .hasMessageContaining(message);
        });
    }

    /** Starts a node a second time, so that its data is in tables and in a log. */
    private void run(Use use) throws IOException {
        Path data = Files.createTempDirectory(temporary, "data");
        for (boolean isFirst : List.of(true, false)) {
            try (DataDirectory directory = DataDirectory.open(data, TestRecords.SETTINGS);
                    RocksEngine engine = RocksEngine.open(directory, TestRecords.OPTIONS, fatal -> {});
                    TestShard shard = new TestShard(engine)) {
                shard.write("cart", "milk").awaitSettled();
                if (!isFirst) {
                    use.with(new Store(data, directory, engine));
                }
            }
        }
    }

    private static Path file(Path data, String name) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("db"))) {
            return files.filter(file -> String.valueOf(file.getFileName()).matches(name))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
