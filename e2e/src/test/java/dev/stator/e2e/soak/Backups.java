package dev.stator.e2e.soak;

import dev.stator.e2e.large.LocalStore;
import dev.stator.e2e.large.Progress;
import dev.stator.e2e.large.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes backups with {@code --keep}, and restores the last one. Every second backup is a full one, after which the
 * chain before it is deleted.
 */
final class Backups {
    private static final String SOURCE = "the restored backup";

    private final LocalStore store;
    private final Path place;
    private final Findings findings;
    private int made;
    private Optional<Reading> last = Optional.empty();

    Backups(LocalStore store, Path place, Findings findings) {
        this.findings = findings;
        this.store = store;
        this.place = place;
    }

    /**
     * Returns once the backup is complete.
     *
     * @param mayBeginChain false for the last backup of a run, so that its restore reads a chain
     */
    void make(long recoveredMillis, boolean mayBeginChain) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("backup", "--to", place.toString(), "--keep", "1"));
        if (mayBeginChain && made % 2 == 1) {
            words.add("--full");
        }
        long begun = System.currentTimeMillis();
        Subprocess backup = store.command(words.toArray(String[]::new));
        backup.await();
        last = Optional.of(Reading.between(SOURCE, Region.MAIN, begun, System.currentTimeMillis(), recoveredMillis));
        made++;
        for (String line : Files.readAllLines(backup.output())) {
            if (line.startsWith("stator: warning")) {
                findings.add(Finding.ERROR, "a backup", line);
            } else if (line.contains("complete") || line.contains("deleted")) {
                Progress.say("  %s", line);
            }
        }
    }

    /** Restores the newest backup into an empty store, and returns from which time its keys are. */
    Reading restoreInto(LocalStore empty) throws IOException, InterruptedException {
        empty.command("restore", "--from", place.toString()).await();
        return last.orElseThrow();
    }
}
