package dev.stator.cli.backup.copy;

import dev.stator.cli.backup.format.Header;
import dev.stator.cli.backup.format.KeyList;
import dev.stator.cli.backup.format.PartWriter;
import dev.stator.cli.data.KeyPages;
import dev.stator.cli.data.ListingFailed;
import dev.stator.ring.Key;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Copies one range of the ring, page by page. An incremental backup works as follows:
 *
 * <ol>
 *   <li>The store lists every key with a sum, and with its values if it seems changed since the base began.
 *   <li>A key with the sum that the base has for it keeps its generation. All other keys are copied.
 *   <li>If one of those came without values, the page is dropped, and its keys are listed again with all values.
 * </ol>
 *
 * So times only save work, and the sums decide: a repair, a link or a wrong clock cannot hide a change. One thread.
 */
final class RangeCopy {
    /** Begins a list of the range behind a cursor. */
    interface Lists {
        /** @param valuesSince empty for all values */
        KeyPages from(String cursor, Optional<Instant> valuesSince);
    }

    private final Lists lists;
    private final Optional<Instant> valuesSince;
    private final Optional<KeyList> base;
    private final int generation;
    private final MissingWrites missingWrites;
    private KeyPages pages;
    private Optional<Key> allValuesUpTo = Optional.empty();
    private Optional<Key> last = Optional.empty();

    /** @param base the key list of the header's last ancestor */
    RangeCopy(Lists lists, String cursor, Header header, Optional<KeyList> base, MissingWrites missingWrites) {
        this.lists = lists;
        this.valuesSince = header.base().map(Header.Ancestor::valuesSince);
        this.base = base;
        this.generation = header.ancestors().size();
        this.missingWrites = missingWrites;
        this.pages = lists.from(cursor, valuesSince);
    }

    /** Returns the cursor behind the pages that were copied; nothing at the end. */
    Optional<String> cursor() {
        return pages.cursor();
    }

    /** Copies a page as it is, for a backup without a key list. Returns the number of its keys. */
    int copyPage(PartWriter part) throws IOException, ListingFailed, InterruptedException {
        KeyPages.Page page = take();
        part.add(page.body(), 0, page.length(), page.keys());
        return page.keys();
    }

    /** Adds the keys of a page to the key list, and copies those that have changed. Returns the number of its keys. */
    int copyPage(PartWriter part, PartWriter keyList) throws IOException, ListingFailed, InterruptedException {
        String cursor = pages.cursor().orElseThrow();
        KeyPages.Page page = take();
        List<ListedLine> lines = ListedLine.of(page);
        base.ifPresent(KeyList::mark);
        List<KeyList.Entry> entries = new ArrayList<>(lines.size());
        Optional<Key> lacking = Optional.empty();
        for (ListedLine line : lines) {
            KeyList.Entry entry = entryOf(line);
            entries.add(entry);
            lacking = entry.generation() == generation && !line.hasValues() ? Optional.of(line.key()) : lacking;
        }
        if (lacking.isPresent()) {
            listAgain(cursor, lacking.get());
            return copyPage(part, keyList);
        }
        for (int i = 0; i < lines.size(); i++) {
            write(page, lines.get(i), entries.get(i), part, keyList);
        }
        if (!pages.isEnd() && hasPassed(allValuesUpTo)) {
            allValuesUpTo = Optional.empty();
            pages = lists.from(pages.cursor().orElseThrow(), valuesSince);
        }
        return lines.size();
    }

    /** Returns the position of the last key in the key list. */
    long lastPosition() {
        return last.orElseThrow().position();
    }

    private KeyPages.Page take() throws IOException, ListingFailed, InterruptedException {
        KeyPages.Page page = pages.takeBytes();
        if (page.incomplete().isPresent()) {
            missingWrites.pageIsIncomplete(page.incomplete().get());
        }
        if (pages.unfinishedImport().isPresent()) {
            missingWrites.importIsUnfinished(pages.unfinishedImport().get());
        }
        return page;
    }

    private KeyList.Entry entryOf(ListedLine line) throws IOException {
        Optional<KeyList.Entry> earlier = base.isPresent() ? base.get().find(line.key()) : Optional.empty();
        return earlier.filter(entry -> entry.isCurrent(line.sum()))
                .orElseGet(() -> new KeyList.Entry(line.sum(), generation));
    }

    private void listAgain(String cursor, Key upTo) throws IOException {
        if (base.isEmpty() || allValuesUpTo.isPresent()) {
            throw new IOException("the store has listed a key without its values");
        }
        base.get().reset();
        allValuesUpTo = Optional.of(upTo);
        pages = lists.from(cursor, Optional.empty());
    }

    /** The sum is left out of a part, which has the lines of an export. */
    private void write(KeyPages.Page page, ListedLine line, KeyList.Entry entry, PartWriter part, PartWriter keyList)
            throws IOException {
        if (hasPassed(Optional.of(line.key()))) {
            throw new IOException("the store has listed keys that are not in the order of the ring");
        }
        last = Optional.of(line.key());
        byte[] encoded = entry.encoded(line.key());
        keyList.add(encoded, 0, encoded.length, 1);
        if (entry.generation() == generation) {
            part.add(new byte[] {'{'}, 0, 1, 0);
            part.add(page.body(), line.from(), line.end() - line.from(), 1);
        }
    }

    private boolean hasPassed(Optional<Key> key) {
        return last.isPresent() && key.isPresent() && KeyList.compare(last.get(), key.get()) >= 0;
    }
}
