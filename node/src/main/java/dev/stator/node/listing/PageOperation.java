package dev.stator.node.listing;

import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.Reply;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Timers;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Gathers one page of keys:
 *
 * <ol>
 *   <li>It asks for one stretch after the other, and adds their keys to the page. Tombstones count towards the
 *       length of a stretch, so its least length doubles whenever a stretch has not filled the page.
 *   <li>The page ends at the limit of the query, at {@value #BYTES_MAX} bytes, or after {@value #PAGE_MILLIS} ms, or
 *       twice that time while it is empty. The next page begins behind the last key that was looked up.
 *   <li>If a stretch is unknown, the page ends before it. If it would be the first one, it is asked for again until the
 *       deadline, perhaps under a newer ring.
 *   <li>A list of recent values compares leaves, which takes a stretch for each partition. After a partition of few
 *       keys the page does without that.
 * </ol>
 */
final class PageOperation {
    static final int BYTES_MAX = 1 << 20;
    private static final long PAGE_MILLIS = 500;
    private static final long AGAIN_MILLIS = 200;
    private static final int COMPARED_KEYS_MIN = 32;

    private final Ports ports;
    private final int partitions;
    private final int endPartition;
    private final KeysQuery query;
    private final Stretch.Shards shards;
    private final Consumer<KeysOutcome> then;
    private final Clock.Ticks end;
    private final Clock.Ticks endIfEmpty;
    private final Timers.Timer deadline;
    private final List<Reply.KeyRecord> keys = new ArrayList<>();
    private Runnable freed = () -> {};
    private KeysOutcome failure = new ReadOutcome.Unavailable(WriteOutcome.Why.OVERLOADED);
    private KeysQuery.Place place;
    private Optional<String> incomplete = Optional.empty();
    private int recordsMin = 1;
    private long bytes;
    private long heldBytes;
    private boolean comparesLeaves;
    private boolean isEnded;

    PageOperation(
            Ports ports,
            int partitions,
            KeysQuery query,
            int timeoutMillis,
            Stretch.Shards shards,
            Consumer<KeysOutcome> then) {
        this.ports = ports;
        this.partitions = partitions;
        this.endPartition = query.segment().endPartition(partitions);
        this.query = query;
        this.place = query.from();
        this.comparesLeaves = query.valuesSince() > 0 && query.prefix().isEmpty();
        this.shards = shards;
        this.then = then;
        Clock.Ticks now = ports.clock().monotonic();
        this.end = now.plusMillis(Math.min(PAGE_MILLIS, timeoutMillis / 4));
        this.endIfEmpty = now.plusMillis(Math.min(2 * PAGE_MILLIS, timeoutMillis / 2));
        this.deadline = ports.timers().after(timeoutMillis, this::end);
    }

    boolean isEnded() {
        return isEnded;
    }

    /** @param whenFreed runs at the end, when another page may begin */
    void begin(KeysOutcome withoutAnswers, Runnable whenFreed) {
        failure = withoutAnswers;
        freed = whenFreed;
        next();
    }

    private void next() {
        if (isEnded) {
            return;
        }
        int wanted = Math.min(Math.max(recordsMin, query.limit() - keys.size()), Reply.Page.RECORDS_MAX);
        Stretch.Question question = new Stretch.Question(
                place,
                endPartition,
                query.prefix(),
                wanted,
                query.withValues(),
                query.valuesSince(),
                query.asksAllOwners(),
                comparesLeaves);
        shards.ask(question, stretch -> {
            if (isEnded) {
                return;
            }
            if (stretch instanceof Stretch.Known known) {
                addOrEnd(known);
            } else if (stretch instanceof Stretch.Unknown unknown) {
                failure = unknown.why();
                if (hasMoved() || failure instanceof ReadOutcome.Unavailable) {
                    end();
                } else {
                    ports.timers().after(AGAIN_MILLIS, this::next);
                }
            }
        });
    }

    private void addOrEnd(Stretch.Known stretch) {
        incomplete = incomplete.or(stretch::incomplete);
        boolean isWholePartition = place.after().isEmpty() && stretch.upTo().isEmpty();
        comparesLeaves &= !isWholePartition || stretch.keys().size() >= COMPARED_KEYS_MIN;
        boolean isAdded = add(stretch);
        if (!isAdded
                || place.partition() == endPartition
                || keys.size() == query.limit()
                || ports.clock().monotonic().isAfter(keys.isEmpty() ? endIfEmpty : end)) {
            end();
        } else {
            recordsMin = Math.min(2 * recordsMin, Reply.Page.RECORDS_MAX);
            next();
        }
    }

    /** False if the page is full before the end of the stretch. */
    private boolean add(Stretch.Known stretch) {
        int before = keys.size();
        for (Reply.KeyRecord key : stretch.keys()) {
            long more = key.key().bytes().length + key.state().valueBytes();
            boolean isFull = keys.size() == query.limit() || !keys.isEmpty() && bytes + more > BYTES_MAX;
            if (isFull || !hold(key.state().valueBytes())) {
                place = keys.size() == before ? place : behind(keys.getLast().key());
                return false;
            }
            bytes += more;
            keys.add(key);
        }
        place = stretch.upTo().map(this::behind).orElse(new KeysQuery.Place(stretch.end(), Optional.empty()));
        return true;
    }

    private KeysQuery.Place behind(Key key) {
        return new KeysQuery.Place(key.partition(partitions), Optional.of(key));
    }

    private boolean hold(long more) {
        boolean hasRoom = more == 0 || ports.values().take(more, heldBytes);
        heldBytes += hasRoom ? more : 0;
        if (!hasRoom) {
            failure = new ReadOutcome.Unavailable(WriteOutcome.Why.OVERLOADED);
        }
        return hasRoom;
    }

    private boolean hasMoved() {
        return !place.equals(query.from());
    }

    /** Ends the page at the place that it has reached, or with the failure that kept it from moving. */
    private void end() {
        if (isEnded) {
            return;
        }
        isEnded = true;
        deadline.cancel();
        Optional<KeysQuery.Place> next = place.partition() == endPartition ? Optional.empty() : Optional.of(place);
        then.accept(hasMoved() ? new KeysOutcome.Page(keys, next, incomplete) : failure);
        ports.values().give(heldBytes);
        freed.run();
    }
}
