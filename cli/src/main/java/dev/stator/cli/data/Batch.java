package dev.stator.cli.data;

import dev.stator.cli.text.PrintableText;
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
 * access, the batch stops: other keys would fare no better. Any thread.
 */
final class Batch {
    static final int MISTAKES_SHOWN_MAX = 20;
    private static final int KEYS_PER_CLIENT = 1_024;
    private static final int BYTES_AT_ONCE = 32 << 20;
    private static final int SHARE_BYTES = BYTES_AT_ONCE / KEYS_PER_CLIENT;

    /** It is fair, so that the small keys of other threads do not keep a large one waiting. */
    private final Semaphore room = new Semaphore(BYTES_AT_ONCE, true);

    private final Map<KeyResult.Done, Long> done = new EnumMap<>(KeyResult.Done.class);
    private final List<String> mistakes = new ArrayList<>();
    private final List<String> withoutFields = new ArrayList<>();
    private volatile int clients = 1;
    private long mistaken;
    private Optional<String> stop = Optional.empty();

    /**
     * The work on one key.
     *
     * @param place names the key in messages
     * @param bytes the size of its values
     * @param begin must not block
     */
    record Work(Supplier<String> place, long bytes, Supplier<CompletableFuture<KeyResult>> begin) {}

    /** Sets how many clients do the work. More clients get more keys at a time, and no more bytes. */
    void shareAmong(int count) {
        clients = count;
    }

    int clients() {
        return clients;
    }

    /** Begins the work on a key once there is room for it. The parameters are those of {@link Work}. */
    void add(String place, long bytes, Supplier<CompletableFuture<KeyResult>> work) throws InterruptedException {
        addAll(List.of(new Work(() -> place, bytes, work)));
    }

    /** Waits once for as many of the keys as fit into the room, so that they leave in one request. */
    void addAll(List<Work> keys) throws InterruptedException {
        int shareMin = SHARE_BYTES / clients;
        int next = 0;
        while (next < keys.size()) {
            int first = next;
            int shares = 0;
            while (next < keys.size() && shares + share(keys.get(next), shareMin) <= BYTES_AT_ONCE) {
                shares += share(keys.get(next++), shareMin);
            }
            room.acquire(shares);
            if (isStopped()) { // while it waited for room
                room.release(shares);
                return;
            }
            keys.subList(first, next).forEach(work -> begin(work, share(work, shareMin)));
        }
    }

    private static int share(Work work, int shareMin) {
        return (int) Math.min(BYTES_AT_ONCE, Math.max(shareMin, work.bytes()));
    }

    private void begin(Work work, int share) {
        var _ = work.begin().get().whenComplete((result, failure) -> {
            end(work.place(), failure == null ? result : new KeyResult.Unavailable(failure.toString()));
            room.release(share);
        });
    }

    private synchronized void end(Supplier<String> place, KeyResult result) {
        if (result instanceof KeyResult.Done kind) {
            done.merge(kind, 1L, Long::sum);
            if (kind == KeyResult.Done.KEPT_WITHOUT_FIELDS && withoutFields.size() < MISTAKES_SHOWN_MAX) {
                withoutFields.add(place.get());
            }
        } else if (result instanceof KeyResult.Refused refused) {
            mistake(place.get(), refused.reason());
        } else if (result instanceof KeyResult.Unavailable unavailable && stop.isEmpty()) {
            stop = Optional.of(place.get() + ": " + PrintableText.all(unavailable.reason()));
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
                    count(KeyResult.Done.KEPT) + count(KeyResult.Done.KEPT_WITHOUT_FIELDS),
                    count(KeyResult.Done.KEPT_WITHOUT_FIELDS),
                    withoutFields,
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
