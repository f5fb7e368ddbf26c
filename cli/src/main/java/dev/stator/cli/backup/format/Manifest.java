package dev.stator.cli.backup.format;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.stator.cli.text.PrintableText;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import dev.stator.ring.text.CountText;
import java.time.Instant;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The contents of a backup. It is written last, so a backup without it is incomplete.
 *
 * @param keys in all parts
 * @param bytes of all parts
 * @param keyList empty in a full backup if the store or the command runs an older release
 */
@ForReleasesWithout(Addition.LIST_SUMS)
public record Manifest(
        Header backup,
        Instant ended,
        long keys,
        long bytes,
        List<Part> parts,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<KeyList.Piece> keyList) {
    /**
     * The counts of a manifest.
     *
     * @param keys that a restore writes
     * @param bytes of the parts and the key list in this folder
     * @param copiedKeys in these parts
     * @param copiedBytes of these parts
     */
    public record Contents(
            Instant ended, long keys, long bytes, int parts, long copiedKeys, long copiedBytes, boolean hasKeyList) {
        String text() {
            return CountText.of(keys, "key") + ", " + CountText.bytesWithDecimal(bytes) + " in "
                    + CountText.of(parts, "part");
        }
    }

    public Manifest {
        parts = List.copyOf(parts);
        keyList = List.copyOf(keyList);
        if (keys != sum(parts, Part::keys) || bytes != sum(parts, Part::bytes)) {
            throw new IllegalArgumentException("its parts do not add up to its counts");
        }
    }

    /** A full backup drops a key list that lacks keys: an older release has copied some of them. */
    public static Manifest of(Header backup, Instant ended, List<Part> parts, List<KeyList.Piece> keyList) {
        long keys = sum(parts, Part::keys);
        boolean isListWhole = backup.base().isPresent() || keys == sum(KeyList.Piece.parts(keyList), Part::keys);
        return new Manifest(backup, ended, keys, sum(parts, Part::bytes), parts, isListWhole ? keyList : List.of());
    }

    /** Returns the files of this folder that a restore needs. */
    public List<Part> needed() {
        return backup.base().isEmpty()
                ? parts
                : Stream.concat(parts.stream(), KeyList.Piece.parts(keyList).stream())
                        .toList();
    }

    public static long sum(List<Part> parts, ToLongFunction<Part> count) {
        return parts.stream().mapToLong(count).sum();
    }

    /** Returns the counts and the kind of the backup, for users. */
    public String text() {
        return contents().text() + ", " + backup.kind()
                + backup.base()
                        .map(base -> " (" + CountText.of(keys, "key") + " copied since "
                                + PrintableText.all(base.name()) + ")")
                        .orElse("");
    }

    public Contents contents() {
        List<Part> pieces = KeyList.Piece.parts(keyList);
        boolean isFull = backup.base().isEmpty();
        return new Contents(
                ended,
                isFull ? keys : sum(pieces, Part::keys),
                bytes + sum(pieces, Part::bytes),
                parts.size(),
                keys,
                bytes,
                !isFull || !pieces.isEmpty());
    }
}
