package dev.stator.node.link;

import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.version.Mark;
import dev.stator.ring.Key;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gives the keys of a part's differing arcs to a sender, no faster than that sends them. One loop. */
final class ArcScan {
    private static final Storage.PageLimit PAGE = new Storage.PageLimit(256, 1 << 20);

    /** A user's write waits behind no more keys of a scan. */
    private static final int WAITING_MAX = 512;

    private static final long FULL_PAUSE_MILLIS = 20;

    /** Beside users a shard catches up 200 keys a second, in small steps. */
    private static final long PER_KEY_MILLIS_BESIDE_USERS = 5;

    private static final Storage.PageLimit PAGE_BESIDE_USERS = new Storage.PageLimit(16, 64 << 10);

    private final LinkContext context;
    private final Destination destination;
    private final KeySender sender;
    private final Arcs arcs;
    private final int part;
    private final Arcs.Compared compared;
    private final long since;
    private Consumer<Boolean> then = isWhole -> {};

    ArcScan(
            LinkContext context,
            Destination destination,
            KeySender sender,
            int part,
            Arcs.Compared compared,
            long since) {
        this.context = context;
        this.destination = destination;
        this.sender = sender;
        this.arcs = new Arcs(context.settings.partitions(), destination.partitions());
        this.part = part;
        this.compared = compared;
        this.since = since;
    }

    /** {@code ended} learns later whether all arcs were read. */
    void start(Consumer<Boolean> ended) {
        then = ended;
        context.pace.next(() -> scanFrom(0));
    }

    /** Neighbouring arcs share a scan, also across empty ones. */
    private void scanFrom(int arc) {
        int first = compared.differing().nextSetBit(arc);
        if (first < 0) {
            then.accept(true);
            return;
        }
        BitSet scanned = (BitSet) compared.differing().clone();
        scanned.or(compared.emptyHere());
        scan(first, scanned.nextClearBit(first) - 1, null);
    }

    private void scan(int first, int last, @Nullable Key after) {
        if (!destination.isUp()) {
            then.accept(false);
        } else if (sender.waiting() > WAITING_MAX) {
            context.ports.timers().after(FULL_PAUSE_MILLIS, () -> scan(first, last, after));
        } else {
            boolean yields = destination.hasUsers();
            Storage.PageLimit limit = yields ? PAGE_BESIDE_USERS : PAGE;
            context.ports.storage().scan(Table.RECORDS, arcs.span(part, first, last), after, limit, scan -> {
                if (scan instanceof Storage.Scan.Page page) {
                    pageRead(page, first, last, yields);
                } else {
                    context.readFailed();
                    then.accept(false);
                }
            });
        }
    }

    private void pageRead(Storage.Scan.Page page, int first, int last, boolean yields) {
        List<Storage.Entry> entries = page.entries();
        entries.forEach(this::send);
        Runnable next = page.isLast()
                ? () -> scanFrom(last + 1)
                : () -> scan(first, last, entries.get(entries.size() - 1).key());
        context.ports.timers().after(yields ? entries.size() * PER_KEY_MILLIS_BESIDE_USERS : 0, next);
    }

    /** Tombstones that have left the tree stay here: the other store may have purged them. */
    private void send(Storage.Entry entry) {
        if (!(entry.record() instanceof Storage.Lookup.Found found
                && found.record().mark() instanceof Mark.OldTombstones)) {
            sender.add(entry.key(), since, compared.emptyThere().get(arcs.arcOf(entry.key())));
        }
    }
}
