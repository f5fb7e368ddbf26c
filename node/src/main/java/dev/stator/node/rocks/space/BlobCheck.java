package dev.stator.node.rocks.space;

import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.rocks.database.RocksDatabase;
import dev.stator.node.rocks.directory.DataDirectory;
import dev.stator.node.rocks.encoding.Family;
import dev.stator.ring.Key;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds collections back after one has met a damaged blob, which ends the process (FAILURES 8):
 *
 * <ol>
 *   <li>It reads all records, and has the damaged ones repaired from the other owners.
 *   <li>Once all are readable, it compacts the tables without copying blobs. No table then refers to a damaged blob.
 * </ol>
 *
 * On the thread of {@link BlobFiles}; blocks.
 */
public final class BlobCheck {
    private static final Logger log = LoggerFactory.getLogger(BlobCheck.class);
    private static final Storage.PageLimit PAGE = new Storage.PageLimit(1024, 1 << 20);
    private static final int DAMAGED_MAX = 1_000;

    private final RocksDatabase database;
    private final DataDirectory directory;
    private final Set<Key> damaged = new LinkedHashSet<>();
    private volatile Consumer<Key> repair = key -> {};
    private @Nullable Key reached;
    private boolean hasReadAll;

    public BlobCheck(RocksDatabase database, DataDirectory directory) {
        this.database = database;
        this.directory = directory;
    }

    /** Any thread. */
    public void repairBy(Consumer<Key> next) {
        repair = next;
    }

    /** Takes the next steps, and returns whether a collection may run. */
    boolean allowsCollection(int spans, BooleanSupplier isClosing) throws RocksDBException, IOException {
        if (!directory.hasDamagedBlobs()) {
            return true;
        }
        while (!hasReadAll && damaged.size() < DAMAGED_MAX && !isClosing.getAsBoolean()) {
            readPage();
        }
        for (Key key : List.copyOf(damaged)) {
            if (database.scans().record(key) instanceof Storage.Lookup.Found) {
                damaged.remove(key);
            } else {
                repair.accept(key);
            }
        }
        if (!hasReadAll || !damaged.isEmpty()) {
            return false;
        }
        for (int span = 0; span < spans; span++) {
            database.compactRecords(Span.of(span, spans));
        }
        directory.forgetDamagedBlobs();
        log.info("no damaged blob is in use any more, so garbage is collected again");
        return true;
    }

    private void readPage() throws RocksDBException {
        Storage.Scan.Page page = database.scans().scan(Family.RECORDS, Span.ALL, reached, PAGE);
        for (Storage.Entry entry : page.entries()) {
            reached = entry.key();
            if (entry.record() instanceof Storage.Lookup.Failed) {
                damaged.add(entry.key());
            }
        }
        hasReadAll = page.isLast();
        if (hasReadAll && !damaged.isEmpty()) {
            log.warn("no garbage is collected until the damaged records are repaired records={}", damaged.size());
        }
    }
}
