package dev.stator.node.control;

import dev.stator.ring.change.RebalanceSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the node's {@link RebalanceSettings} as their file says. A file that is missing or cannot be used changes
 * nothing, and never stops the node.
 */
public final class RebalanceWatcher {
    private static final Logger log = LoggerFactory.getLogger(RebalanceWatcher.class);

    private final Path file;
    private final Consumer<RebalanceSettings> changed;
    private RebalanceSettings used;
    private String problem = "";

    /** @param configured the settings with which the node has started */
    public RebalanceWatcher(Path file, RebalanceSettings configured, Consumer<RebalanceSettings> changed) {
        this.file = file;
        this.used = configured;
        this.changed = changed;
    }

    /** Reads the file. Blocks, so shards must not call it. One thread at a time. */
    public void check() {
        try {
            RebalanceSettings next = Files.notExists(file) ? used : RebalanceSettings.parse(Files.readString(file));
            problem = "";
            if (!next.equals(used)) {
                used = next;
                changed.accept(next);
                log.info(
                        "rebalance settings loaded maxConcurrentTransfers={} targetP99Millis={}",
                        next.maxConcurrentTransfers(),
                        next.targetP99Millis());
            }
        } catch (IOException | IllegalArgumentException e) {
            if (!problem.equals(e.toString())) {
                log.warn("the node keeps its rebalance settings, since {} cannot be used: {}", file, e.getMessage());
            }
            problem = e.toString();
        }
    }
}
