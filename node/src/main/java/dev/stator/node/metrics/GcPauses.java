package dev.stator.node.metrics;

import com.sun.management.GarbageCollectionNotificationInfo;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import io.prometheus.client.Histogram;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports the pauses in which the garbage collector stops all threads, and logs the long ones. The JVM reports each
 * pause afterwards on a thread of its own, in whole milliseconds. So this class has no thread and no timer.
 *
 * <p>The JVM does not report the time that threads take to stop, nor the allocation stalls of ZGC. {@link LoopLag}
 * includes those.
 */
public final class GcPauses extends Collector {
    private static final Logger log = LoggerFactory.getLogger(GcPauses.class);
    private static final long WARN_ABOVE_MILLIS = 200;
    private static final long WARNING_GAP_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Histogram pauses = Histogram.build(
                    "stator_gc_pause_seconds", "Pauses in which the garbage collector stopped all threads of the node.")
            .buckets(0.001, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 5)
            .create();
    private final LongSupplier nanoTime;
    private long windowStartNanos;
    private long longestMillis;
    private long longestBeforeMillis;
    private long nextWarningNanos;
    private long warningsOmitted;

    GcPauses(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        windowStartNanos = nanoTime.getAsLong();
        nextWarningNanos = windowStartNanos;
    }

    /** Measures the pauses of this process until it ends. */
    public static GcPauses ofThisProcess() {
        GcPauses pauses = new GcPauses(System::nanoTime);
        for (GarbageCollectorMXBean bean : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (reportsPauses(bean.getName()) && bean instanceof NotificationEmitter emitter) {
                emitter.addNotificationListener((notification, _) -> pauses.receive(notification), null, null);
            }
        }
        return pauses;
    }

    /**
     * Returns whether the collections of a bean are pauses. ZGC and Shenandoah have further beans for their concurrent
     * cycles. Despite its name, "G1 Concurrent GC" reports only the pauses within a cycle.
     */
    static boolean reportsPauses(String bean) {
        return !bean.endsWith(" Cycles");
    }

    private void receive(Notification notification) {
        if (notification.getType().equals(GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION)) {
            var pause = GarbageCollectionNotificationInfo.from((CompositeData) notification.getUserData());
            record(pause.getGcInfo().getDuration(), pause.getGcName(), pause.getGcCause());
        }
    }

    synchronized void record(long millis, String collector, String cause) {
        long now = nanoTime.getAsLong();
        pauses.observe(millis / 1e3);
        advanceWindow(now);
        longestMillis = Math.max(longestMillis, millis);
        if (millis <= WARN_ABOVE_MILLIS) {
            return;
        }
        if (now - nextWarningNanos < 0) {
            warningsOmitted++;
            return;
        }
        log.warn(
                "the garbage collector paused the node; check its memory and CPU millis={} collector=\"{}\""
                        + " cause=\"{}\" warningsOmitted={}",
                millis,
                collector,
                cause,
                warningsOmitted);
        nextWarningNanos = now + WARNING_GAP_NANOS;
        warningsOmitted = 0;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        List<MetricFamilySamples> families = new ArrayList<>(pauses.collect());
        families.add(new GaugeMetricFamily(
                "stator_gc_pause_max_seconds",
                "The longest pause of the garbage collector in the last one to two minutes.",
                longestRecentMillis() / 1e3));
        return families;
    }

    private synchronized long longestRecentMillis() {
        advanceWindow(nanoTime.getAsLong());
        return Math.max(longestMillis, longestBeforeMillis);
    }

    /** Keeps the longest pause of this window and the one before, so that a scrape each minute misses none. */
    private void advanceWindow(long nowNanos) {
        long windows = (nowNanos - windowStartNanos) / WINDOW_NANOS;
        if (windows > 0) {
            longestBeforeMillis = windows == 1 ? longestMillis : 0;
            longestMillis = 0;
            windowStartNanos += windows * WINDOW_NANOS;
        }
    }
}
