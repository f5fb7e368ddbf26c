package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.kernel.ClusterEvents;
import dev.stator.node.kernel.Kernel;
import dev.stator.node.kernel.MembershipStart;
import dev.stator.node.kernel.Shard;
import dev.stator.node.kernel.ShardConfig;
import dev.stator.node.message.Feature;
import dev.stator.node.message.Generation;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.message.Message;
import dev.stator.node.port.BackgroundBudget;
import dev.stator.node.port.BackgroundPace;
import dev.stator.node.port.BootCounter;
import dev.stator.node.port.ByteBudget;
import dev.stator.node.port.Network;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Telemetry;
import dev.stator.node.rollback.DiskHistory;
import dev.stator.node.rollback.GatedNetwork;
import dev.stator.node.system.AdaptiveBudget;
import dev.stator.node.system.SharedBudget;
import dev.stator.node.view.MemberSeen;
import dev.stator.ring.DiskId;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** A node: its disk and clock survive crashes, and each generation of its process has a new kernel. */
final class SimNode {
    private static final long COPY_BYTES_MAX = 32 << 20;

    private final SimCluster cluster;
    private final int index;
    private final DiskId id;
    private final Chance chance;
    private final SimDisk disk;
    private SimClock clock;
    private final List<SimLoop> loops = new ArrayList<>();
    private final List<Runnable> onDeath = new ArrayList<>();
    private @Nullable Kernel kernel;
    private int generation;
    private long startedAt;
    private boolean isLost;
    private long lostAt = Long.MIN_VALUE;
    private boolean isRestored;
    private boolean isCloned;
    private boolean isSwitchedOff;
    private boolean isStopping;
    private boolean isOlder;
    private final Set<DiskId> olderPeers = new HashSet<>();
    private boolean isPaused;
    private long pausedSince;
    private long pausedNanos;
    private final List<Runnable> onResume = new ArrayList<>();

    SimNode(SimCluster cluster, int index, Chance chance) {
        this(cluster, index, new DiskId(0, index + 1), chance);
    }

    private SimNode(SimCluster cluster, int index, DiskId id, Chance chance) {
        this.cluster = cluster;
        this.index = index;
        this.id = id;
        this.chance = chance;
        Scheduler scheduler = cluster.scheduler();
        this.disk = new SimDisk(
                scheduler,
                chance.fork("disk"),
                cluster.swarm().fsyncNanos,
                cluster.swarm().isBuffered());
        Chance dial = chance.fork("clock");
        this.clock = new SimClock(
                scheduler,
                1 + (dial.fraction() - 0.5) * 2 * cluster.swarm().drift,
                dial.between(0, 1L << 50),
                dial.between(-cluster.swarm().skewMillis, cluster.swarm().skewMillis));
    }

    int index() {
        return index;
    }

    DiskId id() {
        return id;
    }

    SimDisk disk() {
        return disk;
    }

    SimClock clock() {
        return clock;
    }

    /** Returns the number of starts. */
    int generation() {
        return generation;
    }

    /** Returns the generation that the node names to its peers. */
    Generation gossipGeneration() {
        return kernel().members().stream()
                .map(MemberSeen::record)
                .filter(record -> record.diskId().equals(id))
                .findFirst()
                .orElseThrow()
                .generation();
    }

    boolean isUp() {
        return kernel != null;
    }

    /** Returns whether the process has run for at least this time. */
    boolean isUpSince(long nanos) {
        return isUp() && cluster.now() - startedAt >= nanos;
    }

    /** Returns whether the node is lost: its disk was wiped, restored from a snapshot, or copied. */
    boolean isLost() {
        return isLost || isRestored || isCloned;
    }

    /** Returns whether the node was lost at that moment or later. */
    boolean isLostSince(long nanos) {
        return isLost() && lostAt >= nanos;
    }

    /** Returns whether the disk was restored from a snapshot, so that the node must not continue. */
    boolean isRestored() {
        return isRestored;
    }

    boolean isCloned() {
        return isCloned;
    }

    boolean isPaused() {
        return isPaused;
    }

    /** Returns the total time of all pauses. */
    long pausedNanos() {
        return pausedNanos + (isPaused ? cluster.now() - pausedSince : 0);
    }

    Kernel kernel() {
        if (kernel == null) {
            throw new IllegalStateException(this + " is down");
        }
        return kernel;
    }

    void start() {
        if (kernel != null || isLost || isSwitchedOff) {
            return;
        }
        generation++;
        olderPeers.clear();
        startedAt = cluster.now();
        Chance born = chance.fork("life" + generation);
        Optional<RingState> ring = disk.open(() -> cluster.diskFailed(this));
        Swarm swarm = cluster.swarm();
        List<Kernel.ShardOnLoop> seats = new ArrayList<>();
        GatedNetwork gatedNetwork = new GatedNetwork();
        Network outside = gatedNetwork.to(network(
                (to, message) -> cluster.network().send(this, to, message),
                to -> cluster.network().roundTripMillis(this, to)));
        Network inside = network(
                (to, message) -> {
                    cluster.history().onQueue(this, message);
                    outside.send(to, message);
                },
                outside::roundTripMillis);
        Ports first = null;
        long forObjects = swarm.purpose == Purpose.PATCHES ? 1 << 20 : 0; // field tombstones make records large
        ByteBudget values = new SharedBudget(swarm.cacheBytes * swarm.shards + forObjects);
        ByteBudget siblings = new SharedBudget(swarm.cacheBytes * swarm.shards);
        ByteBudget copies = new SharedBudget(COPY_BYTES_MAX);
        BackgroundBudget background = new AdaptiveBudget(clock, swarm.shards, 50);
        for (int i = 0; i < swarm.shards; i++) {
            Chance dice = born.fork("shard" + i);
            SimLoop loop = new SimLoop(this, cluster.scheduler(), dice.fork("loop"));
            loops.add(loop);
            Storage storage = new SimStorage(this, loop, cluster, dice.fork("storage"));
            Ports ports = new Ports(
                    clock,
                    loop,
                    inside,
                    storage,
                    dice.fork("randomness"),
                    new Counting(),
                    values,
                    siblings,
                    copies,
                    new BackgroundPace(loop, background));
            first = first == null ? ports : first;
            seats.add(new Kernel.ShardOnLoop(new Shard(config(i), ports), loop));
        }
        if (first == null) {
            throw new IllegalStateException("a node needs at least one shard");
        }
        Generation begun = new Generation(disk.countBoot(), born.fork("life").bits());
        SimLoop home = loops.get(0);
        BootCounter counter = (count, durable) -> disk.raiseBoots(count, () -> home.execute(durable));
        DiskHistory past =
                new DiskHistory(disk.syncedGroups(), disk::syncedGroups, Optional.empty(), disk.takeFullMark());
        Kernel process = new Kernel(
                seats,
                first,
                gatedNetwork,
                MembershipStart.of(begun, SimCluster.ENDPOINT, counter, past),
                new Events());
        kernel = process;
        cluster.history().started(this);
        cluster.trace().note("start", index, generation, "");
        process.start(ring);
        if (disk.use().share() > 0) {
            process.disk(disk.use());
        }
        cluster.network().changed(this);
    }

    private Network network(BiConsumer<DiskId, Message> sender, ToIntFunction<DiskId> roundTripMillis) {
        return new Network() {
            @Override
            public void send(DiskId to, Message message) {
                sender.accept(to, message);
            }

            @Override
            public int roundTripMillis(DiskId to) {
                return roundTripMillis.applyAsInt(to);
            }

            // An older node counts itself, so that it purges nothing early and follows no peer's marks.
            @Override
            public Set<DiskId> nodesWithout(Feature feature) {
                return feature != Feature.EARLY_PURGES ? Set.of() : isOlder ? Set.of(id) : olderPeers;
            }
        };
    }

    private ShardConfig config(int shard) {
        Swarm swarm = cluster.swarm();
        return new ShardConfig(
                id,
                shard,
                swarm.shards,
                swarm.settings,
                1 << 20,
                swarm.siblingsMax,
                swarm.cacheBytes,
                swarm.operationsMax,
                swarm.hintBytesMax,
                2,
                swarm.nodeLifetimes());
    }

    /** The process ends at once, if it runs. */
    void crash(boolean isPowerLost) {
        if (kernel == null) {
            return;
        }
        cluster.trace().note(isPowerLost ? "power-loss" : "kill", index, generation, "");
        resume();
        kernel = null;
        isStopping = false;
        loops.forEach(SimLoop::end);
        loops.clear();
        disk.crash(isPowerLost).forEach(key -> cluster.history().lost(key, cluster.now()));
        List<Runnable> told = List.copyOf(onDeath);
        onDeath.clear();
        told.forEach(Runnable::run);
        cluster.network().changed(this);
    }

    void restart(boolean isPowerLost, long downNanos) {
        crash(isPowerLost);
        cluster.after(downNanos, this::start);
    }

    /** The process starts again, of this release or of one that purges no value early (PROTOCOL rule 46). */
    void restartAs(boolean older, long downNanos) {
        restart(false, downNanos);
        isOlder = older;
    }

    boolean isOlder() {
        return isOlder;
    }

    /** The node learns the release of a peer, as from its welcome. */
    void heard(SimNode peer) {
        if (peer.isOlder) {
            olderPeers.add(peer.id);
        } else {
            olderPeers.remove(peer.id);
        }
    }

    /** The process takes no further requests, ends the ones that it has, and starts again. */
    void restartGracefully(long downNanos) {
        isStopping = true;
        cluster.trace().note("stop", index, generation, "");
        kernel().finishWrites(() -> after(0, () -> restart(false, downNanos)));
    }

    boolean isStopping() {
        return isStopping;
    }

    /** Runs the task after this many nanoseconds, if the same process still runs then. */
    void after(long nanos, Runnable task) {
        int scheduled = generation;
        cluster.after(nanos, () -> {
            if (generation == scheduled && kernel != null) {
                task.run();
            }
        });
    }

    /** The node crashes, and its disk is wiped. */
    void lose() {
        crash(true);
        cluster.trace().note("lost", index, generation, "");
        cluster.history().count("store lost");
        isLost = true;
        lostAt = cluster.now();
        disk.wipe();
    }

    /** The node crashes, and its disk is restored from a snapshot. */
    void restoreSnapshot() {
        crash(true);
        cluster.trace().note("put-back", index, generation, "");
        cluster.history().count("disk restored");
        isRestored = true;
        lostAt = cluster.now();
        disk.restoreSnapshot();
    }

    /** The process ends, and a person accepts the loss of its disk. */
    void acceptLoss() {
        crash(false);
        cluster.trace().note("accepts-loss", index, generation, "");
        isRestored = false;
        disk.acceptLoss();
    }

    /** The process ends, and its disk is copied to another machine. */
    SimNode copied(int number, Chance dice) {
        crash(false);
        SimNode copy = new SimNode(cluster, number, id, dice);
        copy.disk.copy(disk);
        for (SimNode one : List.of(this, copy)) {
            one.isCloned = true;
            one.lostAt = cluster.now();
        }
        return copy;
    }

    /** The process ends, and never starts again. */
    void switchOff() {
        crash(false);
        cluster.trace().note("switched-off", index, generation, "");
        isSwitchedOff = true;
    }

    /**
     * Both processes end, and the machines exchange their disks. A disk ID stays with its disk, and gets another clock.
     */
    void exchange(SimNode other) {
        crash(false);
        other.crash(false);
        cluster.trace().note("exchange", index, other.index, "");
        SimClock mine = clock;
        clock = other.clock;
        other.clock = mine;
    }

    /** Runs the task when this generation ends, since the clients' connections end with it. */
    void onDeath(Runnable task) {
        onDeath.add(task);
    }

    void removeOnDeath(Runnable task) {
        onDeath.remove(task);
    }

    /** Other data fills the disk to this share. The process notices within a second. */
    void fillDisk(double share) {
        disk.fill(share);
        cluster.trace().note("disk", index, (long) (share * 100), "");
        after(chance.between(0, SECONDS), () -> kernel().disk(disk.use()));
    }

    /** Pauses the process as SIGSTOP does, while its clock continues. */
    void pause() {
        if (kernel != null && !isPaused) {
            isPaused = true;
            pausedSince = cluster.now();
            cluster.trace().note("pause", index, generation, "");
            cluster.network().changed(this);
        }
    }

    void resume() {
        if (isPaused) {
            pausedNanos += cluster.now() - pausedSince;
            isPaused = false;
            cluster.trace().note("resume", index, generation, "");
            loops.forEach(SimLoop::wake);
            List<Runnable> waiting = List.copyOf(onResume);
            onResume.clear();
            waiting.forEach(Runnable::run);
            cluster.network().changed(this);
        }
    }

    /** Runs the task when the pause ends, since messages wait in buffers of the machine. */
    void onResume(Runnable task) {
        onResume.add(task);
    }

    /** A task on a loop threw an exception, which is a bug. */
    void fail(Throwable bug) {
        cluster.history().onException(this, bug);
        crash(false);
    }

    @Override
    public String toString() {
        return "n" + (index + 1);
    }

    private final class Events implements ClusterEvents {
        @Override
        public void ringSeen(RingState newRing) {
            cluster.history().onRing(SimNode.this, newRing);
        }

        @Override
        public void memberChanged(MemberRecord before, MemberRecord now) {
            cluster.history().count("seen " + now.state());
            cluster.trace().note("member", index, cluster.node(now.diskId()).index(), now.state());
        }

        @Override
        public void quarantine(String reason) {
            cluster.quarantine(SimNode.this, reason);
        }

        @Override
        public void mustBeginQuarantined(String reason) {
            cluster.restartQuarantined(SimNode.this);
        }

        @Override
        public void superseded(Generation own, Generation later) {
            cluster.copies().superseded(SimNode.this, own, later);
        }
    }

    private final class Counting implements Telemetry {
        private static final Set<Counter> ALARMS =
                EnumSet.of(Counter.DOT_AMNESIA, Counter.DOT_CONFLICT, Counter.LEAF_REBUILT);

        @Override
        public void request(Operation operation, Ending ending, long nanos) {}

        @Override
        public void siblings(int count) {}

        @Override
        public void count(Counter counter) {
            cluster.history().count(counter.name());
            if (ALARMS.contains(counter)) {
                cluster.history().violated("no node counts an alarm", SimNode.this + " counted " + counter);
            }
        }

        @Override
        public void warn(String message) {
            cluster.trace().note("warn", index, generation, message);
        }
    }
}
