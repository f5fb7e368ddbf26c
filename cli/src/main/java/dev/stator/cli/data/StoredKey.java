package dev.stator.cli.data;

import dev.stator.cli.formats.ObjectFields;
import dev.stator.cli.formats.Version;
import dev.stator.client.Context;
import dev.stator.client.DetailedRead;
import dev.stator.client.ReadResult;
import dev.stator.client.Sibling;
import dev.stator.ring.text.Times;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The versions that a store has of a key.
 *
 * @param versions empty if the key has no value
 * @param context a write with it replaces exactly these versions
 * @param knowsKinds whether the store has told which versions are objects that take patches
 */
record StoredKey(List<Version> versions, Context context, boolean knowsKinds) {
    /** Reads the result of a get; empty if it failed. */
    static Optional<StoredKey> of(DetailedRead read) {
        ReadResult result = read.result();
        return switch (result) {
            case ReadResult.Found found -> {
                Optional<Instant> modified = found.lastModified().flatMap(Times::parse);
                Optional<Instant> expires = found.expires().flatMap(Times::parse);
                Version version = new Version(found.value(), found.contentType(), modified, expires);
                yield Optional.of(of(List.of(version), read.kinds(), found.context()));
            }
            case ReadResult.Siblings siblings -> {
                List<Version> versions =
                        siblings.versions().stream().map(StoredKey::version).toList();
                yield Optional.of(of(versions, read.kinds(), siblings.context()));
            }
            case ReadResult.NotFound missing -> Optional.of(new StoredKey(List.of(), missing.context(), true));
            case ReadResult.Failed _ -> Optional.empty();
        };
    }

    private static StoredKey of(List<Version> plain, List<DetailedRead.Kind> kinds, Context context) {
        List<Version> versions = new ArrayList<>(plain);
        for (int i = 0; i < kinds.size(); i++) {
            if (kinds.get(i).hasFields()) {
                versions.set(i, plain.get(i).with(new ObjectFields(kinds.get(i).fieldExpires())));
            }
        }
        return new StoredKey(versions, context, !kinds.isEmpty());
    }

    private static Version version(Sibling sibling) {
        return new Version(sibling.value(), sibling.contentType(), sibling.lastModified(), sibling.expires());
    }

    /**
     * Decides what an import does with those versions of a file that have not expired. Pure.
     *
     * <ol>
     *   <li>A store that has all of them keeps what it has, unless it has more and the file replaces them.
     *       JSON of an unknown kind may differ unseen, so it is replaced too.
     *   <li>A store in which an import of them was interrupted gets them again, also if it has all of them.
     *       Some of them without the mark of an import are what the application has chosen among the siblings.
     *   <li>Otherwise the newer side wins. Times are compared in whole seconds, as Last-Modified has them.
     * </ol>
     *
     * @param replaces whether the file's versions replace newer ones
     */
    KeyResult.Done importing(List<Version> file, boolean replaces, Instant now) {
        List<Version> live =
                file.stream().filter(version -> !version.isExpired(now)).toList();
        if (live.isEmpty()) {
            return KeyResult.Done.EXPIRED;
        }
        boolean hasAll = isWithin(live, versions, now);
        boolean hasNoMore = isWithin(versions, live, now) && versions.size() <= live.size(); // siblings may be equal
        boolean isCertain = knowsKinds || versions.stream().noneMatch(Version::isJson);
        if (hasAll && ((hasNoMore && isCertain) || (!replaces && !isInterruptedImportOf(file, now)))) {
            return KeyResult.Done.SAME;
        }
        boolean isNewer = newest(live).getEpochSecond() > newest(versions).getEpochSecond();
        if (versions.isEmpty() || replaces || isNewer || isInterruptedImportOf(file, now)) {
            return KeyResult.Done.WRITTEN;
        }
        boolean lacksFields = versions.stream()
                .filter(stored -> knowsKinds ? stored.fields().isPresent() : stored.isJson())
                .anyMatch(stored -> live.stream().anyMatch(version -> version.hasFieldsBeyond(stored, now)));
        return lacksFields ? KeyResult.Done.KEPT_WITHOUT_FIELDS : KeyResult.Done.KEPT;
    }

    /**
     * Expiries do not count: the key may have been renewed, and a TTL in a file begins anew with each import. The parts
     * of a large object give an object that the file does not have. The mark keeps patches away from it.
     */
    private boolean isInterruptedImportOf(List<Version> file, Instant now) {
        List<Version> objects =
                file.stream().filter(version -> version.fields().isPresent()).toList();
        List<Version> marked = Stream.concat(file.stream(), objects.stream().map(ObjectParts::emptyPart))
                .map(Version::markedIncomplete)
                .toList();
        List<Version> unmarked = new ArrayList<>(versions);
        if (!unmarked.removeIf(version -> hasContent(marked, version, now))) {
            return false;
        }
        if (objects.stream().anyMatch(object -> ObjectParts.of(object).size() > 1)) {
            unmarked.removeIf(version -> version.fields().isPresent());
        }
        return unmarked.stream().allMatch(version -> hasContent(file, version, now));
    }

    private static boolean hasContent(List<Version> all, Version one, Instant now) {
        return all.stream().anyMatch(other -> one.hasSameContent(other, now));
    }

    private boolean isWithin(List<Version> some, List<Version> all, Instant now) {
        return some.stream()
                .allMatch(one -> all.stream()
                        .anyMatch(other -> knowsKinds ? one.isSame(other, now) : one.looksSame(other, now)));
    }

    private static Instant newest(List<Version> versions) {
        return versions.stream()
                .flatMap(version -> version.modified().stream())
                .max(Instant::compareTo)
                .orElse(Instant.EPOCH);
    }
}
