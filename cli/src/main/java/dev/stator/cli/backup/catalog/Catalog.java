package dev.stator.cli.backup.catalog;

import dev.stator.cli.backup.Messages;
import dev.stator.cli.backup.destination.Destination;
import dev.stator.cli.backup.format.BackupFolder;
import dev.stator.cli.backup.format.BackupNames;
import dev.stator.cli.backup.format.DamagedFile;
import dev.stator.cli.backup.format.Header;
import dev.stator.cli.backup.format.KeyList;
import dev.stator.cli.backup.format.Manifest;
import dev.stator.cli.backup.format.Part;
import dev.stator.cli.backup.format.RestoreMarker;
import dev.stator.cli.text.PrintableText;
import dev.stator.cli.text.ShellWords;
import dev.stator.ring.text.CountText;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the backups of a destination, and the state of each. A folder that cannot be read, or belongs to another
 * program, never stops the search: it is named once in a warning.
 */
public final class Catalog {
    private static final int FOLDERS_NAMED_MAX = 5;

    private final Destination destination;
    private final Messages messages;
    private final InstantSource clock;
    private boolean hasWarned;

    /** @param clock that of the store, if the command has one */
    public Catalog(Destination destination, InstantSource clock, Messages messages) {
        this.clock = clock;
        this.destination = destination;
        this.messages = messages;
    }

    /** Returns the start of a command that a message advises for the backups of a destination. */
    public static String command(Destination destination) {
        return "stator backup --to " + ShellWords.quoted(destination.shown(""));
    }

    public static String listAdvice(Destination destination) {
        return "to see what is there, run " + command(destination) + " --list";
    }

    /** Returns the backups, and the folders that may be backups, the oldest first. */
    public List<Summary> all() throws IOException {
        List<Summary> all = folders();
        return all.stream().map(new Ancestry(all)::judged).toList();
    }

    /** Returns the same, but the state of each backup says nothing of its ancestors. */
    public List<Summary> folders() throws IOException {
        List<Summary> all = new ArrayList<>();
        for (String name : destination.folders()) {
            try {
                find(name).ifPresent(all::add);
            } catch (IOException e) {
                Summary.State state = BackupNames.isValid(name) ? Summary.State.UNREADABLE : Summary.State.FOREIGN;
                Instant changed = destination.folderModified(name).orElse(Summary.UNKNOWN_TIME);
                all.add(Summary.ofProblem(name, state, Optional.empty(), changed, String.valueOf(e.getMessage())));
            }
        }
        all.replaceAll(each -> destination.isLink(each.name()) ? each.asLink() : each);
        List<Summary> ordered = Timeline.of(all, clock.instant());
        warnOnce(ordered);
        return ordered.stream()
                .filter(each -> each.state() != Summary.State.FOREIGN)
                .toList();
    }

    private void warnOnce(List<Summary> all) {
        List<Summary> skipped = all.stream()
                .filter(each -> each.problem().isPresent() && each.state() != Summary.State.DAMAGED)
                .toList();
        if (hasWarned || skipped.isEmpty()) {
            return;
        }
        hasWarned = true;
        int unnamed = Math.max(0, skipped.size() - FOLDERS_NAMED_MAX);
        for (Summary each : skipped.subList(unnamed, skipped.size())) {
            messages.warn("the folder " + PrintableText.all(each.name())
                    + (each.state() == Summary.State.FOREIGN ? " holds no backup: " : " is unreadable: ")
                    + PrintableText.all(each.problem().orElseThrow()));
        }
        if (unnamed > 0) {
            messages.warn("the same holds for " + CountText.of(unnamed, "older folder"));
        }
    }

    /** Returns the backup that the destination itself is, if it is one. */
    public Optional<Summary> top() throws IOException {
        return find("").filter(found -> found.state() != Summary.State.FOREIGN);
    }

    /**
     * Returns nothing if the folder has neither a header nor a manifest. The state says nothing of the ancestors.
     *
     * @throws IOException if the folder cannot be listed
     */
    public Optional<Summary> find(String name) throws IOException {
        BackupFolder folder = new BackupFolder(destination, name);
        Map<String, Destination.FileInfo> files = folder.files();
        boolean hasManifest = files.containsKey(BackupFolder.MANIFEST);
        if (!hasManifest && !files.containsKey(BackupFolder.HEADER)) {
            return Optional.empty();
        }
        Instant changed = files.entrySet().stream()
                .filter(file -> !hasManifest || file.getKey().equals(BackupFolder.MANIFEST))
                .map(file -> file.getValue().modified())
                .max(Instant::compareTo)
                .orElseThrow();
        try {
            Optional<Manifest> manifest = hasManifest ? folder.manifest() : Optional.empty();
            Optional<String> damage = manifest.flatMap(whole -> BackupFolder.damage(whole.needed(), files));
            Optional<String> flaw = noteOfDamage(folder, files)
                    .or(() -> manifest.flatMap(
                            whole -> BackupFolder.damage(KeyList.Piece.parts(whole.keyList()), files)));
            Optional<String> archive =
                    manifest.isPresent() ? noteOfArchive(folder, manifest.get(), files) : Optional.empty();
            return Optional.of(Summary.of(
                    name,
                    manifest.isEmpty()
                            ? Summary.State.INCOMPLETE
                            : damage.isPresent() ? Summary.State.DAMAGED : Summary.State.COMPLETE,
                    manifest.isPresent() ? manifest.map(Manifest::backup) : folder.header(),
                    manifest.map(Manifest::contents),
                    changed,
                    damage,
                    flaw.or(() -> archive),
                    folder.warnings(files),
                    RestoreMarker.in(files, destination::now)));
        } catch (IOException e) {
            Optional<Header> header = hasManifest ? headerIfReadable(folder) : Optional.empty();
            return Optional.of(Summary.ofProblem(
                    name,
                    stateAfter(e, header.isPresent(), folder, files),
                    header,
                    changed,
                    String.valueOf(e.getMessage())));
        }
    }

    private static Optional<String> noteOfDamage(BackupFolder folder, Map<String, Destination.FileInfo> files) {
        try {
            return files.containsKey(BackupFolder.DAMAGE) ? folder.readText(BackupFolder.DAMAGE) : Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Lifecycle rules archive parts, and leave the small manifest readable. One archived file stands for all.
     *
     * @throws IOException if that file is not readable
     */
    private Optional<String> noteOfArchive(
            BackupFolder folder, Manifest manifest, Map<String, Destination.FileInfo> files) throws IOException {
        for (Part part : Stream.concat(manifest.parts().stream(), KeyList.Piece.parts(manifest.keyList()).stream())
                .toList()) {
            Destination.FileInfo file = files.get(part.file());
            if (file != null && file.mayBeArchived()) {
                return destination.isTemporaryCopy(folder.path(part.file()))
                        ? Optional.of(part.file() + " is archived, and readable only for a limited time")
                        : Optional.empty();
            }
        }
        return Optional.empty();
    }

    private static Optional<Header> headerIfReadable(BackupFolder folder) {
        try {
            return folder.header();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Judges a folder whose manifest or header could not be read by its files. */
    private static Summary.State stateAfter(
            IOException failure, boolean hasHeader, BackupFolder folder, Map<String, Destination.FileInfo> files) {
        boolean isBackup = hasHeader
                || files.keySet().containsAll(List.of(BackupFolder.HEADER, BackupFolder.MANIFEST))
                        && mayNameAStore(folder)
                || files.keySet().stream().anyMatch(Part.FILE.asMatchPredicate());
        if (!isBackup) {
            return Summary.State.FOREIGN;
        } else if (!files.containsKey(BackupFolder.MANIFEST)) {
            return Summary.State.INCOMPLETE;
        }
        return failure instanceof DamagedFile ? Summary.State.DAMAGED : Summary.State.UNREADABLE;
    }

    private static boolean mayNameAStore(BackupFolder folder) {
        try {
            return BackupNames.store(folder.name()).isPresent()
                    || (folder.readText(BackupFolder.HEADER).orElse("")
                                    + folder.readText(BackupFolder.MANIFEST).orElse(""))
                            .contains("\"clusterId\"");
        } catch (IOException e) {
            return true;
        }
    }
}
