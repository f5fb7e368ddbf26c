package dev.stator.cli.local;

import dev.stator.ring.text.CountText;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Keeps why a node has last ended unexpectedly. It is started again at once, so its state does not show that. */
public final class LastExit {
    private static final Duration SHOWN = Duration.ofMinutes(10);

    private LastExit() {}

    static void write(ClusterDirectory directory, String node, int times, String lastLogLine) throws Failure {
        Documents.write(
                file(directory, node),
                node + " has ended unexpectedly " + CountText.of(times, "time") + ", last at "
                        + CountText.time(Instant.now()) + ". Its log " + directory.nodeLog(node) + " then ended with: "
                        + lastLogLine);
    }

    /** Returns a sentence about the last exit, if that is recent. */
    public static Optional<String> recent(ClusterDirectory directory, String node) throws Failure {
        Path file = file(directory, node);
        boolean isRecent = Instant.ofEpochMilli(file.toFile().lastModified())
                .isAfter(Instant.now().minus(SHOWN));
        return isRecent ? Documents.read(file) : Optional.empty();
    }

    private static Path file(ClusterDirectory directory, String node) {
        return directory.node(node).resolve("last-exit.txt");
    }
}
