package dev.stator.cli.data;

import dev.stator.client.BatchingClient;
import dev.stator.client.Context;
import dev.stator.client.ReadResult;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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
 *   <li>It puts the newest version, {@link Version#markedIncomplete marked as incomplete}. The mark tells a later
 *       import that this one was interrupted, and lets the store take more siblings than it usually does.
 *   <li>It puts the other versions.
 *   <li>It puts the newest version in place of the marked one.
 * </ol>
 *
 * <p>A write id is a hash of context and version. So a put that is repeated, in this run or in the next one after an
 * interruption, is the same write; after a delete it is a new one.
 */
final class KeyImport {
    private static final Duration TTL_MAX = Duration.ofDays(3_650);

    private final BatchingClient client;
    private final Key key;
    private final boolean replaces;

    /** The versions that have not expired, the newest first. */
    private final List<Version> live = new ArrayList<>(1);

    /** Those that are written: equal siblings become one version. */
    private final List<Version> versions = new ArrayList<>(1);

    /** @param keepsSiblings false if the store keeps only the newest version */
    KeyImport(BatchingClient client, Line.Entry entry, boolean replaces, boolean keepsSiblings) {
        this.client = client;
        this.key = entry.key();
        this.replaces = replaces;
        List<Version> sorted = new ArrayList<>(entry.versions());
        sorted.sort(Comparator.comparing(version -> version.modified().orElse(Instant.EPOCH)));
        for (int i = sorted.size() - 1; i >= 0 && (keepsSiblings || live.isEmpty()); i--) {
            if (!sorted.get(i).isExpired(Instant.now())) {
                live.add(sorted.get(i));
            }
        }
    }

    CompletableFuture<KeyResult> after(ReadResult read) {
        Optional<StoredKey> stored = StoredKey.of(read);
        if (stored.isEmpty()) {
            ReadResult.Failed failed = (ReadResult.Failed) read;
            return CompletableFuture.completedFuture(KeyResult.ofFailure(failed.status(), failed.reason()));
        }
        KeyResult.Done step =
                live.isEmpty() ? KeyResult.Done.EXPIRED : stored.get().importing(live, replaces);
        if (step != KeyResult.Done.WRITTEN) {
            return CompletableFuture.completedFuture(step);
        }
        for (Version version : live) {
            if (versions.stream().noneMatch(version::isSame)) {
                versions.add(version);
            }
        }
        Context seen = stored.get().context();
        if (versions.size() == 1) {
            return putFrom(1, seen, seen);
        }
        return put(versions.get(0).markedIncomplete(), seen, withMarked -> putFrom(1, seen, withMarked));
    }

    /** Puts the versions from this index on, and then the newest. */
    private CompletableFuture<KeyResult> putFrom(int index, Context seen, Context ofNewest) {
        return index < versions.size()
                ? put(versions.get(index), seen, any -> putFrom(index + 1, seen, ofNewest))
                : put(versions.get(0), ofNewest, any -> CompletableFuture.completedFuture(KeyResult.Done.WRITTEN));
    }

    /** @param next gets a context that also covers this version */
    private CompletableFuture<KeyResult> put(
            Version version, Context seen, Function<Context, CompletableFuture<KeyResult>> next) {
        if (version.isExpired(Instant.now())) { // while other keys or versions were written
            return next.apply(seen);
        }
        WriteOptions options;
        try {
            options = options(seen, version);
        } catch (IllegalArgumentException e) { // a content type that is no header, or an end too far away
            return CompletableFuture.completedFuture(new KeyResult.Refused(String.valueOf(e.getMessage())));
        }
        return client.put(key, version.value(), options)
                .thenCompose(result -> result instanceof WriteResult.Written written
                        ? next.apply(written.context().orElse(seen))
                        : CompletableFuture.completedFuture(KeyResult.of(result, KeyResult.Done.WRITTEN)));
    }

    private static WriteOptions options(Context seenBefore, Version version) {
        if (version.expires().isPresent() && !version.isExpired(Instant.now().plus(TTL_MAX))) {
            throw new IllegalArgumentException(
                    "it expires at " + version.expires().get() + ", in more than " + TTL_MAX.toDays()
                            + " days; leave the time out to keep the value for ever");
        }
        WriteOptions options = WriteOptions.PLAIN
                .withContext(seenBefore)
                .withContentType(version.contentType())
                .withWriteId(writeId(seenBefore, version));
        return version.expires()
                .map(end -> options.withTtl(Duration.between(Instant.now(), end)))
                .orElse(options);
    }

    private static String writeId(Context context, Version version) {
        MessageDigest sha = DigestUtils.getSha256Digest();
        byte[] token = context.token().getBytes(StandardCharsets.UTF_8);
        sha.update(ByteBuffer.allocate(4).putInt(token.length).flip());
        sha.update(token);
        sha.update(version.expires().map(Instant::toString).orElse("").getBytes(StandardCharsets.UTF_8));
        sha.update(("\n" + version.contentType() + "\n").getBytes(StandardCharsets.UTF_8));
        sha.update(version.value());
        return "import-" + HexFormat.of().formatHex(sha.digest(), 0, 16);
    }
}
