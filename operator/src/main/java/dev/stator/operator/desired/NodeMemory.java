package dev.stator.operator.desired;

import dev.stator.operator.api.NodeResources;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The largest heap of a node. All other memory follows the heap, and the node divides it. The heap is a share of the
 * limit that the container has at its start, since a LimitRange or an autoscaler may set another limit than the
 * manifest.
 *
 * <p>If the manifest has no limit, the container may have none, and a share of the host's memory would be far too much.
 * Then the heap has a fixed bound: enough for a small store, or the same share of the memory that the manifest
 * requests.
 *
 * @param heapBytesMax the largest heap; with a limit in the manifest only an estimate
 */
record NodeMemory(long heapBytesMax, boolean hasLimit) {
    private static final long MIB = 1 << 20;
    private static final int HEAP_PERCENT = 40;

    /** Only a memory limit below 640 MiB gives a smaller heap. */
    private static final long SMALL_BELOW_BYTES = 256 * MIB;

    /** @param maxValueBytes the store's limit on values */
    static NodeMemory of(@Nullable NodeResources resources, int maxValueBytes) {
        Optional<NodeResources> given = Optional.ofNullable(resources);
        Optional<Long> limit = given.flatMap(some -> heapIn(some.limits()));
        long least = NodeJavaOptions.heapMebibytes(maxValueBytes) * MIB;
        return limit.map(heap -> new NodeMemory(heap, true))
                .orElseGet(() -> new NodeMemory(
                        Math.max(
                                least,
                                given.flatMap(some -> heapIn(some.requests())).orElse(0L)),
                        false));
    }

    private static Optional<Long> heapIn(Map<String, Quantity> amounts) {
        return Optional.ofNullable(amounts.get("memory"))
                .map(memory -> Quantity.getAmountInBytes(memory).longValue() * HEAP_PERCENT / 100);
    }

    /** Returns options of the JVM. Java reads them from the environment, so one image works for all sizes. */
    String javaOptions() {
        StringBuilder options = new StringBuilder("-Xms48m");
        options.append(" -XX:MaxRAMPercentage=").append(HEAP_PERCENT);
        options.append(" -XX:MinRAMPercentage=").append(HEAP_PERCENT); // small containers use this option
        if (!hasLimit) {
            options.append(" -XX:ErgoHeapSizeLimit=").append(heapBytesMax / MIB).append("m");
        }
        options.append(" -Xss512k");
        options.append(" ").append(String.join(" ", NodeJavaOptions.COMMON));
        return options.toString();
    }

    NodeCollector collector() {
        return heapBytesMax < SMALL_BELOW_BYTES ? NodeCollector.SMALL_POD : NodeCollector.POD;
    }
}
