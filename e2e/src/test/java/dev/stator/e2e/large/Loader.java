package dev.stator.e2e.large;

import dev.stator.client.StatorClient;
import dev.stator.client.WriteResult;
import java.time.Duration;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/** Puts keys as fast as the store takes them. A put that fails is counted and sent again, so no key is missing. */
public final class Loader {
    private static final int IN_FLIGHT_MAX = 128;
    private static final int IN_FLIGHT_BYTES_MAX = 2 << 20;
    private static final Duration STALL_MAX = Duration.ofMinutes(5);
    private static final long RETRY_MILLIS = 10;

    private final StatorClient client;
    private final DataSet data;
    private final int inFlightMax;
    private final Semaphore free;
    private final ConcurrentLinkedQueue<Long> again = new ConcurrentLinkedQueue<>();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicLong retried = new AtomicLong();
    private volatile long writtenAt;
    private volatile String lastFailure = "";

    public Loader(StatorClient client, DataSet data) {
        this.client = client;
        this.data = data;
        this.inFlightMax = Math.min(IN_FLIGHT_MAX, IN_FLIGHT_BYTES_MAX / data.valueBytes());
        this.free = new Semaphore(inFlightMax);
    }

    /** Puts all keys of the data set, and tells the progress after each step. */
    public void putAll(long stepKeys) throws InterruptedException {
        for (long first = 0; first < data.keys(); first += stepKeys) {
            long end = Math.min(data.keys(), first + stepKeys);
            put(first, end - first);
            Progress.say("%,d of %,d keys are loaded", end, data.keys());
        }
    }

    /** Puts every second key again. Keys that follow each other would empty whole files, which leaves no garbage. */
    public void overwriteHalf(long stepKeys) throws InterruptedException {
        for (long first = 0; first < data.keys(); first += 2 * stepKeys) {
            long end = Math.min(data.keys(), first + 2 * stepKeys);
            put(first, end, 2);
            Progress.say("%,d of %,d keys are overwritten", end / 2, data.keys() / 2);
        }
    }

    /** Returns when all these keys are acknowledged. The client's timeout bounds each put. */
    public void put(long first, long count) throws InterruptedException {
        put(first, first + count, 1);
    }

    private void put(long first, long end, int stride) throws InterruptedException {
        writtenAt = System.nanoTime();
        for (long number = first; number < end; number += stride) {
            send(number);
            repeatFailed();
        }
        do {
            repeatFailed();
            free.acquire(inFlightMax);
            free.release(inFlightMax);
        } while (!again.isEmpty());
    }

    /** Returns how many puts have failed, after all attempts of the client. */
    long failed() {
        return failed.get();
    }

    /** Returns how many puts have succeeded, but may have been carried out twice. */
    long retried() {
        return retried.get();
    }

    private void repeatFailed() throws InterruptedException {
        for (Long number = again.poll(); number != null; number = again.poll()) {
            if (System.nanoTime() - writtenAt > STALL_MAX.toNanos()) {
                throw new JobFailure("no put has succeeded for " + STALL_MAX.toMinutes() + " min: " + lastFailure);
            }
            Thread.sleep(RETRY_MILLIS);
            send(number);
        }
    }

    private void send(long number) throws InterruptedException {
        free.acquire();
        var _ = client.put(data.key(number), data.value(number)).whenComplete((result, failure) -> {
            if (result instanceof WriteResult.Written written) {
                writtenAt = System.nanoTime();
                retried.addAndGet(written.attempts() > 1 ? 1 : 0);
            } else {
                lastFailure = String.valueOf(failure == null ? result : failure);
                if (Long.bitCount(failed.incrementAndGet()) == 1) {
                    Progress.say("%d puts have failed, the last with %s", failed.get(), lastFailure);
                }
                again.add(number);
            }
            free.release();
        });
    }
}
