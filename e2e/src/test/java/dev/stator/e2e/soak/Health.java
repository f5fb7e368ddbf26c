package dev.stator.e2e.soak;

import dev.stator.e2e.large.LocalStore;
import dev.stator.e2e.large.Metrics;
import dev.stator.e2e.large.Node;
import dev.stator.e2e.large.Waiting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Waits for the stores to recover from a fault, and reports the errors that their nodes have counted or logged. */
final class Health {
    /** These stay 0 on sound disks, as {@code docs/reference/METRICS.md} says. */
    private static final List<String> ERROR_METRICS = List.of(
            "stator_answer_failed_total",
            "stator_corrupt_total",
            "stator_dot_amnesia_total",
            "stator_dot_conflict_total",
            "stator_in_doubt",
            "stator_leaf_rebuilt_total",
            "stator_read_error_total",
            "stator_record_healed_total",
            "stator_write_error_total");

    private static final Pattern ERROR_LINE = Pattern.compile(" ERROR |exited unexpectedly|OutOfMemoryError");

    private final Stores stores;
    private final Waiting waiting;
    private final Findings findings;
    private final Set<String> reported = new HashSet<>();

    Health(Stores stores, Waiting waiting, Findings findings) {
        this.stores = stores;
        this.waiting = waiting;
        this.findings = findings;
    }

    /**
     * Waits until all nodes reach each other, have no hints, moves or comparisons left, and the link is in step.
     *
     * @return the time of the recovery. The hints of all earlier writes are delivered, and both stores have the writes
     *     that are older than it by {@link Region#LAG_MILLIS_MAX}
     */
    long await() throws IOException, InterruptedException {
        AtomicLong asked = new AtomicLong();
        waiting.until("the stores to recover", () -> {
            asked.set(System.currentTimeMillis());
            Optional<String> obstacle = stores.main().firstOf(Health::work);
            for (LocalStore store : List.of(stores.main(), stores.linked())) {
                obstacle = obstacle.isPresent() ? obstacle : store.linkStateOtherThan("InStep");
            }
            return obstacle;
        });
        stores.recovered();
        checkMetrics(stores.main());
        checkMetrics(stores.linked());
        return asked.get();
    }

    private static Optional<String> work(Metrics metrics, int members) {
        long hints = (long) metrics.sum("stator_hints");
        long unfilled = (long) metrics.sum("stator_transfer_unfilled");
        return metrics.difference(members)
                .or(() -> Waiting.unless(hints == 0, "has " + hints + " hints"))
                .or(() -> Waiting.unless(unfilled == 0, "has " + unfilled + " partitions to copy"));
    }

    /** A restart resets the counters, so they are read before each fault. */
    private void checkMetrics(LocalStore store) throws IOException {
        for (Node node : store.nodes()) {
            Metrics metrics = node.metrics();
            for (String name : ERROR_METRICS) {
                if (metrics.sum(name) > 0 && reported.add(node.pid() + name)) {
                    findings.add(Finding.ERROR, node.name(), name + " is " + metrics.sum(name));
                }
            }
        }
    }

    /** Reads the logs of all nodes and supervisors. No fault makes a node exit by itself. */
    void checkLogs() throws IOException {
        for (LocalStore store : stores.all()) {
            try (Stream<Path> logs = Files.list(store.directory().resolve("logs"))) {
                for (Path log : logs.toList()) {
                    String source = store.directory().getFileName() + "/" + log.getFileName();
                    try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
                        lines.filter(ERROR_LINE.asPredicate())
                                .forEach(line -> findings.add(Finding.ERROR, source, line));
                    }
                }
            }
        }
    }
}
