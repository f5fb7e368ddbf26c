package dev.stator.node.link;

import dev.stator.node.port.Change;
import dev.stator.node.port.Storage;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.ByteSource;
import java.util.List;

/**
 * Keeps on disk since when a shard's link is behind, so that a restart does not reset the lag. Nothing is written while
 * the link keeps up. The note only adds to a lag: no promise depends on it, or on the wall clock.
 */
final class LagNote {
    private static final long PRECISION_MILLIS = 3_000;
    private static final long NONE = Long.MAX_VALUE;

    private final LinkContext context;
    private final String name;
    private long noted = NONE; // these times are monotonic
    private long inherited = NONE;
    private long servingSince = NONE;
    private boolean isRead;

    LagNote(LinkContext context, String clusterId) {
        this.context = context;
        this.name = "link.behind." + context.settings.shard() + "." + clusterId;
    }

    /** An unreadable note counts as none. */
    void read(Runnable then) {
        context.ports.storage().readNote(name, note -> {
            if (note instanceof Storage.Note.Found found) {
                noted = found.value()
                        .filter(bytes -> bytes.length == Long.BYTES)
                        .map(bytes -> new ByteSource(bytes).int64() - wallOffset())
                        .orElse(NONE);
            }
            inherited = noted;
            isRead = true;
            then.run();
        });
    }

    boolean isRead() {
        return isRead;
    }

    /**
     * Takes the time of the oldest write that this process knows to wait. Returns that of the earlier process instead,
     * for as long as any write from before the start may wait.
     */
    long update(long since) {
        if (context.view == null) { // the disk may be quarantined, and must stay as it is
            return Math.min(since, inherited);
        }
        servingSince = Math.min(servingSince, context.now());
        if (since > servingSince) {
            inherited = NONE;
        }
        long oldest = Math.min(since, inherited);
        long next = oldest > context.now() - PRECISION_MILLIS ? NONE : oldest;
        if (next != noted && (next == NONE || noted == NONE || Math.abs(next - noted) > PRECISION_MILLIS)) {
            noted = next;
            byte[] value = next == NONE
                    ? new byte[0]
                    : new ByteSink(Long.BYTES).int64(next + wallOffset()).toByteArray();
            context.ports.storage().write(List.of(new Change.PutNote(name, value)), Storage.Progress.UNWATCHED);
        }
        return oldest;
    }

    private long wallOffset() {
        return context.ports.clock().wall().millis() - context.now();
    }
}
