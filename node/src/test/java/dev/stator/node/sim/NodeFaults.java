package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;

/** Faults of processes and machines: crashes, power cuts, pauses, restarts and wrong clocks. */
final class NodeFaults {
    private static final long STABLE_NANOS = 5 * SECONDS;
    private static final long DAY_MILLIS = 86_400_000;

    private NodeFaults() {}

    /**
     * One process is killed, or its machine loses power. It starts again, and one in five crashes a second time soon
     * after.
     */
    static void crash(SimCluster cluster, Chance chance) {
        SimNode node = chance.oneOf(cluster.nodes());
        node.crash(chance.happens(0.5));
        cluster.after(chance.logarithmic(10 * MILLIS, 20 * SECONDS), () -> {
            node.start();
            if (chance.happens(0.2)) {
                cluster.duringChaos(
                        chance.logarithmic(MILLIS, SECONDS),
                        () -> node.restart(chance.happens(0.5), chance.logarithmic(10 * MILLIS, 2 * SECONDS)));
            }
        });
    }

    /** Several machines, or all, lose power at the same moment (FAILURES 2). */
    static void cutPower(SimCluster cluster, Chance chance) {
        boolean isTotal = chance.happens(0.4);
        for (SimNode node : cluster.nodes()) {
            if (isTotal || chance.happens(0.5)) {
                node.restart(true, chance.logarithmic(50 * MILLIS, 5 * SECONDS));
            }
        }
    }

    /** One process stops for a while, as in a long garbage collection or under SIGSTOP (FAILURES 67). */
    static void pause(SimCluster cluster, Chance chance) {
        SimNode node = chance.oneOf(cluster.nodes());
        node.pause();
        node.after(chance.logarithmic(20 * MILLIS, 15 * SECONDS), node::resume);
    }

    /** One node restarts, if all nodes have been up for some seconds. */
    static void restartNext(SimCluster cluster, Chance chance) {
        if (cluster.nodes().stream().allMatch(node -> node.isUpSince(STABLE_NANOS))) {
            SimNode node = chance.oneOf(cluster.nodes());
            node.restart(chance.happens(0.5), chance.logarithmic(50 * MILLIS, 10 * SECONDS));
        }
    }

    /** The same for a process that is told to stop, as in a rolling restart. */
    static void restartNextGracefully(SimCluster cluster, Chance chance) {
        if (cluster.nodes().stream().allMatch(node -> node.isUpSince(STABLE_NANOS) && !node.isStopping())) {
            chance.oneOf(cluster.nodes()).restartGracefully(chance.logarithmic(500 * MILLIS, 10 * SECONDS));
        }
    }

    /** One node is upgraded, or now and then downgraded. */
    static void changeRelease(SimCluster cluster, Chance chance) {
        SimNode node = chance.oneOf(cluster.nodes());
        boolean isOlder = chance.happens(0.25);
        if (isOlder != node.isOlder()) {
            node.restartAs(isOlder, chance.logarithmic(50 * MILLIS, 5 * SECONDS));
        }
    }

    /** One process stops for so short a time that no peer suspects it. */
    static void pauseBriefly(SimCluster cluster, Chance chance) {
        if (cluster.nodes().stream().noneMatch(SimNode::isPaused)) {
            SimNode node = chance.oneOf(cluster.nodes());
            node.pause();
            node.after(chance.between(50, 400) * MILLIS, node::resume);
        }
    }

    /** The wall clock of one node jumps by up to a day (FAILURES 84). */
    static void setClock(SimCluster cluster, Chance chance) {
        chance.oneOf(cluster.nodes()).clock().setWall(chance.between(-DAY_MILLIS, DAY_MILLIS));
    }
}
