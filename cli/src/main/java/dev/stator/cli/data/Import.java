package dev.stator.cli.data;

import dev.stator.client.BatchingClient;
import dev.stator.client.StatorClient;
import dev.stator.ring.Key;
import io.netty.util.collection.LongObjectHashMap;
import io.netty.util.collection.LongObjectMap;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Writes the keys of a file to a store, many at a time. It gets each key, and leaves it to a {@link KeyImport}. */
public final class Import {
    /** The answer to a batch is held twice while it is taken apart, so a larger key is read by itself. */
    private static final int BATCHED_BYTES_MAX = 1 << 20;

    private final StatorClient client;
    private final BatchingClient batches;
    private final boolean replaces;
    private final BooleanSupplier keepsSiblings;
    private final ProgressLine progress;
    private final Batch batch = new Batch();
    private final SeenKeys seen = new SeenKeys();

    /**
     * @param replaces whether values of the file replace newer ones of the store
     * @param keepsSiblings whether the store does; it is asked for each key with several versions, and may block
     * @param progress gets a line to show, now and then
     */
    public Import(StatorClient client, boolean replaces, BooleanSupplier keepsSiblings, Consumer<String> progress) {
        this.client = client;
        this.batches = client.batching();
        this.replaces = replaces;
        this.keepsSiblings = keepsSiblings;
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
                add(PrintableText.quoted(KeyNames.of(entry.get().key())), entry.get());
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
                        file.place(earlier) + " has the key " + PrintableText.quoted(KeyNames.of(entry.key()))
                                + " already");
                return;
            }
            add(place, entry);
        }
    }

    private void add(String place, Line.Entry entry) throws InterruptedException {
        long bytes = entry.versions().stream()
                .mapToLong(version -> version.value().length)
                .sum();
        KeyImport work =
                new KeyImport(batches, entry, replaces, entry.versions().size() == 1 || keepsSiblings.getAsBoolean());
        batch.add(place, bytes, () -> (bytes > BATCHED_BYTES_MAX ? client.get(entry.key()) : batches.get(entry.key()))
                .thenCompose(work::after));
    }

    /**
     * Remembers the line of each key of a file. Keys count as equal if the first 64 bits of their MD5 are. It remembers
     * two million keys, twice as many as a spreadsheet has rows; exports have no key twice.
     */
    private static final class SeenKeys {
        private static final int KEYS_MAX = 2 << 20;

        private final LongObjectMap<Long> lines = new LongObjectHashMap<>(); // takes less memory than a HashMap

        /** Returns the earlier line of the key, or 0 and remembers this one. */
        long lineOf(Key key, long line) {
            Long earlier = lines.get(key.position());
            if (earlier == null && lines.size() < KEYS_MAX) {
                lines.put(key.position(), Long.valueOf(line));
            }
            return earlier == null ? 0 : earlier;
        }
    }
}
