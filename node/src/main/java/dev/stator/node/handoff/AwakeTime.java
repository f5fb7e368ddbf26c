package dev.stator.node.handoff;

import dev.stator.node.port.Change;
import dev.stator.node.port.Storage;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.ByteSource;
import java.util.List;
import java.util.Optional;

/**
 * How long this node has been awake in all its generations, in units of {@code unitMillis}. Hints expire by it, so no
 * clock that can be set has a say (FAILURES 84). A restart loses at most one unit, which lets hints live longer. All
 * shards write the same note, since they are awake together.
 */
final class AwakeTime {
    private static final String NOTE = "handoff.awake";

    private final Storage storage;
    private final long unitMillis;
    private boolean isReading;
    private boolean isKnown;
    private long units = 1; // 0 means never
    private long millis;

    AwakeTime(Storage storage, long unitMillis) {
        this.storage = storage;
        this.unitMillis = unitMillis;
    }

    boolean isKnown() {
        return isKnown;
    }

    long units() {
        return units;
    }

    /** Adds awake time. @return whether another unit is full */
    boolean add(long awakeMillis) {
        millis += awakeMillis;
        if (!isKnown) {
            read();
            return false;
        }
        if (millis < unitMillis) {
            return false;
        }
        millis -= unitMillis;
        units++;
        byte[] value = new ByteSink(10).varint(units).toByteArray();
        storage.write(List.of(new Change.PutNote(NOTE, value)), Storage.Progress.UNWATCHED);
        return true;
    }

    private void read() {
        if (isReading) {
            return;
        }
        isReading = true;
        storage.readNote(NOTE, note -> {
            isReading = false;
            if (note instanceof Storage.Note.Found found) {
                Optional<byte[]> value = found.value();
                units = Math.max(units, value.isPresent() ? new ByteSource(value.get()).varint() : 0);
                isKnown = true;
            } // else the next tick reads it again
        });
    }
}
