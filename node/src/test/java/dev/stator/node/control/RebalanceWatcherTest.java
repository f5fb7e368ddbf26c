package dev.stator.node.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.change.RebalanceSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RebalanceWatcherTest {
    private static final RebalanceSettings CONFIGURED = new RebalanceSettings(2, 50);

    private final List<RebalanceSettings> changes = new ArrayList<>();

    @Test
    void eachChangeOfTheFileReachesTheNodeOnce(@TempDir Path directory) throws IOException {
        RebalanceSettings faster = new RebalanceSettings(8, 500);

        check(directory, CONFIGURED.text(), faster.text(), faster.text() + "later=1\n", CONFIGURED.text());

        assertThat(changes).containsExactly(faster, CONFIGURED);
    }

    @Test
    void fileThatCannotBeUsedChangesNothing(@TempDir Path directory) throws IOException {
        check(directory, "", "maxConcurrentTransfers=0\ntargetP99Millis=5", "targetP99Millis=fast", "a=\\u00");

        assertThat(changes).isEmpty();
    }

    /** Checks without a file, and then with each of these texts. */
    private void check(Path directory, String... texts) throws IOException {
        Path file = directory.resolve(RebalanceSettings.FILE_NAME);
        RebalanceWatcher watcher = new RebalanceWatcher(file, CONFIGURED, changes::add);
        watcher.check();
        for (String text : texts) {
            Files.writeString(file, text);
            watcher.check();
        }
    }
}
