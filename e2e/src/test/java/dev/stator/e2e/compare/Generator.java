package dev.stator.e2e.compare;

import dev.stator.e2e.large.DataSet;
import dev.stator.e2e.large.JobFailure;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.AtomicHistogram;
import org.HdrHistogram.Histogram;

/** Sends the requests of one turn from the calling thread. The client's one thread records the answers. */
final class Generator {
    private static final long LATENCY_MICROS_MAX = TimeUnit.HOURS.toMicros(1);

    /** At a fixed rate, a turn sends the requests that are overdue for at most this long after its end. */
    private static final long OVERTIME_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The latencies include those of failed requests, and the errors include requests that were due and not sent. */
    record Answers(double seconds, long served, long errors, Histogram latencyMicros, String lastError) {}

    private final Client client;
    private final DataSet data;
    private final Pace pace;
    private final Semaphore free;
    private final SplittableRandom random = new SplittableRandom();
    private final Histogram latencyMicros = new AtomicHistogram(LATENCY_MICROS_MAX, 3);
    private final AtomicLong failed = new AtomicLong();
    private volatile String lastError = "requests were overdue and were not sent";

    private Generator(Client client, DataSet data, Pace pace) {
        this.client = client;
        this.data = data;
        this.pace = pace;
        this.free = new Semaphore(pace.inFlightMax());
    }

    /** Returns when all requests are answered. The client's timeout bounds each request. */
    static Answers run(Client client, DataSet data, Workload workload, Pace pace, Duration length)
            throws InterruptedException {
        return new Generator(client, data, pace).run(workload, length.toNanos());
    }

    private Answers run(Workload workload, long turnNanos) throws InterruptedException {
        long begun = System.nanoTime();
        long sent = 0;
        while (true) {
            free.acquire();
            long now = System.nanoTime() - begun;
            long due = pace.dueNanos(sent, now);
            if (due >= turnNanos || now >= turnNanos + OVERTIME_NANOS) {
                break;
            }
            for (long early = due - now; early > 0; early = begun + due - System.nanoTime()) {
                LockSupport.parkNanos(early);
            }
            send(workload, begun + due);
            sent++;
        }
        free.acquire(pace.inFlightMax() - 1);
        return new Answers(
                Math.max(turnNanos, System.nanoTime() - begun) / 1e9,
                sent - failed.get(),
                failed.get() + pace.unsent(sent, turnNanos),
                latencyMicros,
                lastError);
    }

    private void send(Workload workload, long due) {
        long number = random.nextLong(data.keys());
        CompletionStage<?> answer = random.nextDouble() < workload.readShare()
                ? client.readSize(number).thenAccept(this::requireSize)
                : write(workload.write(), number);
        var unused = answer.whenComplete((result, failure) -> {
            latencyMicros.recordValue(Math.min(LATENCY_MICROS_MAX, (System.nanoTime() - due) / 1_000));
            if (failure != null) {
                lastError = String.valueOf(failure.getMessage());
                failed.incrementAndGet();
            }
            free.release();
        });
    }

    private CompletionStage<?> write(Workload.Write write, long number) {
        return switch (write) {
            case OVERWRITE -> client.write(number, data.value(random.nextLong()));
            case PATCH -> client.objects().patch(number, random.nextInt(JsonObjects.FIELDS), random.nextLong());
            case UPDATE -> client.objects().update(number, random.nextInt(JsonObjects.FIELDS), random.nextLong());
        };
    }

    private void requireSize(int bytes) {
        if (bytes != data.valueBytes()) {
            throw new JobFailure("a value has " + bytes + " bytes instead of " + data.valueBytes());
        }
    }
}
