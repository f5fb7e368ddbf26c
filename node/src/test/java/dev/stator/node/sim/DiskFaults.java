package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;

import java.util.List;

/** Faults of disks that keep their data: slow, failing, damaged and full ones. */
final class DiskFaults {
    private static final List<Double> LEVELS = List.of(0.86, 0.90, 0.93, 0.96, 0.99, 1.0);
    private static final List<Double> LEVELS_WITH_ROOM = LEVELS.subList(0, 3);

    private DiskFaults() {}

    /** One disk becomes many times slower (FAILURES 12). */
    static void slowDown(SimCluster cluster, Chance chance) {
        DiskTrouble trouble = chance.oneOf(cluster.nodes()).disk().trouble();
        trouble.slowness = chance.logarithmic(3, 500);
        cluster.after(chance.logarithmic(100 * MILLIS, 15 * SECONDS), () -> trouble.slowness = 1);
    }

    /** Each fsync of one disk takes many seconds, while reads and writes are as quick as before (FAILURES 12). */
    static void stallFsyncs(SimCluster cluster, Chance chance) {
        stallFsyncs(cluster, chance, chance.oneOf(cluster.remaining()));
    }

    /** Each fsync of this node's disk takes many seconds. Often the node loses power meanwhile. */
    static void stallFsyncs(SimCluster cluster, Chance chance, SimNode node) {
        DiskTrouble trouble = node.disk().trouble();
        trouble.syncNanosMore = chance.logarithmic(4 * SECONDS, 25 * SECONDS);
        boolean losesPower = chance.happens(0.4);
        int generation = node.generation();
        cluster.after(chance.logarithmic(SECONDS, 30 * SECONDS), () -> {
            trouble.syncNanosMore = 0;
            if (losesPower && node.isUp() && node.generation() == generation && !cluster.isHealed()) {
                node.restart(true, chance.between(0, SECONDS));
            }
        });
    }

    /** Reads of some or all records of one disk fail (FAILURES 13). A failed read never means "absent". */
    static void failReads(SimCluster cluster, Chance chance) {
        DiskTrouble trouble = chance.oneOf(cluster.nodes()).disk().trouble();
        double share = chance.happens(0.5) ? 1 : chance.fraction();
        trouble.failReads(share, chance.bits());
        cluster.after(chance.logarithmic(100 * MILLIS, 10 * SECONDS), trouble::mendReads);
    }

    /**
     * Reads of half the records of one disk fail for so long that its node misses writes and deletes (FAILURES 13).
     */
    static void failReadsForLong(SimCluster cluster, Chance chance) {
        DiskTrouble trouble = chance.oneOf(cluster.remaining()).disk().trouble();
        trouble.failReads(0.5, chance.bits());
        cluster.after(chance.logarithmic(20 * SECONDS, 90 * SECONDS), trouble::mendReads);
    }

    /**
     * The next write or fsync of one disk fails. The process then accepts no more writes, and restarts (FAILURES 10).
     */
    static void failWrite(SimCluster cluster, Chance chance) {
        DiskTrouble trouble = chance.oneOf(cluster.nodes()).disk().trouble();
        if (chance.happens(0.5)) {
            trouble.nextApplyFails = true;
        } else {
            trouble.nextSyncFails = true;
        }
    }

    /**
     * Bits of records flip on the disk of the first node (FAILURES 8). This happens only with W > 1 and on no other
     * disk, so another owner has each acknowledged write.
     */
    static void flipBits(SimCluster cluster, Chance chance) {
        if (cluster.swarm().settings.writeQuorum() > 1) {
            cluster.nodes().get(0).disk().flipBits(chance.fraction());
        }
    }

    /** Most disks are so full that their nodes leave puts to others, but still store them. */
    static void fillNearly(SimCluster cluster, Chance chance) {
        cluster.nodes().forEach(node -> node.fillDisk(chance.happens(0.8) ? 0.93 : 0.3));
    }

    /** One of the first two disks becomes full, or gets space again. At N=3, each key keeps an owner with space. */
    static void fillOrFree(SimCluster cluster, Chance chance) {
        cluster.nodes().get(chance.below(2) % cluster.nodes().size()).fillDisk(chance.happens(0.5) ? 0.96 : 0.3);
    }

    /** One disk or all disks fill up, and later have free space again (FAILURES 92, 96). */
    static void fill(SimCluster cluster, Chance chance) {
        boolean strikesAll = chance.happens(0.4);
        List<Double> levels = strikesAll && chance.happens(0.7) ? LEVELS_WITH_ROOM : LEVELS;
        for (SimNode node : strikesAll ? cluster.nodes() : List.of(chance.oneOf(cluster.nodes()))) {
            node.fillDisk(chance.oneOf(levels));
            cluster.after(chance.between(SECONDS, 25 * SECONDS), () -> node.fillDisk(0.3));
        }
    }
}
