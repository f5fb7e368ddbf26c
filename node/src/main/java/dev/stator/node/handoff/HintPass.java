package dev.stator.node.handoff;

import dev.stator.node.port.Storage;
import dev.stator.ring.Key;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Reads the hints for one pass of {@link Handoff}, partition by partition and one page or key at a time. One loop. */
final class HintPass {
    /** Which hints of a partition are needed. A pass may read more. */
    enum Scope {
        NONE,
        COUNTED,
        ALL
    }

    private static final Storage.PageLimit PAGE = new Storage.PageLimit(64, 1 << 20);

    private final HintBook book;
    private final Runnable whenRead;
    private final Deque<Storage.Entry> read = new ArrayDeque<>();
    private final Deque<Key> unread = new ArrayDeque<>();
    private int partition;
    private @Nullable Key lastScanned;
    private boolean isReading;

    HintPass(HintBook book, Runnable whenRead) {
        this.book = book;
        this.whenRead = whenRead;
    }

    /** Returns the next hint that has been read. */
    Optional<Storage.Entry> poll() {
        return Optional.ofNullable(read.poll());
    }

    /**
     * Reads more hints, unless a read is under way.
     *
     * @return false if nothing is left to read
     */
    boolean readOn(IntFunction<Scope> scopes) {
        if (isReading) {
            return true;
        }
        while (unread.isEmpty()) {
            Integer next = book.partitionFrom(partition);
            if (next == null) {
                return false;
            }
            if (next != partition) {
                begin(next);
            }
            Optional<List<Key>> keys = switch (scopes.apply(partition)) {
                case NONE -> Optional.of(List.of());
                case COUNTED -> book.countedKeys(partition);
                case ALL -> Optional.empty();
            };
            if (keys.isEmpty()) {
                scan();
                return true;
            }
            unread.addAll(keys.get());
            begin(partition + 1);
        }
        read(unread.remove());
        return true;
    }

    private void begin(int next) {
        partition = next;
        lastScanned = null;
    }

    private void scan() {
        isReading = true;
        book.scan(partition, lastScanned, PAGE, scan -> {
            lastScanned = null; // what cannot be read now is left to the next pass
            if (scan instanceof Storage.Scan.Page page) {
                read.addAll(page.entries());
                lastScanned = page.resumeAfter().orElse(null);
            }
            if (lastScanned == null) {
                begin(partition + 1);
            }
            ended();
        });
    }

    private void read(Key key) {
        isReading = true;
        book.read(key, record -> {
            read.add(new Storage.Entry(key, record));
            ended();
        });
    }

    private void ended() {
        isReading = false;
        whenRead.run();
    }
}
