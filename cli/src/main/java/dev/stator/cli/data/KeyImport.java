package dev.stator.cli.data;

import dev.stator.cli.formats.Line;
import dev.stator.cli.formats.ObjectFields;
import dev.stator.cli.formats.Version;
import dev.stator.client.BatchingClient;
import dev.stator.client.Context;
import dev.stator.client.DetailedRead;
import dev.stator.client.ReadResult;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Writes the versions of one key, if {@link StoredKey#importing} decides so from a get. All puts have the context of
 * that get, so several versions stay several, and a write that others do meanwhile is not replaced. Siblings take these
 * steps:
 *
 * <ol>
 *   <li>It puts the version that expires last, {@link Version#markedIncomplete marked as incomplete}. The mark tells a
 *       later import that this one was interrupted, and lets the store take more siblings than it usually does.
 *   <li>It puts all versions but the newest.
 *   <li>It puts the newest version in place of the marked one.
 * </ol>
 *
 * <p>An object that takes patches is written by one patch, which replaces what its context covers as a put does. The
 * object counts as the oldest sibling here. It may be too large for the put with the mark, which then has an empty
 * part of it. An object that is too large for one patch is written as siblings are, in {@link ObjectParts}.
 *
 * <p>A write id is a hash of context and version. So a put that is repeated, in this run or in the next one after an
 * interruption, is the same write; after a delete it is a new one. Nodes raise their limits only for this exact form of
 * ID (docs/operate/IMPORT.md).
 */
@ForReleasesWithout(Addition.EXACT_EXPIRIES)
final class KeyImport {
    private static final Duration TTL_MAX = Duration.ofDays(3_650);

    private final BatchingClient client;
    private final Key key;
    private final boolean replaces;
    private final InstantSource clock;

    /** The versions of the file that the store can keep, the newest first. */
    private final List<Version> file = new ArrayList<>(1);

    /** Those that are written: expired ones are left out, and equal siblings become one version. */
    private final List<Version> versions = new ArrayList<>(1);

    /**
     * @param keepsSiblings false if the store keeps only the newest version, and so takes no patches
     * @param clock that of the store
     */
    KeyImport(BatchingClient client, Line.Entry entry, boolean replaces, boolean keepsSiblings, InstantSource clock) {
        this.clock = clock;
        this.client = client;
        this.key = entry.key();
        this.replaces = replaces;
        List<Version> sorted = new ArrayList<>(entry.versions());
        sorted.sort(Comparator.comparing(version -> version.modified().orElse(Instant.EPOCH)));
        for (int i = sorted.size() - 1; i >= 0 && (keepsSiblings || file.isEmpty()); i--) {
            if (keepsSiblings || !sorted.get(i).isExpired(clock.instant())) {
                file.add(keepsSiblings ? sorted.get(i) : sorted.get(i).asPlain(clock.instant()));
            }
        }
    }

    CompletableFuture<KeyResult> after(DetailedRead read) {
        Optional<StoredKey> stored = StoredKey.of(read);
        if (stored.isEmpty()) {
            ReadResult.Failed failed = (ReadResult.Failed) read.result();
            return CompletableFuture.completedFuture(KeyResult.ofFailure(failed.status(), failed.reason()));
        }
        Instant now = clock.instant();
        KeyResult.Done step = stored.get().importing(file, replaces, now);
        if (step != KeyResult.Done.WRITTEN) {
            return CompletableFuture.completedFuture(step);
        }
        List<Version> distinct = new ArrayList<>(1);
        for (Version version : file) {
            if (!version.isExpired(now) && distinct.stream().noneMatch(other -> version.isSame(other, now))) {
                distinct.add(version);
            }
        }
        distinct.sort(Comparator.comparing(version -> version.fields().isPresent()));
        distinct.forEach(version -> versions.addAll(ObjectParts.of(version)));
        if (versions.size() > distinct.size() && distinct.get(0).fields().isPresent()) {
            versions.add(0, ObjectParts.emptyPart(distinct.get(0)));
        }
        Context seen = stored.get().context();
        if (versions.size() == 1) {
            return putFrom(1, seen, seen);
        }
        Version last = lastToExpire();
        Version marked = (last.fields().isPresent() ? ObjectParts.emptyPart(last) : last).markedIncomplete();
        return putUnlessExpired(marked, seen, withMarked -> putFrom(1, seen, withMarked));
    }

    private Version lastToExpire() {
        return Collections.max(
                versions, Comparator.comparing(version -> version.expires().orElse(Instant.MAX)));
    }

    /** Puts the versions from this index on, and then the newest, which replaces the mark even if it has expired. */
    private CompletableFuture<KeyResult> putFrom(int index, Context seen, Context ofNewest) {
        if (index < versions.size()) {
            return putUnlessExpired(versions.get(index), seen, _ -> putFrom(index + 1, seen, ofNewest));
        }
        CompletableFuture<KeyResult> written = CompletableFuture.completedFuture(KeyResult.Done.WRITTEN);
        return lastToExpire().isExpired(clock.instant()) ? written : put(versions.get(0), ofNewest, _ -> written);
    }

    /** A version may expire while other keys or versions are written. */
    private CompletableFuture<KeyResult> putUnlessExpired(
            Version version, Context seen, Function<Context, CompletableFuture<KeyResult>> next) {
        return version.isExpired(clock.instant()) ? next.apply(seen) : put(version, seen, next);
    }

    /** @param next gets a context that also covers this version */
    private CompletableFuture<KeyResult> put(
            Version version, Context seen, Function<Context, CompletableFuture<KeyResult>> next) {
        byte[] body =
                version.fields().map(fields -> fields.patch(version.value())).orElse(version.value());
        WriteOptions options;
        try {
            options = options(seen, version, body);
        } catch (IllegalArgumentException e) { // a content type that is no header, or an end too far away
            return CompletableFuture.completedFuture(new KeyResult.Refused(String.valueOf(e.getMessage())));
        }
        CompletableFuture<WriteResult> write =
                version.fields().isPresent() ? client.patch(key, body, options) : client.put(key, body, options);
        return write.thenCompose(result -> result instanceof WriteResult.Written written
                ? next.apply(written.context().orElse(seen))
                : CompletableFuture.completedFuture(KeyResult.of(result, KeyResult.Done.WRITTEN)));
    }

    private WriteOptions options(Context seenBefore, Version version, byte[] body) {
        if (version.expires().isPresent() && !version.isExpired(clock.instant().plus(TTL_MAX))) {
            throw new IllegalArgumentException(
                    "it expires at " + version.expires().get() + ", in more than " + TTL_MAX.toDays()
                            + " days; leave the time out to keep the value for ever");
        }
        String type = version.fields().isPresent() ? ObjectFields.PATCH_TYPE : version.contentType();
        WriteOptions options = WriteOptions.PLAIN
                .withContext(seenBefore)
                .withContentType(type)
                .withWriteId(writeId(seenBefore, version.expires(), type, body));
        // Older nodes use the TTL, and the oldest ones would keep the value for ever without it.
        return version.expires()
                .map(end -> options.withExpiry(end).withTtl(ttlUntil(end)))
                .orElse(options);
    }

    private Duration ttlUntil(Instant end) {
        Duration left = Duration.between(clock.instant(), end);
        return left.compareTo(Version.LIFETIME_MIN) < 0 ? Version.LIFETIME_MIN : left;
    }

    private static String writeId(Context context, Optional<Instant> expires, String type, byte[] body) {
        MessageDigest sha = DigestUtils.getSha256Digest();
        byte[] token = context.token().getBytes(StandardCharsets.UTF_8);
        sha.update(ByteBuffer.allocate(4).putInt(token.length).flip());
        sha.update(token);
        sha.update(expires.map(Instant::toString).orElse("").getBytes(StandardCharsets.UTF_8));
        sha.update(("\n" + type + "\n").getBytes(StandardCharsets.UTF_8));
        sha.update(body);
        return "import-" + HexFormat.of().formatHex(sha.digest(), 0, 16);
    }
}
