package dev.stator.e2e.soak;

import dev.stator.client.StatorClient;
import dev.stator.e2e.large.JobFailure;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Begins operations at a fixed rate, each on a thread of its own, so a slow request delays no other one. An operation
 * on a shared key starts two clients of the main store and one of the linked store at once. Any other key has one
 * operation at a time, in the main store. The Java client has its default settings.
 */
final class Clients implements AutoCloseable {
    private static final long WARM_UP_SECONDS = 60;
    private static final long END_SECONDS = 60;

    /** One put of a shared value in so many goes to the other store than its get. */
    private static final int PUTS_PER_MOVE = 4;

    private final StatorClient mainConnections;
    private final StatorClient linkedConnections;
    private final StoreClient main;
    private final StoreClient linked;
    private final KeySpace keys;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private volatile long recoveredMillis;

    /** The linked store has one node, so its requests may fail from a stop of that node until the next recovery. */
    Clients(Stores stores, KeySpace keys, Traffic mainTraffic, Traffic linkedTraffic, Findings findings)
            throws IOException {
        this.mainConnections =
                StatorClient.open(stores.main().clientConfig(stores.main().nodes()));
        this.linkedConnections =
                StatorClient.open(stores.linked().clientConfig(stores.linked().nodes()));
        this.main = new StoreClient(Region.MAIN, mainConnections.blocking(), mainTraffic, findings, millis -> true);
        this.linked = new StoreClient(
                Region.LINKED, linkedConnections.blocking(), linkedTraffic, findings, stores::isLinkedUpSince);
        this.keys = keys;
    }

    /**
     * Returns once the clients have their full rate. It rises over a minute, since the load has run only the code of
     * puts, and six JVMs on one machine cannot compile the rest at once.
     */
    void start(int perSecond, SplittableRandom random) throws InterruptedException {
        run(() -> {
            long start = System.nanoTime();
            double dueSeconds = 0;
            while (!threads.isShutdown()) {
                LockSupport.parkNanos(start + (long) (dueSeconds * 1e9) - System.nanoTime());
                begin(random);
                dueSeconds += 1 / (perSecond * Math.min(1, (dueSeconds + 1) / WARM_UP_SECONDS));
            }
        });
        TimeUnit.SECONDS.sleep(WARM_UP_SECONDS);
    }

    /** Tells when the stores have recovered, as {@link Health#await} has found. */
    void recovered(long millis) {
        recoveredMillis = millis;
    }

    long recoveredMillis() {
        return recoveredMillis;
    }

    /** Throws if a client has ended with an exception, since its key is then unchecked. */
    void requireRunning() {
        if (failure.get() != null) {
            throw new IllegalStateException("a client has failed", failure.get());
        }
    }

    /** If the chosen key is in use, another key takes its turn. */
    private void begin(SplittableRandom random) {
        boolean hasBegun = false;
        while (!hasBegun && !threads.isShutdown()) {
            Family family = Family.choose(random);
            Operation operation = family.chooseOperation(random);
            hasBegun = begin(keys.choose(family, operation, random), operation, random);
        }
    }

    private boolean begin(CheckedKey chosen, Operation operation, SplittableRandom random) {
        long recovered = recoveredMillis;
        switch (chosen) {
            case KnownKey key -> {
                if (!key.claim()) {
                    return false;
                }
                Requests requests = new Requests(main, key, random.split(), recovered);
                run(() -> {
                    requests.run(operation);
                    key.release();
                });
            }
            case SharedCart cart -> {
                for (StoreClient client : List.of(main, main, linked)) {
                    SplittableRandom own = random.split();
                    run(() -> cart.shop(client, own, recovered));
                }
            }
            case SharedValue value -> {
                for (StoreClient reader : List.of(main, main, linked)) {
                    StoreClient other = reader.region() == Region.MAIN ? linked : main;
                    StoreClient writer = random.nextInt(PUTS_PER_MOVE) == 0 ? other : reader;
                    run(() -> value.update(reader, writer, recovered));
                }
            }
            default -> throw new IllegalStateException("no operation on " + chosen);
        }
        return true;
    }

    private void run(Task task) {
        try {
            threads.execute(() -> {
                try {
                    task.run();
                } catch (InterruptedException | RuntimeException | Error e) {
                    failure.compareAndSet(null, e);
                }
            });
        } catch (RejectedExecutionException e) {
            // the clients are stopping, and this operation is not begun
        }
    }

    /** Returns when the last request has its answer. */
    void stop() throws InterruptedException {
        threads.shutdown();
        if (!threads.awaitTermination(END_SECONDS, TimeUnit.SECONDS)) {
            throw new JobFailure("a request has not ended " + END_SECONDS + " s after its start");
        }
        requireRunning();
    }

    @Override
    public void close() {
        threads.shutdownNow();
        mainConnections.close();
        linkedConnections.close();
    }

    private interface Task {
        void run() throws InterruptedException;
    }
}
