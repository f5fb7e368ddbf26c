package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;

import java.util.List;
import java.util.function.BiConsumer;

/**
 * Faults of links between nodes: cuts, delays, lost, repeated and damaged messages. The two directions of a link fail
 * separately.
 */
final class NetworkFaults {
    private static final long CUT_AGAIN_NANOS = 200 * MILLIS;
    private static final double FLIPS_MAX = 0.1;

    private NetworkFaults() {}

    /**
     * Cuts links between two or three groups of nodes, or around one node, in both directions or in one (FAILURES 16,
     * 36).
     */
    static void partition(SimCluster cluster, Chance chance) {
        List<SimNode> order = chance.shuffled(cluster.nodes());
        int groups = chance.between(2, Math.max(2, Math.min(3, order.size())));
        boolean isOneSided = chance.happens(0.3);
        boolean isAroundOne = chance.happens(0.3);
        long nanos = chance.logarithmic(100 * MILLIS, 20 * SECONDS);
        for (int i = 0; i < order.size(); i++) {
            for (int j = 0; j < order.size(); j++) {
                int sending = isAroundOne ? Math.min(i, 1) : i % groups;
                int receiving = isAroundOne ? Math.min(j, 1) : j % groups;
                if (isOneSided ? sending < receiving : sending != receiving) {
                    SimNode from = order.get(i);
                    SimNode to = order.get(j);
                    cluster.network().cut(from, to);
                    cluster.after(nanos, () -> cluster.network().mend(from, to));
                }
            }
        }
    }

    /** Some links hold all messages back, and later deliver them at once, one link after another (FAILURES 38). */
    static void clog(SimCluster cluster, Chance chance) {
        onSomeLinks(cluster, chance, 0.3, (from, to) -> {
            cluster.network().clog(from, to);
            cluster.after(
                    chance.logarithmic(10 * MILLIS, 12 * SECONDS),
                    () -> cluster.network().unclog(from, to));
        });
    }

    /** Some links lose, repeat, delay and so also reorder messages (FAILURES 34). */
    static void disturb(SimCluster cluster, Chance chance, double lossMax, long delayNanosMax) {
        onSomeLinks(cluster, chance, 0.5, (from, to) -> {
            SimNetwork.Link link = cluster.network().link(from, to);
            link.loss = chance.fraction() * lossMax;
            link.duplication = chance.fraction() * 0.5;
            link.straggling = chance.fraction() * 0.5;
            link.longNanos = chance.logarithmic(MILLIS, delayNanosMax);
            cluster.after(chance.between(0, 20 * SECONDS), () -> {
                link.loss = 0;
                link.duplication = 0;
                link.straggling = 0;
            });
        });
    }

    /** Some links flip bits of messages, in frames or in values that were checked already (FAILURES 15). */
    static void flipBits(SimCluster cluster, Chance chance) {
        onSomeLinks(cluster, chance, 0.3, (from, to) -> {
            SimNetwork.Link link = cluster.network().link(from, to);
            link.flips = chance.fraction() * FLIPS_MAX;
            cluster.after(chance.between(0, 10 * SECONDS), () -> link.flips = 0);
        });
    }

    /** Some links delay messages by seconds, or hold them all back for up to 100 s (FAILURES 38). */
    static void slowDown(SimCluster cluster, Chance chance) {
        boolean areClogged = chance.happens(0.4);
        onSomeLinks(cluster, chance, 0.2, (from, to) -> {
            if (areClogged) {
                cluster.network().clog(from, to);
                cluster.after(
                        chance.logarithmic(3 * SECONDS, 100 * SECONDS),
                        () -> cluster.network().unclog(from, to));
            } else {
                delay(cluster, chance, from, to, chance.logarithmic(SECONDS, 20 * SECONDS));
            }
        });
    }

    private static void onSomeLinks(
            SimCluster cluster, Chance chance, double share, BiConsumer<SimNode, SimNode> fault) {
        for (SimNode from : cluster.nodes()) {
            for (SimNode to : cluster.nodes()) {
                if (from != to && chance.happens(share)) {
                    fault.accept(from, to);
                }
            }
        }
    }

    /** One node reaches no other for up to 5 s, so that others keep hints for it. */
    static void isolate(SimCluster cluster, Chance chance) {
        SimNode node = chance.oneOf(cluster.remaining());
        cutBetween(cluster, node, cluster.nodes(), chance.logarithmic(300 * MILLIS, 5 * SECONDS));
    }

    /**
     * A node that owns nothing of a partition loses all messages that it sends for up to 40 s, and receives messages
     * late (FAILURES 36). Often one owner does not reach it for another minute.
     */
    static void mute(SimCluster cluster, Chance chance) {
        List<SimNode> owners = cluster.ownersOf(chance.below(cluster.ring().partitions()));
        SimNode mute = chance.oneOf(cluster.remainingExcept(owners));
        long nanos = chance.logarithmic(10 * SECONDS, 40 * SECONDS);
        cutFromTo(cluster, mute, List.copyOf(cluster.nodes()), nanos);
        owners.forEach(owner -> delay(cluster, chance, owner, mute, 10 * SECONDS));
        if (chance.happens(0.7)) {
            SimNode owner = chance.oneOf(owners);
            cutBetween(cluster, mute, List.of(owner), nanos + chance.logarithmic(20 * SECONDS, 60 * SECONDS));
        }
    }

    /**
     * An owner of a partition and a node that owns nothing of it do not reach each other for up to 100 s, though both
     * reach all other nodes: so purges continue while a hint waits (FAILURES 16, 22, 36). Often the link is slow before
     * and after, or the other node's fsyncs take long when the link works again.
     */
    static void separateTwo(SimCluster cluster, Chance chance) {
        List<SimNode> owners = cluster.ownersOf(chance.below(cluster.ring().partitions()));
        SimNode owner = chance.oneOf(owners);
        SimNode other = chance.oneOf(cluster.remainingExcept(owners));
        long nanos = chance.logarithmic(20 * SECONDS, 100 * SECONDS);
        if (chance.happens(0.7)) {
            cutBetween(cluster, owner, List.of(other), nanos);
        } else {
            cutFromTo(cluster, other, List.of(owner), nanos);
        }
        if (chance.happens(0.5)) {
            owners.forEach(one -> delay(cluster, chance, one, other, 10 * SECONDS));
        }
        double ending = chance.fraction();
        long soon = nanos - chance.between(0, 2 * SECONDS);
        if (ending < 0.45) {
            cluster.duringChaos(soon, () -> delay(cluster, chance, other, owner, 5 * SECONDS));
        } else if (ending < 0.8) {
            cluster.duringChaos(soon, () -> DiskFaults.stallFsyncs(cluster, chance, other));
        }
    }

    /**
     * Cuts the links between the node and the others, both ways, for this time, even if other faults mend them
     * meanwhile.
     */
    static void cutBetween(SimCluster cluster, SimNode node, List<SimNode> others, long nanos) {
        for (SimNode other : others) {
            cutFromTo(cluster, node, List.of(other), nanos);
            cutFromTo(cluster, other, List.of(node), nanos);
        }
    }

    private static void cutFromTo(SimCluster cluster, SimNode from, List<SimNode> others, long nanos) {
        boolean isOver = cluster.isHealed() || nanos <= 0;
        for (SimNode to : others) {
            if (to != from && isOver) {
                cluster.network().mend(from, to);
            } else if (to != from && !cluster.network().link(from, to).isCut) {
                cluster.network().cut(from, to);
            }
        }
        if (!isOver) {
            cluster.after(CUT_AGAIN_NANOS, () -> cutFromTo(cluster, from, others, nanos - CUT_AGAIN_NANOS));
        }
    }

    /**
     * The link delays a third or more of its messages by up to 10 s for this time, and perhaps repeats half of them.
     */
    static void delay(SimCluster cluster, Chance chance, SimNode from, SimNode to, long nanos) {
        double straggling = chance.between(3, 10) / 10.0;
        double duplication = chance.happens(0.5) ? 0.5 : 0;
        delay(cluster, cluster.network().link(from, to), straggling, duplication, 10 * SECONDS, nanos);
    }

    /**
     * For this many {@code nanos} the link delays a share of its messages by up to {@code longNanos}, and repeats
     * another share.
     */
    static void delay(
            SimCluster cluster,
            SimNetwork.Link link,
            double straggling,
            double duplication,
            long longNanos,
            long nanos) {
        link.straggling = straggling;
        link.duplication = duplication;
        link.longNanos = longNanos;
        cluster.after(nanos, () -> {
            link.straggling = 0;
            link.duplication = 0;
        });
    }
}
