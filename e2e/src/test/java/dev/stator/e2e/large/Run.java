package dev.stator.e2e.large;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * What all jobs of one command share.
 *
 * @param launcher the {@code stator} command that is measured
 * @param keep holds a directory for each data set
 * @param phase the longest phase of the job latency
 */
record Run(
        DataSet data,
        Path launcher,
        Path keep,
        Duration phase,
        RestartOptions restarts,
        Waiting waiting,
        Report report) {
    Run {
        if (!Files.isExecutable(launcher)) {
            throw new IllegalArgumentException("--program must name a checkout, but there is no " + launcher);
        }
        if (keep.toString().contains(",")) {
            throw new IllegalArgumentException("--keep must have no comma, since 'stator up --links' splits there");
        }
        if (restarts.rates.stream().anyMatch(rate -> rate < 1)) {
            throw new IllegalArgumentException("--rates must be 1 or more");
        }
        if (phase.toSeconds() < 1) {
            throw new IllegalArgumentException("--phase-seconds must be 1 or more");
        }
    }

    /** Returns the directory of this data set. */
    Path directory() {
        return keep.resolve(data.name());
    }

    /** Returns whether stores are kept under this name. */
    boolean has(String name) {
        return Files.isDirectory(directory().resolve(name));
    }
}
