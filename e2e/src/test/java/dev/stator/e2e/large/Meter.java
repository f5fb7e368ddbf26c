package dev.stator.e2e.large;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Adds up what the nodes of some stores use from its creation on. A node that starts later counts from its start, and
 * a node that ends counts up to its last sample. One thread.
 */
final class Meter {
    private final List<MeasuredStore> stores;
    private final long begun = System.nanoTime();
    private final long writtenBefore = Proc.machineWrittenBytes();
    private final Map<Long, ProcessUsage> first;
    private final Map<Long, ProcessUsage> last = new HashMap<>();

    Meter(MeasuredStore... stores) throws IOException {
        this.stores = List.of(stores);
        this.first = sample();
    }

    /** Reads the living nodes, and returns their usage by pid. */
    Map<Long, ProcessUsage> sample() throws IOException {
        Map<Long, ProcessUsage> living = new HashMap<>();
        for (MeasuredStore store : stores) {
            for (Node node : store.nodes()) {
                Proc.usage(node.pid()).ifPresent(usage -> living.put(node.pid(), usage));
            }
        }
        last.putAll(living);
        return living;
    }

    Cost cost() throws IOException {
        sample();
        double cpuSeconds = 0;
        long readBytes = 0;
        for (Map.Entry<Long, ProcessUsage> node : last.entrySet()) {
            ProcessUsage before = first.getOrDefault(node.getKey(), ProcessUsage.NONE);
            cpuSeconds += node.getValue().cpuSeconds() - before.cpuSeconds();
            readBytes += node.getValue().readBytes() - before.readBytes();
        }
        return new Cost(seconds(), cpuSeconds, readBytes, Proc.machineWrittenBytes() - writtenBefore);
    }

    double seconds() {
        return (System.nanoTime() - begun) / 1e9;
    }

    /** Returns how many node processes the samples have shown that did not run at first. */
    int starts() {
        return last.size() - first.size();
    }

    /** Returns the largest of a memory figure among the living nodes. */
    long largestMebibytes(ToLongFunction<ProcessUsage> bytes) throws IOException {
        return sample().values().stream().mapToLong(bytes).max().orElse(0) >> 20;
    }
}
