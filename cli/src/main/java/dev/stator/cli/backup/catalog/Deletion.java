package dev.stator.cli.backup.catalog;

import dev.stator.cli.backup.Messages;
import dev.stator.cli.backup.destination.Destination;
import dev.stator.cli.backup.format.BackupFolder;
import dev.stator.cli.backup.format.RestoreMarker;
import dev.stator.ring.text.CountText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Deletes the backups that a user names: all of them, or none if a backup or restore still needs one. */
public final class Deletion {
    /** A running backup writes a file at least once a minute. */
    private static final Duration RUNNING_PAUSE_MAX = Duration.ofMinutes(5);

    private Deletion() {}

    public static void run(Destination destination, Set<String> names, Messages messages)
            throws IOException, InterruptedException {
        List<Summary> all = new Catalog(destination, InstantSource.system(), messages).all();
        List<Summary> named = new ArrayList<>();
        for (String name : names) {
            Summary backup = all.stream()
                    .filter(each -> each.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IOException(
                            "there is no backup " + destination.shown(name) + "; " + Catalog.listAdvice(destination)));
            Optional<String> reason = reasonAgainst(backup, all, names, destination.now());
            if (reason.isPresent()) {
                throw new IOException(
                        "the backup " + name + " cannot be deleted: " + reason.get() + "; nothing was deleted");
            }
            named.add(backup);
        }
        // An interruption leaves no backup without its ancestors.
        named.sort(Comparator.comparingInt((Summary each) -> each.ancestors().size())
                .reversed());
        for (Summary backup : named) {
            new BackupFolder(destination, backup.name()).delete();
            messages.say(
                    backup.isLink()
                            ? "deleted the symbolic link " + backup.name() + ", and no file of its target"
                            : "deleted the backup " + backup.name());
        }
    }

    private static Optional<String> reasonAgainst(Summary backup, List<Summary> all, Set<String> deleted, Instant now) {
        if (Retention.ancestors(all, name -> !deleted.contains(name)).contains(backup.name())) {
            List<Summary> others =
                    all.stream().filter(each -> !deleted.contains(each.name())).toList();
            return Optional.of(new Ancestry(all)
                    .dependents(backup.name(), others)
                    .map(needed ->
                            needed + "; --full begins a new chain, after which --keep deletes them in their turn")
                    .orElse("a later backup that is unreadable may need it"));
        } else if (!backup.restores().isEmpty()) {
            Instant began = backup.restores().get(0).began();
            return Optional.of("a restore of it began at " + CountText.time(began)
                    + ", and has not ended; finish that restore, or wait until "
                    + CountText.time(began.plus(RestoreMarker.LIFETIME)));
        } else if (backup.state() == Summary.State.INCOMPLETE
                && Duration.between(backup.changed(), now).abs().compareTo(RUNNING_PAUSE_MAX) < 0) {
            return Optional.of("it may still be running; try again when it has not changed for five minutes");
        }
        return Optional.empty();
    }
}
