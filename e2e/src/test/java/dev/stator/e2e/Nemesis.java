package dev.stator.e2e;

import dev.stator.testkit.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Injects {@link Trouble} into one node after the other, never into two at once, and logs each fault. */
final class Nemesis {
    /** Pause between two faults. The other nodes notice the end of the first fault, and hints are on their way. */
    private static final int CALM_MILLIS = 2_000;

    private final Cluster cluster;
    private final Wires wires;
    private final Crowd crowd;
    private final SplittableRandom random;
    private final int secondsMax;
    private final List<Trouble> kinds = new ArrayList<>();
    private final long start = System.nanoTime();
    private int next;

    /**
     * @param wires relays before the nodes; without them no node is cut off
     * @param crowd is at work; each fault begins in a burst of its requests
     * @param secondsMax the longest time that one fault lasts; at least 1
     */
    Nemesis(Cluster cluster, Wires wires, Crowd crowd, SplittableRandom random, int secondsMax) {
        this.cluster = cluster;
        this.wires = wires;
        this.crowd = crowd;
        this.random = random;
        this.secondsMax = secondsMax;
        for (Trouble kind : Trouble.values()) {
            if (wires.areThere() || kind != Trouble.CUT_OFF && kind != Trouble.UNREACHABLE) {
                kinds.add(kind);
            }
        }
    }

    /** Injects one fault after another until this time has passed. Each kind occurs at least once. */
    void strikeFor(long seconds) throws InterruptedException {
        long end = System.nanoTime() + seconds * 1_000_000_000;
        while (next < kinds.size() || System.nanoTime() < end) {
            strike();
            Thread.sleep(CALM_MILLIS);
        }
    }

    /** Injects each kind of fault this many times. After each fault, it waits until all nodes are connected. */
    void strikeWithEachKind(int times) throws InterruptedException {
        for (int fault = 0; fault < times * kinds.size(); fault++) {
            strike();
            cluster.awaitConnections();
            Thread.sleep(CALM_MILLIS);
        }
    }

    /** Injects one fault, of each kind in turn. Returns once its node serves again. */
    private void strike() throws InterruptedException {
        Trouble kind = kinds.get(next++ % kinds.size());
        int node = random.nextInt(cluster.nodes().size());
        int seconds = random.nextInt(1, secondsMax + 1);
        tell(cluster.node(node).name() + " " + kind + (kind == Trouble.KILLED ? "" : " for " + seconds + " s"));
        crowd.beginBurst();
        switch (kind) {
            case KILLED -> cluster.killAndAwaitReturn(node);
            case STANDING_STILL -> {
                cluster.signal(node, "STOP");
                try {
                    Thread.sleep(seconds * 1_000L);
                } finally {
                    cluster.signal(node, "CONT");
                }
            }
            case STOPPED -> {
                cluster.stop(node);
                Thread.sleep(seconds * 1_000L);
                cluster.start(node);
            }
            case CUT_OFF, UNREACHABLE -> {
                wires.hold(node, kind == Trouble.UNREACHABLE);
                try {
                    Thread.sleep(seconds * 1_000L);
                } finally {
                    wires.release(node);
                }
            }
        }
        Eventually.await("readiness of node " + node + " after " + kind).until(() -> cluster.isReady(node));
        tell("the node is ready again");
    }

    private void tell(String what) {
        System.out.printf("%6.1f s  %s%n", (System.nanoTime() - start) / 1e9, what);
    }
}
