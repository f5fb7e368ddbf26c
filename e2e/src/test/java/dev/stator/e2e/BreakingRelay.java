package dev.stator.e2e;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Relays connections to a port on loopback. It breaks the first ones that carry many bytes in one direction, and holds
 * all while its allowance of bytes is used up.
 */
final class BreakingRelay implements AutoCloseable {
    private static final int BUFFER_BYTES = 8_192;
    private static final int BYTES_BEFORE_BREAK = 100_000;

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger breaksLeft;
    private final Semaphore allowance = new Semaphore(Integer.MAX_VALUE);

    BreakingRelay(int target, int breaks) throws IOException {
        breaksLeft = new AtomicInteger(breaks);
        threads.submit(() -> {
            while (true) {
                Socket from = server.accept();
                Socket to = new Socket(InetAddress.getLoopbackAddress(), target);
                threads.submit(() -> relay(from, to));
                threads.submit(() -> relay(to, from));
            }
        });
    }

    private long relay(Socket from, Socket to) throws IOException, InterruptedException {
        try (from;
                to) {
            byte[] buffer = new byte[BUFFER_BYTES];
            long bytes = 0;
            for (int count = from.getInputStream().read(buffer);
                    count >= 0;
                    count = from.getInputStream().read(buffer)) {
                bytes += count;
                if (bytes > BYTES_BEFORE_BREAK && breaksLeft.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                    break;
                }
                allowance.acquire(count);
                to.getOutputStream().write(buffer, 0, count);
            }
            return bytes;
        }
    }

    String url() {
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    /** Lets only this many more bytes pass. */
    void allow(int bytes) {
        allowance.drainPermits();
        allowance.release(bytes);
    }

    boolean isHolding() {
        return allowance.hasQueuedThreads() && allowance.availablePermits() < BUFFER_BYTES;
    }

    int breaksLeft() {
        return breaksLeft.get();
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }
}
