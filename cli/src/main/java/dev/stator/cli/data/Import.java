package dev.stator.cli.data;

import dev.stator.client.BatchingClient;
import dev.stator.client.Context;
import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Writes the keys of a file to a store, many at a time. For each key:
 *
 * <ol>
 *   <li>It gets the key, and decides by {@link StoredKey#importing}.
 *   <li>It puts each version with the context of that get, the newest last. So several versions stay several, and a
 *       write that others do meanwhile is not replaced.
 * </ol>
 *
 * <p>A write id is a hash of context and version. So a put that is repeated, in this run or in the next one after an
 * interruption, is the same write; after a delete it is a new one.
 */
public final class Import {
    private static final Duration TTL_MAX = Duration.ofDays(3_650);

    private final BatchingClient client;
    private final boolean replaces;
    private final ProgressLine progress;
    private final Batch batch = new Batch();
    private final SeenKeys seen = new SeenKeys();

    /**
     * @param replaces whether values of the file replace newer ones of the store
     * @param progress gets a line to show, now and then
     */
    public Import(StatorClient client, boolean replaces, Consumer<String> progress) {
        this.client = client.batching();
        this.replaces = replaces;
        this.progress = new ProgressLine(progress);
    }

    /** @throws IOException if the rest of the file cannot be read. {@link #end} still reports what was done */
    public void run(ImportFile file) throws IOException, InterruptedException {
        Optional<Line> line = file.next();
        while (line.isPresent() && !batch.isStopped()) {
            take(line.get(), file);
            progress.show(batch.count(), file.fractionRead());
            line = file.next();
        }
    }

    /**
     * Begins to write the next keys of an export, which has no key twice.
     *
     * @return whether more keys may follow
     */
    public boolean add(ExportFile file, int keysMax) throws IOException, InterruptedException {
        for (int i = 0; i < keysMax && !file.isEnd(); i++) {
            batch.awaitRoom();
            Optional<Line.Entry> entry = file.next();
            if (entry.isPresent()) {
                add(Shown.quoted(KeyNames.of(entry.get().key())), entry.get());
            }
        }
        return !file.isEnd();
    }

    /** Returns whether the store has failed, so that further keys would fail too. */
    public boolean isStopped() {
        return batch.isStopped();
    }

    /** Waits for the keys under way. */
    public BatchReport end() throws InterruptedException {
        return batch.end();
    }

    private void take(Line line, ImportFile file) throws InterruptedException {
        String place = file.place(line.number());
        if (line instanceof Line.Mistake mistake) {
            batch.mistake(place, mistake.reason());
        } else if (line instanceof Line.Entry entry) {
            long earlier = seen.lineOf(entry.key(), entry.number());
            if (earlier != 0) {
                batch.mistake(
                        place,
                        file.place(earlier) + " has the key " + Shown.quoted(KeyNames.of(entry.key())) + " already");
                return;
            }
            add(place, entry);
        }
    }

    private void add(String place, Line.Entry entry) throws InterruptedException {
        long bytes = entry.versions().stream()
                .mapToLong(version -> version.value().length)
                .sum();
        batch.add(place, bytes, new KeyImport(entry));
    }

    /** The work on one key. */
    private final class KeyImport implements Supplier<CompletableFuture<KeyResult>> {
        private final Line.Entry entry;
        private final Deque<Version> unwritten = new ArrayDeque<>();

        KeyImport(Line.Entry entry) {
            this.entry = entry;
        }

        @Override
        public CompletableFuture<KeyResult> get() {
            return client.get(entry.key()).thenCompose(this::decide);
        }

        private CompletableFuture<KeyResult> decide(ReadResult read) {
            Optional<StoredKey> stored = StoredKey.of(read);
            if (stored.isEmpty()) {
                ReadResult.Failed failed = (ReadResult.Failed) read;
                return CompletableFuture.completedFuture(KeyResult.ofFailure(failed.status(), failed.reason()));
            }
            entry.versions().stream()
                    .filter(version -> !version.isExpired(Instant.now()))
                    .sorted(Comparator.comparing(version -> version.modified().orElse(Instant.EPOCH)))
                    .forEach(unwritten::add);
            KeyResult.Done step = unwritten.isEmpty()
                    ? KeyResult.Done.EXPIRED
                    : stored.get().importing(List.copyOf(unwritten), replaces);
            return step == KeyResult.Done.WRITTEN
                    ? putAll(stored.get().context())
                    : CompletableFuture.completedFuture(step);
        }

        private CompletableFuture<KeyResult> putAll(Context seenBefore) {
            unwritten.removeIf(version -> version.isExpired(Instant.now())); // while earlier ones were written
            Version version = unwritten.peek();
            if (version == null) {
                return CompletableFuture.completedFuture(KeyResult.Done.WRITTEN);
            }
            WriteOptions options;
            try {
                options = options(seenBefore, version);
            } catch (IllegalArgumentException e) { // a content type that is no header, or an end too far away
                return CompletableFuture.completedFuture(new KeyResult.Refused(String.valueOf(e.getMessage())));
            }
            return client.put(entry.key(), version.value(), options).thenCompose(result -> {
                if (result instanceof WriteResult.Written) {
                    unwritten.remove();
                    return putAll(seenBefore);
                }
                return CompletableFuture.completedFuture(KeyResult.of(result, KeyResult.Done.WRITTEN));
            });
        }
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
        MessageDigest sha;
        try {
            sha = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform must support SHA-256", e);
        }
        byte[] token = context.token().getBytes(StandardCharsets.UTF_8);
        sha.update(ByteBuffer.allocate(4).putInt(token.length).flip());
        sha.update(token);
        sha.update(version.expires().map(Instant::toString).orElse("").getBytes(StandardCharsets.UTF_8));
        sha.update(("\n" + version.contentType() + "\n").getBytes(StandardCharsets.UTF_8));
        sha.update(version.value());
        return "import-" + HexFormat.of().formatHex(sha.digest(), 0, 16);
    }
}
