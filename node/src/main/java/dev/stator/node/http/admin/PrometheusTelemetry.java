package dev.stator.node.http.admin;

import dev.stator.node.port.Telemetry;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Histogram;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports telemetry as Prometheus metrics, and logs warnings. The constructor looks up each metric once, so counting is
 * cheap. All shards share it; any thread.
 */
@SuppressWarnings("EnumOrdinal") // the ordinals index arrays that the constructor builds from the same enums
public final class PrometheusTelemetry implements Telemetry {
    private static final Logger log = LoggerFactory.getLogger("dev.stator.node.Node"); // the warnings concern it
    private static final double[] SECONDS = {
        .00025, .0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10
    };
    private static final Set<Counter> OF_COORDINATION = EnumSet.of(
            Counter.HEDGE,
            Counter.FORWARD,
            Counter.FALLBACK,
            Counter.STALE_EPOCH,
            Counter.SHED,
            Counter.WRITE_ABANDONED,
            Counter.DISK_SCARCE,
            Counter.CLOCK_OFF);

    private final io.prometheus.client.Counter.Child[][] requests; // by the ordinals of operation and ending
    private final Histogram.Child[] seconds;
    private final io.prometheus.client.Counter[] counters;
    private final io.prometheus.client.Counter.Child[] shortfalls;
    private final Histogram siblings;
    private volatile boolean countsCoordination = true;

    public PrometheusTelemetry(CollectorRegistry registry) {
        io.prometheus.client.Counter requestsTotal = io.prometheus.client.Counter.build()
                .name("stator_requests_total")
                .help("Finished requests of clients, by operation and outcome. A patch counts as a put.")
                .labelNames("op", "outcome")
                .register(registry);
        Histogram requestSeconds = Histogram.build()
                .name("stator_request_seconds")
                .help("Duration of client requests, by operation.")
                .labelNames("op")
                .buckets(SECONDS)
                .register(registry);
        requests = Arrays.stream(Operation.values())
                .map(operation -> Arrays.stream(Ending.values())
                        .map(ending -> requestsTotal.labels(name(operation), name(ending)))
                        .toArray(io.prometheus.client.Counter.Child[]::new))
                .toArray(io.prometheus.client.Counter.Child[][]::new);
        seconds = Arrays.stream(Operation.values())
                .map(operation -> requestSeconds.labels(name(operation)))
                .toArray(Histogram.Child[]::new);
        io.prometheus.client.Counter shortfallsTotal = io.prometheus.client.Counter.build()
                .name("stator_quorum_shortfall_total")
                .help("Client requests for which fewer than R or W replicas answered in time, by operation.")
                .labelNames("op")
                .register(registry);
        shortfalls = Arrays.stream(Operation.values())
                .map(operation -> shortfallsTotal.labels(name(operation)))
                .toArray(io.prometheus.client.Counter.Child[]::new);
        siblings = Histogram.build()
                .name("stator_siblings")
                .help("Number of versions that gets have returned.")
                .buckets(0, 1, 2, 3, 5, 10, 20, 50, 100)
                .register(registry);
        counters = Arrays.stream(Counter.values())
                .map(counter -> io.prometheus.client.Counter.build()
                        .name("stator_" + name(counter) + "_total")
                        .help(helpOf(counter))
                        .register(registry))
                .toArray(io.prometheus.client.Counter[]::new);
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static String helpOf(Counter counter) {
        return switch (counter) {
            case HEDGE -> "Reads that asked more replicas because the first were slow.";
            case READ_REPAIR -> "Replicas updated after a read.";
            case FORWARD -> "Writes forwarded to an owner.";
            case STALE_EPOCH -> "Operations restarted because a replica had a newer ring.";
            case NEED_WHOLE -> "Replica writes repeated with the whole value.";
            case WRITE_ABANDONED -> "Write attempts dropped because their client had timed out or cancelled.";
            case SAME_WRITE -> "Retries recognised as the same write.";
            case DOT_AMNESIA -> "Versions of this node that peers knew and the node had lost; stays 0.";
            case DOT_CONFLICT -> "Versions with the same id and different content; stays 0.";
            case CORRUPT -> "Values that do not match their hash.";
            case READ_ERROR -> "Records that could not be read.";
            case WRITE_ERROR -> "Batches that could not be written or synced.";
            case SHED -> "Requests refused by load shedding.";
            case RING_REFUSED -> "Rings that the node has refused.";
            case FALLBACK -> "Writes coordinated by a node that does not own the key, because no owner was reachable.";
            case HINT_KEPT -> "Hints stored for unreachable owners.";
            case HINT_REFUSED -> "Hints refused because of their limit.";
            case HINT_SENT -> "Hints sent to their owners.";
            case HINT_HOME -> "Hints deleted because all owners hold their records.";
            case HINT_WEAK -> "Hints for writes that W owners already have, so that they expire after some hours.";
            case HINT_EXPIRED -> "Expired hints for writes that W owners already have.";
            case EXPIRED_DELETED -> "Keys whose expired values were deleted because the disk was filling up.";
            case PURGED -> "Deleted or expired keys that were purged.";
            case PRUNED -> "Records whose version vectors were pruned of former writers.";
            case TREE_EXCHANGE -> "Partitions that anti-entropy compared with another owner and repaired.";
            case LEAF_REBUILT -> "Merkle tree leaves that did not match their records; stays 0.";
            case LEAF_COUNTED -> "Merkle tree leaves recomputed after a read error.";
            case RECORD_HEALED -> "Damaged records or metadata that were repaired.";
            case CLOCK_OFF -> "Writes coordinated by other nodes since this node's clock is wrong.";
            case DISK_SCARCE -> "Puts coordinated by other nodes since this node's disk is almost full.";
            case DISK_FULL -> "Replica writes refused because this node's disk is full.";
            case PEER_SLOW -> "How often a live peer was marked as slow or failing.";
            case ANSWER_FAILED -> "Requests not answered correctly because of a bug in the node; stays 0.";
            case BATCH -> "Batches accepted. Their operations count as requests.";
            case BATCH_OPERATION_NOT_RUN ->
                "Operations of batches not run because of the timeout, overload or a full answer.";
            case HTTP2_FLOOD -> "HTTP/2 connections closed because their clients cancelled too many requests.";
            case TREE_DIFFERENCE -> "Keys that differed between owners, repaired by anti-entropy.";
        };
    }

    @Override
    public void request(Operation operation, Ending ending, long nanos) {
        requests[operation.ordinal()][ending.ordinal()].inc();
        seconds[operation.ordinal()].observe(nanos / 1e9);
        if (ending == Ending.QUORUM_NOT_MET || ending == Ending.INDETERMINATE) {
            shortfalls[operation.ordinal()].inc();
        }
    }

    @Override
    public void siblings(int count) {
        siblings.observe(count);
    }

    @Override
    public void count(Counter counter) {
        if (countsCoordination || !OF_COORDINATION.contains(counter)) {
            counters[counter.ordinal()].inc();
        }
    }

    public long total(Counter counter) {
        return (long) counters[counter.ordinal()].get();
    }

    /** Returns the number of requests that have failed for another reason than load shedding. */
    public long failedRequests() {
        return (long) Arrays.stream(requests)
                .mapToDouble(endings -> endings[Ending.REJECTED.ordinal()].get()
                        + endings[Ending.INDETERMINATE.ordinal()].get()
                        + endings[Ending.QUORUM_NOT_MET.ordinal()].get())
                .sum();
    }

    /** A node that warms up coordinates its own requests, which must not look like those of clients. */
    public void countCoordination(boolean counts) {
        countsCoordination = counts;
    }

    @Override
    public void warn(String message) {
        log.warn("{}", message);
    }
}
