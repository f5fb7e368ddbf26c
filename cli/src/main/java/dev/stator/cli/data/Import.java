package dev.stator.cli.data;

import dev.stator.cli.formats.ExportFile;
import dev.stator.cli.formats.ImportFile;
import dev.stator.cli.formats.Line;
import dev.stator.cli.formats.Version;
import dev.stator.cli.text.KeyNames;
import dev.stator.cli.text.PrintableText;
import dev.stator.cli.text.ProgressLine;
import dev.stator.client.BatchingClient;
import dev.stator.client.DetailedRead;
import dev.stator.client.StatorClient;
import dev.stator.ring.Key;
import io.netty.util.collection.LongObjectHashMap;
import io.netty.util.collection.LongObjectMap;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Writes the keys of a file to a store, many at a time. It gets each key, and leaves it to a {@link KeyImport}.
 *
 * <p>A put with a condition does not replace the get, even in an empty store. The write id needs the context of the
 * get. A fixed id would repeat the write of an earlier import, which an owner that has missed a later delete
 * acknowledges without a new version. A random id would leave equal siblings when an import continues after a failure.
 */
public final class Import {
    /** The answer to a batch is held twice while it is taken apart, so a larger key is read by itself. */
    private static final int BATCHED_BYTES_MAX = 1 << 20;

    /** JSON is read in a batch up to this size, since only a batch tells whether it is an object that takes patches. */
    private static final int BATCHED_JSON_BYTES_MAX = 16 << 20;

    /** A thread hands on the keys that it has read when they have this size. */
    private static final int GATHERED_BYTES_MAX = 512 << 10;

    private final Clients clients;
    private final boolean replaces;
    private final InstantSource clock;
    private final BooleanSupplier keepsSiblings;
    private final ProgressLine progress;
    private final ClientCount clientCount;
    private final Batch batch = new Batch();
    private final SeenKeys seen = new SeenKeys();

    /**
     * @param replaces whether values of the file replace newer ones of the store
     * @param keepsSiblings whether the store does; it is asked for each key with several versions or with fields, and
     *     may block
     * @param progress gets a line to show, now and then
     */
    public Import(StatorClient client, boolean replaces, BooleanSupplier keepsSiblings, Consumer<String> progress) {
        this(new Clients(List.of(client)), replaces, keepsSiblings, progress);
    }

    /** Uses as many of the clients as the store keeps busy. */
    public Import(Clients clients, boolean replaces, BooleanSupplier keepsSiblings, Consumer<String> progress) {
        this.clients = clients;
        this.replaces = replaces;
        this.clock = StoreClock.of(clients.first());
        this.keepsSiblings = keepsSiblings;
        this.progress = new ProgressLine(progress);
        this.clientCount = new ClientCount(clients.count(), System.nanoTime());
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
     * Begins to write the next keys of an export, which has no key twice. Several threads may do so, each with its own
     * file.
     *
     * @return whether more keys may follow
     */
    public boolean add(ExportFile file, int keysMax) throws IOException, InterruptedException {
        StatorClient client = clients.next(batch.clients());
        List<Batch.Work> gathered = new ArrayList<>();
        long bytes = 0;
        batch.awaitRoom();
        try {
            for (int i = 0; i < keysMax && bytes < GATHERED_BYTES_MAX && !file.isEnd(); i++) {
                Optional<Line.Entry> entry = file.next();
                if (entry.isPresent()) {
                    Key key = entry.get().key();
                    gathered.add(work(client, () -> PrintableText.quoted(KeyNames.of(key)), entry.get()));
                    bytes += entry.get().bytes();
                }
            }
        } catch (IOException e) {
            batch.addAll(gathered); // the keys before a damaged line are whole
            throw e;
        }
        batch.addAll(gathered);
        batch.shareAmong(clientCount.after(gathered.size(), bytes, System.nanoTime()));
        return !file.isEnd();
    }

    /** Waits until no very large key is under way. */
    public void awaitRoom() throws InterruptedException {
        batch.awaitRoom();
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
            batch.addAll(List.of(work(clients.first(), () -> place, entry)));
        }
    }

    private Batch.Work work(StatorClient client, Supplier<String> place, Line.Entry entry) {
        BatchingClient batches = client.batching();
        long bytes = entry.bytes();
        boolean suitsAnyStore =
                entry.versions().size() == 1 && entry.versions().get(0).fields().isEmpty();
        KeyImport key = new KeyImport(batches, entry, replaces, suitsAnyStore || keepsSiblings.getAsBoolean(), clock);
        boolean isBatched = bytes <= BATCHED_BYTES_MAX
                || (bytes <= BATCHED_JSON_BYTES_MAX && entry.versions().stream().anyMatch(Version::isJson));
        return new Batch.Work(
                place,
                bytes,
                () -> (isBatched
                                ? batches.getDetailed(entry.key())
                                : client.get(entry.key()).thenApply(result -> new DetailedRead(result, List.of())))
                        .thenCompose(key::after));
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
