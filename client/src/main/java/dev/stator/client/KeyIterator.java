package dev.stator.client;

import dev.stator.ring.Key;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;

/** Fetches pages of keys when they are needed, and holds one at a time. One thread. */
final class KeyIterator implements Iterator<ListedKey> {
    private final BlockingClient client;
    private final Optional<Key> prefix;
    private final boolean withValues;
    private final Deque<ListedKey> page = new ArrayDeque<>();
    private Optional<String> cursor = Optional.empty();
    private Optional<String> incomplete = Optional.empty();
    private boolean isLast;

    KeyIterator(BlockingClient client, Optional<Key> prefix, boolean withValues) {
        this.client = client;
        this.prefix = prefix;
        this.withValues = withValues;
    }

    @Override
    public boolean hasNext() {
        while (page.isEmpty() && !isLast) { // a page may be empty before the last one
            KeyPage next = KeyPage.of(fetch(KeyPage.path(prefix, withValues, cursor)));
            page.addAll(next.keys());
            cursor = next.cursor();
            isLast = cursor.isEmpty();
            incomplete = incomplete.or(next::incomplete);
        }
        if (page.isEmpty() && incomplete.isPresent()) { // at the end, so that the caller gets all keys that were found
            throw new ListingException(incomplete.get());
        }
        return !page.isEmpty();
    }

    private StatorClient.Fetched fetch(String path) {
        try {
            return client.fetch(path);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ListingException("the thread was interrupted");
        }
    }

    @Override
    public ListedKey next() {
        if (!hasNext()) {
            throw new NoSuchElementException("no further keys");
        }
        return page.remove();
    }
}
