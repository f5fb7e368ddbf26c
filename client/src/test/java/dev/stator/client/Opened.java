package dev.stator.client;

import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Deque;

/** What a test has opened. JUnit closes it, by {@code AutoClose}, in the reverse order. */
final class Opened {
    private final Deque<AutoCloseable> all = new ArrayDeque<>();
    private final ManualClock clock = new ManualClock();

    /** The clock of all clients of the test. */
    ManualClock clock() {
        return clock;
    }

    StatorClient client(ClientConfig config) {
        return client(config, InetAddress::getAllByName);
    }

    StatorClient client(ClientConfig config, HostNames.Lookup lookup) {
        return add(new StatorClient(config, lookup, clock, all.size(), true));
    }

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
