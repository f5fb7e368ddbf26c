package dev.stator.client;

import java.util.ArrayDeque;
import java.util.Deque;

/** What a test has opened. JUnit closes it, by {@code AutoClose}, in the reverse order. */
final class Opened {
    private final Deque<AutoCloseable> all = new ArrayDeque<>();

    <T extends AutoCloseable> T add(T one) {
        all.push(one);
        return one;
    }

    void close() throws Exception {
        for (AutoCloseable one : all) {
            one.close();
        }
    }
}
