package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.ring.Key;
import java.util.List;
import java.util.Optional;

/**
 * A user who lists keys, with other parameters each time. Each page goes to any node, and a page that fails is asked
 * for again. {@link ListedKeys} checks the pages.
 */
final class Lister {
    private static final long PAUSE_NANOS = 500 * MILLIS;
    private static final int TIMEOUT_MILLIS = 5_000;

    private final SimCluster cluster;
    private final ListedKeys checker;
    private final Chance chance;
    private final long until;

    /** @param until when the last page begins, in nanoseconds */
    Lister(SimCluster cluster, ListedKeys checker, Chance chance, long until) {
        this.cluster = cluster;
        this.checker = checker;
        this.chance = chance;
        this.until = until;
    }

    void scheduleNext() {
        cluster.after(chance.exponential(PAUSE_NANOS), () -> ask(drawn()));
    }

    private KeysQuery drawn() {
        int segments = chance.happens(0.7) ? 1 : chance.between(1, partitions());
        KeysQuery.Segment segment = new KeysQuery.Segment(chance.below(segments), segments);
        boolean isIncremental = chance.happens(0.5);
        long now = chance.oneOf(cluster.members()).clock().wall().millis();
        return new KeysQuery(
                chance.happens(0.2) ? Optional.of(Key.of("k" + chance.below(3))) : Optional.empty(),
                new KeysQuery.Place(segment.firstPartition(partitions()), Optional.empty()),
                chance.happens(0.5) ? 1_000 : chance.between(1, 8),
                isIncremental || chance.happens(0.5),
                segment,
                chance.happens(0.3),
                isIncremental ? Math.max(1, now - chance.below(10_000)) : 0);
    }

    private int partitions() {
        return cluster.swarm().settings.partitions();
    }

    private void ask(KeysQuery query) {
        if (cluster.now() >= until) {
            return;
        }
        List<SimNode> up = cluster.upNodes();
        if (up.isEmpty()) {
            cluster.after(SECONDS, () -> ask(query));
            return;
        }
        SimNode node = chance.oneOf(up);
        Runnable again = () -> cluster.after(PAUSE_NANOS, () -> ask(query));
        ListedKeys.Asked asked = checker.asked(node, query);
        node.onDeath(again);
        node.kernel().keys(query, TIMEOUT_MILLIS, outcome -> {
            node.removeOnDeath(again);
            if (outcome instanceof KeysOutcome.Page page) {
                checker.check(asked, page);
                page.next().ifPresentOrElse(next -> cluster.after(0, () -> ask(from(next, query))), this::scheduleNext);
            } else {
                checker.failed(asked, outcome);
                again.run();
            }
        });
    }

    private static KeysQuery from(KeysQuery.Place place, KeysQuery query) {
        return new KeysQuery(
                query.prefix(),
                place,
                query.limit(),
                query.withValues(),
                query.segment(),
                query.asksAllOwners(),
                query.valuesSince());
    }
}
