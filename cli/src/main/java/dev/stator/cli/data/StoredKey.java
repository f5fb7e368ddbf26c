package dev.stator.cli.data;

import dev.stator.client.Context;
import dev.stator.client.ReadResult;
import dev.stator.client.Sibling;
import dev.stator.ring.text.Times;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The versions that a store has of a key.
 *
 * @param versions empty if the key has no value
 * @param context a write with it replaces exactly these versions
 */
record StoredKey(List<Version> versions, Context context) {
    /** Reads the result of a get; empty if it failed. */
    static Optional<StoredKey> of(ReadResult result) {
        if (result instanceof ReadResult.Found found) {
            Optional<Instant> modified = found.lastModified().flatMap(Times::parse);
            Optional<Instant> expires = found.expires().flatMap(Times::parse);
            Version version = new Version(found.value(), found.contentType(), modified, expires);
            return Optional.of(new StoredKey(List.of(version), found.context()));
        } else if (result instanceof ReadResult.Siblings siblings) {
            List<Version> versions =
                    siblings.versions().stream().map(StoredKey::version).toList();
            return Optional.of(new StoredKey(versions, siblings.context()));
        } else if (result instanceof ReadResult.NotFound missing) {
            return Optional.of(new StoredKey(List.of(), missing.context()));
        }
        return Optional.empty();
    }

    private static Version version(Sibling sibling) {
        return new Version(sibling.value(), sibling.contentType(), sibling.lastModified(), sibling.expires());
    }

    /**
     * Decides what an import does with the versions of a file. Pure.
     *
     * <ol>
     *   <li>A store that has all of them keeps what it has, unless it has more and the file replaces them.
     *   <li>A store in which an import of them was interrupted gets them again. Some of them without the mark of an
     *       import are what the application has chosen among the siblings.
     *   <li>Otherwise the newer side wins. Times are compared in whole seconds, as Last-Modified has them.
     * </ol>
     *
     * @param replaces whether the file's versions replace newer ones
     */
    KeyResult.Done importing(List<Version> file, boolean replaces, Instant now) {
        boolean hasAll = isWithin(file, versions, now);
        boolean hasNoMore = isWithin(versions, file, now) && versions.size() <= file.size(); // siblings may be equal
        if (hasAll && (hasNoMore || !replaces)) {
            return KeyResult.Done.SAME;
        }
        boolean isNewer = newest(file).getEpochSecond() > newest(versions).getEpochSecond();
        return versions.isEmpty() || replaces || isNewer || isInterruptedImportOf(file, now)
                ? KeyResult.Done.WRITTEN
                : KeyResult.Done.KEPT;
    }

    private boolean isInterruptedImportOf(List<Version> file, Instant now) {
        List<Version> marked = file.stream().map(Version::markedIncomplete).toList();
        List<Version> unmarked = versions.stream()
                .filter(version -> marked.stream().noneMatch(other -> version.isSame(other, now)))
                .toList();
        return unmarked.size() < versions.size() && isWithin(unmarked, file, now);
    }

    private static boolean isWithin(List<Version> some, List<Version> all, Instant now) {
        return some.stream().allMatch(one -> all.stream().anyMatch(other -> one.isSame(other, now)));
    }

    private static Instant newest(List<Version> versions) {
        return versions.stream()
                .flatMap(version -> version.modified().stream())
                .max(Instant::compareTo)
                .orElse(Instant.EPOCH);
    }
}
