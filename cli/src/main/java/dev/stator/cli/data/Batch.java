package dev.stator.cli.data;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Works on many keys at a time and counts the results. When the client has given up on a key, or a gateway denies
 * access, the batch stops: other keys would fare no better.
 */
final class Batch {
    static final int MISTAKES_SHOWN_MAX = 20;
    private static final int KEYS_AT_ONCE = 1_024;
    private static final int BYTES_AT_ONCE = 32 << 20;
    private static final int SHARE_BYTES = BYTES_AT_ONCE / KEYS_AT_ONCE;

    private final Semaphore room = new Semaphore(BYTES_AT_ONCE);
    private final Map<KeyResult.Done, Long> done = new EnumMap<>(KeyResult.Done.class);
    private final List<String> mistakes = new ArrayList<>();
    private long mistaken;
    private Optional<String> stop = Optional.empty();

    /**
     * Begins the work on a key once there is room for it.
     *
     * @param place names the key in messages
     * @param bytes the size of its values
     * @param work must not block
     */
    void add(String place, long bytes, Supplier<CompletableFuture<KeyResult>> work) throws InterruptedException {
        int share = (int) Math.min(BYTES_AT_ONCE, Math.max(SHARE_BYTES, bytes));
        room.acquire(share);
        if (isStopped()) { // while it waited for room
            room.release(share);
            return;
        }
        var unused = work.get().whenComplete((result, failure) -> {
            end(place, failure == null ? result : new KeyResult.Unavailable(failure.toString()));
            room.release(share);
        });
    }

    private synchronized void end(String place, KeyResult result) {
        if (result instanceof KeyResult.Done kind) {
            done.merge(kind, 1L, Long::sum);
        } else if (result instanceof KeyResult.Refused refused) {
            mistake(place, refused.reason());
        } else if (result instanceof KeyResult.Unavailable unavailable && stop.isEmpty()) {
            stop = Optional.of(place + ": " + PrintableText.all(unavailable.reason()));
        }
    }

    /** Counts a key on which no work can begin. */
    synchronized void mistake(String place, String reason) {
        mistaken++;
        if (mistakes.size() < MISTAKES_SHOWN_MAX) {
            mistakes.add(place + ": " + PrintableText.all(reason));
        }
    }

    synchronized boolean isStopped() {
        return stop.isPresent();
    }

    /** Returns how many keys are finished. */
    synchronized long count() {
        return mistaken + done.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Waits until a small key would be taken at once, so that the caller reads no key beside a very large one. */
    void awaitRoom() throws InterruptedException {
        room.acquire(SHARE_BYTES);
        room.release(SHARE_BYTES);
    }

    /** Waits for all pending keys. */
    BatchReport end() throws InterruptedException {
        room.acquire(BYTES_AT_ONCE);
        room.release(BYTES_AT_ONCE);
        synchronized (this) {
            return new BatchReport(
                    count(KeyResult.Done.WRITTEN),
                    count(KeyResult.Done.SAME),
                    count(KeyResult.Done.KEPT),
                    count(KeyResult.Done.EXPIRED),
                    count(KeyResult.Done.DELETED),
                    mistaken,
                    mistakes,
                    stop);
        }
    }

    private long count(KeyResult.Done kind) {
        return done.getOrDefault(kind, 0L);
    }
}
