package dev.stator.e2e.large;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** Sends requests at a {@link Pace} from the calling thread. The threads of the client record the answers. */
public final class Generator {
    private static final long LATENCY_MICROS_MAX = TimeUnit.HOURS.toMicros(1);

    /** At a fixed rate, a turn sends the requests that are overdue for at most this long after its end. */
    private static final long OVERTIME_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The source of the load. */
    public interface Requests {
        /** Sends one request without blocking. A request that fails completes exceptionally. */
        CompletionStage<?> send(SplittableRandom random);
    }

    /**
     * The latencies include those of failed requests, and the errors include requests that were due and not sent.
     *
     * @param slowest the slowest thousandth of the requests
     */
    public record Answers(
            double seconds,
            long served,
            long errors,
            Histogram latencyMicros,
            List<Interval> slowest,
            String lastError) {}

    private final Requests requests;
    private final Pace pace;
    private final Semaphore free;
    private final SplittableRandom random = new SplittableRandom();
    private final Recorder latencyMicros = new Recorder(LATENCY_MICROS_MAX, 3);
    private final SlowestRequests slowest = new SlowestRequests();
    private final AtomicLong failed = new AtomicLong();
    private volatile String lastError = "requests were overdue and were not sent";

    Generator(Requests requests, Pace pace) {
        this.requests = requests;
        this.pace = pace;
        this.free = new Semaphore(pace.inFlightMax());
    }

    /**
     * Runs one turn, and returns when all requests are answered. The client's timeout bounds each request.
     *
     * @param requestsMin the turn goes on beyond its length until it has sent so many
     */
    public static Answers run(Requests requests, Pace pace, Duration length, long requestsMin)
            throws InterruptedException {
        Generator generator = new Generator(requests, pace);
        long turnNanos = length.toNanos();
        long begun = System.nanoTime();
        long sent = generator.send(begun, turnNanos, requestsMin);
        generator.free.acquire(pace.inFlightMax());
        long failed = generator.takeFailed();
        return new Answers(
                Math.max(turnNanos, System.nanoTime() - begun) / 1e9,
                sent - failed,
                failed + pace.unsent(sent, turnNanos),
                generator.takeLatencyMicros(),
                generator.slowest.slowest(sent / 1_000),
                generator.lastError);
    }

    /** Sends requests until the calling thread is interrupted. */
    void runUntilInterrupted() {
        try {
            send(System.nanoTime(), Long.MAX_VALUE - OVERTIME_NANOS, 0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the latencies of the requests that have ended since the last call. */
    Histogram takeLatencyMicros() {
        return latencyMicros.getIntervalHistogram();
    }

    String lastError() {
        return lastError;
    }

    /** Returns how many requests have failed since the last call. */
    long takeFailed() {
        return failed.getAndSet(0);
    }

    /** Returns how many requests were sent. */
    private long send(long begun, long turnNanos, long requestsMin) throws InterruptedException {
        for (long sent = 0; ; sent++) {
            free.acquire();
            long now = System.nanoTime() - begun;
            long due = pace.dueNanos(sent, now);
            if (sent >= requestsMin && (due >= turnNanos || now >= turnNanos + OVERTIME_NANOS)) {
                free.release();
                return sent;
            }
            parkUntil(begun + due);
            sendOne(begun + due);
        }
    }

    private static void parkUntil(long due) throws InterruptedException {
        for (long early = due - System.nanoTime(); early > 0; early = due - System.nanoTime()) {
            LockSupport.parkNanos(early);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }

    private void sendOne(long due) {
        var _ = requests.send(random).whenComplete((result, failure) -> {
            long micros = Math.min(LATENCY_MICROS_MAX, (System.nanoTime() - due) / 1_000);
            latencyMicros.recordValue(micros);
            slowest.ended(micros);
            if (failure != null) {
                lastError = String.valueOf(failure.getMessage());
                failed.incrementAndGet();
            }
            free.release();
        });
    }
}
