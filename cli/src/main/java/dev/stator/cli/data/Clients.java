package dev.stator.cli.data;

import dev.stator.client.StatorClient;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Clients of one store that take turns. A client has one thread, and sends a node two batches at a time, so one client
 * cannot keep nodes with many processors busy. Any thread.
 */
public final class Clients implements AutoCloseable {
    private static final int COUNT_MIN = 2;
    private static final int COUNT_MAX = 8;

    private final List<StatorClient> all;
    private final AtomicInteger turn = new AtomicInteger();

    public Clients(List<StatorClient> all) {
        this.all = List.copyOf(all);
    }

    /** Returns how many clients a machine opens. The other half of its processors reads the keys. */
    public static int countFor(int processors) {
        return Math.max(COUNT_MIN, Math.min(COUNT_MAX, processors / 2));
    }

    int count() {
        return all.size();
    }

    public StatorClient first() {
        return all.get(0);
    }

    /** @param inUse how many of the clients take turns */
    StatorClient next(int inUse) {
        return all.get(Math.floorMod(turn.getAndIncrement(), inUse));
    }

    /** Waits until each client knows the ring, or has failed to fetch it. */
    public void awaitRing() throws InterruptedException, ExecutionException {
        for (StatorClient client : all) {
            client.ringKnown().get();
        }
    }

    @Override
    public void close() {
        all.forEach(StatorClient::close);
    }
}
