package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.message.Condition;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.Message;
import dev.stator.node.port.Table;
import dev.stator.node.version.Mark;
import dev.stator.node.version.Spelled;
import dev.stator.ring.Key;
import java.util.List;
import java.util.Optional;

/**
 * Sets one obstacle for the purges that follow each busy phase (PROTOCOL rules 14 and 16). Random faults seldom test
 * the last steps of a purge, since each further fault stops it at an earlier step. So a swarm with these obstacles has
 * no other faults, and all its keys have the same owners.
 */
final class PurgeRaces {
    private static final int USER = -2;
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final long PURGE_NANOS = 70 * SECONDS; // from the end of a busy phase

    private final SimCluster cluster;
    private final Requests requests;
    private final Chance chance;
    private final LoadPhases load;
    private long rewritesUntil;

    PurgeRaces(SimCluster cluster, Requests requests, Chance chance) {
        this.cluster = cluster;
        this.requests = requests;
        this.chance = chance;
        this.load = cluster.swarm().load;
    }

    /** Begins with the present busy phase, and continues with each one whose purges can end before {@code until}. */
    void start(long until) {
        cluster.history().add(new Checker() {
            @Override
            public void onSend(SimNode from, Message message) {
                if (message instanceof MerkleRequest.CompareTombstones question && cluster.now() < rewritesUntil) {
                    question.keys().forEach(key -> rewriteIfAgreed(from, key.key()));
                }
            }
        });
        for (long phase = 0; phase + load.periodNanos() <= until; phase += load.periodNanos()) {
            long busyUntil = phase + load.busyNanos();
            cluster.duringChaos(phase - cluster.now(), () -> strike(busyUntil - cluster.now()));
        }
    }

    /** @param busyNanos the rest of the busy phase */
    private void strike(long busyNanos) {
        SimNode owner = chance.oneOf(cluster.ownersOf(0));
        if (chance.happens(0.2)) {
            rewritesUntil = cluster.now() + busyNanos + PURGE_NANOS;
        } else if (cluster.swarm().lifetimes.hintMillis() * Scheduler.MILLIS < PURGE_NANOS) {
            cluster.duringChaos(busyNanos - load.deletingNanos(), () -> keepOldValues(owner));
        } else {
            keepOldHints(owner, busyNanos);
        }
    }

    /** A user writes a key at the owner that asks the others for the last time before it purges the key. */
    private void rewriteIfAgreed(SimNode owner, Key key) {
        if (owner.disk().applied().record(Table.RECORDS, key).mark() instanceof Mark.OldTombstones old
                && old.isAgreed()
                && chance.happens(0.3)) {
            owner.after(0, () -> {
                cluster.history().count("written during its purge");
                UserWrite write = requests.write(id -> Spelled.write(
                        key, "text/plain", UserWrite.content(id, 0), "id" + id, Optional.empty(), Condition.NONE));
                requests.send(USER, write, owner, TIMEOUT_MILLIS, done -> {});
            });
        }
    }

    /** An owner cannot read, so it misses the last writes, and their hints expire. It objects, or is silent. */
    private void keepOldValues(SimNode owner) {
        long nanos = load.deletingNanos() + PURGE_NANOS;
        DiskTrouble trouble = owner.disk().trouble();
        trouble.failReads(1, 0);
        cluster.after(nanos, trouble::mendReads);
        if (chance.happens(0.5)) {
            NetworkFaults.cutBetween(cluster, owner, cluster.ownersOf(0), nanos);
        }
    }

    /**
     * An owner misses the first writes, and their hints cannot reach it. Then either all nodes restart, or the hints
     * are delivered and the fsync of their deletion stalls.
     */
    private void keepOldHints(SimNode owner, long busyNanos) {
        List<SimNode> fallbacks = cluster.remainingExcept(cluster.ownersOf(0));
        boolean restartsAll = chance.happens(0.5);
        long nanos = busyNanos + (restartsAll ? PURGE_NANOS : chance.between(20 * SECONDS, 35 * SECONDS));
        NetworkFaults.cutBetween(cluster, owner, cluster.ownersOf(0), 3 * SECONDS);
        NetworkFaults.cutBetween(cluster, owner, fallbacks, nanos);
        if (restartsAll) {
            cluster.duringChaos(
                    busyNanos + SECONDS, () -> cluster.nodes().forEach(node -> node.restart(true, SECONDS)));
            return;
        }
        for (SimNode fallback : fallbacks) {
            DiskTrouble trouble = fallback.disk().trouble();
            cluster.after(nanos, () -> trouble.syncNanosMore = 35 * SECONDS);
            cluster.after(nanos + 10 * SECONDS, () -> trouble.syncNanosMore = 0);
        }
    }
}
