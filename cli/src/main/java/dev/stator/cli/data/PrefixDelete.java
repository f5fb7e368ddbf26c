package dev.stator.cli.data;

import dev.stator.cli.text.KeyNames;
import dev.stator.cli.text.PrintableText;
import dev.stator.cli.text.ProgressLine;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.ring.Key;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** Deletes all keys with a prefix, many at a time. */
public final class PrefixDelete {
    private final StatorClient client;
    private final String prefix;
    private final Consumer<String> show;
    private Optional<String> incomplete = Optional.empty();

    /** @param show gets a line to show, now and then */
    public PrefixDelete(StatorClient client, String prefix, Consumer<String> show) {
        this.client = client;
        this.prefix = prefix;
        this.show = show;
    }

    /** Returns how many keys there are. */
    public long count() throws ListingFailed, IOException, InterruptedException {
        ProgressLine progress = new ProgressLine(show);
        long count = 0;
        for (KeyPages pages = new KeyPages(client, prefix, false); !pages.isEnd(); ) {
            count += pages.take().size();
            progress.show(count, Optional.empty());
        }
        return count;
    }

    /**
     * Deletes the keys, also those that were written since they were counted.
     *
     * @param expected how many there were
     */
    public BatchReport run(long expected) throws ListingFailed, IOException, InterruptedException {
        Batch batch = new Batch();
        ProgressLine progress = new ProgressLine(show);
        KeyPages pages = new KeyPages(client, prefix, false);
        while (!pages.isEnd() && !batch.isStopped()) {
            for (String line : pages.take()) {
                Key key = KeyPages.key(line);
                batch.add(
                        PrintableText.quoted(KeyNames.of(key)),
                        0,
                        () -> client.batching()
                                .delete(key, WriteOptions.PLAIN)
                                .thenApply(result -> KeyResult.of(result, KeyResult.Done.DELETED)));
                progress.show(batch.count(), Optional.of(Math.min(1, batch.count() / (double) expected)));
            }
        }
        incomplete = pages.incomplete();
        return batch.end();
    }

    /** Returns why {@link #run} may have missed keys. */
    public Optional<String> incomplete() {
        return incomplete;
    }
}
