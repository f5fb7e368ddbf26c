package dev.stator.node.transfer;

import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.port.Timers;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Mark;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The hints of one partition that its joining owner keeps (PROTOCOL §3). A hint may be one of the W copies of a write,
 * and another one may be with the owner that leaves. So before the partition is filled, W owners must hold each hint
 * that is here now, or the leaving owner must lack it: then the write keeps as many copies as it has. Later hints do
 * not matter.
 */
final class KeptHints {
    private static final Storage.PageLimit PAGE = new Storage.PageLimit(256, 1 << 20);
    private static final long AGAIN_MILLIS = 500;

    /** The owner that leaves. */
    interface Leaving {
        /** {@code then} learns whether that owner certainly lacks the versions of this state. */
        void lacks(Key key, KeyState state, Consumer<Boolean> then);
    }

    private final Storage storage;
    private final Timers timers;
    private final Leaving leaving;
    private final int partition;
    private final int partitions;
    private boolean isEnded;

    KeptHints(Storage storage, Timers timers, Leaving leaving, int partition, int partitions) {
        this.storage = storage;
        this.timers = timers;
        this.leaving = leaving;
        this.partition = partition;
        this.partitions = partitions;
    }

    void end() {
        isEnded = true;
    }

    void whenDelivered(Runnable then) {
        scan(null, then);
    }

    private void scan(@Nullable Key after, Runnable then) {
        if (isEnded) {
            return;
        }
        storage.scan(Table.HINTS, Span.of(partition, partitions), after, PAGE, scan -> {
            if (scan instanceof Storage.Scan.Page page) {
                Set<Key> waiting = new HashSet<>();
                Key last = after;
                for (Storage.Entry entry : page.entries()) {
                    last = entry.key();
                    if (isWaitedFor(entry.record())) {
                        waiting.add(last);
                    }
                }
                Key end = last;
                await(waiting, () -> {
                    if (page.isLast()) {
                        then.run();
                    } else {
                        scan(end, then);
                    }
                });
            } else {
                timers.after(AGAIN_MILLIS, () -> scan(after, then));
            }
        });
    }

    private void await(Set<Key> waiting, Runnable then) {
        if (isEnded) {
            return;
        }
        if (waiting.isEmpty()) {
            then.run();
            return;
        }
        timers.after(AGAIN_MILLIS, () -> {
            int[] unread = {waiting.size()};
            for (Key key : List.copyOf(waiting)) {
                Consumer<Boolean> checked = isDone -> {
                    if (isDone) {
                        waiting.remove(key);
                    }
                    unread[0]--;
                    if (unread[0] == 0) {
                        await(waiting, then);
                    }
                };
                storage.read(Table.HINTS, key, record -> {
                    if (isWaitedFor(record) && record instanceof Storage.Lookup.Found found) {
                        leaving.lacks(key, found.record().state(), checked);
                    } else {
                        checked.accept(!isWaitedFor(record));
                    }
                });
            }
        });
    }

    /** A damaged hint can never be delivered, so nothing waits for it. */
    private static boolean isWaitedFor(Storage.Lookup lookup) {
        if (lookup instanceof Storage.Lookup.Found found) {
            StoredRecord hint = found.record();
            boolean isWeak = hint.mark() instanceof Mark.Hint mark && !mark.isCounted();
            return !hint.state().isAbsent() && !isWeak;
        }
        return !(lookup instanceof Storage.Lookup.Failed failed) || !failed.isDamaged();
    }
}
