package dev.stator.node.rocks;

import dev.stator.node.rocks.database.RocksOptions;
import dev.stator.node.rocks.directory.DataDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test of a class an engine on an empty directory, with one shard. */
abstract class OpenEngine {
    /** The failures for which the open engine would have ended the process. */
    final List<IOException> exits = new CopyOnWriteArrayList<>();

    Path path;
    DataDirectory directory;
    RocksEngine engine;
    TestShard shard;

    @BeforeEach
    final void openFirst(@TempDir Path temporary) throws IOException {
        path = temporary;
        open();
    }

    final void open() throws IOException {
        exits.clear();
        directory = DataDirectory.open(path, TestRecords.SETTINGS);
        engine = RocksEngine.open(directory, options(), exits::add);
        shard = new TestShard(engine);
        opened();
    }

    /** Runs after each start of the engine. */
    void opened() {}

    RocksOptions options() {
        return TestRecords.OPTIONS;
    }

    @AfterEach
    final void close() throws IOException {
        engine.close();
        shard.close();
        directory.close();
    }

    final void reopen() throws IOException {
        close();
        open();
    }
}
