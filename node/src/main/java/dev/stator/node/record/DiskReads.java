package dev.stator.node.record;

import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.port.Telemetry;
import dev.stator.ring.Key;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads single records of one table for {@link Records}, whole or as metadata, and reports those that are damaged. */
final class DiskReads {
    private final Storage storage;
    private final Table table;
    private final Telemetry telemetry;
    private final Consumer<Key> damageReport;
    private final Consumer<Key> metadataDamageReport;
    private final LookupOdds odds = new LookupOdds();
    private final LookupOdds metadataOdds = new LookupOdds();

    DiskReads(
            Storage storage,
            Table table,
            Telemetry telemetry,
            Consumer<Key> damageReport,
            Consumer<Key> metadataDamageReport) {
        this.storage = storage;
        this.table = table;
        this.telemetry = telemetry;
        this.damageReport = damageReport;
        this.metadataDamageReport = metadataDamageReport;
    }

    /** Looks into the memory of the storage, on the loop. Returns null while such lookups seldom succeed. */
    Storage.@Nullable Lookup lookup(Key key, boolean needsBytes) {
        if (needsBytes || table == Table.HINTS) {
            return odds.shouldTry() ? odds.noted(storage.lookup(table, key)) : null;
        }
        return metadataOdds.shouldTry() ? metadataOdds.noted(storage.lookupMetadata(key)) : null;
    }

    /** Reads off the loop. If the metadata is damaged, it reads the whole record. */
    void read(Key key, boolean needsBytes, RecordReader reader) {
        if (needsBytes || table == Table.HINTS) {
            storage.read(table, key, lookup -> answer(key, lookup, reader));
            return;
        }
        storage.readMetadata(key, lookup -> {
            if (lookup instanceof Storage.Lookup.Failed failed && failed.isDamaged()) {
                read(key, true, reader);
                metadataDamageReport.accept(key);
            } else {
                answer(key, lookup, reader);
            }
        });
    }

    private void answer(Key key, Storage.Lookup lookup, RecordReader reader) {
        if (lookup instanceof Storage.Lookup.Found found) {
            reader.found(found.record());
        } else if (lookup instanceof Storage.Lookup.Failed failed) {
            telemetry.count(Telemetry.Counter.READ_ERROR);
            if (failed.isDamaged()) {
                damageReport.accept(key);
                reader.damaged(failed.reason());
            } else {
                reader.failed(failed.reason());
            }
        } else {
            throw new IllegalStateException("the storage gave no record of " + key);
        }
    }
}
