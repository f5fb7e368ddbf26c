package dev.stator.node.rocks.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogReadAheadTest {
    private static final long AHEAD = LogReadAhead.AHEAD_BYTES;
    private static final long LOOK = LogReadAhead.LOOK_BYTES;
    private static final long SECOND = 1_000_000_000;

    private record Read(String file, long from, long to) {}

    private final List<Read> reads = new CopyOnWriteArrayList<>();
    private Path path;
    private LogReadAhead ahead;

    @BeforeEach
    void createLogs(@TempDir Path temporary) throws IOException {
        path = temporary;
        for (String name : List.of("999998.log", "999999.log", "1000001.log", "1000002.sst")) {
            Files.createFile(path.resolve(name));
        }
        ahead = new LogReadAhead(
                path, (file, from, to) -> reads.add(new Read(String.valueOf(file.getFileName()), from, to)));
    }

    @Test
    void readsEachPartOfTheNewestFileOnceAndTheBeginningOfTheOldest() throws IOException {
        long now = System.nanoTime();

        look(100, now);
        look(100 + LOOK, now);

        assertThat(reads)
                .containsExactly(
                        new Read("1000001.log", 0, AHEAD),
                        new Read("999998.log", 0, AHEAD),
                        new Read("1000001.log", AHEAD, AHEAD + LOOK));
    }

    @Test
    void followsTheRecyclingOfAFile() throws IOException {
        long now = System.nanoTime();
        look(100, now);
        reads.clear();

        Files.move(path.resolve("999998.log"), path.resolve("1000003.log"));
        look(10 * LOOK, now);

        assertThat(reads).containsExactly(new Read("1000003.log", 0, AHEAD), new Read("999999.log", 0, AHEAD));
    }

    @Test
    void readsAgainWhatSlowWritesHaveNotReachedInTime() throws IOException {
        long now = System.nanoTime();
        look(100, now);
        reads.clear();

        look(300, now + 6 * SECOND);

        assertThat(reads).containsExactly(new Read("1000001.log", 200, 200 + AHEAD), new Read("999998.log", 0, AHEAD));
    }

    @Test
    void writesWakeTheThread() {
        try (LogReadAhead running = ahead) {
            running.start();

            running.logged(LOOK);

            Eventually.await("the reads of both files").until(() -> reads.size() == 2);
        }
    }

    private void look(long loggedBytes, long nanos) throws IOException {
        ahead.logged(loggedBytes);
        ahead.look(nanos);
    }
}
