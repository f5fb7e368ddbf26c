package dev.stator.e2e.compare;

import dev.stator.e2e.large.Interval;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Watches the machine during a turn, with threads that do almost nothing. One only sleeps, so it wakes late when the
 * host withholds the cores or this JVM pauses. One syncs a page on the disk of the nodes, one measures their files, and
 * one samples their {@link BackgroundThreads}.
 */
final class Probes implements AutoCloseable {
    private static final long STALL_MICROS_MIN = 10_000;
    private static final long WAKE_MILLIS = 10;
    private static final long SYNC_MILLIS = 50;
    private static final long MEASURE_MILLIS = 500;
    private static final long SAMPLE_MILLIS = 20_000;

    private interface Step {
        void take() throws IOException;
    }

    private final Queue<Event> stalls = new ConcurrentLinkedQueue<>();
    private final AtomicLong diskBytesMax = new AtomicLong();
    private final CountDownLatch closing = new CountDownLatch(1);
    private final RandomAccessFile page;
    private final List<Thread> threads;
    private long wokeNanos = System.nanoTime();
    private volatile String failure = "";

    /** @param data the directory of each node's data */
    Probes(Path directory, List<Path> data, BackgroundThreads background) throws IOException {
        page = new RandomAccessFile(directory.resolve("probe").toFile(), "rwd");
        threads = List.of(
                every(WAKE_MILLIS, this::wake),
                every(SYNC_MILLIS, this::sync),
                every(MEASURE_MILLIS, () -> data.forEach(this::measure)),
                every(SAMPLE_MILLIS, background::sample));
        threads.forEach(Thread::start);
    }

    List<Event> stalls() {
        return List.copyOf(stalls);
    }

    /** Returns the most that the files of one node have taken. */
    long diskBytesMax() {
        return diskBytesMax.get();
    }

    @Override
    public void close() throws IOException {
        closing.countDown();
        try (page) {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!failure.isEmpty()) {
            throw new IOException("a probe has failed: " + failure);
        }
    }

    private Thread every(long millis, Step step) {
        return new Thread(() -> {
            try {
                do {
                    step.take();
                } while (!closing.await(millis, TimeUnit.MILLISECONDS));
            } catch (IOException | InterruptedException e) {
                failure = e.toString();
            }
        });
    }

    private void wake() {
        note(Event.Kind.LATE_WAKEUP, wokeNanos + TimeUnit.MILLISECONDS.toNanos(WAKE_MILLIS));
        wokeNanos = System.nanoTime();
    }

    private void sync() throws IOException {
        long begun = System.nanoTime();
        page.seek(0);
        page.write(new byte[4096]);
        note(Event.Kind.SLOW_SYNC, begun);
    }

    private void note(Event.Kind kind, long sinceNanos) {
        long micros = (System.nanoTime() - sinceNanos) / 1_000;
        if (micros >= STALL_MICROS_MIN) {
            stalls.add(new Event(kind, 0, Interval.last(micros)));
        }
    }

    private void measure(Path data) {
        diskBytesMax.accumulateAndGet(bytes(data.toFile()), Math::max);
    }

    /** A file that is deleted meanwhile counts as empty. */
    private static long bytes(File file) {
        File[] files = file.listFiles();
        return files == null
                ? file.length()
                : Stream.of(files).mapToLong(Probes::bytes).sum();
    }
}
