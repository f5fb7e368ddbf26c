package dev.stator.cli.bench;

import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Puts closed-loop load on a store: a fixed number of requests is always pending, and each answer starts the next
 * request. All records are written first, then a warm-up and the measurement follow.
 */
public final class Bench {
    /** @param concurrency requests under way at any time, each on a connection of its own */
    public record Plan(
            Workload workload,
            int concurrency,
            int warmupSeconds,
            int seconds,
            int records,
            int valueBytes,
            long seed) {
        public Plan {
            requirePositive("--threads", concurrency);
            requirePositive("--seconds", seconds);
            requirePositive("--records", records);
            if (valueBytes < 0 || warmupSeconds < 0) {
                throw new IllegalArgumentException("--value-bytes and --warmup must not be negative");
            }
            if (valueBytes > VALUE_BYTES_MAX) {
                throw new IllegalArgumentException("--value-bytes must be at most " + VALUE_BYTES_MAX
                        + ", the largest value that a store can accept");
            }
        }

        private static void requirePositive(String option, int value) {
            if (value < 1) {
                throw new IllegalArgumentException(option + " must be positive, not " + value);
            }
        }
    }

    private static final int VALUE_BYTES_MAX = 16 << 20;
    private static final int VALUES_MAX = 64;
    private static final int ALL_VALUES_BYTES_MAX = 64 << 20;
    private static final long MICROS_PER_TICK = 10_000; // USER_HZ is 100 on every Linux that Java runs on

    private final StatorClient client;
    private final Plan plan;
    private final List<Long> nodePids;
    private final Consumer<String> progress;
    private final byte[][] values;
    private final AtomicInteger inserted;
    private final Histogram reads = new ConcurrentHistogram(TimeUnit.MINUTES.toNanos(1), 3);
    private final Histogram writes = new ConcurrentHistogram(TimeUnit.MINUTES.toNanos(1), 3);
    private final AtomicLong errors = new AtomicLong();
    private final AtomicLong done = new AtomicLong();
    private volatile boolean isMeasuring;
    private volatile boolean isRunning = true;
    private volatile String lastError = "";

    /**
     * @param nodePids the processes whose CPU is counted; empty where the store is not on this machine
     * @param progress gets a line about every second
     */
    public Bench(StatorClient client, Plan plan, List<Long> nodePids, Consumer<String> progress) {
        this.client = client;
        this.plan = plan;
        this.nodePids = nodePids;
        this.progress = progress;
        this.values = values(plan);
        this.inserted = new AtomicInteger(plan.records());
    }

    /** Makes a few random values. A single repeated value would be compressed on disk, and distort the result. */
    private static byte[][] values(Plan plan) {
        int fit = ALL_VALUES_BYTES_MAX / Math.max(1, plan.valueBytes());
        byte[][] values = new byte[Math.min(VALUES_MAX, fit)][plan.valueBytes()];
        Random random = new Random(plan.seed());
        for (byte[] value : values) {
            random.nextBytes(value);
        }
        return values;
    }

    public BenchReport run() throws InterruptedException {
        load();
        CountDownLatch loops = new CountDownLatch(plan.concurrency());
        Zipfian zipfian = new Zipfian(plan.records());
        SplittableRandom seeds = new SplittableRandom(plan.seed());
        for (int i = 0; i < plan.concurrency(); i++) {
            new Loop(seeds.split(), zipfian, loops).next();
        }
        watch("warming up", plan.warmupSeconds());
        isMeasuring = true;
        OptionalLong cpuBefore = cpuMicros(nodePids);
        long begin = System.nanoTime();
        watch("measuring", plan.seconds());
        isMeasuring = false;
        double seconds = (System.nanoTime() - begin) / 1e9;
        OptionalLong cpuAfter = cpuMicros(nodePids);
        isRunning = false;
        loops.await(15, TimeUnit.SECONDS);
        OptionalLong cpu = cpuBefore.isPresent() && cpuAfter.isPresent()
                ? OptionalLong.of(cpuAfter.getAsLong() - cpuBefore.getAsLong())
                : OptionalLong.empty();
        return new BenchReport(plan, seconds, reads.copy(), writes.copy(), errors.get(), lastError, cpu);
    }

    /** Writes all records, unless the store takes none: each failure takes as long as the client tries. */
    private void load() throws InterruptedException {
        Semaphore free = new Semaphore(plan.concurrency());
        AtomicLong failed = new AtomicLong();
        AtomicLong failedInARow = new AtomicLong();
        long told = System.nanoTime();
        for (int i = 0; i < plan.records() && failedInARow.get() <= plan.concurrency(); i++) {
            free.acquire();
            var _ = client.put(BenchKeys.of(i), values[i % values.length]).whenComplete((result, failure) -> {
                if (result instanceof WriteResult.Written) {
                    failedInARow.set(0);
                } else {
                    failed.incrementAndGet();
                    failedInARow.incrementAndGet();
                    lastError = FailureText.of(result, failure);
                }
                free.release();
            });
            if (System.nanoTime() - told > 1_000_000_000L) {
                told = System.nanoTime();
                progress.accept("loading: " + i + " of " + plan.records() + " records");
            }
        }
        free.acquire(plan.concurrency());
        if (failed.get() > 0) {
            errors.addAndGet(failed.get());
        }
    }

    private void watch(String what, int seconds) throws InterruptedException {
        long before = done.get();
        for (int second = 1; second <= seconds; second++) {
            Thread.sleep(1000);
            long now = done.get();
            progress.accept(what + ": " + second + "/" + seconds + " s, " + (now - before) + " ops/s, " + errors.get()
                    + " errors");
            before = now;
        }
    }

    /** A sequence of requests, each sent when the one before is answered. */
    private final class Loop {
        private final SplittableRandom random;
        private final Zipfian zipfian;
        private final CountDownLatch ended;

        Loop(SplittableRandom random, Zipfian zipfian, CountDownLatch ended) {
            this.random = random;
            this.zipfian = zipfian;
            this.ended = ended;
        }

        void next() {
            if (!isRunning) {
                ended.countDown();
                return;
            }
            boolean isRead = random.nextInt(100) < plan.workload().readPercent();
            long begin = System.nanoTime();
            CompletableFuture<Boolean> request = isRead ? read() : write();
            request.whenComplete((isFine, failure) -> {
                if (isMeasuring && failure == null && isFine) {
                    (isRead ? reads : writes)
                            .recordValue(Math.min(System.nanoTime() - begin, TimeUnit.MINUTES.toNanos(1)));
                } else if (isMeasuring) { // errors have no latency: fast ones would improve the percentiles
                    errors.incrementAndGet();
                }
                done.incrementAndGet();
                next();
            });
        }

        private byte[] value() {
            return values[random.nextInt(values.length)];
        }

        private Key chosen() {
            if (plan.workload().kind() == Workload.Kind.LATEST) {
                return BenchKeys.of(inserted.get() - 1 - zipfian.rank(random));
            }
            return BenchKeys.of(zipfian.scattered(random));
        }

        private CompletableFuture<Boolean> read() {
            return client.get(chosen()).thenApply(this::isFine);
        }

        private CompletableFuture<Boolean> write() {
            return switch (plan.workload().kind()) {
                case PLAIN -> client.put(chosen(), value()).thenApply(this::isFine);
                case LATEST ->
                    client.put(BenchKeys.of(inserted.getAndIncrement()), value())
                            .thenApply(this::isFine);
                case READ_MODIFY_WRITE -> {
                    Key key = chosen();
                    yield client.get(key)
                            .thenCompose(read -> client.put(key, value(), seen(read)))
                            .thenApply(this::isFine);
                }
            };
        }

        private WriteOptions seen(ReadResult read) {
            if (read instanceof ReadResult.Found found) {
                return WriteOptions.PLAIN.withContext(found.context());
            } else if (read instanceof ReadResult.Siblings siblings) {
                return WriteOptions.PLAIN.withContext(siblings.context());
            }
            return WriteOptions.PLAIN;
        }

        private boolean isFine(ReadResult result) {
            if (result instanceof ReadResult.Failed) {
                lastError = FailureText.of(result, null);
                return false;
            }
            return true;
        }

        private boolean isFine(WriteResult result) {
            if (!(result instanceof WriteResult.Written)) {
                lastError = FailureText.of(result, null);
                return false;
            }
            return true;
        }
    }

    /** Returns the CPU time of the processes; empty if one has ended, or on other systems than Linux. */
    private static OptionalLong cpuMicros(List<Long> pids) {
        long ticks = 0;
        for (long pid : pids) {
            try {
                String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
                String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
                ticks += Long.parseLong(fields[11]) + Long.parseLong(fields[12]);
            } catch (IOException | NumberFormatException e) {
                return OptionalLong.empty();
            }
        }
        return pids.isEmpty() ? OptionalLong.empty() : OptionalLong.of(ticks * MICROS_PER_TICK);
    }
}
