package dev.stator.node.link;

import dev.stator.node.compare.MerkleComparison;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the keys that a linked store lacks and that no queue remembers (PROTOCOL rule 26):
 *
 * <ol>
 *   <li>A partition is due when the link comes up, or when it may have a write that no node has queued. Routine passes
 *       follow, each after twice the pause: they find what the other store has lost.
 *   <li>Each part ({@link Arcs}) gets a {@link MerkleComparison}. Each owner takes them in an order of its own, so one
 *       of them sends a difference and the others find none.
 *   <li>The second check follows after {@value #SUSPICION_MILLIS} ms, since a write may be on its way.
 *   <li>{@link ArcScans} sends the keys of the arcs that differ. The other store's comparison brings the rest.
 * </ol>
 */
final class Comparisons {
    private static final long SUSPICION_MILLIS = 2_000;
    private static final long PAUSE_MILLIS_MIN = 15_000;
    private static final long PAUSE_MILLIS_MAX = 900_000;
    private static final int RUNNING_MAX = 16;
    /** A check asks all owners, and costs the budget as much as so many records. */
    private static final int RECORDS_PER_CHECK = 8;
    /** The time since which a routine pass is due: it adds nothing to the lag until it fails or finds keys. */
    private static final long ROUTINE = Long.MAX_VALUE;

    private record RunningComparison(LinkedReplicas replicas, MerkleComparison comparison, long notBefore) {}

    private final LinkContext context;
    private final Destination destination;
    private final ArcScans scans;
    private final Map<Integer, Long> wanted = new TreeMap<>(); // partitions that the next tick makes due, since when
    private final Map<Integer, Long> due = new LinkedHashMap<>(); // parts, since when
    private final Deque<RunningComparison> suspicions = new ArrayDeque<>();
    private final List<RunningComparison> running = new ArrayList<>();
    private long pauseMillis = PAUSE_MILLIS_MIN;
    private long passedAt;

    Comparisons(LinkContext context, Destination destination, KeySender sender) {
        this.context = context;
        this.destination = destination;
        this.scans = new ArcScans(context, destination, sender);
    }

    /** The link has come up, after it was down since that time. */
    void begin(long since) {
        passedAt = context.now();
        wantAll(since);
        tick();
    }

    void wantAll(long since) {
        context.settings.partitionsOfShard().forEach(partition -> want(partition, since));
    }

    void want(int partition, long since) {
        if (!context.sends(partition)) {
            return;
        }
        wanted.merge(partition, since, Math::min);
        if (since != ROUTINE) {
            pauseMillis = PAUSE_MILLIS_MIN;
        }
    }

    /** Since when the oldest comparison is due; {@link Long#MAX_VALUE} without any. */
    long dueSince() {
        return Stream.of(
                        wanted.values().stream(),
                        due.values().stream(),
                        comparisons().map(job -> job.replicas().since()))
                .flatMap(times -> times)
                .reduce(Long.MAX_VALUE, Math::min);
    }

    private Stream<RunningComparison> comparisons() {
        return Stream.concat(suspicions.stream(), running.stream());
    }

    /** How many partitions' worth of keys are still to be compared and sent, without routine passes. */
    double partitionsLeft() {
        Map<Integer, Double> parts = new HashMap<>();
        comparisons()
                .filter(job -> job.replicas().since() != ROUTINE)
                .forEach(job ->
                        parts.merge(job.replicas().part(), job.comparison().shareLeft(), Math::max));
        due.forEach((part, since) -> parts.merge(part, since == ROUTINE ? 0.0 : 1.0, Math::max));
        return parts.values().stream().mapToDouble(left -> left).sum() / arcs().partsPerPartition();
    }

    /** Called each second while the link is up. */
    void tick() {
        if (context.now() - passedAt >= pauseMillis) {
            passedAt = context.now();
            pauseMillis = Math.min(PAUSE_MILLIS_MAX, 2 * pauseMillis);
            Set<Integer> begun =
                    comparisons().map(job -> job.replicas().ownPartition()).collect(Collectors.toSet());
            context.settings
                    .partitionsOfShard()
                    .filter(partition -> !begun.contains(partition))
                    .forEach(partition -> want(partition, ROUTINE));
        }
        List<Map.Entry<Integer, Long>> order = new ArrayList<>(wanted.entrySet());
        int parts = arcs().partsPerPartition();
        for (int left = order.size(); left > 0; left--) {
            Map.Entry<Integer, Long> next = order.set(context.ports.randomness().below(left), order.get(left - 1));
            for (int i = 0; i < parts; i++) {
                due.merge(next.getKey() * parts + i, next.getValue(), Math::min);
            }
        }
        wanted.clear();
        resume();
    }

    private Arcs arcs() {
        return new Arcs(context.settings.partitions(), destination.partitions());
    }

    private void resume() {
        while (running.size() < RUNNING_MAX && destination.isUp()) {
            if (!suspicions.isEmpty() && suspicions.element().notBefore() <= context.now()) {
                run(suspicions.remove());
            } else if (!due.isEmpty()) {
                Map.Entry<Integer, Long> next = due.entrySet().iterator().next();
                LinkedReplicas replicas =
                        new LinkedReplicas(context, destination, scans, next.getKey(), next.getValue());
                due.remove(replicas.part());
                run(new RunningComparison(replicas, new MerkleComparison(context.ports, replicas), 0));
            } else {
                return;
            }
        }
    }

    /** After a failure the next tick goes on. */
    private void run(RunningComparison job) {
        running.add(job);
        job.comparison().check(outcome -> {
            if (outcome == MerkleComparison.Outcome.FAILED) {
                running.remove(job);
                want(job.replicas().ownPartition(), Math.min(job.replicas().since(), context.now()));
                return;
            }
            context.pace.next(RECORDS_PER_CHECK, 0, () -> {
                running.remove(job);
                if (outcome == MerkleComparison.Outcome.SUSPECT) {
                    suspicions.add(
                            new RunningComparison(job.replicas(), job.comparison(), context.now() + SUSPICION_MILLIS));
                } else if (outcome == MerkleComparison.Outcome.UNFINISHED) {
                    suspicions.addFirst(job);
                }
                resume();
            });
        });
    }
}
