package dev.stator.cli.backup.catalog;

import dev.stator.cli.backup.format.BackupNames;
import dev.stator.cli.backup.format.Header;
import dev.stator.cli.backup.format.Manifest;
import dev.stator.cli.backup.format.RestoreMarker;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What a destination holds of one backup.
 *
 * @param name of its folder
 * @param header empty if it cannot be read
 * @param contents empty without a manifest that can be read
 * @param changed when its manifest was written, or else its newest file, by the destination's clock;
 *     {@link #UNKNOWN_TIME} if the destination does not tell
 * @param problem the first file that is damaged or cannot be read, and why
 * @param flaw what is wrong with a complete backup: an earlier command has found damage, or its key list is not whole
 * @param warnings why the backup may lack acknowledged writes
 * @param restores those that have begun to read the backup, and have not ended
 * @param began as the {@link Timeline} has it
 * @param ended likewise; without a manifest it is the earliest that it can be
 * @param isLink whether its folder is a symbolic link
 */
public record Summary(
        String name,
        State state,
        Optional<Header> header,
        Optional<Manifest.Contents> contents,
        Instant changed,
        Optional<String> problem,
        Optional<String> flaw,
        List<String> warnings,
        List<RestoreMarker> restores,
        Instant began,
        Instant ended,
        boolean isLink) {
    public enum State {
        /** It has its manifest, each part with its length, and complete ancestors. Checksums are not compared. */
        COMPLETE,
        INCOMPLETE,
        DAMAGED,
        /** The destination does not hand its files out, so it may be in any of the other states. */
        UNREADABLE,
        /** The folder belongs to another program, which names a file as a backup does. */
        FOREIGN
    }

    public static final Instant UNKNOWN_TIME = Instant.MIN;

    static final Comparator<Summary> OLDEST_FIRST = Comparator.comparing(Summary::began)
            .thenComparingInt(each -> each.ancestors().size())
            .thenComparing(each -> each.header().map(Header::began).orElse(each.began()))
            .thenComparing(Summary::name);

    /** Describes a folder with the times that its own files state. */
    static Summary of(
            String name,
            State state,
            Optional<Header> header,
            Optional<Manifest.Contents> contents,
            Instant changed,
            Optional<String> problem,
            Optional<String> flaw,
            List<String> warnings,
            List<RestoreMarker> restores) {
        Instant began =
                header.map(Header::began).or(() -> BackupNames.time(name)).orElse(changed);
        Instant ended = contents.map(Manifest.Contents::ended).orElse(began);
        return new Summary(
                name, state, header, contents, changed, problem, flaw, warnings, restores, began, ended, false);
    }

    /** Describes a folder without a manifest that can be read. */
    static Summary ofProblem(String name, State state, Optional<Header> header, Instant changed, String problem) {
        return of(
                name,
                state,
                header,
                Optional.empty(),
                changed,
                Optional.of(problem),
                Optional.empty(),
                List.of(),
                List.of());
    }

    /** Returns this complete backup with what is wrong with its chain. */
    Summary with(Optional<String> damage, Optional<String> anyFlaw) {
        State judged = damage.isPresent() ? State.DAMAGED : state;
        return new Summary(
                name, judged, header, contents, changed, damage, anyFlaw, warnings, restores, began, ended, isLink);
    }

    Summary dated(Instant start, Instant end) {
        return new Summary(
                name, state, header, contents, changed, problem, flaw, warnings, restores, start, end, isLink);
    }

    Summary asLink() {
        return new Summary(
                name, state, header, contents, changed, problem, flaw, warnings, restores, began, ended, true);
    }

    List<Header.Ancestor> ancestors() {
        return header.map(Header::ancestors).orElse(List.of());
    }

    public Optional<String> store() {
        return header.map(Header::store).or(() -> BackupNames.store(name));
    }

    public long keys() {
        return contents.map(Manifest.Contents::keys).orElse(0L);
    }

    /** Returns whether nothing is known to be missing in the backup. */
    boolean isSound() {
        return state == State.COMPLETE && flaw.isEmpty() && warnings.isEmpty();
    }
}
