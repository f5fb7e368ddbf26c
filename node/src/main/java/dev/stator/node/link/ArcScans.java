package dev.stator.node.link;

import dev.stator.node.message.Arc;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Mark;
import dev.stator.ring.Key;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives the records of differing arcs to a sender, page by page: no faster than that sends them, and within the
 * background budget. One scan runs at a time, since a page may hold the largest value.
 */
final class ArcScans {
    private static final int PAGE_KEYS_MAX = 256;
    private static final long FULL_PAUSE_MILLIS = 5;

    /** @param since when the other store began to lack the keys */
    record Job(Arc arc, boolean withBytes, long since, Consumer<Boolean> then) {}

    private final LinkContext context;
    private final Destination destination;
    private final KeySender sender;
    private final Deque<Job> jobs = new ArrayDeque<>(); // the first one runs

    ArcScans(LinkContext context, Destination destination, KeySender sender) {
        this.context = context;
        this.destination = destination;
        this.sender = sender;
    }

    /** The job learns later whether its whole arc was read. */
    void add(Job job) {
        jobs.add(job);
        if (jobs.size() == 1) {
            context.pace.next(() -> scan(job, null));
        }
    }

    private void scan(Job job, @Nullable Key after) {
        if (!destination.isUp()) {
            end(false);
        } else if (!sender.hasRoomForScanned()) {
            context.ports.timers().after(FULL_PAUSE_MILLIS, () -> scan(job, after));
        } else {
            long readAt = context.now();
            context.ports
                    .storage()
                    .scan(Table.RECORDS, Span.of(job.arc()), after, context.pace.page(PAGE_KEYS_MAX), scan -> {
                        if (scan instanceof Storage.Scan.Page page) {
                            send(job, page, readAt);
                        } else {
                            context.readFailed();
                            end(false);
                        }
                    });
        }
    }

    /** Tombstones that have left the tree stay here: the other store may have purged them. */
    private void send(Job job, Storage.Scan.Page page, long readAt) {
        for (Storage.Entry entry : page.entries()) {
            if (!(entry.record() instanceof Storage.Lookup.Found found)) {
                sender.add(entry.key(), job.since(), job.withBytes());
            } else if (!(found.record().mark() instanceof Mark.OldTombstones)) {
                KeyState state = job.withBytes()
                        ? found.record().state()
                        : found.record().state().withoutBytes();
                sender.add(new KeyQueue.Waiting(
                        entry.key(), job.since(), job.withBytes(), 0, new KeyQueue.Scanned(state, readAt)));
            }
        }
        Key last = page.resumeAfter().orElse(null);
        context.payForCopies(
                page.entries().size(), page.valueBytes(), last == null ? () -> end(true) : () -> scan(job, last));
    }

    private void end(boolean isWhole) {
        Job ended = jobs.remove();
        if (!jobs.isEmpty()) {
            Job next = jobs.element();
            context.ports.timers().after(0, () -> scan(next, null));
        }
        ended.then().accept(isWhole);
    }
}
