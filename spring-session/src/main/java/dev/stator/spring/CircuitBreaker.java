package dev.stator.spring;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fails calls at once while the store is down, so that they do not occupy all threads of the application.
 *
 * <p>The store is down once a call has waited in vain, and no other call has succeeded meanwhile. So a few unavailable
 * keys do not stop the other sessions. Probes then run one after the other, without a thread, until one succeeds.
 */
final class CircuitBreaker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CircuitBreaker.class);

    /** A call that fails sooner says little about the store, and occupies no thread for long. */
    private static final long WAIT_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);

    private final Supplier<CompletableFuture<Boolean>> probe;
    private final Executor afterPause;
    private final LongSupplier nanos;

    /** Why the store is down; null while it is not. */
    private final AtomicReference<@Nullable String> cause = new AtomicReference<>();

    private volatile long lastSuccess;
    private volatile boolean isStopped;

    CircuitBreaker(Supplier<CompletableFuture<Boolean>> probe, Executor afterPause, LongSupplier nanos) {
        this.probe = probe;
        this.afterPause = afterPause;
        this.nanos = nanos;
        this.lastSuccess = nanos.getAsLong();
    }

    /** Returns the time at which a call begins, or throws if the store is down. */
    long admit() {
        String reason = cause.get();
        if (reason != null) {
            throw new SessionStoreException("the store is down: " + reason);
        }
        return nanos.getAsLong();
    }

    void succeeded() {
        lastSuccess = nanos.getAsLong();
    }

    void timedOut(long begun, String reason) {
        if (lastSuccess - begun <= 0
                && nanos.getAsLong() - begun >= WAIT_NANOS_MIN
                && cause.compareAndSet(null, reason)) {
            LOG.warn("The store is down, and requests with a session fail until it answers. cause={}", reason);
            probe();
        }
    }

    /** Stops the probes. */
    @Override
    public void close() {
        isStopped = true;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the callback handles both outcomes
    private void probe() {
        if (isStopped) {
            return;
        }
        probe.get().whenComplete((isUp, error) -> {
            if (error == null && isUp) {
                succeeded();
                cause.set(null);
                LOG.info("The store answers again.");
            } else {
                afterPause.execute(this::probe);
            }
        });
    }
}
