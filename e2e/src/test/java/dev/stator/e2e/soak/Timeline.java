package dev.stator.e2e.soak;

import dev.stator.e2e.large.FileTrees;
import dev.stator.e2e.large.LocalStore;
import dev.stator.e2e.large.Node;
import dev.stator.e2e.large.Proc;
import dev.stator.e2e.large.ProcessUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * Samples the stores and the clients, and notes when each fault has lasted. It keeps {@code samples.csv} and {@code
 * soak.svg} up to date, so both can be read during a run.
 */
final class Timeline {
    /** @param name a {@link Fault#word}, or a step before the faults */
    record Span(String name, double fromSeconds, double toSeconds) {}

    /** A step of the run. */
    interface Action {
        void run() throws IOException, InterruptedException;
    }

    private final Stores stores;
    private final Traffic traffic;
    private final long heapBytesMax;
    private final Path directory;
    private final String title;
    private final long startNanos = System.nanoTime();
    private final List<Sample> samples = new CopyOnWriteArrayList<>();
    private final Set<Long> pids = new HashSet<>();
    private final List<Span> spans = new CopyOnWriteArrayList<>();
    private final MemoryByAge memory = new MemoryByAge();

    Timeline(Stores stores, Traffic traffic, long heapBytesMax, Path directory, String title) throws IOException {
        this.stores = stores;
        this.traffic = traffic;
        this.heapBytesMax = heapBytesMax;
        this.directory = directory;
        this.title = title;
        Files.writeString(directory.resolve("samples.csv"), Sample.CSV_HEADER + "\n");
    }

    double seconds() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    void mark(String name, Action action) throws IOException, InterruptedException {
        double from = seconds();
        action.run();
        spans.add(new Span(name, from, seconds()));
        draw();
    }

    /** Reads only {@code /proc} and directories, so a paused node does not delay it. */
    synchronized void sample() throws IOException {
        long resident = 0;
        long outsideOfHeap = 0;
        int descriptors = 0;
        for (LocalStore store : List.of(stores.main(), stores.linked())) {
            for (Node node : store.nodes()) {
                long nativeBytes = Proc.residentBytesOutsideOfHeap(node.pid(), heapBytesMax);
                long residentBytes =
                        Proc.usage(node.pid()).map(ProcessUsage::residentBytes).orElse(0L);
                note(node, MemoryByAge.Part.HEAP, residentBytes - nativeBytes);
                note(node, MemoryByAge.Part.NATIVE, nativeBytes);
                resident = Math.max(resident, residentBytes);
                outsideOfHeap = Math.max(outsideOfHeap, nativeBytes);
                descriptors = Math.max(descriptors, Proc.descriptors(node.pid()).size());
            }
        }
        long disk = stores.main().nodes().stream()
                .mapToLong(node -> FileTrees.bytes(node.data().resolve("db")))
                .sum();
        stores.main().nodes().stream().map(Node::pid).filter(pid -> pid != 0).forEach(pids::add);
        Traffic.Interval interval = traffic.take();
        Sample sample = new Sample(
                seconds(),
                interval.micros().getTotalCount(),
                interval.micros().getValueAtPercentile(50) / 1e3,
                interval.micros().getValueAtPercentile(99) / 1e3,
                interval.micros().getMaxValue() / 1e3,
                interval.failures(),
                resident,
                outsideOfHeap,
                disk,
                descriptors,
                interval.contextCharsMax(),
                pids.size());
        samples.add(sample);
        Files.writeString(directory.resolve("samples.csv"), sample.csv() + "\n", StandardOpenOption.APPEND);
    }

    /** Asks the nodes for their metrics, so none may be paused. */
    void sampleOldGenerations() throws IOException {
        for (LocalStore store : List.of(stores.main(), stores.linked())) {
            for (Node node : store.nodes()) {
                note(node, MemoryByAge.Part.OLD_GENERATION, node.metrics().oldGenerationBytes());
            }
        }
    }

    private synchronized void note(Node node, MemoryByAge.Part part, long bytes) {
        memory.add(node.name(), node.pid(), part, seconds(), bytes);
    }

    synchronized List<String> describeMemoryByAge() {
        return memory.describe();
    }

    /** Returns the samples from the time at which the clients began. */
    List<Sample> underLoad() {
        return samples.stream().dropWhile(sample -> sample.requests() == 0).toList();
    }

    /** Describes the requests and the resources since this time. */
    String since(double seconds) {
        List<Sample> recent =
                samples.stream().filter(sample -> sample.seconds() > seconds).toList();
        Sample last = samples.getLast();
        return String.format(
                Locale.ROOT,
                "%,d requests, %d failed, the longest took %.0f ms; %.0f MiB of memory, %.1f GB of disk",
                recent.stream().mapToLong(Sample::requests).sum(),
                recent.stream().mapToInt(Sample::failures).sum(),
                recent.stream().mapToDouble(Sample::maxMillis).max().orElse(0),
                Resource.MEMORY.of(last),
                Resource.DISK.of(last));
    }

    /** Counts the spans of each name, in the order of their first ones. */
    String summary() {
        Map<String, Long> counts =
                spans.stream().collect(Collectors.groupingBy(Span::name, LinkedHashMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", ", "steps: ", ""));
    }

    void draw() throws IOException {
        Files.writeString(
                directory.resolve("soak.svg"), new Picture(List.copyOf(samples), List.copyOf(spans)).svg(title));
    }
}
