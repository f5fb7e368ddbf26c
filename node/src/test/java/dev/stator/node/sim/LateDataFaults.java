package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.port.Table;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.List;

/**
 * Old data arrives late: a hint, a message or an owner keeps a deleted value for about as long as its purge takes, and
 * then returns (FAILURES 22, 23, 95). A strike does one of these:
 *
 * <ol>
 *   <li>An owner is cut off for a moment, so that others keep hints for it.
 *   <li>A node with such a hint is down, or cut off from owners. When it returns its messages are late and repeated, or
 *       its fsyncs are slow and it loses power, or it restarts and cannot read its disk.
 *   <li>An owner cannot read a value, or does not reach the other owners, and so misses the delete.
 *   <li>A link holds all messages back.
 * </ol>
 */
final class LateDataFaults {
    private static final int SALTS = 50;

    /** A node that has a value of the key, as data or as a hint. */
    private record Holder(SimNode node, Key key) {}

    private LateDataFaults() {}

    static void strike(SimCluster cluster, Chance chance) {
        List<Holder> hints = holders(cluster, Table.HINTS);
        List<Holder> owners = holders(cluster, Table.RECORDS);
        double dice = chance.fraction();
        if (owners.isEmpty()) {
            return;
        }
        if (dice < 0.4 && !hints.isEmpty()) {
            holdHintBack(cluster, chance, chance.oneOf(hints));
        } else if (dice < 0.5 && !hints.isEmpty()) {
            cutOffTwo(cluster, chance, chance.oneOf(hints));
        } else if (dice < 0.6) {
            hideDelete(cluster, chance, chance.oneOf(owners));
        } else if (dice < 0.7) {
            cutOffFromOthers(cluster, chance, chance.oneOf(owners));
        } else if (dice < 0.8) {
            clog(cluster, chance, chance.oneOf(owners));
        } else {
            long nanos = chance.logarithmic(500 * MILLIS, 5 * SECONDS);
            isolate(cluster, chance, chance.oneOf(owners).node(), nanos);
        }
    }

    private static List<Holder> holders(SimCluster cluster, Table table) {
        List<Holder> holders = new ArrayList<>();
        for (SimNode node : cluster.remaining()) {
            node.disk().applied().all(table).forEach((key, record) -> {
                if (!record.state().values().isEmpty()
                        && (table == Table.HINTS || cluster.owners(key).contains(node))) {
                    holders.add(new Holder(node, key));
                }
            });
        }
        return holders;
    }

    /** Other nodes keep hints for this one meanwhile, and may deliver some of them late. */
    private static void isolate(SimCluster cluster, Chance chance, SimNode owner, long nanos) {
        NetworkFaults.cutBetween(cluster, owner, cluster.nodes(), nanos);
        if (chance.happens(0.5)) {
            cluster.nodes().forEach(node -> delayAll(cluster, chance, node, nanos + 2 * SECONDS));
        }
    }

    /** A node cannot deliver its hints for up to a minute, while the owners may purge the key. */
    private static void holdHintBack(SimCluster cluster, Chance chance, Holder hint) {
        SimNode node = hint.node();
        List<SimNode> owners = chance.shuffled(cluster.owners(hint.key()));
        long nanos = chance.between(10 * SECONDS, 60 * SECONDS);
        double dice = chance.fraction();
        if (dice < 0.15) {
            node.restart(false, nanos);
        } else {
            NetworkFaults.cutBetween(cluster, node, dice < 0.4 ? owners : owners.subList(0, 1), nanos);
        }
        double ending = chance.fraction();
        if (ending < 0.25) {
            cluster.duringChaos(nanos, () -> delayAll(cluster, chance, node, 10 * SECONDS));
        } else if (ending < 0.5) {
            cluster.duringChaos(nanos - SECONDS, () -> syncLate(cluster, chance, node));
        } else if (ending < 0.65) {
            cluster.duringChaos(chance.between(0, nanos), () -> restartWithoutReads(cluster, chance, node));
        }
    }

    /**
     * Two nodes that own nothing of the key reach each other and none of its owners, so their sweep number may be
     * higher than that of the owners. Then one of them reaches all nodes again.
     */
    private static void cutOffTwo(SimCluster cluster, Chance chance, Holder hint) {
        List<SimNode> owners = chance.shuffled(cluster.owners(hint.key()));
        List<SimNode> others = chance.shuffled(cluster.nodes());
        others.removeAll(owners);
        others.remove(hint.node());
        if (others.isEmpty()) {
            return;
        }
        long nanos = chance.between(13 * SECONDS, 25 * SECONDS);
        long longer = nanos + chance.between(24 * SECONDS, 45 * SECONDS);
        NetworkFaults.cutBetween(cluster, hint.node(), owners, nanos);
        NetworkFaults.cutBetween(cluster, others.get(0), owners, nanos);
        NetworkFaults.cutBetween(cluster, others.get(0), owners.subList(0, 1), longer);
    }

    /**
     * One owner does not reach the nodes that own nothing of the key, so their hints stay; perhaps all nodes lose power
     * meanwhile.
     */
    private static void cutOffFromOthers(SimCluster cluster, Chance chance, Holder owner) {
        long nanos = chance.between(30 * SECONDS, 75 * SECONDS);
        NetworkFaults.cutBetween(cluster, owner.node(), othersThanOwners(cluster, owner.key()), nanos);
        if (chance.happens(0.6)) {
            isolate(cluster, chance, owner.node(), chance.between(SECONDS / 2, 3 * SECONDS));
        }
        if (chance.happens(0.2)) {
            cluster.duringChaos(
                    chance.between(0, 15 * SECONDS),
                    () -> cluster.nodes().forEach(node -> node.restart(true, chance.between(1, SECONDS))));
        }
    }

    private static List<SimNode> othersThanOwners(SimCluster cluster, Key key) {
        List<SimNode> others = new ArrayList<>(cluster.nodes());
        others.removeAll(cluster.owners(key));
        return others;
    }

    /** One owner misses a delete: it cannot read its record, or does not reach the other owners. */
    private static void hideDelete(SimCluster cluster, Chance chance, Holder owner) {
        SimNode node = owner.node();
        long nanos = chance.between(25 * SECONDS, 75 * SECONDS);
        if (chance.happens(0.5)) {
            failReads(cluster, chance, owner, nanos);
        } else {
            NetworkFaults.cutBetween(cluster, node, cluster.nodes(), chance.between(SECONDS, 8 * SECONDS));
            NetworkFaults.cutBetween(cluster, node, cluster.owners(owner.key()), nanos);
        }
    }

    /** Reads of half the records fail, including the holder's record. */
    private static void failReads(SimCluster cluster, Chance chance, Holder holder, long nanos) {
        DiskTrouble trouble = holder.node().disk().trouble();
        trouble.unreadable = 0.5;
        for (int i = 0; i < SALTS && !trouble.isUnreadable(holder.key()); i++) {
            trouble.failReads(0.5, chance.bits());
        }
        cluster.after(nanos, trouble::mendReads);
    }

    /**
     * Clogs links between an owner and nodes that own nothing of the key. Links between owners stay open, since
     * otherwise no key is purged.
     */
    private static void clog(SimCluster cluster, Chance chance, Holder owner) {
        boolean isOutwards = chance.happens(0.6);
        for (SimNode other : othersThanOwners(cluster, owner.key())) {
            SimNode from = isOutwards ? owner.node() : other;
            SimNode to = isOutwards ? other : owner.node();
            if (chance.happens(0.5)) {
                cluster.network().clog(from, to);
                long nanos = chance.between(8 * SECONDS, 70 * SECONDS);
                cluster.after(nanos, () -> cluster.network().unclog(from, to));
            }
        }
        if (isOutwards && chance.happens(0.7)) {
            SimNode away = chance.oneOf(cluster.owners(owner.key()));
            isolate(cluster, chance, away, chance.between(SECONDS / 2, 3 * SECONDS));
        }
    }

    /** Most links from the node delay messages by up to 12 s, and repeat most of them. */
    private static void delayAll(SimCluster cluster, Chance chance, SimNode node, long nanos) {
        for (SimNode other : cluster.nodes()) {
            if (other != node && chance.happens(0.7)) {
                NetworkFaults.delay(cluster, cluster.network().link(node, other), 0.5, 0.7, 12 * SECONDS, nanos);
            }
        }
    }

    /** Fsyncs of the node take many seconds, and often it loses power before they end. */
    private static void syncLate(SimCluster cluster, Chance chance, SimNode node) {
        DiskTrouble trouble = node.disk().trouble();
        long sync = chance.between(5 * SECONDS, 15 * SECONDS);
        trouble.slowness = (double) sync / cluster.swarm().fsyncNanos;
        cluster.duringChaos(chance.between(4 * SECONDS, 14 * SECONDS), () -> {
            trouble.slowness = 1;
            if (chance.happens(0.8)) {
                node.restart(true, chance.between(0, SECONDS));
            }
        });
    }

    private static void restartWithoutReads(SimCluster cluster, Chance chance, SimNode node) {
        node.crash(false);
        node.disk().trouble().failReads(0.6, chance.bits());
        node.start();
        cluster.after(
                chance.logarithmic(500 * MILLIS, 10 * SECONDS), node.disk().trouble()::mendReads);
    }
}
