package dev.stator.client;

import dev.stator.ring.Key;

/**
 * One of the writes of {@link BlockingClient#putAll(java.util.Iterator, java.util.function.BiConsumer)}.
 *
 * @param value the array itself is sent: do not change it until its result is there
 */
public record Put(Key key, byte[] value, WriteOptions options) {
    public Put(Key key, byte[] value) {
        this(key, value, WriteOptions.PLAIN);
    }
}
